package dev.plumb.tool.history;

import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.process.ExitStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds tasks that change a host again and again: in each of the last runs, or alternately. Both
 * are faults of a playbook, or of something else that changes the host.
 */
public final class Repetitions {

  private static final int RUNS = 5;

  private Repetitions() {}

  /**
   * Returns a line for each such task.
   *
   * @param runs the latest first
   */
  public static List<String> find(List<RecordedRun> runs) {
    List<RecordedRun> applies = runs.stream().filter(run -> !run.isCheck()).toList();
    List<RecordedRun> applied =
        applies.stream()
            .filter(run -> run.command().equals(applies.getFirst().command()))
            .filter(run ->
                run.end()
                    .filter(end -> ExitStatus.of(end, Mode.APPLY) == ExitStatus.DONE)
                    .isPresent())
            .limit(RUNS)
            .toList();
    List<String> lines = new ArrayList<>();
    TreeSet<String> tasks = new TreeSet<>();
    applied.forEach(run -> tasks.addAll(run.results().keySet()));
    for (String task : tasks) {
      List<Boolean> changed = applied.stream().map(run -> run.results().containsKey(task)).toList();
      if (applied.size() == RUNS && !changed.contains(false)) {
        lines.add(task + ": changed in each of the last " + RUNS + " runs");
      } else if (changed
          .subList(changed.indexOf(true), changed.lastIndexOf(true))
          .contains(false)) {
        lines.add(task + ": changed again after it was in sync");
      }
    }
    return lines;
  }
}
