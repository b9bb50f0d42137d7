package dev.plumb.engine.cluster;

import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.predict.Dependency;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.engine.session.FileTextLoader;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Proposal;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.UnknownCause;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.internal.BlockedByHosts;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.ConcurrentSteps;
import dev.plumb.module.internal.ProbesFurther;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.UnnamedLoss;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Undoable;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs a cluster module: probes all hosts and plans round after round. A check plans each round on
 * the state that the round before expects; an apply carries each round out and probes again.
 */
final class ClusterModuleRun<S extends Record, T> {

  private final ClusterModule<S, T> module;
  private final SortedMap<HostName, S> specs;
  private final RunHosts hosts;
  private final TaskContext context;
  private final ClusterProgress<S, T> progress;
  private final ClusterRecords<S, T> records;
  private final Optional<DaemonFallback<S, T>> fallback;
  private final BooleanSupplier isolatesFailures;
  private final int concurrency;
  private boolean locked;

  /** Whether a host has failed after a change or a wait. The same change could break the others. */
  private boolean onlyStarts;

  private boolean timedOut;

  /** Whether the last plan was for the actions. */
  private boolean plannedActions;

  private boolean acted;

  /** The result of probing a host. */
  private sealed interface ProbeResult<T> {
    record Read<T>(Reading<T> reading) implements ProbeResult<T> {}

    record Unreachable<T>(Diagnostic reason) implements ProbeResult<T> {}
  }

  /**
   * @param specs those of all hosts that have the task
   * @param members the hosts that can be probed
   * @param isolatesFailures whether the other hosts continue after a failure on one
   */
  ClusterModuleRun(
      ClusterModule<S, T> module,
      SortedMap<HostName, S> specs,
      Collection<ClusterProgress.Participant<S, T>> members,
      RunHosts hosts,
      TaskContext context,
      BooleanSupplier isolatesFailures,
      int concurrency) {
    this.concurrency = Math.min(concurrency, context.executor().parallelism());
    this.isolatesFailures = isolatesFailures;
    this.module = module;
    this.specs = specs;
    this.hosts = hosts;
    this.context = context;
    this.progress = new ClusterProgress<>(module, members);
    this.records = new ClusterRecords<>(specs, progress, context);
    this.fallback =
        module instanceof RunsDaemon<S, T> daemons
            ? Optional.of(new DaemonFallback<>(daemons, specs, progress))
            : Optional.empty();
  }

  Map<HostName, Outcome> check() {
    Map<HostName, Outcome> outcomes =
        firstProbe() instanceof Next.Done done ? done.outcomes() : checkRounds();
    if (context.mode().check()) {
      fallback.ifPresent(daemons ->
          outcomes.replaceAll(
              (host, outcome) -> daemons.predicted(host, outcome, context, hosts.observed())));
    }
    Map<HostName, List<Change>> changes = new TreeMap<>();
    outcomes.forEach((host, outcome) ->
        changes.put(host, outcome.status() == Status.CHANGED ? outcome.changes() : List.of()));
    records.label(changes, acted);
    return outcomes;
  }

  private Map<HostName, Outcome> checkRounds() {
    boolean pendingBefore = hosts.havePendingChange();
    int round = 0;
    while (!progress.states().isEmpty()) {
      switch (plan()) {
        case ClusterPlan.InSync<T> _ -> {
          return !context.mode().check()
              ? progress.inSync()
              : progress.checkOutcomes(Optional.empty());
        }
        case ClusterPlan.Needed<T>(List<HostChange> needed, Map<HostName, T> expected) -> {
          if (progress.planBug(needed, round++, specs.size()) instanceof Next.Done done) {
            return done.outcomes();
          }
          needed.forEach(change -> progress.addChange(change.host(), withFileTexts(change)));
          progress.states().putAll(expected);
          acted |= plannedActions;
        }
        // A pending change may bring what the plan waits for.
        case ClusterPlan.Waiting<T>(HostName _, Step.Await _, Diagnostic timeoutReason) -> {
          return progress.checkOutcomes(
              progress.changedNothing()
                  ? Optional.of(
                      Outcome.unknown(timeoutReason.summary()).because(ResultCause.Kind.WAITS))
                  : Optional.empty());
        }
        case ClusterPlan.Blocked<T>(Diagnostic reason, boolean fixable) -> {
          if (fixable && (pendingBefore || !progress.changedNothing())) {
            Map<HostName, Diagnostic> obstacles = obstacles();
            return withCauses(
                obstacles.isEmpty()
                    ? progress.checkOutcomes(
                        Optional.of(
                            Outcome.unknownUntilApply(reason.summary())
                                .because(ResultCause.Kind.BLOCKED)))
                    : progress.unknownBecauseOf(obstacles),
                reason,
                obstacles);
          }
          if (blocked(reason) instanceof Next.Done done) {
            return done.outcomes();
          }
        }
        case ClusterPlan.Refused<T>(Diagnostic reason) -> {
          return progress.reportedOnce(Status.REFUSED, reason);
        }
      }
    }
    return progress.checkOutcomes(Optional.empty());
  }

  Map<HostName, Outcome> apply() {
    Map<HostName, Outcome> outcomes = applyRounds();
    if (fallback.isEmpty()
        || context.interruption().isRequested()
        || outcomes.values().stream().noneMatch(Outcome::failed)) {
      return outcomes;
    }
    hosts.invalidateProbes();
    return fallback.get().takeBack(outcomes);
  }

  private Map<HostName, Outcome> applyRounds() {
    Next next = firstProbe();
    int rounds = 0;
    Set<List<Object>> waited = new HashSet<>();
    while (next instanceof Next.Continue && !progress.states().isEmpty()) {
      switch (plan()) {
        case ClusterPlan.InSync<T> _ -> {
          Map<HostName, Outcome> outcomes = progress.inSync();
          records.succeeded(outcomes);
          fallback.ifPresent(daemons ->
              context
                  .executor()
                  .runUntilBlocked(
                      List.copyOf(progress.states().keySet()), daemons::copyIfMissing));
          return outcomes;
        }
        case ClusterPlan.Needed<T>(List<HostChange> needed, Map<HostName, T> _) -> {
          if (onlyStarts
              && !needed.stream().map(HostChange::change).allMatch(ChangeWords::startsDaemon)) {
            return progress.failedWithIsolated();
          }
          Optional<Outcome> refusal =
              needed.stream().flatMap(change -> proposal(change).refusal().stream()).findFirst();
          if (refusal.isPresent()) {
            return progress.endedBy(refusal.get());
          }
          if (!locked) {
            next = lockHosts();
            continue;
          }
          if (context.mode().repairs(progress.participants().getFirst().call().instance())
              && (plannedActions
                  || (rounds == 0 && !records.isStillDrift(needed.getFirst().change())))) {
            return progress.withoutRepair();
          }
          next = progress.planBug(needed, rounds, specs.size());
          if (next instanceof Next.Continue) {
            next = applyRound(fallback.map(daemons -> daemons.guard(needed)).orElse(needed));
          }
          // A round that ended at a failure has not had its effect on the others.
          rounds += needed.stream().map(HostChange::host).anyMatch(progress::isLost) ? 0 : 1;
          acted |= plannedActions;
          waited.clear();
        }
        case ClusterPlan.Waiting<T>(HostName host, Step.Await until, Diagnostic timeoutReason) -> {
          if (timedOut) {
            return progress.failedWithIsolated();
          }
          // The same wait twice without a change in between: the condition held and was not enough.
          next =
              waited.add(List.of(host, until))
                  ? await(host, until, timeoutReason)
                  : timedOut(host, timeoutReason);
        }
        case ClusterPlan.Blocked<T>(Diagnostic reason, boolean _) -> next = blocked(reason);
        case ClusterPlan.Refused<T>(Diagnostic reason) -> {
          // The plan misses the daemon that has just failed, and that is about to return.
          return onlyStarts && fallback.filter(DaemonFallback::hasUnconfirmed).isPresent()
              ? progress.failedWithIsolated()
              : progress.reportedOnce(Status.REFUSED, reason);
        }
      }
    }
    return next instanceof Next.Done done ? done.outcomes() : progress.inSync();
  }

  private SortedMap<HostName, Diagnostic> obstacles() {
    return module instanceof BlockedByHosts<S, T> blocked
        ? blocked.obstacles(specs, progress.states())
        : new TreeMap<>();
  }

  private Next blocked(Diagnostic reason) {
    SortedMap<HostName, Diagnostic> obstacles = obstacles();
    if (obstacles.isEmpty()) {
      // A loss blocks a plan only so that a check lets an earlier task avert it.
      boolean isLoss = reason.summary().equals(UnnamedLoss.SUMMARY);
      return new Next.Done(progress.reportedOnce(isLoss ? Status.REFUSED : Status.FAILED, reason));
    }
    if (obstacles.size() == progress.states().size() || !isolatesFailures.getAsBoolean()) {
      return new Next.Done(progress.reportedOn(obstacles.firstKey(), Status.FAILED, reason));
    }
    obstacles.forEach((host, why) -> progress.isolate(host, Outcome.failed(why)));
    onlyStarts |= !progress.changedNothing();
    return new Next.Continue();
  }

  private Next timedOut(HostName host, Diagnostic reason) {
    timedOut = true;
    fallback.ifPresent(daemons -> daemons.begins(host));
    return failedOn(Map.of(host, Outcome.failed(reason)));
  }

  private Next failedOn(Map<HostName, Outcome> failures) {
    if (failures.keySet().stream().anyMatch(progress::isLost)
        || context.interruption().isRequested()
        || !isolatesFailures.getAsBoolean()) {
      return new Next.Done(progress.failedElsewhere(failures));
    }
    failures.forEach(progress::isolate);
    onlyStarts = true;
    hosts.invalidateProbes();
    return probe(progress.participants());
  }

  private Next firstProbe() {
    Next next = probe(progress.participants());
    while (next instanceof Next.Continue && module instanceof ProbesFurther<S, T> asking) {
      Map<HostName, Probe<T>> probes = asking.furtherProbes(specs, progress.states());
      if (probes.isEmpty()) {
        break;
      }
      next = probeFurther(probes);
    }
    if (next instanceof Next.Continue) {
      module
          .warnings(specs, progress.states())
          .forEach(warning -> context.events().publish(new Event.Warned(warning)));
      records.compareCreations();
    }
    return next;
  }

  private Next probeFurther(Map<HostName, Probe<T>> probes) {
    Map<HostName, ProbeResult<T>> seen = new ConcurrentSkipListMap<>();
    progress
        .states()
        .forEach((host, state) -> seen.put(host, new ProbeResult.Read<>(Reading.of(state))));
    context
        .executor()
        .runUntilBlocked(
            List.copyOf(probes.entrySet()),
            one ->
                seen.put(one.getKey(), probe(progress.participant(one.getKey()), one.getValue())));
    return probe(List.of(), seen);
  }

  private ProbeResult<T> probe(ClusterProgress.Participant<S, T> member, Probe<T> further) {
    try {
      return new ProbeResult.Read<>(member.session().probeFurther(member.call(), further));
    } catch (UnreachableException e) {
      return new ProbeResult.Unreachable<>(e.reason());
    }
  }

  private Proposal proposal(HostChange one) {
    ClusterProgress.Participant<S, T> member = progress.participant(one.host());
    return new Proposal(
        member.turn(), List.of(one.change()), plannedActions, () -> records.call(member));
  }

  /**
   * Locks all hosts, as the plan depends on all, and probes them again if another run did more. In
   * that case a host may have been released while this run waited for another one.
   */
  private Next lockHosts() {
    Map<HostName, Diagnostic> busy = new ConcurrentSkipListMap<>();
    AtomicBoolean outdated = new AtomicBoolean();
    AtomicBoolean lost = new AtomicBoolean();
    context
        .executor()
        .runUntilBlocked(
            progress.participants().stream().filter(m -> !progress.isLost(m.name())).toList(),
            member -> {
              try {
                member.session().lock(member.call().runAs());
              } catch (HostLockedException.OutdatedProbesException _) {
                outdated.set(true);
              } catch (UnreachableException _) {
                lost.set(true);
              } catch (HostLockedException e) {
                busy.put(member.name(), e.reason());
              }
            });
    locked = !outdated.get();
    return !busy.isEmpty()
        ? new Next.Done(progress.reportedOnce(Status.LOCKED, busy.values().iterator().next()))
        : outdated.get() || lost.get() ? probe(progress.participants()) : new Next.Continue();
  }

  private ClusterPlan<T> plan() {
    ClusterPlan<T> plan = module.plan(specs, progress.states());
    plannedActions = !acted && plan instanceof ClusterPlan.InSync;
    return plannedActions ? module.planActions(specs, progress.states()) : plan;
  }

  /** Applies a round's changes in their order, and probes all hosts again. */
  private Next applyRound(List<HostChange> needed) {
    int last = -1;
    for (int i = 0; i < needed.size(); i++) {
      last = needed.get(i).change().steps().isEmpty() ? last : i;
    }
    Map<HostName, ProbeResult<T>> probed = new TreeMap<>();
    int next = 0;
    while (next < needed.size()) {
      if (context.interruption().isRequested()) {
        return new Next.Done(progress.interrupted());
      }
      List<HostChange> group = firstGroup(needed.subList(next, needed.size()));
      next += group.size();
      group.forEach(change -> progress.addChange(change.host(), withFileTexts(change)));
      if (group.getFirst().change().steps().isEmpty()) {
        continue;
      }
      fallback.ifPresent(daemons -> group.forEach(change -> daemons.begins(change.host())));
      // Only the last change of a round is followed by probes: another one would invalidate them.
      SortedMap<HostName, StepsResult<T>> results =
          execute(group, next > last && group.size() == 1);
      Optional<Next> failure = afterFailures(results);
      if (failure.isPresent()) {
        return failure.get();
      }
      results.forEach((host, result) -> {
        if (result instanceof StepsResult.Succeeded<T>(Optional<ProbeResult<T>> after)) {
          after.ifPresent(seen -> probed.put(host, seen));
        }
      });
      fallback.ifPresent(daemons -> group.forEach(daemons::succeeded));
    }
    return probeOthers(probed);
  }

  /**
   * Returns the first change, and those after it that can run at the same time on other hosts. A
   * task's own timeout is meant for a host that has the link to itself.
   */
  private List<HostChange> firstGroup(List<HostChange> changes) {
    int most = Math.min(ConcurrentSteps.MAX_HOSTS, concurrency);
    Set<HostName> group = new HashSet<>();
    for (HostChange change : changes) {
      List<Step> steps = change.change().steps();
      if (steps.isEmpty()
          || !steps.stream().allMatch(ConcurrentSteps::isMarked)
          || progress.participant(change.host()).call().timeout().isPresent()
          || group.size() == most
          || !group.add(change.host())) {
        break;
      }
    }
    return changes.subList(0, Math.max(1, group.size()));
  }

  /** The result of a change's steps. */
  private sealed interface StepsResult<T> {
    /** With the probe after the steps, if one was requested. */
    record Succeeded<T>(Optional<ProbeResult<T>> after) implements StepsResult<T> {}

    record Failed<T>(Outcome outcome) implements StepsResult<T> {}

    record Unreachable<T>(Diagnostic reason) implements StepsResult<T> {}

    /** The lock was removed, or the connection that held it was lost. */
    record Locked<T>(Diagnostic reason) implements StepsResult<T> {}
  }

  private SortedMap<HostName, StepsResult<T>> execute(List<HostChange> group, boolean reprobe) {
    // The state of any host may depend on what is changed on these.
    hosts.invalidateProbes();
    SortedMap<HostName, StepsResult<T>> results = new ConcurrentSkipListMap<>();
    context
        .executor()
        .runUntilBlocked(group, one -> results.put(one.host(), execute(one, reprobe)));
    return results;
  }

  private StepsResult<T> execute(HostChange one, boolean reprobe) {
    reportBusy(one.host(), one.change().property(), one.change().describe());
    ClusterProgress.Participant<S, T> member = progress.participant(one.host());
    ModuleCall<S, T> call = member.call();
    Function<CallSteps, Batch> request =
        steps ->
            reprobe
                ? member.lookahead().batch(call, steps, Batch.Group.NONE, true)
                : new Batch(call, steps, Batch.Group.NONE, List.of());
    try {
      StepResults done =
          proposal(one)
              .send(Optional.empty(), () -> undoScope(member), member.notification(), request);
      Optional<ProbeResult<T>> after =
          reprobe && done.succeeded()
              ? Optional.of(new ProbeResult.Read<>(member.lookahead().reprobe(call)))
              : Optional.empty();
      return done.succeeded()
          ? new StepsResult.Succeeded<>(after)
          : new StepsResult.Failed<>(Outcome.failed(done));
    } catch (UnreachableException e) {
      return new StepsResult.Unreachable<>(e.reason());
    } catch (HostLockedException e) {
      return new StepsResult.Locked<>(e.reason());
    }
  }

  /** Returns how the task continues if steps have failed. A lost lock ends it on all hosts. */
  private Optional<Next> afterFailures(SortedMap<HostName, StepsResult<T>> results) {
    SortedMap<HostName, Outcome> failures = new TreeMap<>();
    for (var result : results.entrySet()) {
      switch (result.getValue()) {
        case StepsResult.Succeeded<T> _ -> {}
        case StepsResult.Failed<T>(Outcome outcome) -> failures.put(result.getKey(), outcome);
        case StepsResult.Unreachable<T>(Diagnostic reason) -> {
          progress.lost(result.getKey(), reason);
          failures.put(result.getKey(), Outcome.failed(reason).with(Status.UNREACHABLE));
        }
        case StepsResult.Locked<T>(Diagnostic reason) -> {
          return Optional.of(new Next.Done(progress.reportedOnce(Status.LOCKED, reason)));
        }
      }
    }
    return failures.isEmpty() ? Optional.empty() : Optional.of(failedOn(failures));
  }

  private Next await(HostName host, Step.Await until, Diagnostic timeoutReason) {
    if (progress.waitBug(host) instanceof Next.Done done) {
      return done;
    }
    ClusterProgress.Participant<S, T> member = progress.participant(host);
    try {
      reportBusy(host, "waiting", until.toString());
      CallSteps steps = CallSteps.withoutMarkers(member.call().withEnvironment(List.of(until)));
      StepResults done =
          member
              .session()
              .send(member.lookahead().batch(member.call(), steps, Batch.Group.NONE, true));
      if (done.isLost()) {
        return probeOthers(Map.of(host, new ProbeResult.Unreachable<>(done.failure())));
      }
      return done.succeeded()
          ? probeOthers(
              Map.of(host, new ProbeResult.Read<>(member.lookahead().reprobe(member.call()))))
          : timedOut(host, timeoutReason);
    } catch (UnreachableException e) {
      return probeOthers(Map.of(host, new ProbeResult.Unreachable<>(e.reason())));
    }
  }

  private void reportBusy(HostName host, String hidden, String doing) {
    ClusterProgress.Participant<S, T> member = progress.participant(host);
    context.events().publishBusy(member.host().name(), member.call().noLog() ? hidden : doing);
  }

  /** Probes all hosts but those that were probed after their steps. */
  private Next probeOthers(Map<HostName, ProbeResult<T>> probed) {
    return probe(
        progress.participants().stream()
            .filter(member -> !probed.containsKey(member.name()))
            .toList(),
        probed);
  }

  private Next probe(List<ClusterProgress.Participant<S, T>> at) {
    return probe(at, Map.of());
  }

  private Next probe(
      List<ClusterProgress.Participant<S, T>> at, Map<HostName, ProbeResult<T>> before) {
    Map<HostName, ProbeResult<T>> seen = new ConcurrentSkipListMap<>(before);
    context
        .executor()
        .runUntilBlocked(
            at.stream().filter(member -> !progress.isLost(member.name())).toList(),
            member -> seen.put(member.name(), probe(member)));
    progress.states().clear();
    Map<HostName, String> unreadable = new TreeMap<>();
    seen.forEach((host, one) -> {
      switch (one) {
        case ProbeResult.Unreachable<T>(Diagnostic reason) -> progress.lost(host, reason);
        case ProbeResult.Read<T>(Reading.Unreadable<T>(String why)) -> unreadable.put(host, why);
        case ProbeResult.Read<T>(Reading.Observed<T>(T state)) -> {
          module.secrets(state).forEach(context.events()::mask);
          progress.states().put(host, state);
        }
      }
    });
    if (unreadable.isEmpty()) {
      return new Next.Continue();
    }
    if (hosts.havePendingChange()
        || progress.states().isEmpty()
        || !isolatesFailures.getAsBoolean()) {
      return new Next.Done(progress.unreadable(unreadable, hosts.havePendingChange()));
    }
    boolean changed = !progress.changedNothing();
    unreadable.forEach((host, why) -> progress.isolate(host, Outcome.unreadable(why, changed)));
    onlyStarts |= changed;
    return new Next.Continue();
  }

  private ProbeResult<T> probe(ClusterProgress.Participant<S, T> member) {
    try {
      return new ProbeResult.Read<>(member.lookahead().probe(member.call()));
    } catch (UnreachableException e) {
      return new ProbeResult.Unreachable<>(e.reason());
    }
  }

  private Change withFileTexts(HostChange change) {
    ClusterProgress.Participant<S, T> member = progress.participant(change.host());
    try {
      return context.mode().diffs(member.call().instance())
          ? FileTextLoader.load(
                  List.of(change.change()),
                  _ -> List.of(),
                  member.call(),
                  member.session(),
                  ShowsLines.Hints.NONE,
                  context.preparer().hiddenFiles(member.call(), change.host()))
              .getFirst()
              .change()
          : change.change();
    } catch (UnreachableException e) {
      // The steps will fail as well, and report it.
      return change.change();
    }
  }

  /** Names the earlier task that a blocked host waits for, where one is likely. */
  private Map<HostName, Outcome> withCauses(
      Map<HostName, Outcome> outcomes, Diagnostic reason, Map<HostName, Diagnostic> obstacles) {
    for (ClusterProgress.Participant<S, T> member : progress.participants()) {
      Diagnostic own = obstacles.isEmpty() ? reason : obstacles.get(member.name());
      Outcome outcome = outcomes.get(member.name());
      if (own != null && outcome != null && outcome.status() == Status.UNKNOWN) {
        Optional<Dependency> cause =
            member
                .lookahead()
                .session()
                .pendingChanges()
                .findCause(member.call().instance(), Footprint.NONE, List.of(), own.summary())
                .filter(found -> !found.isGuess());
        outcomes.put(
            member.name(), new UnknownCause(context, member.host()).despite(own.summary(), cause));
      }
    }
    return outcomes;
  }

  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  private UndoScope undoScope(ClusterProgress.Participant<S, T> member) {
    T state = progress.states().get(member.name());
    return module instanceof Undoable<?, ?> own && state != null
        ? ((Undoable<S, T>) own)
            .undoScope(member.call().spec(), state, state)
            .orElse(UndoScope.IMPOSSIBLE)
        : UndoScope.IMPOSSIBLE;
  }
}
