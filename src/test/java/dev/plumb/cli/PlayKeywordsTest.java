package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlayKeywordsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"hosts", "hosts: all\n  serial", "hosts: all\n  max_fail_percentage"})
  void refusesAFactThatIsNotGathered(String keyword) {
    String output =
        refusal(
            """
            - %s: "{{ hostvars.a.ansible_facts.processor_count }}"
              tasks: []
            """
                .formatted(keyword));

    assertThat(output).contains("Value not known yet", "site.yml:", "Nothing was sent");
  }

  @Test
  void doesNotDenyTheChangesBeforeAPlayThatBecameInvalid() {
    String output =
        refusal(
            """
            - hosts: a
              gather_facts: false
              tasks:
                - copy: {dest: "{{ playbook_dir }}/made", content: x}
                - add_host: {name: new, groups: added}
            - hosts: "{{ missing if groups.added is defined else 'all' }}"
              tasks: []
            """);

    assertThat(folder.resolve("made")).exists();
    assertThat(output)
        .contains("Undefined variable", "changes remain")
        .doesNotContain("Nothing was sent");
  }

  private static final String CHOSEN_HOST =
      """
      - hosts: a
        gather_facts: false
        tasks:
          - {command: basename /b, register: chosen}
          - copy: {dest: "{{ playbook_dir }}/first", content: x}
      - hosts: "{{ hostvars.a.chosen.stdout | default('a') }}"
        gather_facts: false
        tasks:
          - copy: {dest: "{{ playbook_dir }}/on-{{ inventory_hostname }}", content: x}
      """;

  @Test
  void choosesHostsByWhatAnEarlierPlayHasSet() {
    run("apply", CHOSEN_HOST, 0);

    assertThat(folder.resolve("on-b")).exists();
    assertThat(folder.resolve("on-a")).doesNotExist();
  }

  @Test
  void warnsIfOnlyAnApplyShowsTheHosts() {
    assertThat(run("check", CHOSEN_HOST, 2)).contains("Hosts known after apply");
  }

  @Test
  void splitsBatchesByWhatAnEarlierPlayHasSet() {
    String playbook =
        """
        - {hosts: a, gather_facts: false, tasks: [set_fact: {size: 2}]}
        - hosts: a,b
          gather_facts: false
          serial: "{{ hostvars.a.size | default(1) }}"
          tasks: [{debug: {msg: "batch {{ ansible_play_batch | join('+') }}"}, run_once: true}]
        """;

    assertThat(run("apply", playbook, 0)).containsOnlyOnce("batch ").contains("batch a+b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "[]; 0; false",
        "''; 5; false",
        "hostvars.a.chosen | default('b'); 0; false",
        "hostvars.a.typo | default('b'); 0; true"
      })
  void runsNowhereIfTheHostsAreEmptyOrMisspelled(String hosts, int status, boolean warns) {
    String playbook =
        """
        - {hosts: a, gather_facts: false, tasks: [set_fact: {chosen: [], typo: bb}]}
        - hosts: "{{ %s }}"
          gather_facts: false
          tasks: [fail: {msg: reached}]
        """
            .formatted(hosts);

    assertThat(run("apply", playbook, status).contains("Warning: ")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"hosts, 2", "'hosts: a, serial', 0"})
  void isNotInSyncWhileTheHostsAreUnknown(String keyword, int status) {
    String playbook =
        """
        - hosts: a
          gather_facts: false
          tasks: [{command: perl -e 1, register: r, changed_when: false}]
        - {%s: "{{ hostvars.a.r.stdout | default(1) }}", gather_facts: false, tasks: []}
        """
            .formatted(keyword);

    assertThat(run("check", playbook, status)).contains("known after apply");
  }

  @Test
  void listsNoHostsForAnEmptyList() {
    Project project = new Project(folder);
    String site = project.write("site.yml", "- {hosts: '${[]}', tasks: []}");

    assertThat(project.plumb("apply", site, "-i", "a,b,", "--list-hosts")).isZero();
    assertThat(project.output()).contains("(0)");
  }

  private String refusal(String playbook) {
    return run("apply", playbook, 5);
  }

  private String run(String command, String playbook, int expected) {
    Project project = new Project(folder);
    String site = project.write("site.yml", playbook);
    int status =
        project.plumb(
            command, site, "--ansible", "-i", "a,b,", "-c", "local", "--lock-timeout", "600");
    assertThat(status).as(project.output()).isEqualTo(expected);
    return project.output();
  }
}
