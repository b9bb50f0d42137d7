package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.Notification;
import dev.plumb.engine.handler.PlayHandlers;
import dev.plumb.engine.lookahead.Lookahead;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.internal.Reconnects;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.value.UnknownValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One task on one host, for either kind of module: what happens before and after each of its calls.
 * Used by one thread at a time.
 */
public final class HostTask {

  /** Why a repair skips a call. */
  public static final String NO_DRIFT = "no drift to repair";

  private static final String CONSEQUENCE = "not in the plan: a consequence of earlier changes";

  private final TaskOnHost on;
  private final PlayHandlers handlers;
  private final RunHosts hosts;
  private final ResultConditions conditions;
  private final Retries retries;
  private final TaskOutcomes outcomes;
  private final List<ModuleCall<?, ?>> callsWithEffects = new ArrayList<>();

  private List<TaskInstance> notified = List.of();

  /** In a repair of drift: whether the current call is only checked. */
  private boolean withheld;

  /** In a repair: why the drift that the current call has found must stay. */
  private Optional<Diagnostic> obstacle = Optional.empty();

  /** In a repair: whether the current call has found nothing ready to read, or waits for that. */
  private boolean isUnhealthy;

  /** In a repair: why later batches must wait, if the task has no result. */
  private RollingRepair.Reason ifUnknown = RollingRepair.Reason.AFTER_RESTART;

  /** Whether the module has failed in the last attempt, and not a condition of the playbook. */
  private boolean hasModuleFailed;

  /** In a check: whether an item of this task would or may change something. */
  private boolean hasPendingItem;

  private boolean usesResults;

  /** Whether the current call changes the host although the plan lacks that. */
  private boolean isConsequence;

  public HostTask(TaskOnHost on, PlayHandlers handlers, RunHosts hosts) {
    this.on = on;
    this.hosts = hosts;
    this.handlers = handlers;
    this.conditions = new ResultConditions(on);
    this.retries = new Retries(this, conditions);
    this.outcomes = new TaskOutcomes(on);
  }

  TaskOnHost on() {
    return on;
  }

  TaskInstance instance() {
    return on.instance();
  }

  public HostRun host() {
    return on.host();
  }

  TaskContext context() {
    return on.context();
  }

  PlayHandlers handlers() {
    return handlers;
  }

  RunHosts hosts() {
    return hosts;
  }

  public Retries retries() {
    return retries;
  }

  public TaskOutcomes outcomes() {
    return outcomes;
  }

  public PreparedTask prepare() {
    on.context().preparer().inputs().refreshVariables(on.instance().play());
    on.context().expressions().beginIncludes(on.instance(), on.host().vars());
    PreparedTask prepared = on.host().prepared().now(on.instance());
    usesResults = prepared.usesHostVars() || !prepared.dependence().taskVars().isEmpty();
    boolean reconnects =
        !prepared.items().isEmpty()
            && prepared.items().getFirst() instanceof PreparedTask.Item.Ready(var call)
            && call.spec() instanceof Reconnects;
    return reconnects && on.host().followLogin(on.context().sessions(), on.instance().play())
        ? on.host().prepared().now(on.instance())
        : prepared;
  }

  /** Returns whether the prepared task uses variables that tasks set. */
  boolean usesResults() {
    return usesResults;
  }

  /** Reports the change of the current call as a consequence. */
  void markConsequence() {
    isConsequence = true;
  }

  /** Returns the session with the host that a call probes and changes. */
  HostSession session(ModuleCall<?, ?> call) {
    if (ConnectionVars.leadElsewhere(on.task())) {
      return on.context().sessions().session(call, call.delegate().orElse(on.host().name()));
    }
    return call.delegate()
        .map(other -> on.context().sessions().session(other, on.instance().play()))
        .orElse(on.host().session());
  }

  /**
   * Returns what builds the requests of a call.
   *
   * @param rest the following items of this task
   */
  public Lookahead lookahead(HostSession session, List<PreparedTask.Item> rest) {
    on.context().applied().expect(session);
    return new Lookahead(
        session, on.host().upcoming(), on.instance(), rest, on.context().mode().check());
  }

  /** Starts an attempt of a call; returns what notifies the handlers if it changes the host. */
  public Notification start(ModuleCall<?, ?> call) {
    withheld = on.context().mode().repairs(on.instance());
    obstacle =
        on.context().mode().repair().isPresent()
            ? hosts.repair().obstacle(this, call)
            : Optional.empty();
    isUnhealthy = false;
    isConsequence = false;
    outcomes.started(call);
    retries.countAttempt(call);
    Notification notification = handlers.notification(call, on.host());
    notified = notification.handlers();
    return notification;
  }

  /** Returns the handlers that a change of the current call notifies. */
  List<TaskInstance> notified() {
    return notified;
  }

  /** Returns whether the current call is only checked. */
  public boolean checks() {
    return withheld || on.context().mode().checks(on.instance());
  }

  /** Returns whether an outcome is not that of a call that has run, so that no retry follows. */
  boolean isPrediction(Outcome outcome) {
    return checks()
        && switch (outcome.status()) {
          case OK, CHANGED, FAILED -> outcome.open() && (withheld || on.context().mode().check());
          case UNKNOWN, SKIPPED, REFUSED, UNREACHABLE, LOCKED -> true;
        };
  }

  /** Returns whether the current call is retried. A check does not wait for what it leaves out. */
  boolean waits() {
    if (withheld) {
      return hosts.repair().waits(this);
    }
    return !on.context().mode().check() || (!followsPendingChange() && doubt().isEmpty());
  }

  private boolean followsPendingChange() {
    return hosts.havePendingChange()
        || hasPendingItem
        || on.host().unknowns().whyUncertain(on.instance()).isPresent();
  }

  /** Returns why the current call may pass in an apply, even if it does not now. */
  Optional<String> doubt() {
    if (hasModuleFailed && !isUnhealthy) {
      return Optional.empty();
    }
    if (withheld || isUnhealthy) {
      // The playbook itself decides what follows from a failure that it handles.
      return on.task().isGuarded() ? Optional.empty() : hosts.repair().doubt(this);
    }
    return on.context().mode().check()
            && (followsPendingChange() || !on.host().unknowns().notRun().isEmpty())
        ? Optional.of("An earlier task may change that.")
        : Optional.empty();
  }

  /** Returns whether a repair needs the result that a call has on the host as it is. */
  boolean checksHealth(ModuleCall<?, ?> call) {
    if (!withheld || !RollingRepair.observes(call) || !(on.instance().isInBatch() || waits())) {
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
  void releaseToWait(boolean holdsNow) {
    ifUnknown = RollingRepair.Reason.NOT_PASSED;
    if (!on.context().mode().checks(on.instance())
        && (holdsNow ? hosts.repair().followsRepair(this) : waits())) {
      withheld = false;
      isUnhealthy = true;
    }
  }

  /** Returns why a repair must not change the host with the current call. */
  Optional<Diagnostic> obstacle() {
    return obstacle;
  }

  /**
   * Returns the outcome of a call whose result only an apply shows. If nothing would change before
   * it, a task of Ansible content that only reads is no sign of drift: the tasks that use its
   * result are unknown.
   */
  Outcome unknown(Outcome unknown, boolean onlyReads) {
    boolean harmless =
        AnsibleRule.HARMLESS_UNKNOWN_IS_SKIPPED.appliesTo(on.task().language())
            && !on.host().hasPendingChange()
            && onlyReads
            && on.task().changedWhen().isEmpty();

    return harmless ? unknown.with(Status.SKIPPED) : unknown;
  }

  boolean isWithheld() {
    return withheld;
  }

  /** Lets a withheld call be applied if its check found only drift that may be repaired. */
  void releaseIfDrifted(Outcome checked) {
    withheld = !mayRepair(checked);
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

  /** Applies {@code failed_when} and {@code changed_when} to an outcome, and notifies handlers. */
  public Outcome evaluate(ModuleCall<?, ?> call, Outcome found, Notification notification) {
    Outcome outcome =
        on.context().mode().check() ? hosts.observed().predicted(this, call, found) : found;
    hasModuleFailed = outcome.failed();
    hasPendingItem |= outcome.open();
    if (on.context().mode().repair().isPresent() && !checks() && !outcome.changes().isEmpty()) {
      hosts.repair().addChange(this, call);
    }
    Outcome evaluated;
    try {
      evaluated = conditions.evaluate(call, retries.withAttempts(outcome));
    } catch (UnknownValueException e) {
      evaluated =
          Outcome.unknownUntilApply(String.valueOf(e.getMessage()))
              .because(ResultCause.Kind.UNKNOWN_VALUE);
    }
    if (outcome.failed() && instance().task().neverFails()) {
      on.context()
          .gate()
          .confinement()
          .ifPresent(test -> test.hidesFailure(host().name(), instance().task()));
    }
    if (withheld && outcome.status() == Status.CHANGED) {
      hosts.repair().addOmission(this);
    }
    if (withheld && evaluated.status() == Status.CHANGED) {
      return notRepaired(outcome, evaluated);
    }
    evaluated = ifReached(evaluated);
    if (on.context().mode().check() && evaluated.status() == Status.CHANGED) {
      if (on.host().handlers().followsOnlyDrift(on.instance())) {
        on.context().applied().relabel(evaluated.changes(), Origin.DRIFT);
      }
      notification.noteOrigin(on.context().applied().areDrift(evaluated.changes()));
    }
    notification.notifyHandlers(retries.statusForHandlers(call, evaluated));
    if (evaluated.status() == Status.CHANGED && notification.unknownHandler().isPresent()) {
      Diagnostic unknown = notification.unknownHandler().get();
      if (!on.task().has(TaskFlag.IGNORES_UNKNOWN_HANDLERS)) {
        return Outcome.failed(unknown).with(evaluated.result()).with(evaluated.changes());
      }
      on.context().events().publish(new Event.Warned(unknown.asWarning()));
    }
    if (isConsequence) {
      evaluated =
          evaluated
              .withMessage(CONSEQUENCE + evaluated.message().map(text -> "\n" + text).orElse(""))
              .because(ResultCause.Kind.CONSEQUENCE);
    }
    // A change has the mark already.
    if (call.module() instanceof OpaqueModule<?, ?> opaque
        && evaluated.status() != Status.CHANGED) {
      evaluated =
          evaluated.withMessage(
              opaque.mark() + evaluated.message().map(text -> ": " + text).orElse(""));
    }
    return evaluated;
  }

  private Outcome notRepaired(Outcome found, Outcome evaluated) {
    if (found.status() == Status.OK && on.task().retry().isPresent()) {
      // "until" needs the result of a query, whatever changed_when makes of it.
      return evaluated.with(Status.OK);
    }
    if (obstacle.isPresent() && isRepairable(found)) {
      on.context().events().warn(obstacle.get());
      return Outcome.unknown("the drift stays: an earlier batch may not be healthy")
          .because(ResultCause.Kind.NOT_REPAIRED);
    }
    return Outcome.skipped(NO_DRIFT);
  }

  /** A change or a failure is unknown if an apply may not reach the task. */
  Outcome ifReached(Outcome outcome) {
    return outcome.status() == Status.CHANGED || outcome.status() == Status.FAILED
        ? on.host()
            .unknowns()
            .whyUncertain(on.instance())
            .map(why -> mayNotRun(why, outcome))
            .orElse(outcome)
        : outcome;
  }

  private Outcome mayNotRun(String why, Outcome found) {
    outcomes.mayMake(found.changes());
    return Outcome.unknownUntilApply(why).because(ResultCause.Kind.MAY_NOT_RUN);
  }

  /** Names a task that cannot work, where a check does not know whether an apply reaches it. */
  private void warnOfDefect() {
    on.context()
        .preparer()
        .defect(on.task())
        .ifPresent(
            defect ->
                on.context()
                    .events()
                    .warn(
                        Diagnostic.warning(
                            "Task cannot run",
                            defect.place(),
                            "An apply fails here if it reaches this task, after the changes before it. %s: %s"
                                .formatted(defect.summary(), defect.detail()))));
  }

  /** Records that a successful call has effects on the run. */
  void addEffects(ModuleCall<?, ?> call) {
    if (!call.effects().isEmpty()) {
      if (on.task().include().isPresent()) {
        call.instance().include(call, on.context().preparer());
      }
      callsWithEffects.add(call);
    }
  }

  /** The successful calls that have effects on the run. */
  List<ModuleCall<?, ?>> callsWithEffects() {
    return callsWithEffects;
  }

  /** Ends the task with the outcome of all its items. */
  public void end(Outcome outcome) {
    outcomes.end(outcome);
    if (on.context().mode().check()) {
      on.host()
          .unknowns()
          .nameCause(
              on.instance(),
              outcome.open() || outcomes.hasUnknownItem()
                  ? Optional.of(
                      new UnknownCause(on.context(), on.host())
                          .ofConsequences(on.instance(), outcome))
                  : Optional.empty());
    }
    if (on.context().mode().check() && (outcome.isUnknown() || outcomes.hasUnknownItem())) {
      warnOfDefect();
    }
    if (on.context().mode().repair().isPresent()) {
      whyUnhealthy(outcome).ifPresent(reason -> hosts.repair().stopAfter(this, reason));
    }
    // In a check, a handler may have no other reason to run than tasks that are unknown.
    if (on.context().mode().check()
        && outcome.status() == Status.UNKNOWN
        && !on.task().neverChanges()) {
      handlers.notifyPossibly(on.instance(), on.host());
    }
  }

  /** Returns why a repair cannot take the batch for healthy after the task. */
  private Optional<RollingRepair.Reason> whyUnhealthy(Outcome outcome) {
    if (on.host().isUnreachable() || (outcomes.hasFailure() && !on.host().awaitsRescue())) {
      return Optional.of(RollingRepair.Reason.NOT_PASSED)
          .filter(reason -> reason == ifUnknown || hosts.repair().followsRepair(this));
    }
    boolean isLeftOut =
        outcome.isUnknown()
            || outcomes.hasUnknownItem()
            || (outcome.status() == Status.OK && on.task().has(ModuleTrait.ASKS_USER));
    return Optional.of(ifUnknown)
        .filter(_ -> isLeftOut && !on.task().has(ModuleTrait.PRINTS_MESSAGE));
  }

  /** Returns whether {@code break_when} ends the loop after a call. */
  boolean breaksLoop(ModuleCall<?, ?> call, Outcome outcome) {
    return conditions.breaksLoop(call, outcome);
  }
}
