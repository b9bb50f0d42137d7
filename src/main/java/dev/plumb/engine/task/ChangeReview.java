package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * Follows what a run reads and finds, to save it as a plan or to compare it with one, and prevents
 * changes that a plan does not have. Any thread may call it.
 */
public interface ChangeReview {

  /** Follows nothing and permits everything. */
  ChangeReview NONE = new ChangeReview() {};

  /** Called once for each file and template that tasks use. */
  default void read(String file, Sha256 content) {}

  /**
   * Called for each result.
   *
   * @param changes those of the result with their steps and secrets
   * @param declaration that of the {@link ModuleCall}, an empty list for the sum of a loop, and
   *     nothing if the task was skipped or its arguments are unknown
   */
  default void ended(
      Task task, TaskResult result, List<Change> changes, Optional<List<Object>> declaration) {}

  /** Returns whether {@link #read} also needs the files of tasks whose arguments are unknown. */
  default boolean needsAllFiles() {
    return false;
  }

  /** What an earlier attempt of the run did with an action. */
  enum Earlier {
    /** The run has no earlier attempt, or that did not begin the action. */
    NOTHING,
    DONE,
    /** It began the action, but did not record its end. */
    UNKNOWN
  }

  /**
   * Records that an action begins on a host that the run has locked: a change that no probe can
   * find done, such as a command. It must run only if the answer is NOTHING.
   *
   * @param action the same text for the same action in each attempt
   */
  default Earlier beginAction(HostName host, String action) {
    return Earlier.NOTHING;
  }

  /** Records that an action that began succeeded. */
  default void endAction(HostName host, String action) {}

  /** Returns whether the run can have earlier attempts, so that actions must be recorded. */
  default boolean recordsActions() {
    return false;
  }

  /** Returns why a call must not change a host; asked before its first step. */
  default Optional<Diagnostic> objection(HostName host, ModuleCall<?, ?> call) {
    return Optional.empty();
  }
}
