package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ModuleTrait;
import java.util.Optional;

/** Lets a repair check each call of a task first, and apply only drift. Inert in other runs. */
public final class Withholding {
  public static final Outcome NO_DRIFT = Outcome.skipped("no drift to repair");

  private final HostTask task;
  private final TaskOnHost on;
  private final RollingRepair progress;

  /** Whether the current call is only checked. */
  private boolean withheld;

  /** Why the drift that the current call has found must stay. */
  private Optional<Diagnostic> obstacle = Optional.empty();

  /** Whether the current call has found nothing ready to read, or waits for that. */
  private boolean isUnhealthy;

  /** Why later batches must wait, if the task has no result. */
  private RollingRepair.Reason ifUnknown = RollingRepair.Reason.AFTER_RESTART;

  Withholding(HostTask task) {
    this.task = task;
    this.on = task.on();
    this.progress = task.hosts().repair();
  }

  void start(ModuleCall<?, ?> call) {
    withheld = on.context().mode().repairs(on.instance());
    obstacle = on.context().mode().isRepair() ? progress.obstacle(task, call) : Optional.empty();
    isUnhealthy = false;
  }

  /** Returns the outcome of a call that stays withheld. */
  Optional<Outcome> checkFirst(HostCall<?, ?> onHost) {
    if (!withheld) {
      // A handler that an earlier run left pending. Its marker stays.
      String why = "A repair runs no handler now. Apply the playbook.";
      return obstacle.map(
          _ -> Outcome.refused(Diagnostic.error("Earlier batch may not be healthy", why)));
    }
    // A repair leaves pending changes out, so the call may lack what one of them provides.
    ModuleCheck<?, ?> check = new ModuleCheck<>(onHost, true, true);
    Outcome checked = check.outcome();
    withheld = !mayRepair(checked);
    check.foundWait().ifPresent(wait -> releaseToWait(wait.holdsNow()));
    return Optional.of(checked).filter(_ -> task.checks());
  }

  void found(ModuleCall<?, ?> call, Outcome outcome) {
    if (withheld && outcome.status() == Status.CHANGED) {
      progress.addOmission(task);
    } else if (on.context().mode().isRepair() && !task.checks() && !outcome.changes().isEmpty()) {
      progress.addChange(task, call);
    }
  }

  boolean waits() {
    return progress.waits(task);
  }

  Optional<String> doubt() {
    // The playbook itself decides what follows from a failure that it handles.
    return on.task().isGuarded() ? Optional.empty() : progress.doubt(task);
  }

  /** Returns whether a repair needs the result that a call has on the host as it is. */
  boolean checksHealth(ModuleCall<?, ?> call) {
    if (!withheld
        || !RollingRepair.observes(call)
        || !(on.instance().isInBatch() || task.waits())) {
      return false;
    }
    if (on.task().retry().isPresent() || (call.hasQuestions() && !call.module().hasInertProbe())) {
      ifUnknown = RollingRepair.Reason.NOT_PASSED;
    }
    return true;
  }

  void markUnhealthy() {
    isUnhealthy = true;
  }

  boolean isUnhealthy() {
    return isUnhealthy;
  }

  public void cannotPrepare() {
    cannotRun(RollingRepair.Reason.NOT_PREPARED);
  }

  /** Notes a call that may only read, but that a repair cannot run. */
  void cannotRun(RollingRepair.Reason reason) {
    if (on.task().retry().isPresent()) {
      ifUnknown = reason;
    }
  }

  /**
   * Lets a withheld call wait as in an apply, if a repair may be what it waits for.
   *
   * @param holdsNow whether only its delay remains
   */
  private void releaseToWait(boolean holdsNow) {
    ifUnknown = RollingRepair.Reason.NOT_PASSED;
    if (!on.context().mode().checks(on.instance())
        && (holdsNow ? progress.followsRepair(task) : task.waits())) {
      withheld = false;
      isUnhealthy = true;
    }
  }

  boolean isWithheld() {
    return withheld;
  }

  /** Returns whether a check has found only drift that this run is to repair. */
  public boolean mayRepair(Outcome checked) {
    return obstacle.isEmpty() && isRepairable(checked);
  }

  private boolean isRepairable(Outcome checked) {
    return checked.status() == Status.CHANGED
        && on.context().applied().areDrift(checked.changes())
        && on.context().mode().repair().orElseThrow().includes(on.host().name(), on.task());
  }

  /** Lets a withheld call of a cluster module be applied. */
  public void release() {
    withheld = false;
  }

  Outcome notRepaired(Outcome found, Outcome evaluated) {
    if (found.status() == Status.OK && on.task().retry().isPresent()) {
      // "until" needs the result of a query, whatever changed_when makes of it.
      return evaluated.with(Status.OK);
    }
    if (obstacle.isPresent() && isRepairable(found)) {
      on.context().events().warn(obstacle.get());
      return Outcome.unknown("the drift stays: an earlier batch may not be healthy")
          .because(ResultCause.Kind.NOT_REPAIRED);
    }
    return NO_DRIFT;
  }

  void ended(Outcome outcome) {
    if (on.context().mode().isRepair()) {
      whyUnhealthy(outcome).ifPresent(reason -> progress.stopAfter(task, reason));
    }
  }

  /** Returns why a repair cannot take the batch for healthy after the task. */
  private Optional<RollingRepair.Reason> whyUnhealthy(Outcome outcome) {
    if (on.host().isUnreachable() || (task.outcomes().hasFailure() && !on.host().awaitsRescue())) {
      return Optional.of(RollingRepair.Reason.NOT_PASSED)
          .filter(reason -> reason == ifUnknown || progress.followsRepair(task));
    }
    boolean isLeftOut =
        outcome.isUnknown()
            || task.outcomes().hasUnknownItem()
            || (outcome.status() == Status.OK && on.task().has(ModuleTrait.ASKS_USER));
    return Optional.of(ifUnknown)
        .filter(_ -> isLeftOut && !on.task().has(ModuleTrait.PRINTS_MESSAGE));
  }
}
