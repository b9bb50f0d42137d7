package dev.plumb.reversal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Draining;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.LateDeaths;
import dev.plumb.engine.OutageCheck;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RollingBatch;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.undo.DueComparisons;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.module.outage.Settle;
import dev.plumb.project.playbook.Play;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The stages around the changes of an apply, a repair, a prune or an undo: it looks at the hosts
 * before and afterwards, and lets {@link FailureUndo} take back what has done harm.
 */
final class Protection {

  private final EngineRun run;
  private final TaskContext context;
  private final RecordOptions options;
  private final OutageCheck outages;
  private final HealthCheck health;
  private final DueComparisons due;
  private final InterruptedRuns earlier;
  private final FailureUndo failures;
  private final FirewallCheck firewalls;

  /** The number of each host's changes at the end of its last batch. */
  private final Map<HostName, Integer> changes = new HashMap<>();

  /** Whether a batch of the current play has changed something. */
  private boolean hasHadCanary;

  Protection(EngineRun run) {
    this.run = run;
    this.context = run.shared().tasks();
    this.options = run.options().records();
    this.outages = run.outages();
    this.health = new HealthCheck(run);
    this.due = new DueComparisons(context.undo(), context.applied());
    this.earlier = new InterruptedRuns(run, due, health);
    this.failures = new FailureUndo(run);
    this.firewalls = new FirewallCheck(run, due);
  }

  /** Must be called before the first change. */
  void begin() {
    if (context.mode().check()) {
      return;
    }
    health.begin();
    if (options.isGuarded()) {
      context
          .services()
          .keepListsWith((session, as, listing) ->
              due.keeping(
                  new DriftTracker.Owner(session, as),
                  listing,
                  health.passed(session.target().orElseThrow().host())));
    }
  }

  /**
   * Judges the hosts of a batch that have failed, and all that a rolling play leaves. Otherwise a
   * service may be down on its way, until a later play has run.
   *
   * @return whether no further batch may start
   */
  boolean afterBatch(List<PlayRun> done, List<PlayRun> later) {
    PlayRun batch = done.getLast();
    boolean isCanary = hasCanaries() && takeCanary(batch, later);
    boolean isRolling = batch.target().batches().size() > 1;
    List<HostRun> hosts =
        batch.hosts().stream()
            .filter(host -> (isRolling || host.isFailed()) && !failures.isJudged(host))
            .toList();
    if (context.mode().check() || !outages.failsHosts() || hosts.isEmpty()) {
      return false;
    }
    List<PlayRun> otherPlays = otherPlays(batch, later);
    List<HostRun> finished = outside(otherPlays, hosts);
    Set<HostName> failed =
        Set.copyOf(EngineRun.names(hosts.stream().filter(HostRun::isFailed).toList()));
    earlier.adopt(hosts);
    context.validations().runDue(context, finished);
    return judge(
        new Turn(
            hosts,
            finished,
            machine -> (isRolling && otherPlays.isEmpty()) || failed.contains(machine),
            false,
            isCanary,
            done,
            batch.target().play()));
  }

  /**
   * Looks at the hosts of a batch of a block, and fails those that it finds broken. Their undo
   * follows after the play, together with the undo of the hosts whose batch has not begun.
   */
  void afterRollingBatch(RollingBatch batch, PlayRun play, List<PlayRun> later) {
    if (context.mode().check() || !outages.failsHosts()) {
      return;
    }
    List<PlayRun> otherPlays = otherPlays(play, later);
    List<HostRun> hosts = batch.hosts().stream().filter(host -> !host.isFailed()).toList();
    List<HostRun> finished =
        outside(otherPlays, hosts).stream().filter(batch.finished()::contains).toList();
    boolean isLast = otherPlays.isEmpty() && finished.equals(hosts);
    Turn turn =
        new Turn(
            hosts,
            finished,
            _ -> isLast,
            false,
            hasCanaries() && batch.isFirst(),
            List.of(),
            batch.play());
    if (watch(turn, _ -> {}).stream().noneMatch(HostRun::isFailed)) {
      Set<HostRun> _ = askHealth(turn);
    }
  }

  /** Looks at the hosts of a rolling play while no client reaches them. Their batch ends later. */
  void beforeReturn(List<HostRun> hosts, PlayRun play, List<PlayRun> later) {
    if (context.mode().check()
        || !outages.failsHosts()
        || hosts.isEmpty()
        || play.target().batches().size() == 1) {
      return;
    }
    List<PlayRun> otherPlays = otherPlays(play, later);
    List<HostRun> finished = outside(otherPlays, hosts);
    // The end of the batch would otherwise ask the health of other hosts without the canary's wait.
    boolean isCanary =
        hasCanaries() && hosts.size() == play.hosts().size() && takeCanary(play, later);
    Turn turn =
        new Turn(
            hosts,
            finished,
            _ -> otherPlays.isEmpty(),
            false,
            isCanary,
            List.of(),
            play.target().play());
    earlier.adopt(hosts);
    Set<HostRun> _ = watch(turn, _ -> {});
    health.compareSites(finished.stream().filter(host -> !host.isFailed()).toList(), turn.play());
  }

  private boolean hasCanaries() {
    return options.safe() && options.settle().endsWithEvidence();
  }

  private static List<PlayRun> otherPlays(PlayRun batch, List<PlayRun> later) {
    return later.stream().filter(each -> !each.target().equals(batch.target())).toList();
  }

  /** Returns the hosts that none of the plays will visit. */
  private static List<HostRun> outside(List<PlayRun> plays, List<HostRun> hosts) {
    Set<HostName> continuing =
        plays.stream()
            .flatMap(each -> each.hosts().stream())
            .filter(host -> !host.isFailed())
            .map(HostRun::name)
            .collect(Collectors.toSet());
    return hosts.stream().filter(host -> !continuing.contains(host.name())).toList();
  }

  /** Returns whether a batch is the first of its play to change something, and not the last. */
  private boolean takeCanary(PlayRun batch, List<PlayRun> later) {
    boolean hasChanged = false;
    for (HostRun host : batch.hosts()) {
      int count = host.summary().changed();
      hasChanged |= count > changes.getOrDefault(host.name(), 0);
      changes.put(host.name(), count);
    }
    boolean continues = !later.isEmpty() && later.getFirst().target().equals(batch.target());
    boolean isCanary = continues && hasChanged && !hasHadCanary;
    hasHadCanary = continues && (hasHadCanary || hasChanged);
    return isCanary;
  }

  /** Judges all that is left after the tasks of the playbooks. */
  void afterPlays(List<PlayRun> plays) {
    List<HostRun> all = List.copyOf(run.shared().hosts().all());
    if (!context.mode().check() && !plays.isEmpty()) {
      earlier.adopt(all);
      context
          .validations()
          .runDue(context, all.stream().filter(host -> !run.hasStopped(host.name())).toList());
      end(all, plays, plays.getLast().target().play());
      failures.regressions().record(all.stream().filter(host -> !failures.isUndone(host)).toList());
      LateDeaths.name(run);
    }
  }

  /**
   * Lets a check name what earlier runs have not seen of its hosts, once it has read their records.
   */
  void nameEarlierRuns() {
    LateDeaths.name(run);
    earlier.name(List.copyOf(run.shared().hosts().all()));
  }

  /**
   * Judges the hosts of a prune or an undo, which handles the failures of its own steps.
   *
   * @param plays those that have the handlers
   */
  void afterRestorations(List<Restorations.Work> work, List<PlayRun> plays) {
    if (!context.mode().check() && !work.isEmpty()) {
      List<HostRun> hosts = work.stream().map(Restorations.Work::host).toList();
      failures.leave(hosts.stream().filter(HostRun::isFailed).toList());
      end(hosts, plays, work.getLast().play());
    }
  }

  private void end(List<HostRun> hosts, List<PlayRun> plays, Play last) {
    boolean _ = judge(new Turn(hosts, hosts, _ -> true, true, false, plays, last));
    if (context.interruption().isRequested()) {
      failures.noteInterruption(hosts);
    } else {
      health.warnOfNeverPassed();
      hosts.stream()
          .filter(host ->
              !options.isGuarded()
                  && !outages.remaining(host.name()).isEmpty()
                  && outages.isHarmful(host))
          .forEach(host -> failures.noteOutage(host, earlier.of(host)));
      due.finish(name -> run.host(name).filter(HostRun::isUnreachable).isEmpty());
    }
  }

  /**
   * What is judged at one time.
   *
   * @param finished those among the hosts that no later play has
   * @param isLast whether a new service of a machine must run by now
   */
  private record Turn(
      List<HostRun> hosts,
      List<HostRun> finished,
      Predicate<HostName> isLast,
      boolean isEnd,
      boolean isCanary,
      List<PlayRun> plays,
      Play play) {}

  /** Returns whether a host has failed in a way that must stop a rolling play. */
  private boolean judge(Turn turn) {
    Set<HostRun> byTask =
        turn.hosts().stream().filter(HostRun::isFailed).collect(Collectors.toSet());
    firewalls.compare(
        turn.hosts().stream().filter(host -> !failures.isJudged(host)).toList(), turn.play());
    Set<HostRun> suspects =
        watch(
            turn,
            found -> {
              // What fails on one host may follow from an outage on another, so that is undone
              // first.
              undo(failures.harmful(found), turn);
              found.addAll(outages.awaitYoung(turn.play()));
              undo(failures.harmful(found), turn);
            });
    suspects.addAll(askHealth(turn));
    List<HostRun> failed = suspects.stream().filter(HostRun::isFailed).toList();
    FailureUndo.Selection selected = failures.select(failed, byTask);
    undo(selected.certain(), turn);
    undoOnTrial(selected.onTrial(), turn);
    logIn(failed, turn);
    undo(failures.harmful(failed), turn);
    returnToBalancer(failed, turn);
    if (context.interruption().isRequested()) {
      // The undo is out of reach, but the next run needs a login to make it.
      failed.stream()
          .filter(host -> outages.isDown(host.name(), Outage.LOGIN))
          .forEach(this::restoreFilter);
    }
    return failed.stream().anyMatch(host -> !host.isUnreachable() || failures.hasLog(host));
  }

  /**
   * Logs in again, and compares the services. It returns when the health checks are due.
   *
   * @param afterComparison gets the result so far, and can add to it
   * @return the hosts of the turn, and those that it has found at fault
   */
  private Set<HostRun> watch(Turn turn, Consumer<Set<HostRun>> afterComparison) {
    long began = System.nanoTime();
    Set<HostRun> suspects = new LinkedHashSet<>(turn.hosts());
    // The protection of the login may start sshd again. After a failure, the undo comes first.
    logIn(
        turn.finished().stream().filter(host -> !host.isFailed() || !options.isGuarded()).toList(),
        turn);
    Settle wait = turn.isCanary() ? Settle.CANARY : options.settle();
    suspects.addAll(outages.compare(turn.hosts(), turn.isLast(), turn.isEnd(), turn.play(), wait));
    afterComparison.accept(suspects);
    if (turn.isCanary() && suspects.stream().noneMatch(HostRun::isFailed)) {
      awaitHealth(turn.finished(), wait.time().minusNanos(System.nanoTime() - began));
    }
    return suspects;
  }

  /**
   * Runs the tasks that return drained hosts, for those that work again. Handlers have run in the
   * undo.
   */
  private void returnToBalancer(List<HostRun> failed, Turn turn) {
    for (PlayRun play : turn.plays()) {
      List<HostRun> out = play.draining().take(failed);
      if (out.isEmpty()
          || !options.isGuarded()
          || Draining.returns(play.target().tasks()).isEmpty()) {
        continue;
      }
      List<HostRun> healthy = out.stream().filter(this::worksAgain).toList();
      List<HostRun> left = new ArrayList<>(out);
      if (!healthy.isEmpty()) {
        List<Runnable> resume = healthy.stream().map(HostRun::suspendFailure).toList();
        run.shared()
            .hosts()
            .takeBack(
                () -> context.undo().without(() -> Restorations.of(run).runReturns(play, healthy)));
        left.removeIf(host -> !host.isFailed());
        resume.forEach(Runnable::run);
      }
      if (!left.isEmpty()) {
        context
            .events()
            .warn(
                Diagnostic.warning(
                    "Host out of its balancer",
                    Place.NONE,
                    "The play has taken %s out of a balancer, and has failed before the return. Remove the cause, and apply again."
                        .formatted(HostName.join(EngineRun.names(left)))));
      }
    }
  }

  /** A restored host can lack what a command has destroyed, or never have had its application. */
  private boolean worksAgain(HostRun host) {
    return failures.isRestored(host)
        && outages.remaining(host.name()).isEmpty()
        && !health.stillFails(host.name())
        && failures.regressions().passesAgain(host).orElseGet(() -> health.servesAgain(host.name()))
        && !context.interruption().isRequested();
  }

  private void undo(List<HostRun> hosts, Turn turn) {
    if (hosts.isEmpty()) {
      return;
    }

    List<HostRun> own =
        hosts.stream().filter(host -> failures.hasLog(host) || earlier.of(host).isEmpty()).toList();
    failures.undo(own, Optional.empty(), turn.plays(), turn.play());
    afterUndo(own, turn);
    for (SavedRun interrupted : earlier.of(hosts)) {
      List<HostRun> still =
          hosts.stream()
              .filter(host ->
                  earlier.of(host).contains(interrupted)
                      && !outages.remaining(host.name()).isEmpty())
              .toList();
      failures.undo(still, Optional.of(interrupted), turn.plays(), turn.play());
      afterUndo(still, turn);
    }
    List<HostRun> _ = failures.regressions().repeat(hosts);
    hosts.forEach(host -> failures.summarize(host, earlier.of(host), health.finding(host.name())));
  }

  private void undoOnTrial(List<HostRun> hosts, Turn turn) {
    failures.undoOnTrial(hosts, turn.plays(), turn.play());
    List<HostRun> undone = hosts.stream().filter(failures::isUndone).toList();
    afterUndo(undone, turn);
    undone.forEach(host -> failures.summarize(host, earlier.of(host), health.finding(host.name())));
    if (undone.size() < hosts.size()) {
      // The services of the others were restarted twice.
      Set<HostRun> _ = outages.compare(hosts, turn.isLast(), turn.isEnd(), turn.play());
    }
  }

  private void afterUndo(List<HostRun> hosts, Turn turn) {
    if (hosts.isEmpty() || context.interruption().isRequested()) {
      return;
    }
    // A container that runs may be the cause of a wrong answer, but hardly of another outage.
    outages.composeAgain(
        hosts.stream()
            .filter(host -> health.hasReported() || !host.tests().failure().isEmpty())
            .toList());
    outages.afterUndo(hosts, turn.play());
    firewalls.afterUndo(hosts);
    List<HostRun> lockedOut =
        hosts.stream().filter(host -> outages.isDown(host.name(), Outage.LOGIN)).toList();
    lockedOut.forEach(host -> host.login().newLogin().repeat());
    Set<HostRun> lost = logIn(hosts, turn);
    List<HostRun> reopened = lost.stream().filter(this::restoreFilter).toList();
    Set<HostRun> stillLost = logIn(reopened, turn);
    hosts.stream()
        .filter(host -> reopened.contains(host) ? !stillLost.contains(host) : !lost.contains(host))
        .forEach(host -> outages.recovered(host.name(), Outage.LOGIN));
    health.afterUndo(hosts.stream().filter(this::isChanged).toList(), turn.play());
  }

  /** No handler loads rules whose file the undo has removed. */
  private boolean restoreFilter(HostRun host) {
    if (!due.restoreFilter(host.name())) {
      return false;
    }
    context
        .events()
        .warn(
            Diagnostic.warning(
                "Packet filter restored",
                Place.NONE,
                "To bring the login on %s back, plumb has loaded the rules from before the run. A file that no undo takes back may load the new ones again at the next boot."
                    .formatted(host.name())));
    host.login().newLogin().repeat();
    return true;
  }

  /** Returns the hosts that accept no new login. */
  private Set<HostRun> logIn(List<HostRun> hosts, Turn turn) {
    if (!options.safe()) {
      run.logins().confirm(turn.isEnd() ? hosts : List.of());
      return Set.of();
    }
    Map<HostRun, String> lost = run.logins().findLost(hosts, turn.play());
    hosts.stream()
        .filter(lost::containsKey)
        .forEach(host ->
            outages.report(
                host.name(),
                Outage.LOGIN,
                Diagnostic.error(
                    "Login lost",
                    "After the changes, %s accepts no new login:\n%s\nIf the playbook is meant to end plumb's access, add to the task or the play:\n    allow_lockout: true"
                        .formatted(
                            host.name(), context.events().masked(lost.getOrDefault(host, "")))),
                "login",
                List.of(host),
                turn.play()));
    return lost.keySet();
  }

  /** The comparison has not waited for a release that runs under another process manager. */
  private void awaitHealth(List<HostRun> canaries, Duration rest) {
    if (rest.isPositive()
        && canaries.stream().anyMatch(host -> !health.passed(host.name()).isEmpty())) {
      canaries.forEach(
          host -> context.events().publishBusy(host.name(), "waiting before its health checks"));
      context.sessions().pause(rest);
    }
  }

  private Set<HostRun> askHealth(Turn turn) {
    List<HostRun> changed =
        turn.finished().stream()
            .filter(host -> !host.isUnreachable() && !failures.isUndone(host))
            .filter(this::isChanged)
            .toList();
    List<HostName> asked = new ArrayList<>(EngineRun.names(changed));
    if (turn.isLast().test(HealthCheck.LOCALHOST)) {
      // The control machine may ask the hosts from outside.
      asked.add(HealthCheck.LOCALHOST);
    }
    return health.compare(Optional.of(asked).filter(_ -> !turn.isEnd()), changed, turn.play());
  }

  private boolean isChanged(HostRun host) {
    return host.summary().changed() > 0 || failures.hasLog(host) || !earlier.of(host).isEmpty();
  }

  /** Lets the end of an undo remove what the undone run has left to compare. */
  void withdraw(SavedRun undone, DriftTracker.Owner owner) {
    due.withdraw(undone, owner);
  }

  FailureUndo failures() {
    return failures;
  }
}
