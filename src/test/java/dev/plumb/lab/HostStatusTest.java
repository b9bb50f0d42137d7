package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program that reads a host for {@code plumb status}. */
@Tag("process")
class HostStatusTest {
  private static final String CRASHES =
      """
      import sys
      sys.path.insert(0, "playbooks/roles/status/files")
      from host_status import keeps_failing, scheduler_crashes, scheduler_starts
      log = [(0, "worker.a.1 is TASK_RUNNING "), (12, "worker.a.1 is TASK_FAILED "),
             (20, "worker.a.2 is TASK_RUNNING "), (32, "worker.a.2 is TASK_FAILED "),
             (40, "other.a.1 is TASK_RUNNING "), (200, "worker.a.3 is TASK_RUNNING ")]
      for now in 190, 210, 250:
          past = [entry for entry in log if entry[0] < now]
          print(keeps_failing(scheduler_crashes(past)["worker"], scheduler_starts(past, "worker"), now), end=" ")
      """;

  @Test
  void countsNoEndAtAnOrderedRestart(@TempDir Path folder) throws Exception {
    String script =
        """
        import sys
        sys.path.insert(0, "playbooks/roles/status/files")
        from host_status import is_ordered
        lines = ["100.5 stop", "900 stop", "300 start", "600 start"]
        print([end for end in (90, 100, 250, 350, 400, 600, 910, 1000) if not is_ordered(end, lines)])
        """;
    try (MesosPrograms programs = new MesosPrograms(folder)) {
      assertThat(programs.run("python3", "-Bc", script).strip())
          .isEqualTo("0: [90, 400, 600, 1000]");
    }
  }

  @Test
  void countsARecoveryFromTheStartThatFollowsASlowRestart(@TempDir Path folder) throws Exception {
    try (MesosPrograms programs = new MesosPrograms(folder)) {
      assertThat(programs.run("python3", "-Bc", CRASHES).strip()).isEqualTo("0: True True False");
    }
  }
}
