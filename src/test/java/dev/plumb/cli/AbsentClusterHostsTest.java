package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Host a has the cluster's secret, and does not run the task that b runs. */
@Tag("slow")
class AbsentClusterHostsTest {
  private static final String SECRET =
      "cluster_secret: {path: '{{ playbook_dir }}/secret-{{ inventory_hostname }}'}";

  @TempDir private Path folder;
  private Project project;

  @BeforeEach
  void secretOnA() {
    project = new Project(folder);
    project.write("secret-a", "original\n");
    project.write("secret.yml", "- " + SECRET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SECRET,
        "include_tasks: '{{ file }}'",
        "{include_tasks: '{{ file }}', when: late is defined}",
        "{include_tasks: '{{ file }}', loop: '{{ late | default([]) }}'}",
        "meta: flush_handlers"
      })
  void countsAHostThatAwaitsItsRescue(String task) {
    apply(
        """
        tasks:
          - set_fact: {file: secret.yml}
          - {command: "true", notify: share}
          - block:
              - {fail: {msg: broken}, when: inventory_hostname == 'a'}
              - set_fact: {late: [1]}
              - %s
            rescue: [fail: {msg: ends the host}]
        handlers: [{name: share, %s}]
        """
            .formatted(task, SECRET));

    assertThat(project.output()).contains("Secret may exist on other hosts");
    assertThat(project.file("secret-b")).doesNotExist();
  }

  @Test
  void namesAnUnreachableHostOutsideTheLimitWhoseFactsTheTaskNeeds() {
    String hosts =
        project.write(
            "down.yml",
            "all: {hosts: {a: {ansible_host: 127.0.0.1, ansible_port: 1}, b: {ansible_connection: local}}}");
    String site =
        project.write(
            "facts.yml",
            "- {hosts: all, tasks: [cluster_secret: {path: '%s-${ansible_architecture}'}]}"
                .formatted(project.path("secret")));

    assertThat(project.plumb("check", site, "-i", hosts, "--limit", "b"))
        .as(project::output)
        .isEqualTo(3);
    assertThat(project.output())
        .contains("arguments on a are unknown: they need its facts, but it is unreachable");
  }

  @ParameterizedTest
  @CsvSource({"member | default(false), true", "inventory_hostname == 'b', false"})
  void warnsIfAVariableThatAHostLacksLeavesItOut(String condition, boolean warns) {
    int status =
        apply(
            """
            tasks:
              - set_fact: {member: true}
              - {%s, when: "%s"}
            """
                .formatted(SECRET, condition),
            "--limit",
            "b");

    assertThat(status).as(project.output()).isZero();
    assertThat(project.output().contains("Host left out of the cluster")).isEqualTo(warns);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include_role: {name: '{{ inventory_hostname }}'}",
        "{block: [{fail: {}, when: inventory_hostname == 'a'}, include_tasks: '{{ inventory_hostname }}.yml'], rescue: [debug: {}]}"
      })
  void doesNotCountAHostThatIncludesSomethingElse(String task) {
    project.write("a.yml", "- debug: {}");
    project.write("b.yml", "- " + SECRET);
    project.write("roles/a/tasks/main.yml", "- debug: {}");
    project.write(
        "roles/b/tasks/main.yml", "- {command: 'true', notify: share}\n- meta: flush_handlers");
    project.write("roles/b/handlers/main.yml", "- name: share\n  " + SECRET);

    assertThat(apply("tasks: [" + task + "]")).as(project.output()).isZero();
    assertThat(project.file("secret-b")).exists();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotCountAHostThatWouldLackTheVariableAnyway(boolean setBeforeBlock) {
    String setter = "{set_fact: {member: true}, when: inventory_hostname == 'b'}";
    apply(
        """
        tasks:
          - set_fact: {file: secret.yml}
          - %s
          - block:
              - {fail: {}, when: inventory_hostname == 'a'}
              - %s
              - {include_tasks: '{{ file }}', when: member is defined}
            rescue: [debug: {}]
        """
            .formatted(
                setBeforeBlock ? setter : "debug: {}", setBeforeBlock ? "debug: {}" : setter));

    assertThat(project.file("secret-b")).as(project.output()).exists();
  }

  /**
   * Each row: a task before the failure, one after it, the condition for members, and whether a
   * warning is all that plumb can give.
   */
  static Stream<Arguments> waysToChooseMembers() {
    return """
    set_fact: {member: false}; set_fact: {member: true}; member
    set_fact: {member: false}; set_fact: {"{{ 'mem' ~ 'ber' }}": true}; member; warns
    set_fact: {member: false}; block: [set_fact: {member: true}, {set_fact: {m: 1}, when: member}]; m is defined
    {command: 'true', notify: join}; meta: flush_handlers; member is defined
    debug: {}; block: [{command: 'true', notify: join}, meta: flush_handlers]; member is defined
    debug: {}; {debug: {}, register: r, when: false}; r is defined
    debug: {}; group_by: {key: m}; 'm' in group_names; warns
    debug: {}; group_by: {key: m}; inventory_hostname in groups.m; warns
    debug: {}; set_fact: {member: true}; hostvars[inventory_hostname].member is defined
    set_fact: {member: false}; set_fact: {member: true}; hostvars[inventory_hostname].member; warns
    debug: {}; {block: [fail: {}], rescue: [set_fact: {member: true}]}; member is defined
    debug: {}; group_by: {key: m}; inventory_hostname in groups.all[1:]
    {debug: {}, register: r}; {debug: {}, register: r}; hostvars[inventory_hostname].inventory_hostname == 'b'
    set_fact: {boss: b}; block: [set_fact: {x: 1}, {include_tasks: '{{ setter }}', when: x == 1}]; inventory_hostname == boss
    debug: {}; block: [set_fact: {x: 1}, {include_tasks: '{{ setter }}', when: x == 1}]; member is defined
    debug: {}; set_fact: {member: "{{ inventory_hostname == 'b' }}"}; member | default(false) | bool
    debug: {}; set_fact: {boss: b}; inventory_hostname == boss
    debug: {}; block: [set_fact: {member: false}, {debug: {}, register: r}, {set_fact: {member: true}, when: r is success}]; member | default(false)
    debug: {}; {block: [set_fact: {member: true}], rescue: [set_fact: {member: false}]}; member | default(false)
    debug: {}; {block: [set_fact: {member: true}, fail: {}, set_fact: {member: false}], rescue: [debug: {}]}; member | default(false)
    debug: {}; include_vars: vars.yml; member is defined
    debug: {}; include_tasks: '{{ setter }}'; member is defined
    debug: {}; getent: {database: passwd, key: root}; getent_passwd is defined
    debug: {}; {include_tasks: '{{ setter }}', when: inventory_hostname == 'b'}; member is defined
    debug: {}; {set_fact: {first: b}, run_once: true}; inventory_hostname == first
    set_fact: {member: "{{ inventory_hostname == 'b' }}"}; meta: flush_handlers; member | bool
    {block: [{fail: {}, when: inventory_hostname == 'b'}], rescue: [set_fact: {member: true}]}; debug: {}; member is defined
    {block: [{fail: {}, when: inventory_hostname == 'a'}, set_fact: {member: true}], rescue: [debug: {}]}; debug: {}; member is defined
    """
        .lines()
        .map(row -> row.split("; "))
        .flatMap(row ->
            Stream.of(SECRET, "include_tasks: secret.yml", "include_tasks: '{{ file }}'")
                .map(task -> Arguments.of(row[0], row[1], row[2], row.length > 3, task)));
  }

  @ParameterizedTest
  @MethodSource("waysToChooseMembers")
  void createsASecretOnlyIfTheRunWithoutTheFailureDoes(
      String before, String after, String condition, boolean warns, String task)
      throws IOException {
    project.write("vars.yml", "member: true");
    project.write("set.yml", "- set_fact: {member: true}");
    String play =
        """
        handlers: [{name: join, set_fact: {member: true}}]
        tasks:
          - set_fact: {file: secret.yml, setter: set.yml}
          - %s
          - block:
              - {fail: {}, when: inventory_hostname == broken}
              - %s
              - {%s, when: "%s"}
            rescue: [debug: {}]
        """
            .formatted(before, after, task, condition);
    Path secret = project.file("secret-b");
    assertThat(apply(play, "-e", "broken=nobody")).as(project.output()).isZero();
    boolean isNew = !Files.readString(secret).startsWith("original");
    Files.delete(secret);

    assertThat(apply(play, "-e", "broken=a")).as(project.output()).isZero();

    assertThat(Files.exists(secret)).as(play + project.output()).isEqualTo(isNew || warns);
    if (warns) {
      assertThat(project.output()).contains("Host left out of the cluster");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set_fact: {member: \"{{ {'b': true}[inventory_hostname] }}\"}",
        "{command: 'true', notify: join}, meta: flush_handlers"
      })
  void countsAHostThatFailsOnItsWayToJoinInsideARescue(String tasks) {
    apply(
        """
        handlers:
          - {listen: join, fail: {}, when: inventory_hostname == 'a'}
          - {listen: join, set_fact: {member: true}}
        tasks:
          - set_fact: {member: false}
          - block: [fail: {}]
            rescue: [{block: [%s, {%s, when: member}], rescue: [debug: {}]}]
        """
            .formatted(tasks, SECRET));

    assertThat(project.output()).contains("it awaits its rescue");
    assertThat(project.file("secret-b")).doesNotExist();
  }

  @Test
  void runsNoLookupOfAMissedTask() {
    apply(
        """
        tasks:
          - {command: "true", register: r}
          - {fail: {}, when: inventory_hostname == 'a'}
          - debug: {msg: "{{ lookup('pipe', 'touch ' ~ playbook_dir ~ '/ran-' ~ inventory_hostname) }}"}
            when: r.rc == 0
          - {%s, when: inventory_hostname == 'b'}
        """
            .formatted(SECRET));

    assertThat(project.file("ran-b")).as(project.output()).exists();
    assertThat(project.file("ran-a")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"linear", "free"})
  void warnsIfAnOutdatedVariableLeavesAFailedHostOut(String strategy) {
    apply(
        """
        strategy: %s
        tasks:
          - set_fact: {alive: false}
          - {fail: {}, when: inventory_hostname == 'a'}
          - set_fact: {alive: true}
          - {%s, when: alive}
        """
            .formatted(strategy, SECRET));

    assertThat(project.output()).contains("Host left out of the cluster");
    assertThat(project.file("secret-b")).exists();
  }

  private int apply(String play, String... options) {
    String site =
        project.write("site.yml", "- hosts: all\n  gather_facts: false\n" + play.indent(2));
    List<String> words =
        new ArrayList<>(
            List.of(
                "apply", site, "--ansible", "-i", "a,b,", "-c", "local", "--lock-timeout", "600"));
    words.addAll(List.of(options));
    return project.plumb(words.toArray(String[]::new));
  }
}
