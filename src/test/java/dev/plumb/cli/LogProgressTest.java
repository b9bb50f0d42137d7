package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogProgressTest {

  @TempDir private Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void showsASlowTaskInTheTextReport() throws IOException {
    assertThat(check("1", false)).isZero();

    assertThat(out.toString(StandardCharsets.UTF_8))
        .containsPattern("(?m)^Still working after \\d+ s: command[^,]*, at .*site.yml:4:7\\.$");
    assertThat(err.size()).isZero();
  }

  @Test
  void namesATaskThatChangesItsHost() throws IOException {
    assertThat(
            run("apply", "{name: build the image, command: sleep 2.5}", "1", false, "--no-color"))
        .isZero();

    assertThat(out.toString(StandardCharsets.UTF_8))
        .containsPattern("(?m)^Still working after \\d+ s: build the image, at .*site.yml:4:7\\.$");
  }

  @Test
  void namesATaskWhoseProbeIsSlow() throws IOException {
    String task = "{name: ask the server, command: {cmd: 'true', unless: sleep 2.5}}";

    assertThat(run("check", task, "1", false, "--no-color")).isZero();

    assertThat(out.toString(StandardCharsets.UTF_8))
        .containsPattern("(?m)^Still working after \\d+ s: ask the server, at ");
  }

  @Test
  void leavesAnotherFormatAlone() throws IOException {
    assertThat(check("1", false, "--format=json")).isZero();

    assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain("Still working");
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("Still working");
  }

  @Test
  void printsNothingOnATerminalOrOnRequest() throws IOException {
    assertThat(check("1", true)).isZero();
    assertThat(check("0", false)).isZero();

    assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain("Still working");
  }

  @Test
  void refusesAnIntervalThatIsNoNumber() throws IOException {
    assertThat(check("often", false)).isEqualTo(5);

    assertThat(err.toString(StandardCharsets.UTF_8))
        .contains(
            "PLUMB_PROGRESS must be a number of seconds, or 0 for no progress, but is \"often\".");
  }

  private int check(String interval, boolean isTerminal) throws IOException {
    return check(interval, isTerminal, "--no-color");
  }

  private int check(String interval, boolean isTerminal, String option) throws IOException {
    return run(
        "check", "{command: {cmd: 'true', unless: sleep 1.5}}", interval, isTerminal, option);
  }

  private int run(String command, String task, String interval, boolean isTerminal, String option)
      throws IOException {
    Path site =
        Files.writeString(
            folder.resolve("site.yml"),
            """
            - hosts: localhost
              gather_facts: false
              tasks:
                - %s
            """
                .formatted(task));
    return new Cli(
            TestEnvironments.of(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                isTerminal,
                Map.of("PLUMB_PROGRESS", interval),
                folder,
                Optional.empty()))
        .run(command, site.toString(), "--no-lookahead", "--lock-timeout", "60", option);
  }
}
