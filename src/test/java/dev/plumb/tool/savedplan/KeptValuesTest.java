package dev.plumb.tool.savedplan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan keeps its time and its random values. */
@Tag("slow")
class KeptValuesTest {

  private PlanProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = new PlanProject(folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{ ansible_date_time.iso8601_micro }}",
        "{{ ansible_facts.date_time.iso8601_basic }}",
        "{{ now().isoformat() }}",
        "{{ lookup('pipe', 'date +%s%N') }}",
        "{{ 1000000000 | random }}",
        "{{ range(30) | list | shuffle | join('-') }}",
        "{{ '52:54' | community.general.random_mac }}",
        "{{ 'x' | password_hash('sha512') | regex_replace('[$]', '') | regex_search('^.{17}') }}"
      })
  void appliesTheValueThatItShows(String value) throws IOException {
    assertThat(project.plan("- copy: {dest: DIR/out, content: \"%s\\n\"}".formatted(value)))
        .as(project.output())
        .isEqualTo(2);
    String shown = project.output();
    assertThat(project.apply()).as(project.output()).isZero();
    assertThat(shown).contains("+" + project.read("out"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"${.now?long?c}", "${password('/dev/null')}", "${pipe('date +%N')}"})
  void keepsTheValuesOfItsOwnLanguage(String value) throws IOException {
    project.write("plumb.yml", "inventory: DIR/hosts.yml");
    assertThat(project.plan("- copy: {dest: DIR/out, content: \"%s\"}".formatted(value)))
        .as(project.output())
        .isEqualTo(2);
    assertThat(project.apply()).as(project.output()).isZero();
    assertThat(project.file("out")).isNotEmptyFile();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lookup('password', '/dev/null')",
        "99999999 | random | to_uuid",
        "99999999 | random | hash('sha1')",
        "(99999999 | random | hash('sha256'))[:32]"
      })
  void showsNoGeneratedPassword(String value) throws IOException {
    project.plan("- copy: {dest: DIR/out, content: \"{{ %s }}\", force: false}".formatted(value));
    String shown = project.output();
    assertThat(project.apply()).as(project.output()).isZero();
    String password = project.read("out");
    assertThat(shown + project.read("plan"))
        .doesNotContain(password, Bytes.utf8(password).sha256().hex().substring(0, 12));
  }

  @Test
  void givesEachHostTaskItemVariableAndPlanAnotherPassword() throws IOException {
    String play =
        """
        - hosts: all
          vars: {x: "{{ lookup('password', '/dev/null') }}", y: "{{ lookup('password', '/dev/null') }}"}
          tasks:
            - copy: {dest: "DIR/{{ inventory_hostname }}{{ item }}", content: "{{ x }} {{ y }}"}
              loop: [1, 2]
            - copy: {dest: "DIR/{{ inventory_hostname }}3", content: "{{ x }} {{ y }}"}
        """;
    List<String> passwords = new ArrayList<>();
    for (int plans = 0; plans < 2; plans++) {
      project.planPlay(play);
      assertThat(project.apply()).as(project.output()).isZero();
      for (String name : List.of("a1", "a2", "a3", "b1", "b2", "b3")) {
        passwords.addAll(List.of(project.read(name).split(" ")));
      }
    }
    assertThat(passwords).hasSize(24).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {hosts: a, tasks: [include_tasks: gen.yml, include_tasks: gen.yml]}",
        "- {hosts: a, tasks: [import_tasks: gen.yml, import_tasks: gen.yml]}",
        "- {hosts: a, tasks: [{include_tasks: '{{ item }}.yml', loop: [gen, gen]}]}",
        "- {hosts: a, tasks: [{include_tasks: gen.yml, loop: '{{ [1, 1] }}'}]}",
        "[import_playbook: play.yml, import_playbook: play.yml]"
      })
  void givesEachUseOfAFileAnotherPassword(String play) throws IOException {
    project.write(
        "gen.yml", "- shell: echo {{ lookup('password', '/dev/null chars=digits') }} >>DIR/out");
    project.write("play.yml", "- {hosts: a, tasks: [import_tasks: gen.yml]}");
    project.planPlay(play);
    assertThat(project.apply("--allow-declared")).as(project.output()).isZero();
    assertThat(project.read("out").lines()).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void keepsTheValuesOfAnIncludeWhoseItemsHaveTimes() throws IOException {
    project.write(
        "gen.yml", "- copy: {dest: DIR/out, content: \"{{ lookup('password', '/dev/null') }}\"}");
    project.plan(
        """
        - {command: 'true', loop: [1], register: all, changed_when: false, check_mode: false}
        - {include_tasks: gen.yml, loop: '{{ all.results }}'}
        """);
    assertThat(project.applyAsPrinted()).as(project.output()).isZero();
  }

  @Test
  void derivesOtherValuesFromAnotherKey() {
    PlanKey key = new PlanKey("one");
    Value.Entries stored = PlanValues.fresh(key).stored();
    assertThat(PlanValues.read(stored, key).random("x").nextLong())
        .isEqualTo(PlanValues.read(stored, key).random("x").nextLong())
        .isNotEqualTo(PlanValues.read(stored, new PlanKey("other")).random("x").nextLong());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {copy: {dest: DIR/out, content: x}, when: open}",
        "- assert: {that: open}\n- copy: {dest: DIR/out, content: x}"
      })
  void isRefusedOutsideItsMaintenanceWindow(String tasks) throws IOException {

    project.write(
        "hosts.yml",
        "all: {vars: {ansible_connection: local, open: \"{{ now().timestamp() < first | float + 0.000001 }}\"}, hosts: {a: {}}}");
    // The file has the time of the plan once its check has run.
    assertThat(
            project.plan(
                "- set_fact: {first: \"{{ lookup('pipe', 'test -s DIR/clock || echo ' ~ now().timestamp() ~ ' >DIR/clock; cat DIR/clock') }}\"}\n"
                    + tasks))
        .as(project.output())
        .isEqualTo(2);
    assertThat(project.apply("--allow-unknown")).isEqualTo(6);
    assertThat(project.output()).contains("with the present time").doesNotContain("new plan");
    assertThat(project.file("out")).doesNotExist();
  }

  @Test
  void refusesAnotherOutputOfACommand() throws IOException {
    project.write("version", "1");
    project.plan("- copy: {dest: DIR/out, content: \"v{{ lookup('pipe', 'cat DIR/version') }}\"}");
    project.write("version", "2");
    assertThat(project.apply("--allow-unknown")).isEqualTo(6);
    assertThat(project.output()).contains("Plan outdated", "Make a new plan.");
  }

  @Test
  void namesArgumentsThatNoPlanCanKeep() throws IOException {
    project.plan(
        "- {name: token, copy: {dest: DIR/out, content: \"x{{ lookup('pipe', 'od -An -N9 -tx /dev/urandom') }}\"}}");
    assertThat(project.output())
        .contains("other arguments in each run")
        .endsWith(" --allow-unknown\n");
    assertThat(project.apply("--allow-declared")).isEqualTo(6);
    assertThat(project.output())
        .contains("the task \"token\" on a", "--allow-unknown")
        .doesNotContain("new plan");
    assertThat(project.apply("--allow-unknown")).as(project.output()).isZero();
    assertThat(project.file("out")).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"now().timestamp()", "lookup('pipe', 'date +%s.%N') | float"})
  void waitsForTheRealTime(String time) throws IOException {
    project.plan(
        """
        - {command: date +%%s.%%N, register: start}
        - {command: 'true', until: "%s > start.stdout | float + 0.5", retries: 3, delay: 1}
        """
            .formatted(time));

    assertThat(project.apply("--allow-unknown")).as(project.output()).isZero();
  }
}
