package dev.plumb.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class TrainingRunTest {

  /** A sample that plumb refuses halfway leaves the classes of its other tasks out of the cache. */
  @Test
  void checksItsSampleUpToTheLastTask() throws IOException {
    List<String> reports = new ArrayList<>();

    TrainingRun.run(
        (environment, words) -> {
          if (!reports.isEmpty()) {
            return 0;
          }
          int status = new Cli(environment).run(words);
          try {
            reports.add(Files.readString(environment.workingDirectory().resolve("report.json")));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return status;
        },
        false);

    assertThat(reports.getFirst()).contains("\"look\"");
  }
}
