package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A check evaluates {@code until} and {@code retries} of the tasks that it runs. */
class UntilInChecksTest {
  private static final String QUERY = "changed_when: false, check_mode: false";

  /** Prints how often it has run. */
  private static final String COUNT = "shell: 'echo >>@/tries; wc -l <@/tries', " + QUERY;

  private final Path root;
  private final LocalCheckout project;

  UntilInChecksTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.project = new LocalCheckout(root);
    Files.writeString(root.resolve("version"), "1.3");
  }

  private void declare(String... tasks) throws IOException {
    project.declare(
        Stream.of(tasks)
            .map(task -> task.replace("@", root.toString()).replace("QUERY", QUERY))
            .toArray(String[]::new));
  }

  private void ends(int status, String command, String... options) {
    assertThat(project.run(command, options)).as(project.output()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          -v        | slurp: {src: @/version}, until: 'b64decode(r.content) == "1.4"'      | Condition not met
          --ansible | slurp: {src: @/version}, until: 'r.content == "MS40"'                | Condition not met
          -v        | stat: {path: @/none}, until: r.stat.exists                           | Condition not met
          -v        | stat: {path: '@/${item}'}, loop: [version, none], until: r.stat.exists | Condition not met
          -v        | command: cat @/version, QUERY, until: 'r.stdout == "1.4"'            | Condition not met
          --ansible | command: cat @/version, changed_when: false, until: 'r.stdout == "1.4"' | Condition not met
          -v        | file: {path: @/version, state: file}, until: r.changed               | Condition not met
          -v        | stat: {path: @/version}, until: r.stat.absent_key                    | absent_key
          --ansible | stat: {path: @/version}, until: r.stat.absent_key.more               | absent_key
          """)
  void failsAsTheApplyDoes(String option, String task, String error) throws IOException {
    declare("{" + task + ", register: r, retries: 1, delay: 0}");

    for (String command : new String[] {"apply", "check"}) {
      ends(3, command, option);
      assertThat(project.output()).contains(error);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "until: 'r.stdout == \"3\"'",
        "until: r.attempts == 3",
        "failed_when: 'r.stdout != \"3\"'"
      })
  void retriesUntilTheHostIsReady(String condition) throws IOException {
    declare("{" + COUNT + ", register: r, retries: 5, delay: 0, " + condition + "}");

    ends(0, "check");

    assertThat(Files.readAllLines(root.resolve("tries"))).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "until: 'r.stdout == \"3\"'",
        "until: r.absent_key",
        "failed_when: 'r.stdout != \"3\"'"
      })
  void neitherFailsNorWaitsAfterAPendingChange(String condition) throws IOException {
    declare(
        "copy: {dest: @/version, content: '1.4'}",
        "{"
            + COUNT.replace("@/", "")
            + ", args: {chdir: @}, register: r, retries: 5, delay: 0, "
            + condition
            + "}");

    ends(2, "check");

    assertThat(project.output()).contains("changed=1 unknown=1 skipped=0 failed=0");
    assertThat(Files.readAllLines(root.resolve("tries"))).hasSize(1);
  }

  @Test
  void isUnknownAfterACommandThatItDoesNotRun() throws IOException {
    declare(
        "{shell: 'cd @; touch ready', changed_when: false}",
        "{stat: {path: @/ready}, register: r, until: r.stat.exists, retries: 1, delay: 0}");

    ends(2, "check");
    ends(0, "apply");
    ends(0, "check");
  }

  @Test
  void predictsAChangeThatAnApplyWouldRetry() throws IOException {
    declare("{copy: {dest: @/new, content: a}, register: r, until: '!r.changed', delay: 0}");

    ends(2, "check");

    assertThat(project.output()).contains("changed=1 unknown=0");
  }
}
