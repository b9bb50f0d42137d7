package dev.plumb.engine.task;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.InputObserver;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskExpressions;
import dev.plumb.engine.services.ServiceWatch;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Interruption;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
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
    UndoRecorder undo,
    Validations validations,
    ServiceWatch services,
    Map<HostName, CallInterceptor> interceptors) {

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
        undo,
        validations,
        services,
        Map.of());
  }
}
