package dev.plumb.engine.hook;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;

/** Compares a run with a plan, and prevents the changes that the plan lacks. Thread-safe. */
public interface PlanGuard {

  /** Permits everything. */
  PlanGuard NONE = new PlanGuard() {};

  /** Returns why a call must not change a host. Called before its first step. */
  default Optional<Diagnostic> rejection(HostName host, ModuleCall<?, ?> call) {
    return Optional.empty();
  }

  /**
   * Called for each result.
   *
   * @param changes the changes of the result, with their steps and secrets
   * @param declaration {@link ModuleCall#declaration}; an empty list for the sum of a loop, and
   *     nothing if the task was skipped or its arguments are unknown
   */
  default void ended(
      Task task, TaskResult result, List<Change> changes, Optional<List<Object>> declaration) {}

  /** Called in a check for a call of which only the condition is unknown. */
  default void mayCall(HostName host, String task, ModuleCall<?, ?> call) {}

  /** Called in a check for a task that may change a host with arguments that are not known yet. */
  default void hasUnknownArguments(HostName host, String task) {}

  /** Returns whether a silent check must word its results as a plan that shows credentials does. */
  default boolean expectsCredentials() {
    return false;
  }
}
