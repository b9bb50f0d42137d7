package dev.plumb.engine.task;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.InputObserver;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskExpressions;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Interruption;
import java.util.List;
import java.util.Optional;

/** The services of a run that its tasks use. */
public record TaskContext(
    TaskMode mode,
    Preparer preparer,
    TaskExpressions expressions,
    InputObserver inputs,
    FactsGatherer facts,
    HostSessions sessions,
    HostExecutor executor,
    Interruption interruption,
    EventPublisher events,
    List<Guard> guards,
    PlanGuard plan,
    Optional<Confinement> confinement,
    DriftTracker applied,
    boolean isSilent) {

  /** Returns the first of the run's features that has a type. */
  public <F> F feature(Class<F> type) {
    for (Guard each : guards) {
      if (type.isInstance(each)) {
        return type.cast(each);
      }
    }
    throw new IllegalStateException("must be attached: " + type.getName());
  }

  /** Returns the same services for a task that no report has. */
  TaskContext silent() {
    return new TaskContext(
        mode,
        preparer,
        expressions,
        inputs,
        facts,
        sessions,
        executor,
        interruption,
        events.silent(),
        guards,
        plan,
        confinement,
        applied,
        true);
  }
}
