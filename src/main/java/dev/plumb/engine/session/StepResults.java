package dev.plumb.engine.session;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.value.Redaction;
import java.util.List;
import java.util.Map;

/**
 * How the steps of one call ended.
 *
 * @param ended a result for each step, up to the first that failed
 * @param grouped whether changes of other calls in the same request may be why these failed or did
 *     not last
 * @param hasCompletedFrame whether the bookkeeping after the steps has run
 * @param ofFrame how the steps of the bookkeeping have ended, by identity
 */
public record StepResults(
    CallSteps steps,
    List<Exec> ended,
    boolean grouped,
    boolean hasCompletedFrame,
    Map<Step, List<Exec>> ofFrame,
    Redaction redaction) {

  public List<Exec> ofMarkers() {
    return ended.subList(0, Math.min(steps.markers().size(), ended.size()));
  }

  public List<Exec> own() {
    return ended.subList(ofMarkers().size(), ended.size());
  }

  public boolean succeeded() {
    return StepFailure.allSucceeded(steps.all(), ended);
  }

  /** Returns whether the connection was lost during a step. */
  public boolean isLost() {
    return !ended.isEmpty() && ended.getLast() instanceof Exec.Lost;
  }

  /** Returns whether a fleet's worker was lost during a step, so that another one may continue. */
  public boolean hasLostRelay() {
    return !ended.isEmpty() && isLostRelay(ended.getLast());
  }

  static boolean isLostRelay(Exec step) {
    return step instanceof Exec.Lost(String why) && why.contains(Exec.Lost.RELAY);
  }

  /**
   * Explains the failed step. Markers that were written do not count as steps of the task. The
   * bookkeeping fails only to prevent a change, and prints its reason.
   */
  public Diagnostic failure() {
    for (Map.Entry<Step, List<Exec>> each : ofFrame.entrySet()) {
      if (ended.equals(each.getValue())
          && ended.getLast() instanceof Exec.Exited exited
          && !exited.succeeded()
          && !exited.err().isBlank()) {
        return Diagnostic.error("Change not made", redaction.apply(exited.err().strip()));
      }
    }
    return own().isEmpty()
        ? StepFailure.explain(steps.all(), ended, redaction)
        : StepFailure.explain(steps.own(), own(), redaction);
  }
}
