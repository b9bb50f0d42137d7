package dev.plumb.builtin.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.command.AsyncStatusModule.JobState;
import dev.plumb.change.Plan;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class AsyncStatusModuleTest {

  private final ModuleHarness<AsyncStatusModule.Spec, JobState> status =
      ModuleHarness.of(new AsyncStatusModule()).withReadOnly("/bin/sh");

  @Test
  void reportsHowAJobEnded() {
    status.plan("jid: a1", new JobState("running", "x", "")).isInSync();
    status.plan("jid: '0'", new JobState("0", "", "")).isInSync();
    status
        .plan("jid: a1", new JobState("0", "x", ""))
        .acts(Plan.CheckVerdict.CHANGES, "job: started -> finished\n  run true\n");
    status
        .plan("jid: a1", new JobState("124", "", "a\nb\n"))
        .isBlocked("Command failed")
        .withDetail(
            """
            The command in the background exited with status 124, because it took too long:
                a
                b
            """);
    assertThat(
            status
                .module()
                .result(status.read("jid: a1"), new JobState("running", "x", ""), List.of()))
        .containsEntry("finished", Value.bool(false))
        .doesNotContainKey("rc");
  }

  @Test
  void knowsNoOtherJobs() {
    JobState none = LocalModuleRunner.probe(status, status.read("jid: none"));

    status.plan("jid: none", none).isBlocked("No such job");
    status.plan("{jid: none, mode: cleanup}", none).isInSync();
    status.plan("jid: 0", LocalModuleRunner.probe(status, status.read("jid: 0"))).isInSync();
  }

  @Test
  void removesAJob() {
    status
        .plan("{jid: a1, mode: cleanup}", new JobState("0", "", ""))
        .needs(
            """
            job: present -> absent
              run remove job a1
            """);
  }
}
