package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Examples of the engine's laws that need no lab. {@code system-tests/engine/laws} generates more.
 */
@Tag("slow")
class EngineLawsTest {
  private final Project project;

  EngineLawsTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  private void write(String name, String text) {
    project.write(name, text.replace("DIR", project.path("")));
  }

  private void run(int status, String command, String play) {
    write("site.yml", "- hosts: all\n  gather_facts: false\n" + play.indent(2));
    String options = " -c local" + (command.contains(" -i ") ? " " : " -i a, ");
    int ended = project.plumb((command + options + project.path("site.yml")).split(" +"));
    assertThat(ended).as(project.output()).isEqualTo(status);
  }

  private void assertLog(String... lines) {
    assertThat(project.file("log")).hasContent(String.join("\n", lines));
  }

  @ParameterizedTest
  @CsvSource({"apply, true, reloaded", "apply --ansible, true, reloaded", "apply, false, rescued"})
  void runsTheRescueOfAHandlerOnlyAfterAFailure(String command, String program, String logged) {
    write(
        "reload.yml",
        """
        - block: [{command: /bin/%s}, {shell: echo reloaded >>DIR/log}]
          rescue: [{shell: echo rescued >>DIR/log}]
        """
            .formatted(program));
    run(
        0,
        command,
        """
        tasks: [{command: /bin/true, notify: reload}]
        handlers: [{name: reload, include_tasks: reload.yml}]
        """);
    assertLog(logged);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "apply --ansible"})
  void runsOnceOnTheFirstHostThatTakesTheInclude(String command) {
    write("roles/db/tasks/main.yml", "- {shell: echo once >>DIR/log, run_once: true}");
    run(
        0,
        command + " -i a,b,c",
        "tasks: [{include_role: {name: db}, when: inventory_hostname != 'a'}]");
    assertLog("once");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vars_files: [v.yml]\ntasks:", "tasks:\n- include_vars: v.yml"})
  void readsVariablesThatAnEarlierTaskReplaces(String reader) {
    write("v.yml", "release: old");
    write("log", "old");
    String play =
        "pre_tasks: [{copy: {dest: DIR/v.yml, content: 'release: new'}}]\n"
            + reader
            + "\n- copy: {dest: DIR/log, content: '${release}'}";
    run(2, "check", play);
    assertThat(project.output()).contains("ok=0");
    run(0, "apply", play);
    assertLog("new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "- shell: echo old >>DIR/log"})
  void readsTasksThatAnEarlierTaskReplaces(String before) {
    write("part.yml", before);
    run(
        0,
        "apply",
        """
        tasks:
        - copy: {dest: DIR/part.yml, content: "- shell: echo new >>DIR/log"}
        - include_tasks: part.yml
        """);
    assertLog("new");
  }

  @Test
  void runsAQueryOfAnsibleContentOnceInItsTurn() {
    run(
        3,
        "apply --ansible --no-safe",
        """
        tasks:
        - copy: {dest: DIR/conf, content: x}
        - {shell: echo first >>DIR/log, changed_when: false, check_mode: false}
        - {stat: {path: DIR/allowed}, register: allowed}
        - assert: {that: allowed.stat.exists}
        - {shell: echo guarded >>DIR/log, changed_when: false, check_mode: false}
        """);
    assertLog("first");
  }

  @ParameterizedTest
  @CsvSource({"check, 1", "check --no-lookahead, 3"})
  void probesEachTaskInItsTurnOnRequest(String command, int roundTrips) {
    run(
        0,
        command + " --format jsonl",
        "tasks: [{stat: {path: /a}}, {stat: {path: /b}}, {stat: {path: /c}}]");
    assertThat(project.output()).contains("\"round_trips\":" + roundTrips);
  }

  @Test
  void matchesTheBordersOfReplaceAtTheEndsOfTheFileInAnsibleContent() {
    write("log", "top\npart\none\ntwo\n");
    run(
        0,
        "apply --ansible",
        """
        tasks:
        - replace: {path: DIR/log, after: part, before: $, regexp: one, replace: ONE}
        - replace: {path: DIR/log, after: ^part, regexp: two, replace: TWO}
        """);
    assertLog("top", "part", "ONE", "two");
  }

  @Test
  void runsADependencyOfTwoConditionalRolesOnce() {
    write("roles/base/tasks/main.yml", "- shell: echo base >>DIR/log");
    write("roles/web/meta/main.yml", "dependencies: [base]");
    write("roles/db/meta/main.yml", "dependencies: [base]");
    run(0, "apply", "roles: [{role: web, when: 1 == 1}, {role: db, when: 2 == 2}]");
    assertLog("base");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{name: r}", "{name: other}", "{name: other}, loop: [1]"})
  void letsARoleIncludeItself(String include) {
    write("roles/other/tasks/main.yml", "- include_role: {name: r}");
    write(
        "roles/r/tasks/main.yml",
        """
        - set_fact: {n: "{{ n | default(0) | int + 1 }}"}
        - {include_role: %s, when: n | int < 3}
        """
            .formatted(include));
    run(0, "apply --ansible", "tasks: [{include_role: {name: r}}, {assert: {that: n | int == 3}}]");
  }

  @Test
  void knowsNoMoreOfAHandlerThanOfItsCause() {
    run(
        2,
        "check --ansible",
        """
        tasks: [{command: sleep 0, notify: first}]
        handlers:
        - {name: first, debug: {}, changed_when: true, notify: second}
        - {name: second, copy: {dest: DIR/log, content: x}}
        """);
    assertThat(project.output()).contains("changed=0 unknown=3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "with_subelements: ['{{ r.results }}', stdout_lines]",
        "when: r is failed",
        "when: r is not skipped",
        "when: r.results.0.msg == ''",
        "loop: \"{{ r.results | selectattr('failed') }}\""
      })
  void knowsNoKeyOfAQueryThatDidNotRun(String use) {
    run(
        2,
        "check --ansible",
        """
        tasks:
        - {command: sleep 0, loop: [1], register: r, changed_when: false, ignore_errors: true}
        - {copy: {dest: DIR/log, content: x}, %s}
        """
            .formatted(use));
    assertThat(project.output()).contains("changed=0 unknown=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'app : ask'", "ask", "app", "app/tasks/main.yml:1"})
  void namesTheSettingThatSettlesAnUnknownRescue(String entry) {
    write(
        "roles/app/tasks/main.yml",
        """
        - block: [{name: ask, command: sleep 0, changed_when: false}]
          rescue: [{copy: {dest: DIR/log, content: x}}]
        """);
    run(2, "check --ansible", "roles: [app]");
    assertThat(project.output()).contains("read_only_tasks:", "- 'app : ask'");
    run(0, "check --ansible --run-queries", "roles: [app]");
    write("plumb.yml", "read_only_tasks:\n- " + entry);
    run(0, "check --ansible", "roles: [app]");
  }

  @Test
  void runsNoOtherCommandOfADeclaredRole() {
    write(
        "roles/app/tasks/main.yml",
        """
        - {command: touch DIR/log, args: {creates: DIR/log}, changed_when: false}
        - command: touch DIR/log
        """);
    run(2, "check --ansible --run-queries --read-only-task app", "roles: [app]");
    assertThat(project.file("log")).doesNotExist();
  }

  @Test
  void keepsACertainFailureAfterAPendingChange() {
    run(
        3,
        "check",
        """
        tasks:
        - copy: {dest: DIR/log, content: x}
        - set_fact: {size: large}
        - debug: {msg: "${human_to_bytes(size)}"}
        """);
    assertThat(project.output()).contains("is not a size");
  }

  @Test
  void treatsAllItemsForAMissingDirectoryAlike() {
    run(
        2,
        "check",
        """
        tasks:
        - command: sleep 0
        - {copy: {dest: "DIR/new/${item}", content: x}, loop: [one, two]}
        """);
    assertThat(project.output())
        .contains("changed=0 unknown=2")
        .doesNotContain("task \"copy\" creates");
  }

  @Test
  void masksASecretBeforeItCutsALabelOrAnOutput() {
    run(
        3,
        "apply -v",
        """
        vars: {db_password: Hx93kQpLm27VzT4wB8nC}
        tasks:
        - {debug: {msg: x}, loop: ["%s${db_password}"]}
        - debug: {}
        - shell: printf ${db_password}%%03990d 0; false
        """
            .formatted(".".repeat(70)));
    assertThat(project.output()).doesNotContain("Hx93kQ", "4wB8nC");
  }

  @Test
  void followsASubmoduleThatHasMovedWithItsRepository() {
    run(
        0,
        "apply --ansible",
        """
        environment: {GIT_ALLOW_PROTOCOL: file}
        tasks:
        - shell: |
            set -e; cd DIR; g="git -c user.name=t -c user.email=t@example.org"
            git init -qb master old/sub; git init -qb master old/main
            $g -C old/sub commit --allow-empty -qm one
            $g -C old/main submodule -q add ../sub sub; $g -C old/main commit -qm one
            git clone -q --recursive DIR/old/main co
            touch old/sub/two; $g -C old/sub add .; $g -C old/sub commit -qm two; mv old new
        - git: {repo: DIR/new/main, dest: DIR/co, version: master, force: true, track_submodules: true}
        """);
    assertThat(project.file("co/sub/two")).exists();
  }

  @Test
  void failsIfTagsLeaveOutTheWholeRescue() {
    String play = "tasks: [{block: [{fail: {}}], rescue: [{debug: {}, tags: undo}]}]";
    run(0, "apply", play);
    run(3, "apply --skip-tags undo", play);
  }

  @Test
  void convertsAConditionWithinBraces() {
    write("old/site.yml", "- hosts: all\n  tasks: [{debug: {}, when: x is defined}]\n");
    project.plumb("convert", project.path("old"), "-o", project.path("new"));
    assertThat(project.file("new/site.yml")).content().contains("when: \"x??\"}");
  }

  @Test
  void runsOnceInAnIncludeBelowAConditionalBlock() {
    write("once.yml", "- {shell: echo once >>DIR/log, run_once: true}");
    run(
        0,
        "apply -i a,b,c",
        "tasks: [{block: [{include_tasks: once.yml}], when: inventory_hostname != 'a'}]");
    assertLog("once");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--ansible | roles: [importer, two] | imported",
        "-v | roles: [importer, two] | two",
        "--ansible | roles: [two]; pre_tasks: [import_role: {name: imported}] | imported",
        "--ansible | roles: [imported, two, dependent] | imported"
      })
  void ordersTheDefaultsOfRoles(String option, String sections, String winner) {
    write("roles/importer/tasks/main.yml", "- import_role: {name: imported}");
    write("roles/dependent/meta/main.yml", "dependencies: [imported]");
    write("roles/imported/defaults/main.yml", "x: imported");
    write("roles/two/defaults/main.yml", "x: two");

    run(
        0,
        "apply " + option,
        sections.replace("; ", "\n") + "\ntasks: [assert: {that: x == '" + winner + "'}]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"defaults", "vars"})
  void prefersTheVariablesOfADependencyToThoseOfOtherRoles(String part) {
    write("roles/base/" + part + "/main.yml", "x: base");
    write("roles/other/" + part + "/main.yml", "x: other");
    write("roles/app/meta/main.yml", "dependencies: [base]");
    write("roles/app/tasks/main.yml", "- assert: {that: x == 'base'}");

    run(0, "apply --ansible", "roles: [app, other]");
  }

  @ParameterizedTest
  @CsvSource({
    "--ansible, end_play, a, false",
    "--ansible, end_play, b, true",
    "--ansible, end_batch, b, true",
    "-v, end_play, b, false"
  })
  void letsTheFirstHostEndThePlayInAnsibleContent(
      String option, String action, String host, boolean continues) {
    run(
        0,
        "apply -i a,b " + option,
        "tasks: [{meta: %s, when: inventory_hostname == '%s'}, command: touch DIR/log]"
            .formatted(action, host));

    assertThat(Files.exists(project.file("log"))).isEqualTo(continues);
  }

  @ParameterizedTest
  @CsvSource({
    "--ansible, 1 == 2, true, false",
    "--ansible, r.attempts == 2, r.attempts == 1, false",
    "--ansible, r.attempts == 2, true, true",
    "-v, 1 == 2, true, true"
  })
  void notifiesByTheLastAttemptInAnsibleContent(
      String option, String until, String changed, boolean notifies) {
    run(
        0,
        "apply " + option,
        """
        tasks:
        - {debug: {}, register: r, until: %s, changed_when: %s, retries: 1, delay: 0, ignore_errors: true, notify: h}
        handlers: [{name: h, command: touch DIR/log}]
        """
            .formatted(until, changed));

    assertThat(Files.exists(project.file("log"))).isEqualTo(notifies);
  }

  @Test
  void rescuesAllHostsAfterATaskThatRunsOnce() {
    run(
        0,
        "apply --ansible -i a,b",
        "tasks: [{block: [{fail: {}, run_once: true}], rescue: [shell: echo rescued >>DIR/log]}]");

    assertLog("rescued", "rescued");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ls DIR/conf/a | file: {path: '{{ item }}', state: absent} | 2",
        "ls -d DIR/conf/*.old | command: 'rm {{ item }}' | 2",
        "echo a | file: {path: 'DIR/conf/{{ item }}', state: absent} | 2",
        "ls DIR/conf/a | copy: {dest: DIR/list, content: '{{ item }}'} | 1"
      })
  void expectsUnknownPathsWhereTheirQueryLooked(String query, String change, int unknown) {
    write("conf/a", "x");
    write("elsewhere", "x");

    run(
        2,
        "check --ansible",
        """
        tasks:
        - {shell: sleep 0; %s, changed_when: false, register: r}
        - set_fact: {found: "{{ r.stdout_lines }}"}
        - {%s, loop: "{{ found }}"}
        - copy: {dest: DIR/conf/a, content: x}
        - copy: {dest: DIR/elsewhere, content: x}
        """
            .formatted(query, change));

    assertThat(project.output()).contains("changed=0 unknown=" + unknown);
  }

  @Test
  void doesNotMissAVariableThatAnUnknownIncludeMayDefine() {
    write("v.yml", "release: new");
    String play =
        """
        tasks:
        - {command: echo v, register: r}
        - include_vars: ${r.stdout}.yml
        - copy: {dest: DIR/log, content: "${release}"}
        """;

    run(2, "check", play);
    run(0, "apply", play);

    assertLog("new");
  }

  @Test
  void advisesNoSettingThatAlsoNamesAnotherCommand() {
    write(
        "roles/app/tasks/main.yml",
        """
        - {name: set up, command: sleep 0, changed_when: false, register: r}
        - {copy: {dest: DIR/conf, content: x}, when: r.rc == 1}
        - {name: set up, command: touch DIR/log}
        """);

    run(2, "check --ansible", "roles: [app]");

    assertThat(project.output()).contains("- 'app/tasks/main.yml:1'");
  }

  @Test
  void masksAPassphraseThatYamlHasWrapped() {
    run(
        0,
        "apply --ansible --diff",
        """
        vars: {passphrase: Hx93kQpLm27 VzT4wB8nC, text: "{{ {'k': 'word ' * 14 ~ passphrase} | to_nice_yaml }}"}
        tasks:
        - debug: {msg: "{{ text }}"}
        - debug: {msg: ["{{ text }}"]}
        - copy: {dest: DIR/log, content: "{{ text }}"}
        """);

    assertThat(project.file("log")).content().contains("Lm27\n");
    assertThat(project.output()).doesNotContain("Hx93kQ", "4wB8nC");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "set_fact: {'n{{ 1 }}': 1} | n1 is defined",
        "set_fact: {'n{{ r.rc }}': 1} | n0 is defined",
        "set_fact: {n: 1}, delegate_to: localhost, delegate_facts: true | hostvars.localhost.n is defined",
        "group_by: {key: found}, changed_when: false | groups.found is defined",
        "getent: {database: passwd}, changed_when: false | getent_passwd is defined"
      })
  void isNotInSyncIfAnUnknownResultMayDefineSomething(String task, String condition) {
    run(
        2,
        "check --ansible",
        """
        tasks:
        - {command: sleep 0, changed_when: false, register: r}
        - {%s, when: r.rc == 0}
        - {copy: {dest: DIR/log, content: x}, when: %s}
        """
            .formatted(task, condition));
  }

  @Test
  void expectsTheRescueOnAllHostsIfAnUnknownErrorIsFatal() {
    run(
        2,
        "check --ansible -i a,b",
        """
        any_errors_fatal: true
        tasks:
        - block: [{command: sleep 0, changed_when: false, when: inventory_hostname == 'a'}]
          rescue: [copy: {dest: DIR/log, content: x}]
        """);

    assertThat(project.output()).contains("2 hosts unknown");
  }

  @ParameterizedTest
  @CsvSource({"old, changed=2", "other, changed=2", "'old\\nnew', changed=1"})
  void recognizesAFileBehindALink(String content, String changes) throws IOException {
    write("log", "old\n");
    Files.createSymbolicLink(project.file("link"), project.file("log"));
    String play =
        """
        tasks:
        - lineinfile: {path: DIR/link, line: new}
        - copy: {dest: DIR/log, content: "%s\\n"}
        """
            .formatted(content);

    run(2, "check", play);
    String checked = project.output();
    run(0, "apply", play);

    assertThat(project.output()).contains(changes);
    assertLog(content.translateEscapes());
    assertThat(checked).contains("changed=1 unknown=1");
  }

  @Test
  void namesTheCommandsOfARoleThatItCannotCheck() {
    write(
        "roles/app/tasks/main.yml",
        "- {name: enable, command: touch DIR/log, changed_when: false}");
    run(0, "check --ansible", "roles: [app]");
    assertThat(project.output())
        .contains("Commands not checked", "enable (", "in sync, 1 command not checked");
    assertThat(project.file("log")).doesNotExist();
  }

  @Test
  void readsVariablesThroughALinkAndNamesACycle() throws IOException {
    write("v/a.yml", "a: 1");
    Files.createSymbolicLink(project.file("linked"), Path.of("v"));
    String tasks = "tasks: [{include_vars: {dir: linked}}, {assert: {that: a == 1}}]";
    run(0, "check", tasks);
    Files.createSymbolicLink(project.file("v/loop"), Path.of("."));
    run(3, "check --ansible", tasks);
    assertThat(project.output()).contains("v/loop", "above it");
  }

  @Test
  void labelsANewVersionOfAForcedDownloadAsPending() {
    write("source", "one");
    String tasks = "tasks: [{get_url: {url: 'file://DIR/source', dest: DIR/log, force: true}}]";
    run(0, "apply", tasks);
    write("source", "two");
    run(2, "check", tasks);
    assertThat(project.output()).contains("changed=1", "(pending)").doesNotContain("(drift)");
  }

  @Test
  void reliesOnNoContentThatARescueMayNotWrite() {
    run(
        2,
        "check",
        """
        tasks:
        - block: [{command: sleep 0}]
          rescue:
          - copy: {dest: DIR/log, content: "one\\n"}
          - copy: {dest: DIR/log, content: "two\\n"}
        - lineinfile: {path: DIR/log, line: two, create: true}
        """);
    assertThat(project.output()).contains("ok=0");
  }

  @Test
  void givesARescueTheFactsOfEachItem() {
    run(
        0,
        "apply",
        """
        tasks:
        - block: [{set_fact: {a: "${item}"}, loop: [1, 2], failed_when: item == 2}]
          rescue: [{assert: {that: "ansible_failed_result.results[0].ansible_facts.a == 1"}}]
        """);
  }
}
