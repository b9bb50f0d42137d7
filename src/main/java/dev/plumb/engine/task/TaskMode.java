package dev.plumb.engine.task;

import dev.plumb.engine.hook.DriftRepair;
import dev.plumb.engine.prepare.TaskInstance;
import java.util.Optional;

/**
 * How the command line wants tasks to run. Keywords of a task override it.
 *
 * @param check whether the whole run ends with the plan
 * @param diff whether changes of files include their lines
 * @param verbosity how often {@code -v} is given
 * @param repair empty unless an apply is limited to drift
 * @param isSafe whether the run is a safe apply
 */
public record TaskMode(
    boolean check, boolean diff, int verbosity, Optional<DriftRepair> repair, boolean isSafe) {

  /** Returns whether a task is only checked: the playbook may ask for that in an apply. */
  public boolean checks(TaskInstance instance) {
    return check || instance.task().inherited().options().checkOnly();
  }

  public boolean diffs(TaskInstance instance) {
    return instance.task().inherited().options().diff().orElse(diff);
  }

  boolean isRepair() {
    return repair.isPresent();
  }

  /** Returns whether a task may change nothing but drift. */
  public boolean repairs(TaskInstance instance) {
    return repair.isPresent() && !instance.isHandler();
  }
}
