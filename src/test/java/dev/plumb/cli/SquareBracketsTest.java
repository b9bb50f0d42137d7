package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.FreeMarkerSyntax;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A template chooses square brackets, so that the braces of other programs are text. */
class SquareBracketsTest {

  private static final String MARKER = FreeMarkerSyntax.MARKER + "\n";

  private final Project project;

  SquareBracketsTest(@TempDir Path directory) {
    project = new Project(directory);
    project.write("group_vars/all.yml", "{days: 7, names: [a, b], tls: true}");
  }

  private String task() {
    return "- template: {src: app.ftl, dest: '" + project.path("app") + "', mode: '0644'}";
  }

  private String apply(int status, String template, String... options) {
    project.write("templates/app.ftl", template);
    assertThat(project.run("apply", task(), options)).as(project::output).isEqualTo(status);
    return project.output();
  }

  private void assertRenders(String template, String result) {
    assertThat(apply(0, template)).doesNotContain("Warning");
    assertThat(project.file("app")).content().isEqualTo(result);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo ${HOME} ${#list[@]} \"${list[@]:1}\" ${!list[@]} ${1:-it's} ${1} #{x}",
        "[[ $a == [@:]* ]] && cat <#x <@y 2>&1",
        "return 301 https://${host}$request_uri;",
      })
  void keepsTheTextOfOtherProgramsWithAndWithoutDirectives(String line) {
    assertRenders(MARKER + line + " [=days]\n", line + " 7\n");
    assertRenders(MARKER + "[#if tls]\n" + line + " [=days + 1]\n[/#if]\n", line + " 8\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[=days]", "[=days + 0]"})
  void leavesOutTheMarkerBeforeAndAfterTheInterpreter(String code) {
    assertRenders(MARKER + "#!/bin/sh\n\n" + code + "\n", "#!/bin/sh\n\n7\n");
    assertRenders("#!/bin/sh\n" + MARKER + "\n  " + code + "\n", "#!/bin/sh\n\n  7\n");
  }

  @Test
  void leavesOutTheIndentationOfTheFirstDirective() {
    assertRenders(
        MARKER + "all:\n  [#list names as name]\n  - [=name]\n  [/#list]\n",
        "all:\n  - a\n  - b\n");
  }

  @Test
  void readsMacrosStringsAndComparisons() {
    assertRenders(
        MARKER
            + "[#macro say word][=word][/#macro][@say word='${a[@]} [=days]'/]"
            + "[#if !tls || days > 2] 2>x[/#if][#-- {{ days }} --]"
            + "[#noparse] [=x] [@] {{ days }}[/#noparse] [=r\"[=\"]\n",
        "${a[@]} 7 2>x [=x] [@] {{ days }} [=\n");
  }

  @Test
  void letsEachIncludedFileChooseForItself() {
    project.write("templates/usual.ftl", "${days}\n<#include 'square.ftl'>");
    project.write("templates/square.ftl", MARKER + "${a[@]} [=days]\n");
    project.write("templates/macros.ftl", MARKER + "[#macro home]${HOME}[/#macro]");

    assertRenders(MARKER + "[#include 'usual.ftl']", "7\n${a[@]} 7\n");
    assertRenders("<#import 'macros.ftl' as m><@m.home/> ${days}", "${HOME} 7");
    assertRenders("<#include 'square.ftl' parse=false>", MARKER + "${a[@]} [=days]\n");
  }

  @Test
  void keepsTheMeaningOfFreeMarkersOwnHeader() {
    apply(0, "[#ftl]\n[#if tls]${days + 1} [=x][/#if]\n");
    assertThat(project.file("app")).content().isEqualTo("8 [=x]\n");
  }

  @Test
  void letsAStringChooseToo() {
    String task =
        "- copy:\n    dest: %s\n    content: |\n      %s      ${HOME} [=days]\n"
            .formatted(project.path("app"), MARKER);

    assertThat(project.run("apply", task)).as(project::output).isZero();
    assertThat(project.file("app")).content().isEqualTo("${HOME} 7\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [=dais]                                          | app.ftl:2:3
          [#if tls]a                                       | is never closed with "[/#if]"
          [=port!80 + 1]                                   | (port!80) + 1
          {{ days }}                                       | [=days]
          [="freemarker.template.utility.Execute"?new()]   | ?new is disabled
          [=days?api]                                      | ?api is disabled
          [="a"?left_pad(2000000000)]                      | Template too large
          [#include 'absent.ftl']                          | There is no template "absent.ftl"
          """)
  void hasTheSameErrorsAndLimits(String code, String message) {
    assertThat(apply(5, MARKER + code)).contains(message);
  }

  @Test
  void isUnderstoodByLint() {
    project.write("templates/app.ftl", MARKER + "head -c ${SIZE} random\n# [=size!1] [=.now]\n");
    project.write("site.yml", "- hosts: all\n  vars: {size: 2}\n  tasks:\n    " + task());

    project.plumb("lint", project.path("site.yml"));

    assertThat(project.output())
        .containsOnlyOnce("Warning")
        .contains("[unstable-template]", "app.ftl:3:3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"${1:-${days}}", "${PWD}"})
  void namesAllExpansionsOfAShellAtOnce(String first) {
    String script =
        "#!/bin/bash\necho %s ${days}\nfor f in *; do echo ${f} ${HOME}; done\n".formatted(first)
            + "<#list names as name>${name}</#list> ${list[@]} ${r\"${kept}\"}\n";

    assertThat(apply(5, script))
        .containsOnlyOnce("Error")
        .contains(
            """
              If these are meant as text too, write:
                  line 3: ${f}  as  ${r"${f}"}
                  line 3: ${HOME}  as  ${r"${HOME}"}
                  line 4: ${list[@]}  as  ${r"${list[@]}"}
              Or begin the file with the line below.\
            """,
            MARKER);
  }

  @Test
  void namesTheExpansionsOfAnIncludedFile() {
    project.write("templates/part.ftl", "a\n${#list[@]}\n${HOME}\n");

    assertThat(apply(5, "<#include 'part.ftl'>")).contains("part.ftl:2:", "line 3", MARKER);
  }
}
