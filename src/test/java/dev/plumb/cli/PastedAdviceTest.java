package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row has a mistake between ‹ and ›, which the first offer of its message replaces. */
class PastedAdviceTest {

  private final Project project;

  PastedAdviceTest(@TempDir Path directory) {
    project = new Project(directory);
    project.write(
        "group_vars/all.yml",
        "{up: true, down: false, days: 7, digits: '4', word: 'no', name: web, parts: [a, b],"
            + " none: , limits: {files: 1}, users: [{name: ann, admin: true}]}");
  }

  private String pasted(String text) {
    assertThat(project.output()).containsPattern("Error|Warning");
    String offer =
        project
            .output()
            .lines()
            .filter(line -> line.matches(" {6}[^ |].*"))
            .findFirst()
            .orElseThrow(() -> new AssertionError(project.output()))
            .strip();
    return text.substring(0, text.indexOf('‹')) + offer + text.substring(text.indexOf('›') + 1);
  }

  private static String written(String text) {
    return text.replaceAll("[‹›]", "");
  }

  private int render(String template) {
    project.write("templates/app.ftl", template.replace("¶", "\n"));
    return project.run("apply", "- template: {src: app.ftl, dest: '" + project.path("app") + "'}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          ‹${1:-${days}}›                         ¦ ${1:-7}
          ‹${A:-${B:-"${days}"}}›                 ¦ ${A:-${B:-"7"}}
          ‹${#list[@]}›                           ¦ ${#list[@]}
          ‹${HOME}›                               ¦ ${HOME}
          ‹${name | upper}›                       ¦ WEB
          ‹${name?upper}›                         ¦ WEB
          ‹${"-" + name?trim?title}›              ¦ -Web
          ‹${parts?to_json}›                      ¦ ["a", "b"]
          ‹${parts | join(",")}›                  ¦ a,b
          ‹${parts | length}›                     ¦ 2
          ‹${parts[-1]}›                          ¦ b
          ‹${absent | default("x")}›              ¦ x
          ‹${down | default(true)}›               ¦ false
          ‹${up | ternary("a", "b")}›             ¦ a
          ‹${"a" if up else "b"}›                 ¦ a
          ‹${name ~ days}›                        ¦ web7
          ‹${name.split("e")[0]}›                 ¦ w
          ‹${users | map(attribute="name") | join}› ¦ ann
          ‹{{ name }}›                            ¦ web
          ‹{{ name | upper }}›                    ¦ WEB
          ‹{% if days > 1 and up %}›a</#if>       ¦ a
          ‹{% for n in parts %}›${n}</#list>      ¦ ab
          <#if down>a‹{% else %}›b</#if>          ¦ b
          ‹<#if name is defined>›a</#if>          ¦ a
          ‹<#if not down>›a</#if>                 ¦ a
          ‹<#if name?? and not down>›a</#if>      ¦ a
          ‹<#list limits.items() as k, v>›${k}</#list> ¦ files
          <#list parts as n>‹${loop.index}›</#list> ¦ 12
          <#if ‹name›>a</#if>                     ¦ a
          <#if ‹word›>a<#else>b</#if>             ¦ b
          <#if ‹none›>a<#else>b</#if>             ¦ b
          <#if up && !‹absent›>a</#if>            ¦ a
          <#if ‹digits == 4›>a</#if>              ¦ a
          <#if ‹word == false›>a</#if>            ¦ a
          ${‹parts›}                              ¦ a, b
          ${‹limits›}                             ¦ {"files": 1}
          ${‹digits› * 2}                         ¦ 8
          ${‹digits› + 1}                         ¦ 5
          [#ftl square_brackets]¶‹[=name | upper]› ¦ WEB
          [#ftl square_brackets]¶‹{% if up %}›a[/#if] ¦ a
          [#ftl square_brackets]¶‹${name}›        ¦ web
          """)
  void repairsATemplateFile(String template, String result) {
    render(written(template));

    assertThat(render(pasted(template))).as(project::output).isZero();
    assertThat(project.output()).doesNotContain("Warning");
    assertThat(project.file("app")).content().isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          - ping:¶  when: ‹not down›                    ¦ ok=1
          - ping:¶  when: ‹!down›                       ¦ ok=1
          - ping:¶  when: ‹!down && up›                 ¦ ok=1
          - ping:¶  when: ‹!(down || down)›             ¦ ok=1
          - ping:¶  when: ‹"web" == name›               ¦ ok=1
          - ping:¶  when: ‹"'a' in parts"›              ¦ ok=1
          - ping:¶  when: ‹absent is not defined›       ¦ ok=1
          - ping:¶  when: ‹"{{ not down }}"›            ¦ ok=1
          - ping:¶  when: ‹up == True›                  ¦ ok=1
          - ping:¶  when: ‹name›                        ¦ ok=1
          - ping:¶  when: ‹word›                        ¦ skipped=1
          - ping:¶  when: ‹word | bool›                 ¦ skipped=1
          - ping:¶  when:¶    - ‹not down›              ¦ ok=1
          - ping:¶  when: >¶    ‹not down›              ¦ ok=1
          - {ping: , when: ‹name in parts or up›}       ¦ ok=1
          - debug: {msg: "a ‹${HOME}›"}                 ¦ a ${HOME}
          - debug: {msg: 'a ‹${1:-${days}}›'}           ¦ a ${1:-7}
          - debug: {msg: 'is ‹${parts | join("-")}›'}   ¦ is a-b
          - debug: {msg: "is ${‹parts›}"}               ¦ is a, b
          - debug: {msg: "is ‹{{ name | upper }}›"}     ¦ is WEB
          - debug: {msg: "v${v}"}¶  vars: {v: ‹off›}    ¦ voff
          """)
  void repairsAPlaybook(String tasks, String output) {
    String text = tasks.replace("¶", "\n");
    project.run("apply", written(text));

    assertThat(project.run("apply", pasted(text))).as(project::output).isZero();
    assertThat(project.output()).contains(output).doesNotContain("Warning");
  }

  @ParameterizedTest
  @CsvSource({"not up", "absent", "name"})
  void reportsTheConditionOfABlockOnce(String condition) {
    String block = "- when: " + condition + "\n  block: [{name: a, ping: }, {name: b, ping: }]";

    assertThat(project.run("check", block, "-i", "one,two")).isEqualTo(5);
    assertThat(project.output()).containsOnlyOnce("Error");
    project.plumb("lint", project.path("site.yml"), "-i", "one,two");
    assertThat(project.output()).containsOnlyOnce("Error");
  }

  @Test
  void describesABuiltInByEachOfItsNames() {
    for (String name : new String[] {"upper_case", "?upper_case", "upper"}) {
      assertThat(project.plumb("doc", name)).isZero();
      assertThat(project.output()).contains("'web'?upper_case\n  -> \"WEB\"");
    }
  }
}
