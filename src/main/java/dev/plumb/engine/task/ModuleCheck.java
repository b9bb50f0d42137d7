package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.predict.Dependency;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks a call of a task module: probes and plans, and predicts what an apply would do. */
final class ModuleCheck<S extends Record, T> {

  private final HostCall<S, T> onHost;
  private final ModuleCall<S, T> call;
  private final TaskModule<S, T> module;
  private final HostSession session;
  private final PendingChanges pending;
  private final HostTask task;
  private final boolean pendingHere;
  private final boolean pendingAnywhere;

  /**
   * @param pendingHere whether an earlier task would change this host
   * @param pendingAnywhere whether an earlier task would change any host
   */
  ModuleCheck(HostCall<S, T> onHost, boolean pendingHere, boolean pendingAnywhere) {
    this.onHost = onHost;
    this.call = onHost.call();
    this.module = onHost.module();
    this.session = onHost.session();
    this.pending = session.pendingChanges();
    this.task = onHost.task();
    this.pendingHere = pendingHere;
    this.pendingAnywhere = pendingAnywhere;
  }

  Outcome outcome() {
    try {
      Outcome outcome = probeAndPlan();
      if (outcome.status() == Status.UNKNOWN) {
        pending.add(Impact.unknown(call, module), false);
      }
      return outcome;
    } catch (UnreachableException e) {
      if (!e.isOnlyForUser() || !pendingHere) {
        throw e;
      }
      return Outcome.unknownUntilApply(e.reason().summary());
    }
  }

  private Outcome probeAndPlan() {
    return switch (onHost.probe()) {
      // A pending change of an earlier task may be what makes it readable.
      case Reading.Unreadable<T>(String why) ->
          pendingHere
              ? Outcome.unknownUntilApply("probe failed: " + why)
              : Outcome.unreadable(why, false);
      case Reading.Observed<T>(T state) -> planOnPendingTexts(state);
    };
  }

  /** Plans a text edit as if earlier tasks had written their texts. */
  private Outcome planOnPendingTexts(T found) {
    Plan<T> now = module.plan(call.spec(), found);

    T later =
        pending.isEmpty() ? found : module.withPendingTexts(call.spec(), found, pending::text);
    if (later.equals(found)) {
      return foresee(now, found, false);
    }
    Plan<T> plan = module.plan(call.spec(), later);
    if (now instanceof Plan.InSync && plan instanceof Plan.Needed) {
      return Outcome.unknownUntilApply("an earlier task changes the text");
    }
    if (!(plan instanceof Plan.Needed)) {
      return foresee(plan, later, true);
    }
    Impact impact = Impact.of(call, module, later, plan);
    Outcome outcome =
        unknownOr(pending.findForChanges(impact, true), () -> foresee(now, found, true));
    pending.add(impact, true);
    return outcome;
  }

  private Outcome foresee(Plan<T> plan, T state, boolean onTexts) {
    Impact impact = Impact.of(call, module, state, plan);
    return switch (plan) {
      case Plan.InSync<T> _ ->
          unknownOr(pending.findForInSync(impact, onTexts), () -> onHost.inSync(state, List.of()));
      case Plan.Needed<T>(var changes, _) ->
          unknownOr(
              pending.findForChanges(impact, onTexts), () -> wouldChange(changes, impact, true));
      case Plan.Action<T>(var changes, var foresight) ->
          switch (foresight) {
            case CHANGES, DUE ->
                unknownOr(
                    pending.findForAction(impact, onTexts),
                    () -> wouldChange(changes, impact, foresight == Plan.CheckVerdict.DUE));
            case UNKNOWN -> Outcome.unknown("not run in a check");
          };
      // A change on another host may bring what the plan waits for.
      case Plan.Waiting<T>(Step until, Diagnostic timeoutReason, boolean holdsNow) ->
          holdsNow && !isAwaited(until)
              ? onHost.inSync(state, List.of())
              : Outcome.unknown(timeoutReason.summary());
      case Plan.Blocked<T>(Diagnostic reason, boolean fixable) ->
          fixable
                  && (pendingHere
                      || (pendingAnywhere && call.instance().task().retry().isPresent()))
              ? unknownBecause(reason)
              : onHost.failed(reason, state, List.of());
      case Plan.Refused<T>(Diagnostic reason, boolean fixable) ->
          fixable && pendingHere ? unknownBecause(reason) : Outcome.refused(reason);
    };
  }

  /** An earlier task may provide what is missing. */
  private static Outcome unknownBecause(Diagnostic reason) {
    return Outcome.unknownUntilApply(
        reason.summary() + ": " + reason.detail().lines().findFirst().orElse(""));
  }

  /** Does not rely on what an earlier task would change. */
  private Outcome unknownOr(Optional<Dependency> pendingChange, Supplier<Outcome> otherwise) {
    return pendingChange.map(this::describe).map(Outcome::unknownUntilApply).orElseGet(otherwise);
  }

  private String describe(Dependency dependency) {
    return "the earlier task \"%s\" %s"
        .formatted(
            task.context().expressions().name(dependency.task(), task.host().vars()),
            dependency.change());
  }

  /** Returns whether later tasks use the answer to a question. */
  private boolean isAwaited(Step until) {
    return until instanceof Step.Ask && call.instance().task().register().isPresent();
  }

  /**
   * @param found whether a probe found the differences; otherwise the task always acts
   */
  private Outcome wouldChange(List<Change> planned, Impact impact, boolean found) {
    List<Change> changes = onHost.withFileTexts(planned);
    task.context()
        .applied()
        .determineOrigins(
            session,
            call,
            changes,
            found,
            warning -> task.context().events().publish(new Event.Warned(warning)));
    if (task.context().mode().check()) {
      // In an apply, nothing is pending after a task that only checks.
      pending.add(impact, false);
    }
    return Outcome.of(Status.CHANGED, true).with(changes);
  }
}
