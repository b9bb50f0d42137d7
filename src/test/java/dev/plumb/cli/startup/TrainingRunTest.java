package dev.plumb.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.cli.Cli;
import dev.plumb.process.ExitStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
class TrainingRunTest {

  /** A failure of it is seen by nobody but as slow starts. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTrainingRunReachesItsHostsAndLeavesNothingBehind(boolean ansible) {
    assertThatCode(
            () -> TrainingRun.run((environment, args) -> new Cli(environment).run(args), ansible))
        .doesNotThrowAnyException();
  }

  /** A task that fails ends the check, and the cache then lacks the classes of the later ones. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noTaskOfTheCheckFails(boolean ansible) throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/apt-get")), "apt is not installed");
    List<Integer> statuses = new ArrayList<>();

    TrainingRun.run(
        (environment, args) -> {
          statuses.add(new Cli(environment).run(args));
          return statuses.getLast();
        },
        ansible);

    assertThat(statuses).startsWith(ExitStatus.DIFFERS.number(), ExitStatus.DONE.number());
  }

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
