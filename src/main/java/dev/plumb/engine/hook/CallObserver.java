package dev.plumb.engine.hook;

import dev.plumb.change.Change;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.remote.Target;
import java.util.List;
import java.util.Optional;

/** Follows the calls of modules that a run makes. Thread-safe. */
@FunctionalInterface
public interface CallObserver {

  CallObserver NONE = _ -> {};

  /**
   * A call with its result.
   *
   * @param target where it ran; empty if the task is delegated or has its own connection
   * @param changes with their steps and secrets
   */
  record EndedCall(
      ModuleCall<?, ?> call, Optional<Target> target, TaskResult result, List<Change> changes) {}

  void ended(EndedCall call);
}
