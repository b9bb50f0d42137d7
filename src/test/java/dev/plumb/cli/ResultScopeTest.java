package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What tells a result from others: its real host, its include's item, its path, its cause. */
class ResultScopeTest {

  private final Project project;

  ResultScopeTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  private String run(String command, String tasks, String... options) {
    project.run(command, tasks.replace("~", project.path("") + "/"), options);
    return project.output();
  }

  @Test
  void namesTheDelegateInEachReport() {
    project.write("backups/a", "");
    String task = "- {name: drop, file: {path: ~backups, state: absent}, delegate_to: store}";

    assertThat(
            run(
                "plan",
                task,
                "-i",
                "web,store",
                "--limit",
                "web",
                "-o",
                project.path("plan"),
                "--report",
                "markdown=md",
                "--report",
                "json=json",
                "--report",
                "junit=xml",
                "--report",
                "html=html",
                "--report",
                "github=github"))
        .contains("would change  web -> store  drop");
    assertThat(project.file("md"))
        .content()
        .contains("<b>web -&gt; store</b> changed: drop")
        .contains("| store | 0 | 1 | 0 | 0 | 0 | 0 | delegated by web |");
    assertThat(project.file("json"))
        .content()
        .contains("\"host\" : \"web\"", "\"delegate\" : \"store\"");
    assertThat(project.file("xml")).content().contains("name=\"drop\"", "web -&gt; store: drop");
    assertThat(project.file("html")).content().contains("\"delegate\":\"store\"");
    assertThat(project.file("github")).content().contains("On web -> store");

    project.plumb("plan", "show", project.path("plan"));
    assertThat(project.output()).contains("would change  web -> store  drop");
    assertThat(project.plumb("apply", "--plan", project.path("plan"))).isZero();
    assertThat(project.output()).contains("web -> store  drop");
  }

  @Test
  void foldsOnlyResultsWithTheSameDelegate() {
    assertThat(
            run(
                "check",
                """
                - {name: one, copy: {dest: ~a, content: x}, delegate_to: "${(inventory_hostname == 'a')?then('b', 'c')}"}
                - {name: here, local_action: {module: command, cmd: 'true'}, register: r}
                - {name: later, copy: {dest: ~b, content: "${r.stdout}"}, delegate_to: c}
                """,
                "-i",
                "a,b,c"))
        .containsPattern("a -> b +one")
        .containsPattern("b -> c +one")
        .containsPattern("  c +one")
        .contains("a, b, c -> localhost  here")
        .containsPattern("a, b -> c +later");
  }

  @Test
  void namesThePathOfATaskWithoutAName() {
    String tasks =
        """
        - copy: {dest: ~a, content: x}
        - {name: named, copy: {dest: ~b, content: x}}
        - {copy: {dest: ~hunter22, content: x}, no_log: true}
        - {command: 'true', register: r}
        - ansible.builtin.copy: {dest: ~c, content: "${r.stdout}"}
        - copy: {dest: ~d, content: "${r.stdout}"}
        """;

    assertThat(run("check", tasks))
        .contains("localhost  copy a\n", "localhost  named\n", "localhost  copy\n")
        .containsPattern("copy (c, d|\\(2 tasks\\)): known after")
        .doesNotContain("hunter22");
    assertThat(run("check", tasks, "--format", "jsonl"))
        .containsPattern("\"task\":\"copy\".*\"item\":null.*\"subject\":\"a\"")
        .contains("\"subject\":\"c\"");
  }

  @Test
  void namesTheItemsOfIncludes() {
    project.write("outer.yml", "- {include_tasks: inner.yml, loop: [one]}");
    project.write("inner.yml", "- {name: say, command: 'true'}");

    assertThat(
            run(
                "apply",
                """
                - include_tasks: outer.yml
                  loop: [{site: shop, word: hunter22}, {site: blog, word: hunter22}]
                  loop_control: {label: "${item.site}"}
                - {include_tasks: inner.yml, loop: [hunter33], no_log: true}
                """))
        .contains("say (included for shop / one)", "say (included for blog / one)")
        .doesNotContain("hunter");
  }

  @Test
  void statesCausesAndKeepsTheReleasedMessages() {
    assertThat(
            run(
                "check",
                """
                - {name: build, command: 'true', register: r}
                - {name: use, copy: {dest: ~a, content: "${r.stdout}"}}
                - {name: wait, wait_for: {path: ~never}}
                """,
                "--format",
                "jsonl"))
        .containsPattern("\"task\":\"build\".*\"cause_kind\":\"not_run\"")
        .containsPattern("\"task\":\"wait\".*\"cause_kind\":\"waits\"")
        .containsPattern(
            "\"message\":\"known after apply: it depends on ..build...*\"cause\":\"known after"
                + " applying ..build...*\"cause_kind\":\"earlier_task\",\"cause_task\":\"build\"");
  }

  @Test
  void namesADelegateThatCannotBeReached() {
    project.write(
        "hosts",
        "web ansible_connection=local\nstore ansible_host=127.0.0.1 ansible_port=1 ansible_connection=ssh\n");

    assertThat(
            run(
                "check",
                "- {name: look, stat: {path: /}, delegate_to: store}",
                "-i",
                project.path("hosts"),
                "--limit",
                "web"))
        .containsPattern("unreachable +web -> store  look");
  }
}
