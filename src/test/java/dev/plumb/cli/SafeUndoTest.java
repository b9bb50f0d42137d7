package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a safe apply takes a failed host back, and what it leaves. */
class SafeUndoTest {

  private static final String SETTINGS =
      "- {name: settings, copy: {dest: \"@settings\", content: new}}\n";
  private static final String FAILURE = "- {name: download, command: test ! -e @mirror-down}\n";

  private final Project project;

  SafeUndoTest(@TempDir Path folder) {
    project = new Project(folder);
    project.write("plumb.yml", "safe: true\n");
    project.write("settings", "old");
    project.write("mirror-down", "");
  }

  private int apply(String tasks, String... options) {
    return project.run("apply", tasks.replace("@", project.path("") + "/"), options);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "- {command: 'true', changed_when: false}\n",
        "- {command: echo same, register: said, changed_when: said.stdout != 'same'}\n",
        "- {command: 'false', ignore_errors: true}\n"
      })
  void undoesAFailureIfNothingStays(String harmless) {
    assertThat(apply(SETTINGS + harmless + FAILURE)).as(project::output).isEqualTo(3);

    assertThat(project.file("settings")).as(project::output).hasContent("old");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {name: migrate, command: {cmd: touch @schema, creates: \"@schema\"}}\n",
        "- {name: migrate, command: touch @schema}\n",
        "- {name: migrate, shell: 'touch @${item}', loop: [schema, index]}\n"
      })
  void putsNoFormerFileBesideAChangeThatStays(String lasting) {
    assertThat(apply(lasting + SETTINGS + FAILURE)).as(project::output).isEqualTo(3);

    assertThat(project.file("settings")).hasContent("new");
    assertThat(project.output())
        .contains("localhost keeps changes, because an undo cannot take back \"migrate\"");
    String last = project.output().lines().toList().getLast();
    assertThat(project.plumb(last.replaceFirst(".*: plumb ", "").split(" ")))
        .as(project::output)
        .isZero();
    assertThat(project.file("settings")).hasContent("old");
  }

  @Test
  void alwaysUndoesOnRequest() {
    assertThat(apply("- command: touch @schema\n" + SETTINGS + FAILURE, "--undo-on-failure"))
        .isEqualTo(3);

    assertThat(project.file("settings")).as(project::output).hasContent("old");
  }

  @Test
  void reportsTheCommandToScripts() {
    apply("- command: touch @schema\n" + SETTINGS + FAILURE, "--format", "json");

    assertThat(project.output())
        .containsPattern("(?s)\"not_undone\".*\"plumb undo [\\d-]+ --partial --limit localhost\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {dest: \"@key\", content: \"${made.stdout}\"}",
        "copy: {dest: \"@key\", content: \"KEY=${made.stdout?keep_after(' ')}\"}",
        "lineinfile: {path: \"@key\", create: true, line: \"${made.stdout}\"}"
      })
  void keepsTheOnlyCopyOfWhatACommandHasPrintedOnce(String saving) {
    String tasks =
        """
        - {shell: "touch @store; echo key: 5f2a9c41d07be863", args: {creates: "@store"}, register: made}
        - {%s, when: made.changed}
        """
            .formatted(saving);

    assertThat(apply(tasks + SETTINGS + FAILURE, "--undo-on-failure"))
        .as(project::output)
        .isEqualTo(3);

    assertThat(project.file("key")).as(project::output).content().contains("5f2a9c41d07be863");
    assertThat(project.file("settings")).hasContent("old");
  }

  @ParameterizedTest
  @CsvSource({
    "bookworm, creates: none",
    "web01.example.com, creates: none",
    "5f2a9c41d07be863, chdir: /"
  })
  void restoresAFileThatOnlyQuotesACommand(String output, String argument) {
    String tasks =
        """
        - {shell: echo %s, args: {%s}, when: true, register: said}
        - copy: {dest: "@settings", content: "name ${said.stdout}"}
        """
            .formatted(output, argument);

    assertThat(apply(tasks + FAILURE, "--undo-on-failure")).as(project::output).isEqualTo(3);

    assertThat(project.file("settings")).as(project::output).hasContent("old");
  }

  @Test
  void keepsAGeneratedKeyOnlyBesideAChangeThatStays() {
    Needs.programs("openssl");
    String key = "- openssl_privatekey: {path: \"@key\", type: Ed25519}\n";

    assertThat(apply(key + "- fail: {}", "--undo-on-failure")).as(project::output).isEqualTo(3);
    assertThat(project.file("key")).doesNotExist();

    assertThat(apply(key + "- command: touch @encrypted\n- fail: {}", "--undo-on-failure"))
        .isEqualTo(3);
    assertThat(project.file("key")).as(project::output).exists();
  }

  private void writeTooManyFiles() {
    IntStream.rangeClosed(0, 1000).forEach(number -> project.write("old/" + number, "data"));
    project.write("old/kept/only", "copy");
  }

  @Test
  void keepsARunThatHasRemovedMoreThanItCouldSave() {
    writeTooManyFiles();

    assertThat(apply(SETTINGS + "- file: {path: \"@old\", state: absent}\n" + FAILURE))
        .isEqualTo(3);

    assertThat(project.output()).contains("keeps changes, because an undo cannot restore");
    assertThat(project.file("settings")).hasContent("new");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "archive: {path: \"@old\", dest: \"@new\"} | file: {path: \"@old\", state: absent} | new",
        "archive: {path: \"@old\", dest: \"@new\"} | command: rm -r @old | new",
        "copy: {src: \"@old/kept/\", dest: \"@new/\", remote_src: true} | file: {path: \"@old\", state: absent} | new/only"
      })
  void deletesNoCopyOfWhatItCannotRestore(String copying, String removing, String copy) {
    writeTooManyFiles();

    assertThat(
            apply(
                SETTINGS + "- %s\n- %s\n".formatted(copying, removing) + FAILURE,
                "--undo-on-failure"))
        .isEqualTo(3);

    assertThat(project.file(copy)).as(project::output).exists();
    assertThat(project.file("settings")).hasContent("old");
  }

  @ParameterizedTest
  @CsvSource({
    "old/, new/, rm -r @old, true",
    "old/, new/, rm @old/only, true",
    "old/only, new/only, rm @old/only, true",
    "old/, new/, touch @other, false"
  })
  void keepsACopyOnlyIfACommandHasRemovedItsSource(
      String source, String dest, String command, boolean stays) {
    project.write("old/only", "copy");
    project.write("new/earlier", "");
    String tasks =
        "- copy: {src: \"@%s\", dest: \"@%s\", remote_src: true}\n- command: %s\n"
            .formatted(source, dest, command);

    assertThat(apply(SETTINGS + tasks + FAILURE, "--undo-on-failure")).isEqualTo(3);

    assertThat(Files.exists(project.file("new/only"))).as(project::output).isEqualTo(stays);
    assertThat(project.file("settings")).hasContent("old");
  }

  @Test
  void restoresAFileThatTheResultOfABuildHasReplaced() {
    String tasks =
        """
        - shell: echo built >@result
        - copy: {src: "@result", dest: "@settings", remote_src: true}
        - command: rm @result
        """;

    assertThat(apply(tasks + FAILURE, "--undo-on-failure")).isEqualTo(3);

    assertThat(project.file("settings")).as(project::output).hasContent("old");
  }

  @Test
  void keepsARunWhoseLogIsLost() {
    String loss =
        "- {shell: 'grep -rslZF @settings /var/lib/plumb \"$XDG_STATE_HOME\" --include=log | xargs -0 rm', changed_when: false}\n";

    assertThat(apply(SETTINGS + loss + "- fail: {}")).isEqualTo(3);

    assertThat(project.output()).contains("because plumb cannot read all that the run has saved");
    assertThat(project.file("settings")).hasContent("new");
  }

  @Test
  void restoresNoLinkToWhatItCannotRestore() throws IOException {
    writeTooManyFiles();
    Files.createSymbolicLink(project.file("current"), Path.of("old"));
    String tasks =
        """
        - copy: {dest: "@new/", src: settings}
        - file: {path: "@current", src: new, state: link}
        - file: {path: "@old", state: absent}
        """;

    assertThat(apply(tasks + FAILURE, "--undo-on-failure")).isEqualTo(3);

    assertThat(project.file("current/settings")).as(project::output).hasContent("old");
  }

  @Test
  void putsNoFormerFileBesideADelegatedChange() {
    String balancer =
        "- {name: switch, copy: {dest: \"@balancer\", content: new}, delegate_to: lb}\n";

    assertThat(apply(SETTINGS + balancer + FAILURE, "-i", "web,lb", "--limit", "web"))
        .as(project::output)
        .isEqualTo(3);

    assertThat(project.output()).contains("an undo cannot take back \"switch\" (copy) on lb");
    assertThat(project.file("settings")).hasContent("new");
  }

  @Test
  void endsWithAtMostFiveShortLines() {
    String commands =
        IntStream.range(0, 30)
            .mapToObj(number ->
                "- {name: a long name of command %d, command: touch @other}\n".formatted(number))
            .collect(Collectors.joining());

    apply(commands + SETTINGS + FAILURE, "--undo-on-failure");

    assertThat(project.output().replaceFirst("(?s).*\nlocalhost : [^\n]*\n", "").lines())
        .hasSizeBetween(1, 5)
        .allMatch(line -> line.length() < 220)
        .anyMatch(line -> line.endsWith("and 27 more"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        - {shell: "touch @built; echo built 8b2e6d0ac5f1", args: {creates: "@built"}, register: build}
        - copy: {dest: "@settings", content: 8b2e6d0ac5f1}
        """,
        """
        - copy: {src: "@result", dest: "@settings", remote_src: true}
        - file: {path: "@old", state: absent}
        """,
        """
        - copy: {src: "@result", dest: "@settings", remote_src: true}
        - command: rm @result
        """
      })
  void restoresAReplacedFileAndKeepsWhatMayBeAnOnlyCopy(String tasks) throws IOException {
    writeTooManyFiles();
    project.write("result", "8b2e6d0ac5f1");

    assertThat(apply(tasks + FAILURE, "--undo-on-failure")).isEqualTo(3);

    assertThat(project.file("settings")).as(project::output).hasContent("old");
    // The output of a Project lacks its directory.
    Matcher named = Pattern.compile(" (/\\S+/kept/\\S+)settings").matcher(project.output());
    assertThat(named.find()).as(project::output).isTrue();
    assertThat(apply(SETTINGS, "--keep-undo", "1")).isZero();
    assertThat(Path.of(named.group(1) + project.path("settings"))).hasContent("8b2e6d0ac5f1");
    assertThat(Files.getPosixFilePermissions(Path.of(named.group(1))))
        .allMatch(permission -> permission.name().startsWith("OWNER"));
  }

  @Test
  void keepsNoCopyOfWhatThePlaybookCanWriteAgain() {
    writeTooManyFiles();

    apply(SETTINGS + "- file: {path: \"@old\", state: absent}\n" + FAILURE, "--undo-on-failure");

    assertThat(project.file("settings")).hasContent("old");
    assertThat(project.output()).doesNotContain("/kept/");
  }

  @Test
  void restoresALinkToAReleaseThatHasOnlyLostItsCache() throws IOException {
    IntStream.rangeClosed(0, 1000).forEach(number -> project.write("v1/cache/" + number, "data"));
    project.write("v1/program", "good");
    project.write("v2/program", "bad");
    Files.createSymbolicLink(project.file("current"), Path.of("v1"));
    String tasks =
        """
        - file: {path: "@v1/cache", state: absent}
        - file: {path: "@current", src: v2, state: link}
        """;

    assertThat(apply(tasks + FAILURE, "--undo-on-failure")).isEqualTo(3);

    assertThat(project.file("current/program")).as(project::output).hasContent("good");
  }
}
