package dev.plumb.tool.savedplan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task that only reads is no change in a plan. */
class ReadingTasksTest {

  private static final String GUARD = "when: not ansible_check_mode";

  private final PlanProject project;

  ReadingTasksTest(@TempDir Path folder) throws IOException {
    project = new PlanProject(folder);
    project.write("there", "x");
    project.write("reads.yml", "[wait_for: {path: DIR/there}, assert: {that: true}]");
    project.write("writes.yml", "- copy: {dest: DIR/out, content: x}");
  }

  private int plan(String tasks) throws IOException {
    return project.plan(tasks.replace("GUARD", GUARD));
  }

  private int deploy() {
    return project.apply("--allow-declared", "--reviewed", "reviewed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {wait_for: {path: DIR/there}, GUARD}\n- copy: {dest: DIR/there, content: x}",
        "- {assert: {that: item}, loop: [true, true], GUARD}",
        "- {uri: {url: 'http://127.0.0.1:1', status_code: -1, use_proxy: false}, GUARD}",
        "- {block: [{slurp: {src: DIR/there}, register: it}, assert: {that: it.content != ''}], GUARD}",
        "- {command: 'true', changed_when: false, register: it, GUARD}\n- {fail: {}, when: it.rc | default(0) > 0}",
        "- {block: [wait_for_connection: {}, getent: {database: passwd}, meta: flush_handlers], GUARD}",
        "- {block: [assert: {that: true}], rescue: [fail: {}], GUARD}",
        "- {include_tasks: '{{ item }}.yml', loop: '{{ [\"reads\"] }}', GUARD}",
        "- {wait_for: {timeout: 1}, GUARD}"
      })
  void leavesAHostInSync(String tasks) throws IOException {
    assertThat(plan(tasks)).as(project::output).isZero();
    assertThat(deploy()).as(project::output).isZero();
  }

  @Test
  void leavesAHostInSyncInPlumbsOwnLanguage() throws IOException {
    project.write("plumb.yml", "inventory: DIR/hosts.yml");

    assertThat(
            plan(
                "- {block: [{command: 'true', changed_when: false, register: it}, debug: {msg: '${it.rc}'}], when: '!ansible_check_mode'}"))
        .as(project::output)
        .isZero();
    assertThat(deploy()).as(project::output).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {command: touch DIR/out, GUARD}",
        "- {include_tasks: '{{ item }}.yml', loop: '{{ [\"writes\"] }}', GUARD}",
        "- {wait_for: {path: DIR/there}, register: it, GUARD}\n- {import_tasks: writes.yml, when: it is not skipped}",
        "- {block: [{assert: {that: false}, GUARD}], rescue: [import_tasks: writes.yml]}",
        "- {set_fact: {real: true}, GUARD}\n- {import_tasks: writes.yml, when: real | default(false)}"
      })
  void stillShowsWhatMayChange(String tasks) throws IOException {
    assertThat(plan(tasks)).as(project::output).isEqualTo(2);
    assertThat(deploy()).as(project::output).isEqualTo(6);
    assertThat(project.apply("--allow-declared")).as(project::output).isZero();
    assertThat(project.file("out")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {uri: {url: 'http://127.0.0.1:1', method: POST}, GUARD}",
        "- {uri: {url: 'http://127.0.0.1:1', dest: DIR/out}, GUARD}",
        "- {assert: {that: true}, changed_when: true, GUARD}",
        "- {command: echo writes, changed_when: false, register: it, GUARD}\n- {include_tasks: '{{ it.stdout }}.yml', GUARD}"
      })
  void staysUnknownUnlessItOnlyReads(String tasks) throws IOException {
    assertThat(plan(tasks)).as(project::output).isEqualTo(2);
  }

  @Test
  void needsNoReviewAfterAReviewedChange() throws IOException {
    String change = "- {command: touch DIR/out, register: it}\n";
    plan(change);
    project.write("reviewed/plan", project.read("plan"));
    plan(change + "- {wait_for: {path: DIR/out}, when: it.rc == 0}\n- assert: {that: it.rc == 0}");

    assertThat(deploy()).as(project::output).isZero();
  }
}
