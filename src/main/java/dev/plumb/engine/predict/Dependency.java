package dev.plumb.engine.predict;

import dev.plumb.engine.prepare.TaskInstance;

/**
 * The change of an earlier task on which the result of a task depends.
 *
 * @param change what that task does: {@code changes the content of /etc/hosts}
 * @param isGuess whether the task is only the last of several that may be the cause
 */
public record Dependency(TaskInstance task, String change, boolean isGuess) {

  public Dependency(TaskInstance task, String change) {
    this(task, change, false);
  }
}
