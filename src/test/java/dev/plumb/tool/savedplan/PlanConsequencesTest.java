package dev.plumb.tool.savedplan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan applies to its end, or is refused before its first change. */
@Tag("slow")
class PlanConsequencesTest {

  private PlanProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = new PlanProject(folder);
  }

  /** The script changes the file of the second task, which no footprint shows. */
  private static final String HIDDEN =
      """
      - hosts: a
        tasks:
          - {name: first, lineinfile: {path: DIR/one, line: more}}
          - {name: spoil, command: sh DIR/spoil, changed_when: false}
          - {name: second, copy: {dest: DIR/two, content: two}, notify: handler, register: second}
          - {copy: {dest: DIR/follower, content: x}, when: second is changed}
        handlers:
          - {name: handler, copy: {dest: DIR/handled, content: x}}
      """;

  private static final String AFTER_SETUP =
      """
      - {command: sh DIR/setup%s}
      - {stat: {path: DIR/marker}, register: marker}
      - {copy: {dest: DIR/out, content: x}, when: marker.stat.exists}
      """;

  private void planHiddenChange() throws IOException {
    project.write("one", "");
    project.write("two", "two");
    project.write("spoil", "echo other >DIR/two");
    assertThat(project.planPlay(HIDDEN)).as(project.output()).isEqualTo(2);
  }

  @Test
  void carriesOutAConsequenceWithItsHandlerAndTheTasksThatUseItsResult() throws IOException {
    planHiddenChange();
    assertThat(project.output()).endsWith(" --allow-declared\n");
    assertThat(project.applyAsPrinted()).as(project.output()).isZero();
    assertThat(project.output()).contains("not in the plan: a consequence");
    assertThat(project.file("two")).hasContent("two");
    assertThat(List.of("handled", "follower")).allMatch(name -> Files.exists(project.file(name)));
  }

  @Test
  void listsTheRemovalsThatMayFollowACommand() throws IOException {
    project.plan(
        """
        - file: {path: DIR/earlier, state: absent}
        - command: sh DIR/upgrade
        - file: {path: DIR/later, state: absent}
        """);
    String line = "may remove " + project.file("later") + " on a";
    assertThat(project.output()).contains(line).containsOnlyOnce("may remove");

    project.plumb("plan", "show", project.file("plan").toString());
    assertThat(project.output()).contains(line);
  }

  @Test
  void staysStrictWithoutAnOption() throws IOException {
    planHiddenChange();
    assertThat(project.apply()).isEqualTo(6);
    assertThat(project.output()).contains("Change not in the plan", "--allow-declared");
    assertThat(project.file("two")).hasContent("other");
  }

  @Test
  void takesNoChangeBeforeTheApplyForAConsequence() throws IOException {
    planHiddenChange();
    project.write("two", "by hand");
    assertThat(project.apply("--allow-unknown")).isEqualTo(6);
    assertThat(project.file("one")).isEmptyFile();
  }

  @Test
  void takesNoChangeOfAHostThatItHasNotChangedForAConsequence() throws IOException {
    project.write("two", "two");
    project.write("spoil", "echo other >DIR/two");
    project.planPlay(
        "[{hosts: a, tasks: [command: sh DIR/spoil]}, {hosts: b, tasks: [copy: {dest: DIR/two, content: two}]}]");
    assertThat(project.apply("--allow-unknown")).isEqualTo(6);
    assertThat(project.file("two")).hasContent("other");
  }

  @Test
  void showsWhatDependsOnAReadAfterACommand() throws IOException {
    project.write("setup", "touch DIR/marker");
    project.plan(AFTER_SETUP.formatted(""));
    assertThat(project.output()).contains("unknown=2").endsWith(" --allow-declared\n");
    assertThat(project.applyAsPrinted()).as(project.output()).isZero();
    assertThat(project.file("out")).exists();
  }

  @Test
  void runsASkippedTaskForAnOutdatedResultOnlyWithUnknownArguments() throws IOException {
    project.write("setup", "touch DIR/marker");
    String tasks = AFTER_SETUP.formatted(", changed_when: false");
    project.plan(tasks);
    assertThat(project.output()).contains("Commands not checked");
    assertThat(project.apply("--allow-declared")).isEqualTo(6);
    Files.delete(project.file("marker"));
    project.plan(tasks);
    assertThat(project.apply("--allow-unknown")).as(project.output()).isZero();
    assertThat(project.file("out")).exists();
  }

  @Test
  void refusesAnEditOfAFileThatTheCheckModeGuards() throws IOException {
    project.write("out", "old");
    project.plan("- {copy: {dest: DIR/out, content: new}, when: not ansible_check_mode}");
    project.write("out", "hot fix");
    assertThat(project.applyAsPrinted()).isEqualTo(6);
    assertThat(project.file("out")).hasContent("hot fix");
  }

  @Test
  void refusesAnotherSourceOfATreeOnTheHost() throws IOException {
    project.write("from/file", "reviewed");
    project.write("to/other", "");
    project.plan("- copy: {src: DIR/from/, dest: DIR/to/, remote_src: true}");
    project.write("from/file", "edited");
    assertThat(project.apply("--allow-unknown")).isEqualTo(6);
    project.write("from/file", "reviewed");
    assertThat(project.apply()).as(project.output()).isZero();
  }

  @Test
  void showsThatATaskWithAnUnknownPathRemoves() throws IOException {
    project.plan(
        "- {command: 'true', register: old}\n- {name: clean, file: {path: '{{ item }}', state: absent}, loop: '{{ old.stdout_lines }}'}");
    assertThat(project.output()).contains("may remove what \"clean\" names");
  }

  @Test
  void masksTheSecretsOfACopiedFile() throws IOException {
    project.write(
        "settings",
        "define('DB_PASSWORD', 'leak one');\nPresharedKey = leak2\n    client-key-data: leak3\n<password>leak4</password>\npasswd_ok files\n");
    project.plan("- copy: {src: DIR/settings, dest: DIR/out}");
    assertThat(project.output() + project.read("plan"))
        .doesNotContain("leak")
        .contains("+passwd_ok files");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {copy: {dest: DIR/out, content: x}, when: not ansible_check_mode}",
        "- {command: touch DIR/out, when: not ansible_check_mode}",
        "- {block: [copy: {dest: DIR/out, content: x}], when: ansible_check_mode == false}",
        "- copy: {dest: \"DIR/{{ 'dry' if ansible_check_mode else 'out' }}\", content: x}"
      })
  void plansWhatDependsOnTheCheckModeAsUnknown(String task) throws IOException {
    assertThat(project.plan("- copy: {dest: DIR/first, content: x}\n" + task)).isEqualTo(2);
    assertThat(project.output()).contains("unknown=1").endsWith(" --allow-declared\n");
    assertThat(project.apply()).isEqualTo(6);
    assertThat(project.file("first")).doesNotExist();
    assertThat(project.apply("--allow-declared")).as(project.output()).isZero();
    assertThat(project.file("out")).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"more.yml", "\"{{ 'more' if first is defined else 'none' }}.yml\""})
  void plansAnIncludeBehindTheCheckModeAsUnknown(String file) throws IOException {
    project.write("more.yml", "- copy: {dest: '%s', content: x}".formatted(project.file("out")));
    String tasks =
        "- {ping: , register: first}\n- {include_tasks: %s, when: not ansible_check_mode}"
            .formatted(file);

    assertThat(project.plan(tasks)).as(project.output()).isEqualTo(2);
    assertThat(project.applyAsPrinted()).as(project.output()).isZero();
    assertThat(project.file("out")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {dest: OUT, content: x}",
        "{command: {cmd: touch OUT, creates: OUT}}",
        "wait_for: {path: OUT, timeout: 1}",
        "assert: {that: true}",
        "{command: 'true', changed_when: false}",
        "set_fact: {done: true}",
        "meta: flush_handlers"
      })
  void appliesThePlanOfAnIncludeBehindTheCheckModeWithoutAnOption(String task) throws IOException {
    project.write("out", "x");
    project.write("more.yml", "- " + task.replace("OUT", project.file("out").toString()));

    for (String file :
        List.of("more.yml", "\"{{ 'more' if first is defined else 'none' }}.yml\"")) {
      String tasks =
          "- {ping: , register: first}\n- {include_tasks: %s, when: not ansible_check_mode}"
              .formatted(file);
      int status = project.plan(tasks);
      // The probe of a command can run a program, so the plan leaves it unknown.
      assertThat(status).isEqualTo(task.contains("creates") && file.equals("more.yml") ? 2 : 0);
      assertThat(project.apply()).as(project.output()).isZero();
    }
  }

  @Test
  void runsNoQueryThatTheCheckModeGuards() throws IOException {
    project.plan(
        """
        - set_fact: {dry: "{{ ansible_check_mode }}"}
        - {command: touch DIR/one, check_mode: false, changed_when: false, when: not dry}
        - {command: touch DIR/two, check_mode: false, changed_when: false, when: not ansible_check_mode}
        - {command: "touch DIR/{{ 'dry' if ansible_check_mode else 'three' }}", check_mode: false, changed_when: false}
        """);
    assertThat(List.of("one", "two", "three")).noneMatch(name -> Files.exists(project.file(name)));
    assertThat(project.apply()).as(project.output()).isZero();
    assertThat(List.of("one", "two", "three")).allMatch(name -> Files.exists(project.file(name)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {assert: {that: \"'DIR/first' is file\"}, when: not ansible_check_mode}",
        "- {wait_for: {path: DIR/first, timeout: 1}, when: not ansible_check_mode}",
        "- {command: touch DIR/out, when: not ansible_check_mode and false}",
        "- {command: {cmd: touch DIR/out, creates: DIR/site.yml}, when: not ansible_check_mode}",
        "- {fail: {msg: only a check}, when: ansible_check_mode}",
        "- {command: 'true', check_mode: false, changed_when: false, failed_when: ansible_check_mode, ignore_errors: \"{{ ansible_check_mode }}\"}",
        "- {file: {path: DIR/first, state: file}, register: file}\n- {copy: {dest: DIR/out, content: x}, when: file.size > 9}"
      })
  void needsNoOptionIfTheApplyDoesNothingMore(String task) throws IOException {
    project.write("first", "");
    assertThat(project.plan("- copy: {dest: DIR/first, content: x}\n" + task))
        .as(project.output())
        .isEqualTo(2);
    assertThat(project.apply()).as(project.output()).isZero();
    assertThat(project.file("out")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "copy: {dest: DIR/file, content: longer} | file: {path: DIR/file, state: file} | thing.size == 6",
        "file: {path: DIR/file, mode: '0604'} | file: {path: DIR/file, state: file} | thing.mode == '0604'",
        "file: {path: DIR/file, mode: '0604'} | copy: {dest: DIR/file, content: x} | thing.mode == '0604'"
      })
  void readsAllOfTheThingThatItRegisters(String change, String reader, String condition)
      throws IOException {
    project.write("file", "x");
    project.plan(
        "- %s\n- {%s, register: thing}\n- {copy: {dest: DIR/out, content: x}, when: %s}"
            .formatted(change, reader, condition));
    assertThat(project.output()).doesNotContain("skipped=1");
    assertThat(project.apply("--allow-declared")).as(project.output()).isZero();
    assertThat(project.output()).doesNotContain("onsequence");
    assertThat(project.file("out")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "file: {path: DIR/app/log, state: absent}",
        "command: {cmd: mv DIR/app/log DIR/old, creates: DIR/old}",
        "shell: rm -r DIR/app && mkdir DIR/app",
        "file: {path: DIR/app/log/line, state: absent}\n- command: rmdir DIR/app/log"
      })
  void linksWhereAnEarlierTaskTakesADirectoryAway(String removal) throws IOException {
    project.write("app/log/line", "");
    assertThat(
            project.plan("- " + removal + "\n- file: {path: DIR/app/log, src: DIR, state: link}"))
        .as(project.output())
        .isEqualTo(2);
    assertThat(project.applyAsPrinted()).as(project.output()).isZero();
    assertThat(project.file("app/log")).isSymbolicLink();
  }

  @Test
  void stillFailsOnADirectoryThatStays() throws IOException {
    project.write("app/log/line", "");
    project.write("other", "");
    assertThat(
            project.plan(
                "- file: {path: DIR/other, state: absent}\n- file: {path: DIR/app/log, src: DIR, state: link}"))
        .isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {acme.db.query: {sql: x}, when: first.rc == 0}",
        "- {acme.db.query: {sql: x}, loop: '{{ first.stdout_lines }}'}",
        "- {block: [command: 'true'], rescue: [acme.db.query: {sql: x}]}"
      })
  void namesATaskThatMayRunAndCannot(String task) throws IOException {
    assertThat(project.plan("- {command: 'true', register: first}\n" + task))
        .as(project.output())
        .isEqualTo(2);
    project.plumb("plan", "show", project.file("plan").toString());
    assertThat(project.output())
        .contains("Task cannot run", "There is no module \"acme.db.query\"");
  }

  @Test
  void printsNoOptionThatItDoesNotNeed() throws IOException {
    project.plan("- copy: {dest: DIR/out, content: x}");
    assertThat(project.output())
        .endsWith("To apply it:\n    plumb apply --plan " + project.file("plan") + "\n");
    project.write("more.yml", "- copy: {dest: DIR/out, content: x}");
    project.plan(
        "- {command: echo more, register: name}\n- include_tasks: '{{ name.stdout }}.yml'");
    assertThat(project.output()).endsWith(" --allow-unknown\n");
    assertThat(project.applyAsPrinted()).as(project.output()).isZero();
  }

  @Test
  void isNotUsedUpByAnApplyThatChangesNothing() throws IOException {
    project.plan(
        "- {assert: {that: \"'DIR/ready' is file\"}, when: not ansible_check_mode}\n- copy: {dest: DIR/out, content: x}");
    assertThat(project.apply()).isEqualTo(3);
    project.write("ready", "");
    assertThat(project.apply()).as(project.output()).isZero();
    assertThat(project.apply()).isEqualTo(6);
  }

  @Test
  void advisesNoNewPlanIfItsCheckWouldFail() throws IOException {
    project.write("ready", "");
    project.plan(
        "- {name: gate, assert: {that: \"'DIR/ready' is file\"}}\n- copy: {dest: DIR/out, content: x}");
    Files.delete(project.file("ready"));
    assertThat(project.apply()).isEqualTo(6);
    assertThat(project.output())
        .contains("The check now fails", "the task \"gate\" on a")
        .doesNotContain("new plan");
  }

  @Test
  void plansANotifyingTaskOfAUserThatDoesNotExistYet() throws IOException {
    Needs.root();
    int status =
        project.planPlay(
            """
            - hosts: a
              tasks:
                - user: {name: plumb-not-yet}
                - meta: flush_handlers
                - {copy: {dest: DIR/out, content: x}, become: true, become_user: plumb-not-yet, notify: later}
              handlers: [{name: later, debug: {msg: x}}]
            """);
    assertThat(status).as(project.output()).isEqualTo(2);
  }

  @Test
  void appliesWithAUserToBecomeInAnsiblesSettings() throws IOException {
    project.write("ansible.cfg", "[privilege_escalation]\nbecome_user = root\n");
    project.plan("- copy: {dest: DIR/out, content: x}");
    assertThat(project.apply()).as(project.output()).isZero();
  }

  @Test
  void staysUsedAfterAFailureThatFollowsAChange() throws IOException {
    project.plan("- shell: echo ran >>DIR/log\n- command: 'false'");
    assertThat(project.apply("--allow-unknown")).as(project::output).isEqualTo(3);

    assertThat(project.apply("--allow-unknown")).as(project::output).isEqualTo(6);
    assertThat(project.output()).contains("Plan already used");
    assertThat(project.file("log")).hasContent("ran");
  }

  @Test
  void appliesNoPlanWhoseUseItCannotRecord() throws IOException {
    project.plan("- copy: {dest: DIR/out, content: x}");
    project.write(".plumb/used-plans", "no directory");

    assertThat(project.apply()).as(project::output).isEqualTo(6);
    assertThat(project.file("out")).doesNotExist();
  }
}
