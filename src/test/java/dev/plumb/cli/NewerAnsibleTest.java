package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What ansible-core 2.21 and 2.22 have added. With {@code -Dplumb.oracle=true}, the {@code
 * ansible-playbook} on the PATH must end each apply as plumb does.
 */
class NewerAnsibleTest {

  private final Project project;

  NewerAnsibleTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  private void runs(String command, int status, String tasks) {
    assertThat(project.run(command, tasks, "--ansible")).as(project::output).isEqualTo(status);
    if (Boolean.getBoolean("plumb.oracle") && command.equals("apply")) {
      runsWithAnsible(status == 0);
    }
  }

  private void runsWithAnsible(boolean succeeds) {
    try {
      Process ansible =
          new ProcessBuilder(
                  "ansible-playbook", "-i", "localhost,", "-c", "local", project.path("site.yml"))
              .redirectErrorStream(true)
              .start();
      ansible.getOutputStream().close();
      String output = new String(ansible.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(ansible.onExit().join().exitValue()).as(output).isEqualTo(succeeds ? 0 : 2);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void registersSeveralVariablesInAnyOrder() {
    runs(
        "apply",
        0,
        """
        - stat: {path: /etc}
          register: {is_there: whole.stat.exists, whole: _task.result, two: 1 + 1}
        - command: echo ready
          changed_when: _task.result.stdout != 'ready'
          register: said
        - command: "false"
          register: {code: _task.result.rc}
          failed_when: code != 1
        - command: echo done
          until: _task.result.stdout == 'done'
        - assert:
            that:
              - is_there is true and whole.stat.isdir and two == 2 and code == 1
              - said is not changed and said.stdout == 'ready'
              - _task.result is undefined
        """);
  }

  @Test
  void givesALoopItsLatestAndItsEarlierResults() {
    runs(
        "apply",
        0,
        """
        - command: echo {{ item }}
          loop: [a, b, c, d]
          loop_control: {break_when: _task.loop_result.results | length == 3}
          register:
            last: _task.result.stdout
            all: _task.loop_result.results | map(attribute='stdout') | list
            classic: _task.polymorphic_result
        - command: echo {{ item }}
          loop: [a, b]
          when: _task.result.stdout | default('') != 'a'
          register: some
        - assert:
            that:
              - last == 'c' and all == ['a', 'b', 'c'] and classic.results | length == 3
              - some.results | map(attribute='stdout', default='-') | join == 'a-'
        """);
  }

  @Test
  void givesTheResultToArgumentsAndVariablesAndTheItemToExpressions() {
    runs(
        "apply",
        0,
        """
        - command: echo {{ _task.result.stdout | default('') }}{{ item }}
          loop: [a, b]
          register: chained
        - command: echo {{ item }}
          loop: [a, b, c]
          when: _task.result.stdout | default('') != 'a'
          register: some
        - command: echo a
          vars: {said: "{{ _task.result.stdout }}"}
          changed_when: said == 'b'
          register: quiet
        - vars: {said: "{{ _task.result.stdout }}"}
          block: [{command: echo a, failed_when: said != 'a'}]
        - command: echo {{ item }}
          loop: [a, b]
          loop_control: {index_var: at}
          register: {both: item ~ at ~ _task.result.stdout}
        - assert:
            that:
              - chained.results[1].stdout == 'ab' and quiet is not changed and both == 'b1b'
              - some.results | map(attribute='stdout', default='-') | join == 'a-c'
        """);
  }

  @Test
  void failsATaskWhoseExpressionIsWrong() {
    runs("apply", 3, "- {command: 'true', register: {text: _task.result.stdotu}}");
    assertThat(project.output()).contains("stdotu");
  }

  @Test
  void keepsNoEarlierValueForASkippedTask() {
    // ansible-core 2.22.0b2 fails the skipped task.
    String tasks =
        """
        - {command: echo one, register: {text: _task.result.stdout}}
        - {command: echo two, register: {text: _task.result.stdout, all: _task.result}, when: false}
        - assert: {that: [text is undefined, all is skipped]}
        """;

    assertThat(project.run("apply", tasks, "--ansible")).as(project::output).isZero();
  }

  @Test
  void leavesWhatDependsOnACommandUnknownInACheck() {
    runs(
        "check",
        2,
        """
        - {command: touch %s, register: {text: _task.result.stdout | default('none')}}
        - {name: later, fail: {msg: wrong}, when: text == 'none'}
        """
            .formatted(project.path("touched")));
    assertThat(project.output()).contains("unknown=2");
  }

  @Test
  void leavesAProjectsOwnVariableOfThatNameAlone() {
    runs(
        "apply",
        0,
        """
        - ping: {}
          loop: [{result: fine}]
          loop_control: {loop_var: _task}
          failed_when: _task.result != 'fine'
        """);
  }

  @Test
  void keepsAnOwnVariableOfThatNameInLaterTasks() {
    String tasks =
        """
        - set_fact: {_task: {result: own}}
        - {set_fact: {seen: "{{ _task.result }}"}, loop: [1, 2]}
        - {command: 'true', changed_when: _task.result.rc != 0}
        - set_fact: {again: "{{ _task.result }}"}
        - assert: {that: seen == 'own' and again == 'own'}
        """;

    assertThat(project.run("apply", tasks, "--ansible")).as(project::output).isZero();
  }

  @Test
  void masksARegisteredSecret() {
    runs(
        "apply",
        0,
        """
        - set_fact: {word: "{{ ('hunter' ~ 'two') | register_secret }}"}
        - debug: {msg: "it is {{ word }}"}
        - assert:
            that:
              - word | length == 9
              - ('a=' ~ word) | mask_secrets == 'a=$REDACTED$'
              - word | mask_secrets(mask_placeholder='gone') == 'gone'
              - 3 | register_secret(validation_action='ignore') == 3
        - debug: {msg: it is gone}
        """);
    assertThat(project.output()).contains("it is gone").doesNotContain("huntertwo");
    runs("apply", 3, "- debug: {msg: '{{ 3 | register_secret }}'}");
    assertThat(project.output()).contains("must be a string");
  }

  @Test
  void acceptsTheNewArgumentsAndReturnsTheNewKeys() {
    project.write("roles/empty/tasks/main.yml", "- ping: {}");
    runs(
        "apply",
        0,
        """
        - {slurp: {src: %1$s, armor: false}, register: read}
        - {stat: {path: %1$s}, register: file}
        - include_role: {name: empty, rescuable: true}
        - {include_role: {name: "{{ item }}", rescuable: false}, loop: [empty]}
        - assert:
            that:
              - read.content == 'é' and read.encoding == 'utf-8'
              - file.stat.disk_usage_bytes == file.stat.blocks * 512
              - "'a+(b)|-' | regex_escape('posix_extended') | length == 11"
        """
            .formatted(project.write("text", "é")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "user", "replication"})
  void takesTheModulesOfMysqlForThoseOfMariadb(String kind) {
    project.run("apply", "- ansible.mariadb.mariadb_%s: {no_such: 1}".formatted(kind), "--ansible");

    assertThat(project.output()).contains("Unknown argument").doesNotContain("Unknown module");
  }
}
