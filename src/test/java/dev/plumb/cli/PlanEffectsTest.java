package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan begins with what an apply would interrupt, destroy and permit. */
class PlanEffectsTest {

  private final Project project;

  PlanEffectsTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  private String plan(String tasks) {
    assertThat(
            project.run(
                "plan",
                tasks.replace("~", project.path("") + "/"),
                "-i",
                "a,b",
                "-o",
                project.path("plan"),
                "--report",
                "markdown=md",
                "--report",
                "jsonl=jsonl"))
        .as(project::output)
        .isEqualTo(2);
    return project.output();
  }

  private String show() {
    assertThat(project.plumb("plan", "show", project.path("plan"))).isZero();
    return project.output();
  }

  @Test
  void listsTheEffectsInEachReport() {
    project.write("old", "");
    project.write("other", "");
    String effects =
        """
        An apply:
            removes old on 2 hosts (a, b)
            removes other on b
            gives effects-ann the group root on 2 hosts (a, b)

        """;

    assertThat(
            plan(
                """
                - {name: note, copy: {dest: ~note, content: x}}
                - {name: account, user: {name: effects-ann, groups: [root]}}
                - {name: drop, file: {path: "~${item}", state: absent}, loop: [old, gone]}
                - {file: {path: ~other, state: absent}, delegate_to: b, when: inventory_hostname == 'a'}
                """))
        .contains(effects + "Checked in");
    assertThat(show()).startsWith(effects).containsOnlyOnce("An apply:");
    assertThat(project.file("md"))
        .content()
        .containsSubsequence(
            "<li>gives effects-ann the group root on 2 hosts (a, b)</li>",
            "| host |",
            "## Restarts and removals",
            "drop (item old)",
            "## New access",
            "account",
            "## Changes",
            "note");
    assertThat(project.file("jsonl"))
        .content()
        .contains(
            "\"effects\":[{\"kind\":\"grant\",\"object\":\"the group root\",\"receiver\":\"effects-ann\"}]",
            "\"effects\":[]");
  }

  @Test
  void listsWhatAHandlerOrAnUnknownConditionMayDo() {
    project.write("cache", "");
    project.write("log", "");
    project.write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - {command: 'true', register: r, notify: [drop, nothing], changed_when: r.stdout == 'x'}
            - {file: {path: ~log, state: absent}, when: r.stdout == 'x'}
          handlers:
            - {name: drop, file: {path: ~cache, state: absent}}
            - {name: nothing, copy: {dest: ~note, content: x}}
        """
            .replace("~", project.path("") + "/"));

    project.plumb(
        "plan", project.path("site.yml"), "-i", "a,", "-c", "local", "-o", project.path("plan"));

    assertThat(show())
        .startsWith("An apply:\n    may remove log on a\n    may remove cache on a\n\n");
  }

  @Test
  void findsOnlyNewRulesInAFileThatGivesAccess() {
    for (String user : new String[] {"new", "comment", "less", "mode"}) {
      project.write(user + "/.ssh/authorized_keys", "ssh-rsa AAAA\n");
    }

    plan(
        """
        - lineinfile: {path: ~new/.ssh/authorized_keys, line: ssh-rsa BBBB}
        - lineinfile: {path: ~comment/.ssh/authorized_keys, line: "# managed"}
        - lineinfile: {path: ~less/.ssh/authorized_keys, line: ssh-rsa AAAA, state: absent}
        - copy: {dest: ~mode/.ssh/authorized_keys, content: "ssh-rsa AAAA\\n", mode: "0400"}
        """);

    assertThat(show())
        .startsWith(
            "An apply:\n    grants SSH logins by new/.ssh/authorized_keys on 2 hosts (a, b)\n\n");
  }

  @Test
  void keepsSecretsAndMarkupOut() {
    project.write("hunter22", "");
    project.write("hunter33", "");
    project.write("<b>\u001b[2J", "");

    String printed =
        plan(
            """
            - {file: {path: ~hunter22, state: absent}, no_log: true}
            - {file: {path: "~${db_password}", state: absent}, vars: {db_password: hunter33}}
            - {file: {path: "~<b>\\e[2J", state: absent}}
            """);

    assertThat(printed + show())
        .contains("removes something (hidden by no_log) on")
        .doesNotContain("hunter", "\u001b");
    assertThat(project.file("md"))
        .content()
        .containsPattern("<li>removes \\S*&lt;b&gt;")
        .doesNotContain("hunter");
  }

  @Test
  void takesNoWordOfABuiltInModuleForAnEffect() {
    project.write("file", "");

    assertThat(
            plan(
                "- {file: {path: ~file, state: absent}, changed_when: false}\n- {file: {path: ~gone, state: absent}, changed_when: true}"))
        .doesNotContain("An apply");
  }

  @Test
  void countsManyEffectsOfOneKind() {
    for (int i = 1; i <= 30; i++) {
      project.write("f" + i, "");
    }

    assertThat(plan("- {file: {path: '~f${item}', state: absent}, with_sequence: end=30}"))
        .contains("    removes f19 on 2 hosts (a, b)\n    removes 11 more things\n");
  }
}
