package dev.plumb.engine.hook;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;

/** Compares a run with a plan, and prevents the changes that the plan lacks. Thread-safe. */
public interface PlanGuard {

  /** Permits everything. */
  PlanGuard NONE = new PlanGuard() {};

  /** What a check may take for granted, although an apply can find it wrong. */
  enum Assumption {
    /** The apply skips what the playbook skips with {@code ansible_check_mode}. */
    CHECK_MODE,
    /** A command changes only what it names, so that later tasks read the same as before it. */
    NO_SIDE_EFFECTS,
    /** Updated package lists have no newer versions. */
    NO_UPGRADES,
    /** A task that is in sync returns the same values after earlier changes to its thing. */
    SAME_RESULT
  }

  /** Called where a check needs an assumption. Without it, the result is unknown. */
  default boolean assumes(Assumption assumption) {
    return assumption != Assumption.SAME_RESULT;
  }

  /**
   * Returns whether a rejected call may change its host nevertheless, as a consequence of this
   * run's own changes.
   *
   * @param usesResults whether its task uses variables that tasks set
   */
  default boolean admitsConsequence(HostName host, ModuleCall<?, ?> call, boolean usesResults) {
    return false;
  }

  /** Returns why a call must not change a host. Called before its first step. */
  default Optional<Diagnostic> rejection(HostName host, ModuleCall<?, ?> call) {
    return Optional.empty();
  }

  /** Returns why a call must not make these changes, whatever its arguments are. */
  default Optional<Diagnostic> otherRelease(
      HostName host, ModuleCall<?, ?> call, List<Change> changes) {
    return Optional.empty();
  }

  /** Called for each result of a call that has probed its host, with the module's state. */
  default void found(TaskResult result, Object state) {}

  /** Returns whether a task in sync states what it would remove after an earlier command. */
  default boolean listsPossibleRemovals() {
    return false;
  }

  /**
   * Called for each result.
   *
   * @param changes the changes of the result, with their steps and secrets
   * @param declaration {@link ModuleCall#declaration}; an empty list for the sum of a loop, and
   *     nothing if the task was skipped or its arguments are unknown
   */
  default void ended(
      TaskInstance instance,
      TaskResult result,
      List<Change> changes,
      Optional<List<Object>> declaration) {}

  /** Called in a check for a call of which only the condition is unknown. */
  default void mayCall(HostName host, String task, ModuleCall<?, ?> call) {}

  /** Called in a check for a task that may change a host with arguments that are not known yet. */
  default void hasUnknownArguments(HostName host, String task) {}

  /** Called for the old and the new text of a file that a task copies from a tree on its host. */
  default void showsCopy(HostName host, String path, List<Bytes> texts) {}

  /** Called in a check before the unknown result of a call that cannot change a host. */
  default void onlyReads(HostName host, TaskInstance task) {}

  /** Called in a check for an include whose tasks are not known yet. */
  default void hasUnknownTasks() {}

  /** Called in a check for a call that depends on the check mode, and that an apply does make. */
  default void changesOnlyInApply() {}
}
