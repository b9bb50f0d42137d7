package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.session.BackupFile;
import dev.plumb.engine.session.FileTextLoader;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.StepFailure;
import dev.plumb.engine.session.UpcomingCalls;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a call of a task module: probes and plans in a check; in an apply also runs the steps and
 * re-checks the result.
 */
final class ModuleRun<S extends Record, T> {

  private final ModuleCall<S, T> call;
  private final TaskModule<S, T> module;
  private final HostSession session;
  private final HostTask task;
  private final List<PreparedTask.Item> rest;
  private final UpcomingCalls upcoming;
  private final Notification notification;

  /** Whether changes of other tasks in the same request may be why this one fails. */
  private boolean isGrouped;

  private boolean isRepeated;

  /**
   * @param rest the following items of the same task
   * @param notification written to the host before a change
   */
  ModuleRun(
      ModuleCall<S, T> call,
      TaskModule<S, T> module,
      HostTask task,
      List<PreparedTask.Item> rest,
      Notification notification) {
    this.call = call;
    this.module = module;
    this.task = task;
    this.session = task.session(call);
    this.rest = rest;
    this.upcoming = task.upcomingCalls(rest);
    this.notification = notification;
  }

  /** As {@link ModuleCheck} describes. */
  Outcome check(boolean pendingHere, boolean pendingAnywhere) {
    return new ModuleCheck<>(this, call, module, task, pendingHere, pendingAnywhere).outcome();
  }

  Outcome apply() {
    while (true) {
      try {
        Outcome outcome = probeAndChange();
        if (outcome.status() == Status.FAILED && isGrouped && !isRepeated) {
          isRepeated = true;
          continue;
        }
        return isInBackground() ? BackgroundJob.withJob(outcome) : outcome;
      } catch (HostLockedException.OutdatedProbesException _) {
        // The run has the lock now, so that the next probe lasts.
      }
    }
  }

  private boolean isInBackground() {
    return call.instance().task().has(ModuleTrait.RUNS_IN_BACKGROUND);
  }

  Reading<T> probe() {
    return session.probe(call, upcoming);
  }

  private Outcome probeAndChange() {
    return switch (probe()) {
      case Reading.Unreadable<T>(String why) -> Outcome.unreadable(why, false);
      case Reading.Observed<T>(T state) -> act(state, List.of());
    };
  }

  /**
   * Plans and runs, also after a wait: its end may show that changes are needed.
   *
   * @param waited the result of the wait, if any
   */
  private Outcome act(T state, List<Exec> waited) {
    return switch (module.plan(call.spec(), state)) {
      case Plan.InSync<T> _ -> inSync(state, waited);
      case Plan.Needed<T>(var changes, _) -> change(withFileTexts(changes), state, true);
      case Plan.Action<T>(var changes, _) -> change(withFileTexts(changes), state, false);
      case Plan.Waiting<T>(Step until, Diagnostic timeoutReason, _) ->
          waited.isEmpty() ? await(until, timeoutReason, state) : inSync(state, waited);
      case Plan.Blocked<T>(Diagnostic reason, _) -> failed(reason, state, List.of());
      case Plan.Refused<T>(Diagnostic reason, _) -> Outcome.refused(reason);
    };
  }

  private void noteApplied(List<Change> changes) {
    if (!task.checks()) {
      task.context().applied().succeeded(task.host().name(), session, call, changes);
    }
  }

  Outcome inSync(T state, List<Exec> waited) {
    noteApplied(List.of());
    HostVars target = task.factsTarget(call);
    if (call.instance().task().has(ModuleTrait.ADDS_FACTS)) {
      target.addFacts(module.facts(call.spec(), state));
    } else {
      Map<String, Value> found = module.facts(call.spec(), state);
      found.forEach(target::set);
      task.context().preparer().incorporate(found.keySet());
      if (ConnectionVars.leadElsewhere(found.keySet())) {
        task.continueElsewhere();
      }
    }
    return Outcome.ok(result(state, waited), task.context().verbosity());
  }

  Outcome failed(Diagnostic reason, T state, List<Exec> ran) {
    return Outcome.failed(reason).with(result(state, ran));
  }

  Map<String, Value> result(T state, List<Exec> ran) {
    return module.result(call.spec(), state, ran);
  }

  private Outcome change(List<Change> changes, T before, boolean verify) {
    Optional<Outcome> instead = task.context().begin(task.host(), call, session, verify);
    if (instead.isPresent()) {
      return instead.get();
    }
    task.beforeChange(call);
    List<Step> steps = new ArrayList<>(notification.markerSteps(call.delegate().isPresent()));
    int own = steps.size();
    List<Step> requested = call.steps(changes);
    if (session.equals(task.host().session())) {
      task.host()
          .login()
          .before(session, call, requested)
          .map(Event.Warned::new)
          .ifPresent(task.context().events()::publish);
    }
    Optional<Step> job = isInBackground() ? BackgroundJob.start(requested) : Optional.empty();
    steps.addAll(job.map(List::of).orElse(requested));
    boolean compares = call.instance().task().has(ModuleTrait.COMPARES_STATES);
    boolean reported = call.instance().task().register().isPresent() || compares;
    HostSession.StepResults<T> done =
        session.execute(
            call,
            steps,
            verify || reported,
            upcoming,
            () ->
                verify && !isRepeated
                    ? ChangeGroup.after(task, call, module, before, rest)
                    : List.of());
    isGrouped = done.grouped();
    if (session.isLocal() || call.instance().task().has(ModuleTrait.READS_LOCAL_FILES)) {
      task.context().preparer().forgetLocalFiles();
    }
    int noted = Math.min(own, done.steps().size());
    notification.markersWritten(done.steps().subList(0, noted));
    List<Exec> ran = done.steps().subList(noted, done.steps().size());
    if (!StepFailure.allSucceeded(steps, done.steps())) {
      boolean unknown = !ran.isEmpty() && ran.getLast() instanceof Exec.Lost;
      notification.stepsFailed(verify && (ran.size() > 1 || unknown));
      return Outcome.failed(steps, done.steps(), own).with(result(before, ran)).with(changes);
    }
    task.context().end(task.host(), call, verify);
    noteApplied(changes);
    Optional<String> note = Optional.empty();
    for (int i = 0; i < ran.size(); i++) {
      if (ran.get(i) instanceof Exec.Unread unread) {
        if (call.instance().task().register().isPresent()) {
          return failed(StepFailure.unread(steps.get(noted + i), unread), before, ran)
              .with(changes);
        }
        note = Optional.of("its output is incomplete: " + unread.reason());
      }
    }
    Outcome changed = new Outcome(Status.CHANGED, changes, note, Optional.empty(), Map.of(), false);
    if (job.isPresent()) {
      return changed.with(BackgroundJob.started(ran));
    }
    if (!verify) {
      Optional<T> read =
          done.reading().orElse(null) instanceof Reading.Observed<T>(T after)
              ? Optional.of(after)
              : Optional.empty();
      boolean same = compares && read.equals(Optional.of(before));
      return (same ? Outcome.of(Status.OK, false) : changed)
          .with(BackupFile.addTo(result(read.orElse(before), ran), requested, ran));
    }
    return switch (done.reading().orElseThrow()) {
      case Reading.Unreadable<T>(String why) -> Outcome.unreadable(why, true).with(changes);
      case Reading.Observed<T>(T after) ->
          switch (module.recheck(call.spec(), after)) {
            case Plan.InSync<T> _ ->
                changed.with(
                    BackupFile.addTo(
                        module.result(call.spec(), before, after, ran), requested, ran));
            case Plan.Waiting<T>(Step until, Diagnostic timeoutReason, _) -> {
              Outcome waited = await(until, timeoutReason, after);
              yield waited.failed() ? waited.with(changes) : changed.with(waited.result());
            }
            case Plan.Needed<T>(var left, _) -> changesRemain(left, after, ran).with(changes);
            case Plan.Action<T>(var left, _) -> changesRemain(left, after, ran).with(changes);
            case Plan.Blocked<T>(Diagnostic reason, _) -> failed(reason, after, ran).with(changes);
            case Plan.Refused<T>(Diagnostic reason, _) -> Outcome.refused(reason).with(changes);
          };
    };
  }

  private Outcome changesRemain(List<Change> left, T after, List<Exec> ran) {
    StringBuilder still = new StringBuilder();
    left.forEach(change -> still.append("    ").append(change.describe()).append('\n'));
    return failed(
        Diagnostic.error(
            "Change did not last",
            ("All steps succeeded, but a re-check still found these differences:\n"
                    + "%sSomething on the host may have reverted the change. If nothing did, this is a"
                    + " bug in module %s.")
                .formatted(still, module.name())),
        after,
        ran);
  }

  private Outcome await(Step until, Diagnostic timeoutReason, T before) {
    long start = System.nanoTime();
    List<Step> steps = call.withEnvironment(List.of(until));
    HostSession.StepResults<T> done = session.execute(call, steps, true, upcoming, List::of);
    if (!StepFailure.allSucceeded(steps, done.steps())) {
      return Outcome.isLost(done.steps())
          ? Outcome.failed(steps, done.steps())
          : withElapsed(failed(timeoutReason, before, done.steps()), start);
    }
    return switch (done.reading().orElseThrow()) {
      case Reading.Unreadable<T>(String why) -> Outcome.unreadable(why, false);
      case Reading.Observed<T>(T after) -> withElapsed(act(after, done.steps()), start);
    };
  }

  /** Adds the whole seconds of a wait to its result. */
  private static Outcome withElapsed(Outcome outcome, long start) {
    return outcome.with(
        "elapsed", Value.number(Duration.ofNanos(System.nanoTime() - start).toSeconds()));
  }

  List<Change> withFileTexts(List<Change> changes) {
    return task.diffs() ? FileTextLoader.load(changes, call, session) : changes;
  }
}
