package dev.plumb.report.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a check leaves out for a reader, and which options show it. */
class ShortCheckTest {

  @TempDir Path directory;

  private void given(String playbook) throws IOException {
    Files.writeString(directory.resolve("site.yml"), playbook.replace("DIR", directory.toString()));
  }

  private String run(String... command) {
    return InProcess.output(directory, command).replace(directory.toString(), "DIR");
  }

  @Test
  void foldsTheUnknownResultsOfOneCause() throws IOException {
    given(
        """
        - hosts: all
          tasks:
            - {name: build, command: make -C /nowhere, register: built}
            - {name: first, lineinfile: {path: DIR/out/a, line: a}}
            - {name: between, copy: {dest: DIR/b, content: b}}
            - {name: second, lineinfile: {path: "DIR/out/${item}", line: a}, loop: [c, d]}
            - {name: third, copy: {dest: DIR/e, content: "${built.stdout}"}}
        """);

    assertThat(run("check"))
        .contains(
            """
            unknown       localhost  build: not run in a check
            unknown       localhost  first; second (items c, d); third: known after applying "build"
            """)
        .doesNotContain("does not exist");
    assertThat(run("check", "-v")).contains("now: File does not exist: There is no file DIR/out/a");
  }

  @Test
  void keepsAnErrorThatNoEarlierTaskExplains() throws IOException {
    given(
        "[{hosts: all, tasks: [copy: {dest: DIR/b, content: b}, lineinfile: {path: DIR/typo, line: a}]}]");

    assertThat(run("check")).contains("known after apply: File does not exist");
  }

  @Test
  void describesOnlyTheFirstNewThingsUnlessDiffsAreRequested() throws IOException {
    given(
        "[{hosts: all, tasks: [{name: new, file: {path: 'DIR/${item}', state: directory}, loop: [a, b, c, d, e]}]}]");

    assertThat(run("check"))
        .contains(
            "new (item c)\n    state: absent -> directory (pending)\nwould change  localhost  new (items d, e)\n")
        .contains("-D shows what");
    assertThat(run("check", "-D")).contains("new (item e)\n    state: absent -> directory");
  }

  @Test
  void printsAnEqualDiffAndItsAuthorOnce() throws IOException {
    given(
        """
        - hosts: all
          serial: 1
          tasks:
            - copy: {dest: DIR/a, content: "new\\n"}
            - copy: {dest: DIR/b, content: b}
        """);
    run("apply");
    Files.writeString(directory.resolve("a"), "old\n");
    Files.writeString(directory.resolve("b"), "old\n");

    Path report = directory.resolve("report");

    String check = run("check", "-D", "-i", "other,", "--report", "markdown=" + report);

    assertThat(check)
        .containsOnlyOnce("+new")
        .containsOnlyOnce("last applied by")
        .contains("(the same diff as on ");
    assertThat(Files.readString(report))
        .containsOnlyOnce("+new")
        .containsOnlyOnce("last applied by");
  }

  @Test
  void warnsOfAllUnmatchedPatternsInOneLine() throws IOException {
    given(
        "- {hosts: 'all:!old', tasks: []}\n- {hosts: db, tasks: []}\n- {hosts: localhost2, tasks: []}\n");

    assertThat(run("check").lines().filter(line -> line.contains("Warning")))
        .singleElement()
        .asString()
        .contains("No host matches \"old\" (", "\"db\" (", "Did you mean \"localhost\"?");
  }

  @Test
  void notesSettingsOfAnsibleThatChangeNothingInOneLine() throws IOException {
    given("- {hosts: all, tasks: []}");
    Files.writeString(
        directory.resolve("ansible.cfg"),
        "[defaults]\nfact_caching = jsonfile\nfact_caching_connection = facts\nvars_plugins = a:b:c\ninventory = none\n");

    assertThat(run("check", "--ansible"))
        .startsWith(
            "Of Ansible's settings, plumb ignores fact_caching (it needs --ansible-plugins).\n")
        .doesNotContain("Warning");
  }
}
