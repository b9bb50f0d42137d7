package dev.plumb.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated playbooks: a check must not report a task as in sync that an apply then changes, nor
 * the reverse. For more of them: {@code -Dplumb.seed=100 -Dplumb.playbooks=1000}.
 */
@Tag("slow")
class CheckPredictionsTest {

  private static final int PLAYBOOKS = Integer.getInteger("plumb.playbooks", 12);

  @TempDir Path folder;

  @Test
  void coverWhatAnApplyChanges() throws IOException {
    List<String> wrong = new ArrayList<>();
    int first = Integer.getInteger("plumb.seed", 0);
    for (int seed = first; seed < first + PLAYBOOKS; seed++) {
      Path host = folder.resolve("host" + seed);
      DependentTasks tasks = new DependentTasks(folder, host, seed);
      tasks.createFiles();
      String playbook = DependentTasks.playbook(tasks.next(8));
      Files.writeString(folder.resolve("site.yml"), playbook);
      Map<String, String> predicted = InProcess.taskStatuses(folder, "check");
      Map<String, String> applied = InProcess.taskStatuses(folder, "apply");
      applied.forEach((task, status) -> {
        String said = predicted.getOrDefault(task, "not run");
        if (status.equals("changed")
            ? !said.matches("changed|unknown")
            : status.equals("ok") && said.equals("changed")) {
          wrong.add(said + " but " + status + ": " + task + " of " + playbook);
        }
      });
    }
    assertThat(wrong).isEmpty();
  }
}
