package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** FreeMarker reads some forms in another way than their authors mean. */
class TemplateTrapsTest {

  private final Project project;

  TemplateTrapsTest(@TempDir Path directory) {
    project = new Project(directory);
  }

  private String run(int status, String command, String tasks, String... options) {
    assertThat(project.run(command, tasks, options)).as(project::output).isEqualTo(status);
    return project.output();
  }

  private String lint(int status, String tasks, String... options) {
    project.write("site.yml", "- hosts: all\n  tasks:\n" + tasks.indent(4));
    String[] words =
        ("lint " + project.path("site.yml") + " " + String.join(" ", options)).split(" ");
    assertThat(project.plumb(words)).as(project::output).isEqualTo(status);
    return project.output();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          wipe!false && 1 == 2; (wipe!false)
          wipe!false || false; (wipe!false)
          wipe!0 gt 1 && false; (wipe!0)
          true && (wipe!"a" == "b"); (wipe!"a")
          """)
  void warnsOfADefaultThatTakesTheRestOfACondition(String condition, String meant) {
    String task = "- {debug: {msg: reached}, vars: {wipe: true}, when: '" + condition + "'}";

    assertThat(run(0, "apply", task))
        .contains("Default takes the rest of the condition", "    " + meant + "\n", "reached");
    assertThat(lint(5, task, "--strict")).contains("[default-in-condition]");
  }

  @Test
  void acceptsADefaultInParenthesesOrAtTheEnd() {
    assertThat(
            lint(
                0,
                "- {debug: {msg: '${a!-1} ${a!(1 + 2)} ${a!b!c}'}, when: '(a!false) && b!true'}",
                "--strict"))
        .doesNotContain("Default");
  }

  @Test
  void findsSuchADefaultInATemplateFileAndFailsOnlyOnRequestForASum() {
    project.write("templates/app.ftl", "a\n<#list [1] as i>\nport ${port!80 + i}\n</#list>\n");
    String task = "- template: {src: app.ftl, dest: /srv/app, mode: '0644'}";

    assertThat(lint(0, task, "--strict")).contains("app.ftl:3:8", "(port!80)");
    lint(5, task, "--fail-on-rule", "default-in-calculation");
  }

  @Test
  void namesTheVariableThatHidesAFunction() {
    project.write("group_vars/all.yml", "env: production");

    assertThat(run(5, "check", "- debug: {msg: \"${env} from ${env('HOME')}\"}"))
        .contains("group_vars/all.yml:1:6 hides the function env()");
  }
}
