package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A playbook that does not mean what it says stops before any change, unless a comment means it.
 */
class UnmeantPlaybooksTest {
  private static final String CONFLICT = "<<<<<<< HEAD\na=1\n=======\na=2\n>>>>>>> other\n";

  private final Project project;

  UnmeantPlaybooksTest(@TempDir Path directory) {
    project = new Project(directory);
    project.write(
        "group_vars/all.yml",
        """
        wipe: true
        stage: production
        port: 80
        blocked: [22]
        root_login: no
        release: 1.10
        pin: 0123456
        memory: 2G
        job: runs ${when}
        tls: enabled
        empty: ""
        users: [{name: ann, shell: bash}, {name: bob}]
        top: %s
        site_dir: ${top}/sites/${empty}
        apps: [{dir: '${top}/sites/${empty}'}]
        app: {dir: '${site_dir}', old: '${top}/old${empty}'}
        """
            .formatted(directory));
    project.write("sites/blog/index", "text");
    project.write("ports", "shop 80\nblog 81\n");
    project.write("templates/job.ftl", "runs ${when}");
    project.write("templates/jobs.ftl", "<#include 'job.ftl'>");
    project.write("templates/plain.ftl", "when ${port}");
    project.write("templates/merge.ftl", CONFLICT);
    project.write("templates/whole.ftl", "<#include 'merge.ftl'>");
    project.write("templates/square.ftl", "[#ftl square_brackets]\nlisten ${port};\n");
    project.write("files/windows.sh", "#!/bin/sh\r\necho\r\n");
    project.write("files/windows.bat", "@echo off\r\n");
    project.write("files/tree/a/b/c.conf", CONFLICT);
    project.write("files/large.sql", CONFLICT + "select 1;\n".repeat(20_000));
  }

  private int apply(String task, String... options) {
    return project.run(
        "apply",
        "- copy: {dest: '${top}/first', content: x}\n- " + task.replace("¶", "\n  "),
        options);
  }

  private void assertRefused(int status, String message) {
    assertThat(status).as(project::output).isEqualTo(5);
    assertThat(project.output().replaceAll("\\s+", " ")).contains(message);
    assertThat(project.file("first")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          default-in-condition ¦ (wipe!false) && ¦ ping:¶when: wipe!false && stage == "staging"
          conflict-markers  ¦ merge.ftl:1 ¦ template: {src: merge.ftl, dest: '${top}/a'}
          conflict-markers  ¦ merge.ftl:1 ¦ template: {src: whole.ftl, dest: '${top}/a'}
          conflict-markers  ¦ c.conf:1    ¦ copy: {src: tree/, dest: '${top}/a/'}
          conflict-markers  ¦ large.sql:1 ¦ copy: {src: large.sql, dest: '${top}/a'}
          conflict-markers  ¦ large.sql:1 ¦ debug: {msg: '${file("large.sql")?length}'}
          misread-value     ¦ "no"        ¦ debug: {msg: 'PermitRootLogin ${root_login}'}
          misread-value     ¦ "no"        ¦ debug: {msg: '${"a " + root_login}'}
          misread-value     ¦ "no"        ¦ debug: {msg: '${[root_login]?join(",")}'}
          misread-value     ¦ "no"        ¦ debug: {msg: '${root_login?upper_case}'}
          misread-value     ¦ "no"        ¦ debug: {msg: '${m?values?join(",")}'}¶vars: {m: {a: no}}
          misread-value     ¦ "no"        ¦ debug: {msg: '${quote(root_login)}'}
          misread-value     ¦ "no"        ¦ ini_file: {path: '${top}/a', section: a, option: b, value: '${root_login}'}
          misread-value     ¦ "off"       ¦ ini_file: {path: '${top}/a', section: a, option: b, value: off}
          misread-value     ¦ "yes"       ¦ command: {argv: [echo, yes]}
          misread-value     ¦ "on"        ¦ command: env¶environment: {CACHE: on}
          misread-value     ¦ as a tag    ¦ shell: ! test -d /
          misread-value     ¦ as an anchor ¦ debug:¶  msg: &Xy12 abc
          misread-value     ¦ gets > as   ¦ command: echo ${port} > ${top}/a
          misread-value     ¦ gets > as   ¦ command: echo test a > ${top}/a
          misread-value     ¦ no keyword  ¦ ping:¶vars:¶  loop: [1, 2]
          misread-value     ¦ no keyword  ¦ template: {src: plain.ftl, dest: '${top}/a'}¶vars:¶  when: wipe
          misread-value     ¦ no keyword  ¦ template: {src: plain.ftl, dest: '${top}/a'}¶vars:¶  when: port == 80
          misread-value     ¦ gets > as   ¦ command: env -u HOME echo ssh > ${top}/a
          misread-value     ¦ gets | as   ¦ command: {cmd: 'echo a | wc'}
          misread-value     ¦ a comment   ¦ debug:¶  msg: channel = #ops
          misread-value     ¦ joins       ¦ copy:¶  dest: ${top}/a¶  content: >¶    HOST=db¶    PORT=1
          misread-value     ¦ no keyword  ¦ set_fact:¶  workers: 16¶  when: wipe
          misread-value     ¦ with LF     ¦ copy: {src: windows.sh, dest: '${top}/a'}
          typographic-quotes ¦ do not quote ¦ debug:¶  msg: “Welcome”
          mixed-operands    ¦ bool(VALUE) ¦ debug: {msg: '${ternary(given, "remove", "keep")}'}
          mixed-operands    ¦ another type ¦ debug: {msg: '${blocked?seq_contains(number)?c}'}
          mixed-operands    ¦ octal       ¦ debug: {msg: '${pin?c}'}
          jinja             ¦ ${ansible_hostname} ¦ debug: {msg: 'is {{ ansible_hostname }}'}
          unrendered-code   ¦ [=port]     ¦ template: {src: square.ftl, dest: '${top}/a'}
          literal-reference ¦ backrefs: true ¦ lineinfile: {path: '${top}/ports', regexp: '^(shop ).*', line: '\\g<1>81'}
          shell-variable    ¦ sets this variable ¦ shell: for port in 1 2; do echo ${port}; done
          empty-variable    ¦ "path"      ¦ file: {path: '${top}/sites/${empty}', state: absent}
          empty-variable    ¦ "path"      ¦ file: {path: '${top}/sites/${unset!""}/', state: absent}
          empty-variable    ¦ "path"      ¦ file: {path: '${top}/sites/${empty}/blog', state: absent}
          empty-variable    ¦ "path"      ¦ file: {path: '${top + "/sites/" + empty}', state: absent}
          empty-variable    ¦ "path"      ¦ file: {path: '${site_dir}', state: absent}
          empty-variable    ¦ "path"      ¦ file: {path: '${item}', state: absent}¶loop: ['${top}/sites/${empty}']
          empty-variable    ¦ "path"      ¦ file: {path: '${app.dir}', state: absent}
          empty-variable    ¦ "path"      ¦ file: {path: '${apps[0]["dir"]}', state: absent}
          empty-variable    ¦ "path"      ¦ file: {path: '${item.dir}', state: absent}¶loop: ${apps}
          empty-variable    ¦ "path"      ¦ file: path=${top}/sites/${empty} state=absent
          empty-variable    ¦ when: empty != '' ¦ lineinfile: {path: '${top}/ports', regexp: '^${empty}', state: absent}
          empty-variable    ¦ "cmd"       ¦ shell: rm -rf "${top}/sites/${empty}"
          empty-variable    ¦ "cmd"       ¦ shell: cd /; rm -f ${top}/sites/blog/${empty}*
          """)
  void stopsBeforeAnyChangeUnlessTheTaskMeansIt(String rule, String advice, String task) {
    String[] given = {"-e", "given=false", "-e", "number=22"};

    assertRefused(apply(task, given), advice);

    assertThat(apply("name: meant # noqa: " + rule + "¶" + task, given))
        .as(project::output)
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set_fact: {dir: '${top}/sites/${empty}'}",
        "set_fact:¶  dir: ${top}/sites/${empty} # of the site",
        "set_fact: {a: '${site_dir}'}\n- set_fact: {dir: \"${a}\"}"
      })
  void followsAnEmptyPartThroughAFact(String facts) {
    assertThat(apply(facts + "\n- file: {path: '${dir}', state: absent}")).isNotZero();

    assertThat(project.output()).contains("empty is empty");
    assertThat(project.file("sites/blog/index")).exists();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '´',
      textBlock =
          """
          minute: "0"        ¦ cron: {name: a, job: b, hour: 4}
          minute: "0"        ¦ cron: name=a job=b hour=*/2
          minute: "0"        ¦ cron: {name: a, job: b, dow: 0}
          hour: "0"          ¦ cron: {name: a, job: b, minute: 30, weekday: 0}
          hour: "0"          ¦ cron: {name: a, job: b, minute: 30, day: 1}
          with its content   ¦ file: {path: '${top}/sites', state: absent, recurse: false}
          follow: true       ¦ file: {path: '${top}/a', src: sites, state: link, mode: '0777'}
          follow: true       ¦ file: {path: '${top}/a', src: sites, state: link, mode: 0777}
          "shell"            ¦ command: {cmd: 'true', executable: /bin/bash}
          the whole entry    ¦ acl: {path: '${top}/ports', etype: user, entity: root, permissions: w, state: absent}
          """)
  void refusesAnArgumentThatWouldNotActAsItReads(String advice, String task) {
    assertRefused(apply(task), advice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cron: {name: a, job: b, hour: 4, minute: '*'}",
        "cron: {name: a, job: b, hour: '*'}",
        "cron: {name: a, job: b}",
        "cron: {name: a, job: b, minute: '*/5', weekday: 0}",
        "cron: {name: a, job: b, minute: 0, weekday: 1-5}",
        "cron: {name: a, hour: 4, state: absent}",
        "cron: {name: a, job: b, hour: 4}¶module_defaults: {cron: {minute: 0}}",
        "file: {path: /srv/a, state: absent, recurse: '${wipe && false}'}",
        "file: {path: /srv/a, state: directory, recurse: false}"
      })
  void acceptsArgumentsThatAct(String task) {
    assertThat(apply(task + "¶when: stage == 'test'")).as(project::output).isZero();
    assertThat(project.plumb("lint", project.path("site.yml"))).as(project::output).isNotEqualTo(5);
  }

  @Test
  void skipsARuleInRunsAsInLint() {
    project.write("plumb.yml", "skip_rules: [conflict-markers]\n");

    assertThat(apply("template: {src: merge.ftl, dest: '${top}/a'}")).as(project::output).isZero();
    assertThat(project.plumb("lint", project.path("site.yml"))).as(project::output).isZero();
  }

  @Test
  void letsTheCommentOfATaskHoldForItsTemplateAlone() {
    String meant = "template: {src: merge.ftl, dest: '${top}/a'} # noqa: conflict-markers";
    apply(meant);
    assertThat(project.plumb("lint", project.path("site.yml"))).as(project::output).isZero();

    assertThat(apply(meant + "\n- template: {src: merge.ftl, dest: '${top}/b'}")).isEqualTo(5);
    assertThat(project.plumb("lint", project.path("site.yml"))).isEqualTo(5);
  }

  @Test
  void readsACommentInATemplate() {
    project.write("templates/a.ftl", "${port!80 + 1}<#-- noqa: default-in-calculation -->\n");

    assertThat(apply("template: {src: a.ftl, dest: '${top}/a'}")).as(project::output).isZero();
  }

  @Test
  void namesTheLineOfATemplateThatCallsAFunction() {
    String task = "template: {src: a.ftl, dest: '${top}/a'}";
    project.write("templates/a.ftl", "a\n<#if bool(tls)>\nb\n</#if>\n");
    assertRefused(apply(task), "a.ftl:2:1");

    project.write(
        "templates/a.ftl", "a\n<#if bool(tls)><#-- noqa: unreadable-value -->\nb\n</#if>\n");
    assertThat(apply(task)).as(project::output).isZero();
  }

  @Test
  void convertsARoleToLinesThatAreNotRefused() {
    project.write(
        "in/site.yml",
        """
        - hosts: all
          gather_facts: false
          vars: {ports: false, size: 1, login: no, a: 1, b: 2}
          tasks:
            - debug: {msg: "{{ ports | bool }} {{ size | int }} {{ login }} {{ a ~ b }}"}
        """);
    project.plumb("convert", project.path("in"), "--output", project.path("out"));

    int status =
        project.plumb(
            "check",
            project.path("out/site.yml"),
            "-i",
            "localhost,",
            "-c",
            "local",
            "-e",
            "ports=some size=2G a=4 b=5");

    assertThat(status).as(project::output).isZero();
    assertThat(project.output()).containsIgnoringCase("false 0 false 45");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "¶loop: [1, 2]"})
  void stopsAHostWhoseFactsShowTheMistake(String loop) {
    project.write("templates/a.ftl", "${ansible_system} ${root_login}");

    int status = apply("setup:\n- template: {src: a.ftl, dest: '${top}/a'}" + loop);

    assertThat(status).as(project::output).isEqualTo(3);
    assertThat(project.output()).containsOnlyOnce("is read as a boolean").contains("changed=0");
  }

  @Test
  void findsAMistakeBesideAPathThatOnlyTheHostCompletes() {
    assertRefused(apply("template: {src: merge.ftl, dest: ~/never-written}"), "merge.ftl:1");
  }

  @Test
  void offersBothReadingsOfADefault() {
    assertRefused(
        apply("debug: {msg: '${a!port + 1}'}"), "a!(port + 1). Otherwise write: (a!port) + 1");
  }

  @Test
  void refusesAMistakeInAnIncludedFile() {
    project.write("more.yml", "- shell: ! test -d /\n");

    assertRefused(apply("include_tasks: more.yml"), "as a tag");
  }

  @Test
  void refusesVariablesThatAMisspeltFileNameHides() {
    String hosts = project.write("hosts.ini", "[webservers]\nlocalhost\n");
    project.write("group_vars/databases.yml", "port: 1\n");
    project.write("group_vars/webserver.yml", "port: 2\n");
    assertRefused(apply("ping:", "-i", hosts), "Rename it to webservers.yml");

    project.write("group_vars/webservers.yml", "");
    assertThat(apply("ping:", "-i", hosts)).as(project::output).isZero();
  }

  @Test
  void refusesAGroupThatIsListedAsAHost() {
    String hosts = project.write("hosts.ini", "[production]\nweb\n[web]\nlocalhost\n");
    assertRefused(apply("ping:", "-i", hosts), "[production:children]");

    project.write("hosts.ini", "[production]\nweb\n[web]\nweb\n");
    assertThat(apply("ping:", "-i", hosts)).as(project::output).isZero();
  }

  @Test
  void refusesAMisspeltVariable() {
    assertRefused(apply("debug: {msg: '${dry_run!false}'}", "-e", "dryrun=true"), "\"dry_run\"?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      textBlock =
          """
          int(memory)                         ¦ "2G" is no number
          int(empty)                          ¦ "" is no number
          float("1,5")                        ¦ "1,5" is no number
          bool(tls)                           ¦ "enabled" is no boolean
          users?map(u -> u.shell)?join(",")   ¦ "u.shell" has no value
          users?filter(u -> u.shell == "a")   ¦ "u.shell" has no value
          """)
  void namesWhatAnExpressionCannotRead(String expression, String advice) {
    assertRefused(apply("debug: {msg: '${" + expression + "}'}"), advice);
    assertThat(project.output()).doesNotContain("Failed to");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      textBlock =
          """
          v${release} ${pin}                       ¦ v1.10 0123456
          ${pin}                                   ¦ 0123456
          ${"v" + release} ${[pin]?join("")}       ¦ v1.10 0123456
          ${release?c} ${release?string}           ¦ 1.10 1.10
          ${quote(pin)}                            ¦ 0123456
          ${regex_replace("a", "a", pin)}          ¦ 0123456
          ${int(release)} ${release + 1}           ¦ 1 2.1
          ${root_login?c} ${wipe}                  ¦ false true
          ${root_login?then("yes", "no")}          ¦ no
          ${int(memory, 0)} ${bool(tls, true)}     ¦ 0 true
          ${bool(empty)} ${truthy("no")}           ¦ false true
          ${port!(79 + 2)} {{ .Names }}            ¦ 80 {{ .Names }}
          """)
  void writesWhatWasTyped(String content, String result) {
    assertThat(apply("copy: {dest: '${top}/a', content: '" + content + "'}"))
        .as(project::output)
        .isZero();

    assertThat(project.output()).doesNotContain("Warning");
    assertThat(project.file("a")).hasContent(result);
  }

  @Test
  void givesCommandsTheTypedNumber() {
    apply("shell: printf %s $PIN >${top}/a¶environment: {PIN: 0123456}");

    assertThat(project.file("a")).hasContent("0123456");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "file: {path: '${top}/old${empty}', state: absent}",
        "file: {path: '${empty}${top}/old', state: absent}",
        "file: {path: '${top}/${stage}/', state: absent}",
        "file: {path: '${top}/sites/${empty}', state: directory}",
        "file: {path: '${top}/sites/${empty}', state: absent}¶when: empty != ''",
        "file: {path: '${top}/old<#if empty != \"\">/${empty}</#if>', state: absent}",
        "lineinfile: {path: '${top}/ports', regexp: '^${empty}shop', state: absent}",
        "command: echo 'a > b' \"|\" a|b ${port gt 1}",
        "file: {path: '${top}/a', src: sites, state: link, mode: '0777', follow: true}",
        "file: {path: '${top}/a', src: sites, state: link, mode: '0777', follow: false}",
        "file: {path: '${top}/a', src: sites, state: link, mode: '0755'}",
        "command: expr 2 > 1",
        "command: env LC_ALL=C /usr/bin/expr 2 > 1",
        "command: timeout 5 expr 2 > 1",
        "command: env -u HOME expr 2 > 1",
        "command: timeout -s KILL 5s nice -n 5 expr 2 > 1",
        "template: {src: job.ftl, dest: '${top}/a'}¶vars:¶  when: daily",
        "template: {src: jobs.ftl, dest: '${top}/a'}¶vars:¶  when: daily",
        "template: {src: '${\"job\"}.ftl', dest: '${top}/a'}¶vars:¶  when: daily",
        "debug: {msg: '${template(\"job.ftl\")}'}¶vars:¶  when: daily",
        "debug: {msg: '${job}'}¶vars: {when: daily}",
        "file: {path: '${app.old}', state: absent}",
        "set_fact: {dir: '${top}/old/'}\n- file: {path: '${dir}', state: absent}",
        "set_fact: {dir: '${top}/${empty}'}¶vars: {empty: old}\n- file: {path: '${dir}', state: absent}",
        "ping:¶vars: {loop: /dev/loop0}",
        "debug: {msg: '${no_log?c}'}¶vars: {no_log: true}",
        "set_fact: {when: daily}\n- debug: {msg: 'runs ${when}'}",
        "shell: if [ -n \"${empty}\" ]; then rm -rf ${top}/sites/${empty}; fi",
        "shell: \"#!/bin/sh\\ncat <<END\\nport=1\\nEND\\necho ${port}\"",
        "debug:¶  msg: a = b #was c",
        "copy:¶  dest: ${top}/a¶  content: >¶    quiet=1¶    splash=0",
        "set_fact: {job: {when: daily}, tags: [a]}",
        "copy: {src: windows.bat, dest: '${top}/a'}",
        "shell: ls ${top}/sites/${empty}; rm -rf ${empty} ${top}/old",
        "file: {path: '${top}/a', state: touch, mode: '${mode}'}¶vars: {mode: 0640}",
        "copy: {dest: '${top}/a', content: a, force: no}¶when: '!root_login'"
      })
  void acceptsWhatOnlyResemblesAMistake(String task) {
    assertThat(apply(task)).as(project::output).isZero();

    assertThat(project.output()).doesNotContain("Warning");
    assertThat(project.file("sites/blog/index")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- file: {path: '%s/sites/{{ site | default(\"\") }}', state: absent}",
        "- {file: {path: '{{ item.p }}', state: absent}, loop: [p: '%s/sites/{{ empty }}']}",
        "- copy: {src: large.sql, dest: '%s/a'}"
      })
  void losesNoDataInAnsibleContentEither(String task) {
    String first = "- copy: {dest: '%s', content: x}\n".formatted(project.path("first"));

    assertRefused(
        project.run("apply", first + task.formatted(project.path("")), "--ansible"), "noqa");
  }

  @Test
  void writesLfForATemplateWithCrlf() {
    project.write("templates/env.ftl", "PORT=${port}\r\n<#include 'part.ftl'>");
    project.write("templates/part.ftl", "HOST=db\r\n");

    apply("template: {src: env.ftl, dest: '${top}/a'}");
    assertThat(project.file("a")).content().isEqualTo("PORT=80\nHOST=db\n");

    apply("template: {src: env.ftl, dest: '${top}/a', newline_sequence: \"\\r\\n\"}");
    assertThat(project.file("a")).content().isEqualTo("PORT=80\r\nHOST=db\r\n");
  }

  @Test
  void addsNoSecondBlockBesideOneWithoutAnEnd() {
    String former = "# BEGIN ANSIBLE MANAGED BLOCK\nold\n";
    project.write("a", former);

    assertThat(apply("blockinfile: {path: '${top}/a', block: new}")).isEqualTo(3);

    assertThat(project.output()).contains("Block has no end");
    assertThat(project.file("a")).content().isEqualTo(former);
  }

  @ParameterizedTest
  @ValueSource(strings = {"regexp", "search_string"})
  void replacesNoLineForAnEmptyExpression(String argument) {
    assertThat(
            apply(
                "lineinfile: {path: '${top}/ports', %s: '${empty}', line: wiki 82}"
                    .formatted(argument)))
        .as(project::output)
        .isZero();
    assertThat(project.file("ports")).hasContent("shop 80\nblog 81\nwiki 82\n");
  }
}
