package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.remote.Exec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The early changes of a host whose tasks have not run yet. Used by one thread at a time. */
final class EarlyChanges {

  record Ended(EarlyChange<?, ?> change, List<Exec> steps) {}

  private final Map<CallKey, Ended> changes = new HashMap<>();

  /**
   * Adds the changes that a request began, and returns how the steps before them ended.
   *
   * @param ended how all steps of the request ended, up to the first that failed
   * @param before the number of steps before those of the changes
   */
  List<Exec> add(List<EarlyChange<?, ?>> made, List<Exec> ended, int before) {
    int from = Math.min(before, ended.size());
    List<Exec> first = ended.subList(0, from);
    for (EarlyChange<?, ?> change : made) {
      int to = Math.min(from + change.steps().all().size(), ended.size());
      if (to > from) {
        changes.put(
            new CallKey(change.call()),
            new Ended(change, new ArrayList<>(ended.subList(from, to))));
      } else if (!ended.isEmpty() && StepResults.isLostRelay(ended.getLast())) {
        // The host may have made it, and its task must then still notify its handlers.
        changes.put(new CallKey(change.call()), new Ended(change, List.of(ended.getLast())));
      }
      from = to;
    }
    return first;
  }

  boolean contains(TaskInstance instance) {
    return changes.keySet().stream().anyMatch(key -> key.call().instance() == instance);
  }

  /** Returns the state that the early change of a call was planned on. */
  Optional<Object> plannedState(ModuleCall<?, ?> call) {
    return Optional.ofNullable(changes.get(new CallKey(call))).map(ended -> ended.change().state());
  }

  /** Removes the early change of a call, and returns how its steps ended. */
  Optional<Ended> take(ModuleCall<?, ?> call) {
    return Optional.ofNullable(changes.remove(new CallKey(call)));
  }
}
