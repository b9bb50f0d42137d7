package dev.plumb.engine.task;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.hook.InputObserver;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskExpressions;
import dev.plumb.engine.services.ServiceWatch;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Interruption;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.restore.ProbedCall;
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
    ChangeGate gate,
    DriftTracker applied,
    UndoRecorder undo,
    Validations validations,
    ServiceWatch services,
    Map<HostName, CallInterceptor> interceptors) {

  /**
   * Sends the steps of a task with all their bookkeeping.
   *
   * @param found empty for a cluster module
   * @param handlers the markers of those that the first call notifies
   */
  public StepResults send(
      HostName host,
      DriftTracker.Call first,
      Optional<ProbedCall<?, ?>> found,
      List<String> handlers,
      Batch batch) {
    return services.around(
        host,
        first.session(),
        batch,
        handlers,
        frame -> undo.send(host, first, found, handlers, batch, frame, events::warn));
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
        gate,
        applied,
        undo,
        validations,
        services,
        Map.of());
  }
}
