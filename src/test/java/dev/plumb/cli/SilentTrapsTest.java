package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user writes gives what it plainly means, or a message. */
class SilentTrapsTest {

  private final Project project;

  SilentTrapsTest(@TempDir Path directory) {
    project = new Project(directory);
    project.write(
        "group_vars/all.yml",
        "{up: true, down: false, port: 80, ports: [80], digits: '4', prefix: web-, user: www,"
            + " schemes: {443: secure}}");
  }

  /**
   * @param result the content of the file, or null if the run must fail
   * @param message a part of the output, or null if it must have no warning
   */
  private void assertRenders(String template, String result, String message, String... options) {
    project.write("templates/app.ftl", template.replace("¶", "\n"));
    int status =
        project.run(
            "apply", "- template: {src: app.ftl, dest: '" + project.path("app") + "'}", options);
    if (result == null) {
      assertThat(status).as(project::output).isEqualTo(5);
    } else {
      assertThat(status).as(project::output).isZero();
      assertThat(project.file("app")).content().isEqualTo(result.replace("¶", "\n"));
    }
    if (message == null) {
      assertThat(project.output()).doesNotContain("Warning");
    } else {
      assertThat(project.output()).containsOnlyOnce(message);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          1.10       ¦ 1.10       ¦
          010        ¦ 010        ¦
          +49        ¦ +49        ¦
          no         ¦            ¦ no is read as a boolean
          on         ¦            ¦ on is read as a boolean
          ~          ¦            ¦ has no value
          null       ¦            ¦ has no value
          "1.10"     ¦ 1.10       ¦
          8.0        ¦ 8.0        ¦
          0          ¦ 0          ¦
          False      ¦ false      ¦
          0x1F       ¦ 0x1F       ¦
          1_000      ¦ 1000       ¦
          1e3        ¦ 1e3        ¦
          08         ¦ 08         ¦
          12:30      ¦ 12:30      ¦
          2027-01-03 ¦ 2027-01-03 ¦
          ! 010      ¦ 010        ¦
          ! "a b"    ¦ a b        ¦
          &name a    ¦            ¦ No alias uses it
          a # note   ¦ a          ¦
          -a ?b :c,d ¦ -a ?b :c,d ¦
          ! grep a   ¦            ¦ as a tag, and drops it
          !a         ¦            ¦ must be in quotes as a whole
          &nbsp; a   ¦            ¦ as an anchor
          &a1        ¦            ¦ as an anchor
          ´#fff´     ¦            ¦ begins a comment
          issue #12  ¦ issue      ¦ begins a comment
          *.log      ¦            ¦ "*.log"
          >=1.0      ¦            ¦ must be in quotes as a whole
          | a        ¦            ¦ must be in quotes as a whole
          "a" b      ¦            ¦ must be in quotes as a whole
          [a] b      ¦            ¦ must be in quotes as a whole
          @a         ¦            ¦ must be quoted
          `a`        ¦            ¦ must be quoted
          %a         ¦            ¦ must be quoted
          a: b       ¦            ¦ must be quoted
          - a        ¦            ¦ Invalid YAML
          ? a        ¦            ¦ Invalid YAML
          [a]        ¦            ¦ is a list
          {a}        ¦            ¦ is a mapping
          {{ a }}/b  ¦            ¦ write "${name}"
          """)
  void readsYamlAsItLooksOrSaysSo(String written, String result, String message) {
    project.write("host_vars/localhost.yml", "value: " + written + "\n");

    assertRenders("${value}", result, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          localhost value=1.10                ¦ 1.10 ¦
          localhost value="'1.10'"            ¦ 1.10 ¦
          localhost value=1e3                 ¦ 1e3  ¦
          localhost value=010                 ¦ 010  ¦
          localhost value=no                  ¦ no   ¦
          localhost value=a#b                 ¦      ¦ begins a comment
          localhost¶[all:vars]¶value=1.10     ¦ 1.10 ¦
          localhost¶[all:vars]¶value=a#b      ¦ a#b  ¦
          """)
  void readsAnIniInventoryAsItLooksOrSaysSo(String lines, String result, String message) {
    String inventory = project.write("hosts.ini", lines.replace("¶", "\n") + "\n");

    assertRenders("${value}", result, message, "-i", inventory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          ${workers + 1} ${1 + (workers!2)}   ¦ 5 5          ¦
          ${"a ${workers + 1}"}               ¦ a 5          ¦
          ${"v" + 1} ${prefix + port}         ¦ v1 web-80    ¦
          ${"1" + port} ${"" + workers + 1}   ¦ 180 41       ¦
          ${digits + 1}                       ¦              ¦ digits?number
          ${workers + port}                   ¦              ¦ workers?number
          ${up + 1}                           ¦              ¦ (up)?then(1, 0)
          ${workers?c}                        ¦              ¦ ?c puts it in quotes
          ${ports?seq_contains("80")}         ¦              ¦ with another type
          ${contains([4], workers)}           ¦              ¦ with another type
          ${truthy("false")}                  ¦              ¦ bool(VALUE)
          ${ports?seq_contains(81)}           ¦ false        ¦
          ${up | ternary("a", "b")}           ¦              ¦ applies no filter
          ${schemes[443]} ${schemes[port]!"-"} ¦ secure -    ¦
          ${ports[0]} ${prefix[0]}            ¦ 80 w         ¦
          ${password??} ${(env)??} ${.vars["file"]??} ¦ false false false ¦
          ${version!"1"} ${(hash.a)!2} ${default(env, 3)} ¦ 1 2 3 ¦
          ${comment?has_content}              ¦ false        ¦
          ${["a b"]?map(quote)?first}         ¦ 'a b'        ¦
          <#assign f = int>${f("1")}          ¦ 1            ¦
          <#if up>a<#elif down>b</#if>        ¦              ¦ Write #elseif
          <#list schemes as s></#list>        ¦              ¦ as key, value
          ${version}                          ¦              ¦ There is no variable "version"
          ${env == "test"}                    ¦              ¦ There is no variable "env"
          ${hash(password)}                   ¦              ¦ There is no variable "password"
          ${regex_replace("a", "(a)", r"\\1" + port)} ¦      ¦ \\g<1>
          ${regex_replace("a", "a", r"\\1")}  ¦              ¦ has no group
          ${regex_replace("a", "(a)", "\\1")} ¦              ¦ put r before
          ${"a"?replace("(a)", "$2", "r")}    ¦              ¦ refers to no group
          ´#!/bin/sh¶user=ann¶id ${user}´     ¦                             ¦ The script sets this variable
          ´#!/bin/sh¶user=${user}¶id ${user}´ ¦ ´#!/bin/sh¶user=www¶id www´ ¦
          echo ${1}                           ¦              ¦ with that number
          a [=port]                           ¦              ¦ the first line must be exactly
          [#ftl]¶${port}                      ¦              ¦ the first line must be exactly
          [#ftl]¶${port + 1}                  ¦ 81           ¦
          [#ftl square_brackets]¶${port}      ¦              ¦ [=port]
          [#ftl square_brackets]¶port=1 ${port} ¦ port=1 ${port} ¦
          <#list ports as p>{{ p }}</#list>   ¦              ¦ is Jinja2
          <#if up>a{% else %}b</#if>          ¦              ¦ <#else>
          """)
  void rendersWhatIsMeantOrSaysSo(String template, String result, String message) {
    assertRenders(template, result, message, "-e", "workers=4");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          when: ! up                  ¦ 0 ¦ skipped=1
          when: ! down                ¦ 0 ¦ ok=1
          when: ! down && down        ¦ 0 ¦ skipped=1
          when: ! true                ¦ 0 ¦ skipped=1
          when: ! ${up}               ¦ 0 ¦ skipped=1
          when: "! up"                ¦ 0 ¦ skipped=1
          when: |¶    ! up            ¦ 0 ¦ skipped=1
          when: [up, ! up]            ¦ 0 ¦ skipped=1
          when:¶    - ! up            ¦ 0 ¦ skipped=1
          when: ! 'up'                ¦ 5 ¦ as a tag, and drops it
          changed_when: ! up          ¦ 0 ¦ changed=0
          failed_when: ! up           ¦ 0 ¦ failed=0
          until: ! down¶  retries: 0  ¦ 0 ¦ failed=0
          loop: [1, 2]¶  loop_control:¶    break_when: ! up ¦ 0 ¦ reached 2
          ¶- assert:¶    that: ! down ¦ 0 ¦ ok=2
          ¶- assert:¶    that:¶      - ! down ¦ 0 ¦ ok=2
          ¶- lineinfile: {path: /dev/null, line: no}¶  when: down ¦ 5 ¦ no is read as a boolean
          """)
  void readsTheSignOfANegation(String keywords, int status, String output) {
    String task = "- debug: {msg: 'reached ${item!0}'}\n  " + keywords.replace("¶", "\n");

    assertThat(project.run("apply", task, "-v")).as(project::output).isEqualTo(status);
    assertThat(project.output()).contains(output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          replace    ¦ regexp: '^(a=).*', replace: '\\1${port}'                ¦ a=1     ¦ \\g<1>
          lineinfile ¦ regexp: '^(a=).*', line: '\\1${port}', backrefs: true   ¦ a=1     ¦ \\g<1>
          replace    ¦ regexp: '^(a=).*', replace: '\\g<b>'                    ¦ a=1     ¦ Unknown group
          replace    ¦ regexp: '^(a=).*', replace: '\\g<1>${port}'             ¦ a=80    ¦ changed=1
          replace    ¦ regexp: '^(?P<k_1>a=).*', replace: '\\g<k_1>2'          ¦ a=2     ¦ changed=1
          replace    ¦ regexp: '^(a=).*', replace: '\\1\\033'                  ¦ a=\\033 ¦ changed=1
          replace    ¦ regexp: '^(b=).*', replace: '\\2'                       ¦ a=1     ¦ ok=1
          replace    ¦ regexp: 'a=1', replace: '\\2'                           ¦ a=1     ¦ has no group
          replace    ¦ regexp: '^(a=).*', replace: '\\1\\2'                    ¦ a=1     ¦ Unknown group
          replace    ¦ regexp: '^(a=).*', replace: '\\1\\342'                  ¦ a=1     ¦ has no group
          replace    ¦ regexp: '^(a)=.*', replace: 's/(x)(y)/\\2/'             ¦ a=1           ¦ has no group
          lineinfile ¦ regexp: '^a=', line: 's/(x)/\\1/', backrefs: true       ¦ a=1        ¦ has no group
          lineinfile ¦ regexp: '^(a=)1', line: '\\1'                           ¦ a=1     ¦ backrefs: true
          """)
  void writesNoReferenceToAMissingGroupSilently(
      String module, String args, String content, String output) {
    String file = project.write("app", "a=1\n");

    project.run("apply", "- %s: {path: '%s', %s}".formatted(module, file, args));

    assertThat(project.output()).contains(output).doesNotContain("bug in plumb");
    assertThat(project.file("app")).hasContent(content + "\n");
  }

  @Test
  void warnsOfAnUnknownTagToSkip() {
    String task = "- {ping: , tags: migrate}";

    project.run("apply", task, "--skip-tags", "other");
    assertThat(project.output()).contains("\"other\" skips no task");
    for (String known : List.of("migrate", "always")) {
      project.run("apply", task, "--skip-tags", known);
      assertThat(project.output()).doesNotContain("Warning");
    }
  }

  @Test
  void blamesAMissingGroupOnItsOwnTask() {
    String file = project.write("app", "a=1\n");
    String tasks =
        """
        - lineinfile: {path: '%s', line: b}
        - {replace: {path: '%<s', regexp: '^(a=).*', replace: '\\2'}, ignore_errors: true}
        """
            .formatted(file);

    assertThat(project.run("apply", tasks)).as(project::output).isZero();

    assertThat(project.file("app")).hasContent("a=1\nb");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          copy: {content: x, dest: DIR/out, mode: 0644}                   ¦
          copy: {content: x, dest: DIR/a/out, parents: true, directory_mode: 0750} ¦
          file: {path: DIR/out, state: directory, mode: 0755}             ¦
          copy: {content: 010, dest: DIR/out}                             ¦
          debug: {msg: "{{ (index .Mounts 0).Source }} {{ not .Running }}"} ¦
          copy: {src: page.ftl, dest: DIR/page}                           ¦ use the module "template"
          copy: {src: page.ftl, dest: DIR/theme.ftl}                      ¦
          copy: {src: page.ftl, dest: DIR/page.jinja}                     ¦
          copy: {src: page.ftl, dest: DIR/a/}                             ¦
          """)
  void warnsOnlyOfArgumentsThatLoseTheirMeaning(String task, String warning) {
    project.write("page.ftl", "${inventory_hostname}\n");

    assertThat(project.run("apply", "- " + task.replace("DIR", project.path("")))).isZero();

    assertThat(project.output().contains("Warning")).as(project::output).isEqualTo(warning != null);
    assertThat(project.output().replaceAll("\\s+", " "))
        .contains(warning == null ? "Applied" : warning);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          #!/bin/sh~PORT=$app_port                      ¦ true
          #!/bin/sh~app_port=1; echo $app_port          ¦ false
          #!/bin/sh~. /etc/default/app~echo $app_port   ¦ false
          #!/bin/sh~for app_port in 1; do echo $app_port; done ¦ false
          #!/bin/sh~echo $other_port \\$app_port         ¦ false
          #!/usr/bin/php~echo $app_port                 ¦ false
          return 301 $app_port; # nginx|{{             ¦ false
          """)
  void refusesAVariableWithoutBracesOnlyInAScriptThatLacksIt(String text, boolean isRefused) {
    project.write("job.ftl", text.replace('~', '\n'));
    String task =
        "- {template: {src: job.ftl, dest: %s}, vars: {app_port: 80}}"
            .formatted(project.path("job"));

    assertThat(project.run("apply", task)).isEqualTo(isRefused ? 5 : 0);

    assertThat(project.output().contains("${app_port}")).as(project::output).isEqualTo(isRefused);
  }

  @Test
  void seesAFunctionThatATemplateHasAssigned() {
    project.write("a.ftl", "<#assign short = basename><#if short??>${short('/a/b')}</#if>");

    project.run("apply", "- template: {src: a.ftl, dest: %s}".formatted(project.path("a")));

    assertThat(project.file("a")).hasContent("b");
  }
}
