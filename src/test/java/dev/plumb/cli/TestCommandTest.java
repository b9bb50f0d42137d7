package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code plumb test} with the control machine as a given inventory. */
class TestCommandTest {

  private final Project project;

  TestCommandTest(@TempDir Path directory) {
    project = new Project(directory);
  }

  private void write(String file, String text) {
    project.write(file, text.replace("DIR", project.path("")));
  }

  private int test(String tasks, String... options) {
    write("roles/app/tasks/main.yml", tasks);
    // Tests of other checkouts may change this machine as well.
    Stream<String> words =
        Stream.of(
            "test",
            project.path("roles/app"),
            "-i",
            "localhost,",
            "-c",
            "local",
            "--lock-timeout",
            "600");
    return project.plumb(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }

  @Test
  void findsAndPutsBackDriftOfEachKindOfPath() throws IOException {
    write("lines", "kept\n");
    write("roles/app/tests/verify.yml", "- hosts: all\n  tasks: [slurp: {src: DIR/etc/conf}]\n");

    int status =
        test(
            """
            - {name: directory, file: {path: DIR/etc, state: directory}}
            - {name: conf, copy: {content: "a=1\\n", dest: DIR/etc/conf, mode: "0640"}}
            - {name: line, lineinfile: {path: DIR/lines, line: new}}
            - {name: link, file: {path: DIR/current, src: etc, state: link}}
            - {name: old, file: {path: DIR/old, state: absent}}
            - {name: marker, command: {cmd: touch DIR/done, creates: DIR/done}}
            """,
            "--disturb",
            "--report",
            "junit=" + project.path("report.xml"));

    assertThat(project.output().replaceFirst("in [\\d.]+ s", "in 1 s"))
        .isEqualTo(
            """
            check
              ok       localhost  5 would change, 0 unknown
            apply
              ok       localhost  5 changed
            prediction
              ok       localhost  the check predicted the apply
            second apply
              ok       localhost  nothing changed
            second check
              ok       localhost  no difference
            verify
              ok       localhost  1 task passed
            drift
              skipped  localhost  directory
                  Not tested: plumb has no safe way to disturb what the task keeps.
              skipped  localhost  marker: done removed
                  Not tested: That is only safe on a lab host.
              ok       localhost  conf: content of etc/conf changed; detected
              ok       localhost  line: edit of lines reverted; detected
              ok       localhost  conf: mode of etc/conf changed; detected
              ok       localhost  link: link current removed; detected
              ok       localhost  old: old created; detected

            Test passed in 1 s: 11 passed, 0 failed, 2 not tested.
            """);
    assertThat(status).isZero();
    assertThat(project.file("lines")).hasContent("kept\nnew");
    assertThat(Files.readString(project.file("report.xml")))
        .contains("tests=\"13\" failures=\"0\" errors=\"0\" skipped=\"2\"");
  }

  @Test
  void disturbsNoGivenHostWithoutConsent() throws IOException {
    Path conf = Path.of(project.write("conf", "a"));
    Object changed = Files.getAttribute(conf, "unix:ctime");

    assertThat(test("- copy: {content: a, dest: DIR/conf}\n")).isZero();

    assertThat(project.output()).contains("the hosts of -i if --disturb is given");
    assertThat(Files.getAttribute(conf, "unix:ctime")).isEqualTo(changed);
  }

  @Test
  void usesNoInventoryOfTheProject() {
    write("plumb.yml", "inventory: localhost,\n");
    write("roles/app/tasks/main.yml", "- ping:\n");

    assertThat(project.plumb("test", project.path("roles/app"), "--disturb")).isEqualTo(5);
    assertThat(project.output()).contains("--disturb requires -i");
  }

  @Test
  void namesTasksThatChangeOnEveryRunOrThatACheckCannotJudge() {
    int status =
        test(
            """
            - {name: always, command: "true"}
            - {name: hidden, shell: echo a > DIR/a, changed_when: false}
            - {name: reads, command: "true", changed_when: false, check_mode: false}
            - {name: accepted, command: "true"}
            """,
            "--ignore",
            "accept*");

    assertThat(status).isEqualTo(3);
    assertThat(project.output())
        .contains(
            "failed   localhost  always\n      Task changes on every run (roles/app/tasks/main.yml:1:")
        .contains(
            "failed   localhost  hidden\n      Drift cannot be seen (roles/app/tasks/main.yml:2:")
        .contains("skipped  localhost  accepted", "2 failed")
        .doesNotContain("reads\n");
  }

  @Test
  void restoresWhatABlindTaskDoesNotRepair() {
    write(
        "roles/app/modules/blind.yml",
        """
        doc: Writes a file, but only probes whether it exists.
        footprint: [{writes: DIR/conf}]
        probes:
          conf: {stat: DIR/conf}
        properties:
          conf: {now: conf.exists, wanted: true, steps: [{write: DIR/conf, content: a}]}
        """);
    write("conf", "the user's own");

    assertThat(test("- {name: settings, blind: {}}\n", "--disturb")).isEqualTo(3);

    assertThat(project.output())
        .contains(
            "failed   localhost  settings: content of conf changed\n      Drift cannot be seen");
    assertThat(project.file("conf")).hasContent("the user's own");
  }

  @Test
  void namesAWrongPredictionAndEndsAtAFailedVerification() {
    write(
        "roles/app/tests/verify.yml", "- hosts: all\n  tasks: [{name: proof, fail: {msg: no}}]\n");

    int status =
        test(
            """
            - {name: litter, shell: cd DIR && touch done litter, args: {creates: DIR/done}}
            - {name: tidy, file: {path: DIR/litter, state: absent}}
            """);

    assertThat(status).isEqualTo(3);
    assertThat(project.output())
        .contains(
            "failed   localhost  tidy\n      Change not predicted", "failed   localhost  proof")
        .doesNotContain("\ndrift\n");
  }

  @Test
  void rejectsBadInputBeforeItStartsAHost() {
    write("roles/app/tasks/main.yml", "- copy: {dest: /a}\n");
    String role = project.path("roles/app");

    assertThat(project.plumb("test", role)).isEqualTo(5);
    assertThat(project.output()).contains("needs either \"src\" or \"content\"");
    assertThat(project.plumb("test", role, "--release", "11")).isEqualTo(5);
    assertThat(project.output()).contains("must be 12, 13 or 12,13");
    assertThat(project.plumb("test", role, "--image", "root.tar", "--release", "13")).isEqualTo(5);
    assertThat(project.output()).contains("--image cannot be combined with --release");
    assertThat(project.plumb("test", role, "--image", "root.tar", "-i", "localhost,")).isEqualTo(5);
    assertThat(project.output()).contains("--image is for lab hosts");
    assertThat(project.plumb("test", project.path("roles/none"))).isEqualTo(5);
    assertThat(project.output()).contains("Role not found");
  }

  @Test
  void putsBackWhatItDisturbedWithoutRunningTasks() throws IOException {
    Path seed = Path.of(project.write("seed", "a"));
    Path linked = Files.createLink(project.file("other"), Path.of(project.write("linked", "a")));
    Object time = Files.getLastModifiedTime(seed);

    test(
        """
        - {copy: {content: a, dest: DIR/seed, backup: true}, register: seed}
        - {command: touch DIR/imported, when: seed.changed}
        - copy: {content: a, dest: DIR/linked}
        """,
        "--disturb");

    assertThat(project.output()).contains("content of seed changed; detected");
    assertThat(seed).hasContent("a");
    assertThat(project.file("")).isDirectoryNotContaining("glob:**{imported,~}");
    assertThat(Files.getLastModifiedTime(seed)).isEqualTo(time);
    assertThat(Files.getAttribute(linked, "unix:nlink")).isEqualTo(2);
  }
}
