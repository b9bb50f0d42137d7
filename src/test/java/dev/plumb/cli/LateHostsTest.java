package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays whose hosts come from variables, or from earlier plays. */
class LateHostsTest {

  private static final String ADDED =
      "add_host: {name: 127.0.0.9, groups: g, ansible_connection: local}";

  private static final String UNKNOWN =
      "{command: perl -e 'print q(a)', register: r, changed_when: false}";

  @TempDir Path folder;
  private Project project;

  @BeforeEach
  void inventory() {
    project = new Project(folder);
    project.write("hosts", "a ansible_connection=local\n[web]\nb ansible_connection=local\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "groups.web",
        "groups.web | default([])",
        "target | default('all')",
        "[groups.web]"
      })
  void listsTheHostsThatARunChooses(String hosts) {
    project.write(
        "site.yml", "- {hosts: \"{{ %s }}\", vars: {target: web}, tasks: []}".formatted(hosts));

    assertThat(run(0, "apply", "--list-hosts")).endsWith("(1)\n    b\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "add_host: {name: b, groups: g}; {{ groups.g | default([]) }}",
        "set_fact: {chosen: b}; {{ hostvars.a.chosen | default([]) }}",
        ADDED + "; g"
      })
  void prunesOnTheHostsOfItsCheck(String first, String hosts) {
    write(first, hosts, "old");
    run(0, "apply");
    write(first, hosts, "new");
    run(0, "apply");
    assertThat(project.file("old")).exists();

    run(0, "prune", "-y");

    assertThat(project.file("old")).as(project.output()).doesNotExist();
    assertThat(project.file("new")).exists();
  }

  @ParameterizedTest
  @CsvSource({"g, true", "b, false"})
  void namesAChangedHostThatAnUndoCannotReach(String hosts, boolean missed) {
    write(ADDED + ", copy: {content: x, dest: '{{ playbook_dir }}/first'}", hosts, "new");
    run(0, "apply", "--keep-undo", "1");

    assertThat(project.plumb("undo", "last", "--lock-timeout", "600"))
        .as(project.output())
        .isZero();

    assertThat(project.file("new").toFile().exists()).isEqualTo(missed);
    assertThat(project.output().contains("Hosts not undone")).isEqualTo(missed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "set_fact: {chosen: wbe}; {{ hostvars.a.chosen | default('web') }}; 5",
        "set_fact: {chosen: web}; {{ hostvars.a.chosen | default('wbe') }}; 0",
        "add_host: {name: b, groups: g}; gg; 5",
        "add_host: {name: b, groups: g}; g; 0"
      })
  void appliesHostPatternMismatchAtThePlaysTurn(String first, String hosts, int status) {
    project.variables.put("ANSIBLE_HOST_PATTERN_MISMATCH", "error");
    write(first, hosts, "new");

    assertThat(run(status, "apply").contains("No host matches")).isEqualTo(status != 0);
  }

  @Test
  void doesNotWarnOfADefaultThatIsNotUsed() {
    write("set_fact: {chosen: b}", "{{ hostvars.a.chosen | default([]) }}", "new");

    assertThat(run(0, "apply")).doesNotContain("Play without hosts");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "debug: {}; {{ hostvars.a.r.stdout | default([]) }}",
        "set_fact: {chosen: '{{ r.stdout }}'}; {{ hostvars.a.chosen | default([]) }}",
        "add_host: {name: '{{ r.stdout }}', groups: g}; g",
        "group_by: {key: 'g{{ r.stdout }}'}; ga"
      })
  void prunesNothingOfAPlayWhoseHostsAreUnknown(String second, String hosts) {
    write(
        UNKNOWN + ", copy: {content: x, dest: '{{ playbook_dir }}/first'}, " + second,
        hosts,
        "new");
    run(0, "apply");

    run(hosts.contains("hostvars") ? 5 : 0, "prune", "-y");

    assertThat(project.file("new")).as(project.output()).exists();
  }

  @Test
  void acceptsAGroupThatOnlyAnApplyFills() {
    project.variables.put("ANSIBLE_HOST_PATTERN_MISMATCH", "error");
    write(UNKNOWN + ", add_host: {name: '{{ r.stdout }}', groups: g}", "g", "new");

    assertThat(run(2, "check")).doesNotContain("Error");
  }

  private void write(String first, String hosts, String file) {
    project.write(
        "site.yml",
        """
        - {hosts: a, gather_facts: false, tasks: [%s]}
        - hosts: "%s"
          gather_facts: false
          tasks: [copy: {content: x, dest: "{{ playbook_dir }}/%s"}]
        - {hosts: a, gather_facts: false, tasks: [set_fact: {chosen: a}]}
        """
            .formatted(first, hosts, file));
  }

  private String run(int status, String command, String... options) {
    Stream<String> common =
        Stream.of(
            command,
            project.path("site.yml"),
            "--ansible",
            "-i",
            project.path("hosts"),
            "--lock-timeout",
            "600");
    assertThat(project.plumb(Stream.concat(common, Stream.of(options)).toArray(String[]::new)))
        .as(project.output())
        .isEqualTo(status);
    return project.output();
  }
}
