package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
  void refusesADefaultThatTakesTheRestOfACondition(String condition, String meant) {
    String task = "- {debug: {msg: reached}, vars: {wipe: true}, when: '" + condition + "'}";

    assertThat(run(5, "apply", task))
        .contains("Default takes the rest of the condition", "    " + meant + " ");
    assertThat(lint(5, task, "--strict")).contains("[default-in-condition]");
  }

  @Test
  void reportsACalculationWhereTheWholeDefaultCanBeMeant() {
    String task = "- {debug: {msg: reached}, vars: {b: true, c: true}, when: 'a!b && c'}";

    assertThat(lint(5, task, "--strict")).contains("(a!b) && c");
    lint(5, task, "--fail-on-rule", "default-in-calculation");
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
  void findsSuchADefaultInATemplateFileAndInASum() {
    project.write("templates/app.ftl", "a\n<#list [1] as i>\nport ${port!80 + i}\n</#list>\n");
    String task = "- template: {src: app.ftl, dest: /srv/app, mode: '0644'}";

    assertThat(lint(5, task, "--strict")).contains("app.ftl:3:8", "(port!80)");
    lint(5, task, "--fail-on-rule", "default-in-calculation");
  }

  @Test
  void namesTheVariableThatHidesAFunction() {
    project.write("group_vars/all.yml", "env: production");

    assertThat(run(5, "check", "- debug: {msg: \"${env} from ${env('HOME')}\"}"))
        .contains("group_vars/all.yml:1:6 hides the function env()");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          ${name!"a"?upper_case}; (name!"a")
          ${names![]?join(",")}; (names![])
          <#list name!1..2 as i></#list>; (name!1)
          <#if true || n > 2>a</#if>; Write gt or gte
          <#if true || n>=2>a</#if>${""}; Write gt or gte
          <#assign big = 3 > 2>${big}; Write gt or gte
          """)
  void refusesOtherHabitsFromJinja(String text, String advice) {
    assertThat(run(5, "apply", "- debug: {msg: '" + text + "'}")).containsOnlyOnce(advice);
  }

  @Test
  void acceptsWhatOnlyResemblesATrap() {
    project.write(
        "templates/app.ftl",
        "  <#if true || false> 2>/dev/null</#if>${name!(inventory_hostname?upper_case)}\n");

    assertThat(run(0, "apply", template())).doesNotContain("Warning");
    assertThat(project.file("app")).content().startsWith("   2>/dev/null");
  }

  private String template() {
    return "- template: {src: app.ftl, dest: '" + project.path("app") + "', mode: '0644'}";
  }

  @Test
  void refusesOnceWhatFilesAndVariablesHave() {
    project.write("group_vars/all.yml", "wipes: ${wipe!false && true}");
    project.write("templates/part.ftl", "${size!1 * 2}\n");
    String twice = template() + "\n" + template();

    project.write("templates/app.ftl", "${wipes?c}");
    assertThat(run(5, "apply", twice)).containsOnlyOnce("(wipe!false) ");
    assertThat(lint(5, twice, "-i", "localhost,")).containsOnlyOnce("(wipe!false) ");
    project.write("group_vars/all.yml", "");
    project.write("templates/app.ftl", "<#include 'part.ftl'>");
    assertThat(run(5, "apply", twice)).containsOnlyOnce("(size!1) ");
  }

  private static final String LIST =
      "targets:\n  <#list ['a', 'b'] as name>\n  - ${name}\n  </#list>\n";
  private static final String ALIGNED = "targets:\n  - a\n  - b\n";

  @Test
  void leavesOutTheIndentationOfAFirstDirective() {
    project.write("templates/app.ftl", LIST);

    assertThat(run(0, "apply", template())).doesNotContain("Warning");
    assertThat(project.file("app")).hasContent(ALIGNED);
    run(0, "check", template());
  }

  @Test
  void leavesItOutOfStringsAndIncludedTemplates() {
    project.write("templates/list.ftl", LIST);
    for (String content : List.of(LIST, "<#include 'list.ftl'>${''}")) {
      project.write("app", "former");
      String task =
          "- copy: {dest: '%s', mode: '0644', content: \"%s\"}"
              .formatted(project.path("app"), content.replace("\n", "\\n"));

      assertThat(run(0, "apply", task)).doesNotContain("Warning");

      assertThat(project.file("app")).hasContent(ALIGNED);
    }
  }

  @Test
  void asksForParenthesesAroundADefaultWithABuiltIn() {
    String task = "- {debug: {msg: '${tls!other?then(443, 80)}'}, vars: {tls: true}}";

    assertThat(run(5, "apply", task)).contains("(tls!other)?then(443, 80)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void isStrictWhateverTheSettingOfOlderProjects(boolean setting) {
    project.write("plumb.yml", "strict_templates: " + setting + "\n");

    run(0, "apply", "- debug: {msg: '${(port!80) + 1}'}");
    run(5, "apply", "- debug: {msg: '${port!80 + 1}'}");
  }
}
