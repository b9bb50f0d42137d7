package dev.plumb.engine.task;

import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.session.StepResults;
import dev.plumb.remote.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Can stop the calls that it covers, in the order of these methods. Must be thread-safe. */
public interface Guard extends Observer {

  /**
   * Returns whether the guard is asked about a call. A gap needs a reason in
   * docs/reference/routes.md.
   */
  default boolean covers(Turn turn) {
    return false;
  }

  /**
   * Returns whether a call may be sent with an earlier one. Of the rest, only refusal precedes
   * that.
   */
  default boolean allowsEarly(Turn turn) {
    return true;
  }

  /** Notes a task whose condition or arguments are unknown, so that it makes no call. */
  default void deferred(HostTask task) {}

  /** Returns the outcome of a call that must not reach its host, also in a check. */
  default Optional<Outcome> beforeProbe(Turn turn) {
    return Optional.empty();
  }

  /**
   * Surrounds a call of a module that plans for one host.
   *
   * @param attempt makes the call with its retries, each time that it is asked
   */
  default Outcome intercept(Turn turn, Supplier<Outcome> attempt) {
    return attempt.get();
  }

  /** Surrounds the next four methods, for a module that plans for one host. */
  default Outcome around(Turn turn, Supplier<Impact> impact, Supplier<Outcome> change) {
    return change.get();
  }

  /** Returns the outcome of changes that must not be made. It can be asked more than once. */
  default Optional<Outcome> refusal(Proposal proposal) {
    return Optional.empty();
  }

  /** Saves what steps may destroy, and returns the steps to send. */
  default List<Step> begin(Turn turn, List<Step> steps) {
    return steps;
  }

  /** Returns whether a step must not share a request with those of other calls. */
  default boolean needsOwnRequest(Turn turn, Step step) {
    return false;
  }

  default void sent(Proposal proposal, StepResults results) {}

  /** Returns whether a call may give up its connection. It can wait as long as the step would. */
  default boolean allowsReconnect(Turn turn, Step.Reconnect step) {
    return true;
  }

  /** Returns the outcome that the task's conditions and handlers get for such a module. */
  default Outcome found(Turn turn, Outcome outcome) {
    return outcome;
  }

  /** Returns the outcome of a call after its last attempt. */
  default Outcome ended(Turn turn, Outcome outcome) {
    return outcome;
  }
}
