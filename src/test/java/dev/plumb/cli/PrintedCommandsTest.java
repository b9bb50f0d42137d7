package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.event.PrintedCommands;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A printed command has no mask, and changes no more than its report has shown. */
class PrintedCommandsTest extends TeamFixture {

  PrintedCommandsTest(@TempDir Path top) {
    super(top);
  }

  private void drift(String... tasks) {
    apply("a", "b");
    sh("echo edited | tee ~a ~b");
    declare(tasks);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-e db_password=green-kettle-7",
        "-e url=https://ann:green-kettle-7@db.invalid",
        "--ignore b"
      })
  void printsOnlyTheSentences(String options) {
    drift("a", "b");

    assertThat(plumb(2, "check site.yml " + options))
        .contains("To remove the drift", "To keep it")
        .doesNotContain("plumb apply", "plumb adopt", "green-kettle", "****");
  }

  @Test
  void deploysNoHiddenPendingChange() {
    drift("a", "b", "c");

    assertThat(plumb(2, "check site.yml --drift-only"))
        .doesNotContain("plumb apply")
        .contains("    plumb adopt site.yml");
  }

  @Test
  void appliesNothingThatAFailureHasHidden() {
    drift("a", "fail: {}", "b", "c");

    assertThat(plumb(3, "check site.yml")).doesNotContain("plumb apply");
  }

  @Test
  void adoptsNothingThatTagsHaveLeftOut() {
    drift("a", "{name: b, copy: {dest: ~b, content: x}, tags: later}");

    assertThat(plumb(2, "check site.yml --skip-tags later"))
        .contains("    plumb apply site.yml --skip-tags later")
        .doesNotContain("plumb adopt");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-D", "--drift-only", "--ignore other", "-e workers=2", "-l one"})
  void printsACommandThatRemovesTheDrift(String options) {
    drift("a", "b");

    String out = plumb(2, "check site.yml " + options);

    assertThat(out).contains("    plumb adopt site.yml");
    plumb(0, out.replaceFirst("(?s).*drift:\\s+plumb (.*?) --connection.*", "$1"));
    plumb(0, "check site.yml");
  }

  @Test
  void repeatsNoRecordedMask() {
    declare("a");
    plumb(2, "check site.yml -e db_password=green-kettle-7");

    assertThat(plumb(5, "apply --resume " + at.file(".plumb/runs").toFile().list()[0]))
        .contains("Repeat this one")
        .doesNotContain("****");
  }

  /** As a pattern of hosts, the mask would match others too. */
  @ParameterizedTest
  @ValueSource(strings = {"", " --format json", " --format markdown"})
  void limitsNoUndoToAMaskedHost(String format) {
    at.write("hosts", "kettle1");
    declare("command: touch ~schema", "a", "command: 'false'");

    assertThat(plumb(3, "apply site.yml --safe -e db_password=kettle" + format))
        .contains("eeps changes")
        .doesNotContain("--limit *");
  }

  @Test
  void keepsTheOptionsOfAnAdHocCommand() {
    assertThat(plumb(5, "run all -C -l one touch it's"))
        .contains("--check", "--limit one", "-a 'touch it'\\''s'");
  }

  @Test
  void namesNoListOfHostsThatTheCheckHasRewritten() {
    drift("a", "b");
    at.write(".plumb/retry", "one");

    assertThat(plumb(2, "check site.yml --limit @.plumb/retry"))
        .doesNotContain("plumb apply")
        .contains("plumb adopt site.yml --limit one");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "To have one anyway, run",
        "To see why, run on the host",
        "To read it, run on web.example.com"
      })
  void printsNoMaskedCommandForAHostButQuotesAFailedOne(String sentence) {
    String failed = "It exited with status 1:\n    mount ********\n";

    assertThat(
            PrintedCommands.onlyExact(
                failed + sentence + ":\n    wipefs --all /dev/********", text -> text))
        .isEqualTo(
            failed + sentence + ": (no command is shown, because it would contain a secret)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"640 ~d/conf", "750 ~d"})
  void printsNoAdoptionThatOmitsAPrivateFile(String mode) {
    at.write("files/conf", "one\n");
    sh("mkdir ~d");
    apply("copy: {src: conf, dest: ~d/conf}");
    sh("echo two >>~d/conf; chmod " + mode);

    assertThat(plumb(2, "check site.yml"))
        .contains("    plumb apply", "adopt it by name.")
        .doesNotContain("plumb adopt");
  }

  @Test
  void printsNoAdoptionThatOmitsAnUndeclaredPrivateFile() {
    at.write("group_vars/all.yml", onHost("plumb_exclusive: {directories: [~d]}"));
    apply("file: {path: ~d, state: directory}");
    sh("echo one >~d/new; chmod 640 ~d/new");

    assertThat(plumb(2, "check site.yml"))
        .contains("adopt it by name.")
        .doesNotContain("plumb adopt");
  }
}
