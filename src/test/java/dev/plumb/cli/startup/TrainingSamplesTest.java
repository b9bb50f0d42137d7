package dev.plumb.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The host of a training run is the control machine, and its user may be root. */
class TrainingSamplesTest {
  private static final Path SAMPLES = Path.of("src/main/resources/dev/plumb/cli/startup/training");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "site.yml",
        "changes.yml",
        "ansible/changes.yml",
        "ansible/roles/app/tasks/main.yml"
      })
  void appliesNoTaskToAnAbsolutePath(String name) throws IOException {
    List<String> applied =
        Stream.of(Files.readString(SAMPLES.resolve(name)).split("(?m)^ *- "))
            .filter(task -> name.endsWith("changes.yml") || task.contains("tags: in_sync"))
            .toList();

    assertThat(applied)
        .anyMatch(task -> task.contains("path: "))
        .noneMatch(task -> task.matches("(?s).*(path|dest): ['\"]?/.*"));
  }
}
