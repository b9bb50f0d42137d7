package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ScriptedHost;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which handlers run, and how often. */
class HandlersTest {

  @TempDir Path folder;

  private EngineFixture run;

  @BeforeEach
  void oneHost() {
    run = new EngineFixture(folder);
  }

  /** Tasks and handlers that print their name and count as changed; a check runs them too. */
  private List<String> messages(String handlers, String tasks) {
    run.host("node");
    run.allowHandlers("node");
    run.check("- hosts: all\n  handlers:\n" + handlers.indent(4) + "  tasks:\n" + tasks.indent(4));
    return run.messages();
  }

  private static String task(String name, String more) {
    return "- {name: " + name + ", debug: {msg: " + name + "}, changed_when: true" + more + "}\n";
  }

  @Test
  void runWhereverTheyStandWhenAHandlerNotifiesThem() {
    assertThat(
            messages(
                task("third", ", listen: last")
                    + task("second", ", notify: last")
                    + task("first", ", notify: second"),
                task("task", ", notify: first")))
        .containsExactly("task", "first", "second", "third");
  }

  @Test
  void runAgainWhenALaterHandlerNotifiesThem() {
    assertThat(
            messages(
                task("restart", "") + task("rebuild", ", notify: restart"),
                task("task", ", notify: [restart, rebuild]")))
        .containsExactly("task", "restart", "rebuild", "restart");
  }

  @Test
  void runOnceWhenTheyNotifyEachOther() {
    assertThat(
            messages(
                task("a", ", notify: b") + task("b", ", notify: [a, b]"),
                task("task", ", notify: a")))
        .containsExactly("task", "a", "b");
  }

  @Test
  void areNamedByTemplatesRolesAndBlocks() {
    run.file("roles/r/handlers/main.yml", task("reload", ""));

    assertThat(
            messages(
                task("reload", "")
                    + task("'restart ${inventory_hostname}'", "")
                    + task("other", ""),
                """
                - import_role: {name: r}
                - block:
                    - {debug: {msg: task}, changed_when: true}
                  notify: ['r : reload', 'restart ${inventory_hostname}', '${"other"}']
                """))
        .containsExactly("task", "restart node", "other", "reload");
  }

  @Test
  void failTheTaskIfAComputedNameIsUnknown() {
    assertThat(messages(task("a", ""), task("task", ", ignore_errors: true, notify: '${\"b\"}'")))
        .containsExactly("");
    assertThat(run.results().getFirst().problem().orElseThrow().summary())
        .isEqualTo("Unknown handler");
  }

  @Test
  void areReportedBeforeTheRunIfUnknown() {
    assertThatThrownBy(() -> messages(task("a", ""), task("task", ", notify: b")))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("No handler of this play has the name \"b\"");
  }

  @Test
  void doNotRunAfterAFailedTaskWhoseErrorsAreIgnored() {
    ScriptedHost node = run.host("node");
    List<String> note = List.of("restart.81ec1c8b068c");
    node.expect(HandlerMarkers.write(note), Exec.Exited.of(0, note.getFirst() + "\n", ""));
    node.expect(new Step.Run(Command.of("tell")), Exec.Exited.of(1, "", ""));
    node.expect(HandlerMarkers.remove(note), Exec.Exited.of(0, "", ""));
    run.allowHandlers("node");

    run.apply(
        """
        - hosts: all
          tasks:
            - {name: tell, command: tell, ignore_errors: true, notify: restart}
          handlers:
            - {name: restart, debug: {msg: RESTARTED}}
        """);

    assertThat(run.statuses()).containsExactly("node tell failed");
    assertThat(run.results().getFirst().problem().orElseThrow().detail())
        .isEqualTo("It exited with status 1:\n    run tell\nIt produced no output.");
  }

  @Test
  void areNotifiedByTheNameOfTheirInclude() {
    run.file(
        "more.yml", "- {name: first, debug: {msg: ran}}\n- {name: second, debug: {msg: ran}}\n");
    run.host("node");
    run.allowHandlers("node");

    run.check(
        """
        - hosts: all
          tasks:
            - {name: a, debug: {msg: a}, changed_when: true, notify: all of them}
          handlers:
            - {name: all of them, include_tasks: file=more.yml}
        """);

    assertThat(run.statuses()).containsExactly("node a changed", "node first ok", "node second ok");
  }

  @Test
  void areNotifiedByAListThatATemplateYields() {
    assertThat(
            messages(
                task("a", "") + task("b", ""),
                task("task", ", notify: '${names}', vars: {names: [a, b]}")))
        .containsExactly("task", "a", "b");
  }

  @Test
  void failIntoTheRescueAroundTheTaskThatFlushesThem() {
    assertThat(
            messages(
                "- {name: a, fail: {msg: broken}}\n" + task("b", ""),
                """
                - block:
                    - {debug: {msg: task}, changed_when: true, notify: [a, b]}
                    - meta: flush_handlers
                    - debug: {msg: not reached}
                  rescue:
                    - debug: {msg: 'rescued ${ansible_failed_task.name}'}
                - debug: {msg: after}
                """))
        .containsExactly("task", "broken", "rescued a", "after", "b");
  }

  @Test
  void ofImportedRolesReplaceThoseOfThePlay() {
    run.file("roles/r/handlers/main.yml", "- {name: a, debug: {msg: of the role}}\n");

    assertThat(messages(task("a", ""), "- import_role: {name: r}\n" + task("task", ", notify: a")))
        .containsExactly("task", "of the role");
  }

  @Test
  void ofIncludedRolesReplaceThoseOfThePlayFromThereOn() {
    run.file("roles/r/handlers/main.yml", "- {name: a, debug: {msg: of the role}}\n");
    run.file("roles/r/tasks/main.yml", "- debug: {msg: role}\n");

    assertThat(
            messages(
                task("a", ""),
                task("one", ", notify: a")
                    + "- meta: flush_handlers\n- include_role: {name: r}\n"
                    + task("two", ", notify: a")))
        .containsExactly("one", "a", "role", "two", "of the role");
  }

  @Test
  void ofRolesMayBeImportedFromThePlaybooksDirectory() {
    run.file("roles/r/handlers/main.yml", "- import_tasks: more.yml\n");
    run.file("more.yml", task("a", ""));
    run.file("roles/r/tasks/main.yml", task("task", ", notify: a"));

    run.host("node");
    run.allowHandlers("node");
    run.check("- {hosts: all, roles: [r]}\n");

    assertThat(run.messages()).containsExactly("task", "a");
  }

  private void leaveHandlerPending() {
    String marker = "a." + Bytes.utf8("\na").sha256().hex().substring(0, 12);
    run.host("node")
        .whenever(
            HandlerMarkers.probe().questions().getFirst(), Exec.Exited.of(0, marker + "\n", ""));
  }

  @Test
  void thatWerePendingLeaveOutOthersWithTheirName() {
    leaveHandlerPending();

    run.check(
        """
        - hosts: all
          handlers: [{name: a, debug: {msg: first}}, {name: a, debug: {msg: second}}]
          tasks: [{debug: {msg: task}, notify: a}]
        """);

    assertThat(run.messages()).containsExactly("task", "first");
  }

  @Test
  void thatWerePendingDoNotRunAgainAfterARescue() {
    leaveHandlerPending();

    run.check(
        """
        - hosts: all
          handlers: [{name: a, fail: {msg: broken}}]
          tasks:
            - block:
                - {debug: {msg: task}, changed_when: true, notify: a}
                - meta: flush_handlers
              rescue: [{debug: {msg: rescued}}]
        """);

    assertThat(run.messages()).containsExactly("task", "broken", "rescued");
  }
}
