package dev.plumb.protect.limit;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.Feature;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Proposal;
import dev.plumb.engine.task.Turn;
import dev.plumb.engine.task.Withholding;
import dev.plumb.module.TaskModule;
import dev.plumb.project.playbook.Task;
import java.util.Optional;

/**
 * Lets a repair change only what is still drift under the lock: another run may have applied it.
 */
public record Repair(DriftTracker applied) implements Feature {

  @Override
  public boolean covers(Turn turn) {
    // The run of a cluster module decides that under the locks of all its hosts.
    return turn.call().module() instanceof TaskModule;
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return false;
  }

  @Override
  public void deferred(HostTask task) {
    task.withholding().cannotPrepare();
  }

  @Override
  public Optional<Outcome> refusal(Proposal proposal) {
    HostTask task = proposal.turn().task();
    if (task.instance().isHandler()) {
      return Optional.empty();
    }
    EventPublisher events = proposal.turn().context().events();
    DriftTracker.Call found = proposal.found().get();
    applied.readUnderLock(found);
    applied.determineOrigins(found, proposal.changes(), true, events::warn);
    // After a wait, no check has found these changes.
    Optional<Outcome> refusal =
        task.withholding().mayRepair(Outcome.of(Status.CHANGED, false).with(proposal.changes()))
            ? applied
                .pendingHandler(found, task.notified(), task::stableValues)
                .map(handler -> awaitsApply(task.instance().task(), handler, events))
            : Optional.of(Withholding.NO_DRIFT);
    refusal.ifPresent(_ -> applied.forget(proposal.changes()));
    return refusal;
  }

  private static Outcome awaitsApply(Task task, Task handler, EventPublisher events) {
    events.warn(
        Diagnostic.warning(
            "Drift not repaired",
            handler.location().place(),
            "The repair of \"%s\" would run this handler, which is new or edited. Apply the playbook."
                .formatted(task.name())));
    return Outcome.unknown("the drift stays until the playbook is applied")
        .because(ResultCause.Kind.NOT_REPAIRED);
  }
}
