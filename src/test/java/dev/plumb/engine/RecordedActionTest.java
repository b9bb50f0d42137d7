package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.hook.ActionJournal;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ScriptedHost;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands of a run that may have had an earlier attempt. */
class RecordedActionTest {

  private static final String PLAYBOOK =
      """
      - hosts: all
        tasks:
          - {name: a, command: make it}
      """;

  @TempDir private Path folder;
  private EngineFixture run;
  private ScriptedHost node;
  private final List<String> recorded = new ArrayList<>();

  @BeforeEach
  void oneHost() {
    run = new EngineFixture(folder);
    node = run.host("node");
  }

  private void apply(ActionJournal.Earlier earlier, String playbook) {
    ActionJournal journal =
        new ActionJournal() {

          @Override
          public Earlier beginAction(HostName host, String action) {
            recorded.add("begin " + host);
            return earlier;
          }

          @Override
          public void endAction(HostName host, String action) {
            recorded.add("end " + host);
          }
        };
    run.hooks = RunHooks.NONE.withJournal(journal);
    run.apply(playbook);
  }

  @Test
  void recordsACommandBeforeAndAfterIt() {
    node.expect(Step.run("make", "it"), Exec.Exited.of(0, "", ""));

    apply(ActionJournal.Earlier.NOTHING, PLAYBOOK);

    assertThat(run.statuses()).containsExactly("node a changed");
    assertThat(recorded).containsExactly("begin node", "end node");
  }

  @Test
  void recordsNoEndOfAFailure() {
    node.expect(Step.run("make", "it"), Exec.Exited.of(1, "", ""));

    apply(ActionJournal.Earlier.NOTHING, PLAYBOOK);

    assertThat(run.statuses()).containsExactly("node a failed");
    assertThat(recorded).containsExactly("begin node");
  }

  @Test
  void skipsWhatAnEarlierAttemptDid() {
    apply(ActionJournal.Earlier.DONE, PLAYBOOK);

    assertThat(run.statuses()).containsExactly("node a changed");
    assertThat(node.roundTrips()).isZero();
  }

  @Test
  void refusesWhatAnEarlierAttemptMayHaveDone() {
    apply(ActionJournal.Earlier.UNKNOWN, PLAYBOOK);

    assertThat(run.statuses()).containsExactly("node a refused");
    assertThat(run.results().getFirst().problem().orElseThrow().summary())
        .isEqualTo("Outcome unknown");
  }

  @Test
  void refusesWhatWasDoneIfItsResultIsUsed() {
    apply(
        ActionJournal.Earlier.DONE,
        PLAYBOOK.replace(
            "{name: a, command: make it}", "{name: a, command: make it, register: r}"));

    assertThat(run.statuses()).containsExactly("node a refused");
  }

  @Test
  void recordsNoCommandThatChangesNothing() {
    node.expect(Step.run("make", "it"), Exec.Exited.of(0, "", ""));

    apply(
        ActionJournal.Earlier.NOTHING,
        PLAYBOOK.replace("make it}", "make it, changed_when: false}"));

    assertThat(run.statuses()).containsExactly("node a ok");
    assertThat(recorded).isEmpty();
  }
}
