package dev.plumb.engine.trace;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Why a session sends its current request, and for which calls.
 *
 * @param call the call that runs, if the request is for one
 * @param ofSteps the call of each step, by the identity of the step
 * @param ofQuestions the call of each question of a user, in order; plumb's own questions follow
 */
public record Purpose(
    RoundTrip.Cause cause,
    Optional<ModuleCall<?, ?>> call,
    IdentityHashMap<Step, ModuleCall<?, ?>> ofSteps,
    Map<RunAs, List<ModuleCall<?, ?>>> ofQuestions) {

  /** Returns the purpose of a request of plumb itself. */
  public static Purpose of(RoundTrip.Cause cause) {
    return new Purpose(cause, Optional.empty(), new IdentityHashMap<>(), Map.of());
  }

  Optional<ModuleCall<?, ?>> ownerOf(Step step) {
    return Optional.<ModuleCall<?, ?>>ofNullable(ofSteps.get(step))
        .or(() -> step instanceof Step.Lock ? Optional.empty() : call);
  }

  Optional<ModuleCall<?, ?>> ownerOfQuestion(RunAs as, int position) {
    List<ModuleCall<?, ?>> calls = ofQuestions.getOrDefault(as, List.of());
    return position < calls.size() ? Optional.of(calls.get(position)) : Optional.empty();
  }
}
