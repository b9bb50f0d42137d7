package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The statuses and registered values of tasks in Ansible content. */
class AnsibleResultsTest {

  private Project project;

  @BeforeEach
  void createProject(@TempDir Path folder) {
    project = new Project(folder);
    project.variables.put("HOME", project.path("home"));
  }

  private int play(String hosts, String play) {
    String site = "- hosts: all\n  gather_facts: false\n" + play.indent(2);
    return project.plumb(
        "apply",
        project.write("site.yml", site.replace("DIR", project.path(""))),
        "--ansible",
        "-i",
        hosts,
        "-c",
        "local",
        "--lock-timeout",
        "600");
  }

  private void applies(String tasks) {
    assertThat(play("web,", "tasks:\n" + tasks)).as(project::output).isZero();
  }

  @Test
  void skipsACommandThatOnlyChecksInAnApply() {
    applies(
        """
        - {command: touch DIR/a, check_mode: true, register: unguarded}
        - {shell: touch DIR/a creates=DIR/a, check_mode: true, register: guarded}
        - {command: no-such-program, register: missing, ignore_errors: true}
        - assert:
            that:
              - unguarded is skipped and unguarded.stdout_lines == []
              - guarded is changed and guarded.rc == 0
              - "'DIR/a' is not exists"
              - missing.rc == 2 and missing.stderr == ''
        """);
  }

  @Test
  void joinsTheContinuedLinesOfACommand() {
    applies(
        """
        - shell: >
            printf '<%s>' one \\
            two 'three \\ four'
          register: folded
        - shell: |
            chdir=/
            echo one \\
            two
            pwd
          register: literal
        - assert:
            that:
              - folded.stdout == expected
              - literal.cmd.splitlines() == ['echo one two', 'pwd'] and literal.stdout_lines[1] == '/'
          vars:
            expected: <one><two><three \\ four>
        """);
  }

  @Test
  void returnsTheDiffOfAFileOnlyInDiffMode() {
    applies(
        """
        - {file: {path: DIR/a, state: touch, mode: "0600"}, register: plain}
        - {file: {path: DIR/a, mode: "0640", modification_time: "202003040506.7"}, register: first, diff: true}
        - {file: {path: DIR/a, modification_time: 2020-3-4 5:6:7, modification_time_format: "%Y-%m-%d %H:%M:%S"}, register: second, diff: true}
        - file: {path: DIR/link, state: link, src: DIR/a}
        - {file: {path: DIR/link, state: link, src: a}, register: link, diff: true}
        - assert:
            that:
              - "'diff' not in plain"
              - first.diff.before.mode == '0600' and first.diff.after.mode == '0640'
              - first.diff.after.mtime < first.diff.before.mtime
              - second is not changed and second.diff.after | list == ['path']
              - link.diff.after.src == 'a'
        """);
  }

  @Test
  void returnsWhatEachIncludeOfVariablesHasRead() {
    project.write("one.yml", "port: 1\n");
    project.write("two.yml", "port: 2\nlimits: {files: 3}\n");
    applies(
        """
        - {include_vars: "{{ item }}.yml", loop: [one, two], register: looped}
        - {include_vars: {file: "{{ 'two' }}.yml", hash_behaviour: merge}, register: merged}
        - assert:
            that:
              - looped.results | map(attribute='ansible_facts.port') == [1, 2]
              - looped.results[0].ansible_included_var_files | map('basename') == ['one.yml']
              - merged.ansible_facts.limits.files == 3
              - query('sequence') == []
        """);
  }

  @Test
  void listsTheInvalidArgumentsOfARole() {
    project.write(
        "roles/web/meta/argument_specs.yml",
        """
        argument_specs:
          main:
            options:
              user: {required: true}
              root: {required: true}
              port: {type: int}
        """);
    applies(
        """
        - block: [{import_role: {name: web}, vars: {port: http}}]
          rescue: [set_fact: {found: "{{ ansible_failed_result }}"}]
        - assert:
            that:
              - found.argument_errors | length == 2
              - found.argument_errors[0].endswith('root, user')
              - found.argument_spec_data.port.type == 'int'
              - found.validate_args_context.name == 'web'
        """);
  }

  @Test
  void rescuesAllHostsAfterAFatalErrorOfOne() {
    String tasks =
        """
        any_errors_fatal: true
        tasks:
          - block:
              - {fail: {}, when: inventory_hostname == 'a'}
              - debug: {msg: "continued {{ inventory_hostname }}"}
            rescue:
              - debug: {msg: "rescued {{ inventory_hostname }}"}
          - block:
              - {fail: {}, when: inventory_hostname == 'a'}
            always:
              - debug: {msg: "cleaned {{ inventory_hostname }}"}
          - debug: {msg: "continued {{ inventory_hostname }}"}
        """;

    assertThat(play("a,b", tasks)).isEqualTo(3);
    assertThat(project.output())
        .contains("rescued b", "cleaned a", "cleaned b")
        .doesNotContain("continued a", "continued b");
  }

  @Test
  void endsThePlayForAHostThatLeavesTheInventory() {
    String tasks =
        """
        tasks:
          - {copy: {dest: DIR/hosts, content: b}, run_once: true}
          - meta: refresh_inventory
          - debug: {msg: "continued {{ inventory_hostname }}"}
        """;

    assertThat(play(project.write("hosts", "a\nb\n"), tasks)).as(project::output).isZero();
    assertThat(project.output()).contains("continued b").doesNotContain("continued a");
  }

  @Test
  void takesNullForARequiredArgumentAndTagsFromVariablesOfThePlay() {
    project.write(
        "roles/web/meta/argument_specs.yml",
        "argument_specs: {main: {options: {extra: {type: raw, required: true}}}}\n");

    assertThat(play("web,", "vars: {extra: null, kind: web}\ntags: '{{ kind }}'\nroles: [web]\n"))
        .as(project::output)
        .isZero();
  }

  @Test
  void reportsNoChangeForAnAcceptedFailureOfAModule() {
    applies(
        """
        - {copy: {dest: DIR/a, content: a, validate: "false %s"}, register: copied, failed_when: false}
        - {command: "false", register: ran, failed_when: false}
        - {command: no-such-program, register: missing, failed_when: false}
        - assert: {that: [copied is not changed, ran is changed, missing is not changed]}
        """);
  }

  @Test
  void needsNoInventoryForHostsThatAPlayAdds() {
    String site =
        """
        - hosts: localhost
          gather_facts: false
          tasks: [add_host: {name: made, groups: new, ansible_connection: local}]
        - hosts: new
          gather_facts: false
          tasks:
            - {action: {module: "{{ dict(a=1) }}"}, tags: never}
            - debug: {msg: "on {{ inventory_hostname }}"}
        """;

    assertThat(project.plumb("apply", "--ansible", project.write("site.yml", site)))
        .as(project::output)
        .isZero();
    assertThat(project.output()).contains("on made");
  }

  @Test
  void takesTheAddressOfTheDelegateIfTheHostHasNone() {
    project.write("host_vars/db.yml", "{ansible_host: '{{ own }}', own: db.invalid}");
    project.write("host_vars/web.yml", "own: web.invalid");
    String play =
        """
        tasks:
          - assert:
              that:
                - ansible_host == item.1
                - ansible_delegated_vars[item.0].ansible_host == item.1
            delegate_to: "{{ item.0 }}"
            loop: [[db, db.invalid], [other, other]]
            when: inventory_hostname == 'web'
          - assert: {that: ansible_host == 'db.invalid'}
            delegate_to: other
            when: inventory_hostname == 'db'
        """;

    assertThat(play("web,db", play)).as(project::output).isZero();
  }

  @Test
  void takesTheAddressOfTheDelegateForTheImplicitLocalhost() {
    String site =
        "- {hosts: localhost, tasks: [{assert: {that: ansible_host == 'db'}, delegate_to: db}]}";

    assertThat(project.plumb("apply", "--ansible", "-i", "db,", project.write("site.yml", site)))
        .as(project::output)
        .isZero();
  }

  @Test
  void needsNoConnectionToNotifyFromATaskThatOnlyReads() {
    String play =
        """
        vars: {ansible_connection: chroot, ansible_host: DIR/missing}
        tasks: [{debug: {}, changed_when: true, notify: report}]
        handlers: [{name: report, debug: {msg: handled}}]
        """;

    assertThat(play("web,", play)).as(project::output).isZero();
    assertThat(project.output()).contains("handled");
  }

  @Test
  void returnsTimesWithFractions() {
    applies(
        """
        - command: touch -d @1700000000.25 DIR/timed
        - {stat: {path: DIR/timed}, register: one}
        - {find: {paths: DIR, patterns: timed}, register: all}
        - assert: {that: [one.stat.mtime == 1700000000.25, "all.files[0].mtime | string == '1700000000.25'"]}
        """);
  }

  @Test
  void readsADirectoryOfVariablesBeforeItsSubdirectories() throws IOException {
    project.write("settings/z.yml", "last: top");
    project.write("settings/old-1.yml", "old: 1");
    project.write("elsewhere/a.yml", "last: linked");
    Files.createSymbolicLink(Path.of(project.path("settings/a")), Path.of("../elsewhere"));

    applies(
        """
        - include_vars: {dir: settings, ignore_files: ['-[0-9].yml']}
        - assert: {that: [last == 'linked', old is undefined]}
        """);
  }
}
