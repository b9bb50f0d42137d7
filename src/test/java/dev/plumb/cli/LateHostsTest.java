package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays whose hosts come from variables, or from earlier plays. */
@Tag("slow")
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

    undo(0);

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

  @Test
  void refusesToUndoAnOlderRunInPlaceOfOneOnAnAddedHost() {
    String first = ADDED + ", copy: {content: x, dest: '{{ playbook_dir }}/first'}";
    write(ADDED, "g", "old");
    run(0, "apply", "--keep-undo", "2");
    write(first, "g", "new");
    run(0, "apply", "--keep-undo", "2");

    run(0, "prune", "-y", "--keep-undo", "2");

    assertThat(undo(5)).contains("127.0.0.9");
    assertThat(project.plumb("undo", "last", "--limit", "all")).as(project.output()).isEqualTo(5);
    assertThat(project.file("first")).exists();
  }

  @Test
  void keepsTheVariablesOfHandlersIfAGroupIsMissingInAnUndo() {
    project.variables.put("ANSIBLE_HOST_PATTERN_MISMATCH", "error");
    project.write(
        "site.yml",
        """
        - hosts: a
          gather_facts: false
          handlers: [{name: show, debug: {msg: "port {{ port | default(0) }}"}}]
          tasks:
            - set_fact: {port: 7}
            - {copy: {content: x, dest: "{{ playbook_dir }}/new"}, register: r, notify: show}
            - {add_host: {name: b, groups: fresh}, when: r is changed}
        - {hosts: fresh, gather_facts: false, tasks: []}
        """);
    run(0, "apply", "--keep-undo", "1");
    run(5, "check");
    run(5, "prune", "-C");

    assertThat(undo(0)).contains("port 7");
  }

  @Test
  void warnsOfAHandlerThatOnlyOtherHostsHaveInAnUndo() {
    String play =
        """
        - hosts: %s
          gather_facts: false
          handlers: [{name: show, debug: {}}]
          tasks: [{copy: {content: x, dest: "{{ playbook_dir }}/new"}, notify: show}]
        """;
    project.write("site.yml", play.formatted("b"));
    run(0, "apply", "--keep-undo", "1");
    project.write("site.yml", play.formatted("a"));

    assertThat(undo(0)).contains("Handler not run");
    project.write(
        "site.yml",
        play.formatted("b")
            .replaceFirst(
                "tasks: .*",
                "tasks: [{file: {path: '{{ playbook_dir }}', state: directory}, notify: show}]"));
    assertThat(run(0, "apply")).as("it stays pending").contains("show");
  }

  @Test
  void refusesAMisspelledGroupInAPrune() {
    project.variables.put("ANSIBLE_HOST_PATTERN_MISMATCH", "error");
    write("debug: {}", "wbe", "new");

    assertThat(run(5, "prune", "-y")).contains("wbe");
  }

  private String undo(int status) {
    assertThat(project.plumb("undo", "last", "--lock-timeout", "600"))
        .as(project.output())
        .isEqualTo(status);
    return project.output();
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
