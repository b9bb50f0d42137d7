package dev.plumb.protect;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.HostBatch;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.playbook.Play;
import dev.plumb.protect.health.HealthCheck;
import dev.plumb.protect.outage.HostCheck;
import dev.plumb.protect.outage.JudgedBatch;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.protect.outage.ServiceWatch;
import dev.plumb.protect.undo.DueComparisons;
import dev.plumb.protect.undo.FailureUndo;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.protect.validate.Validations;
import dev.plumb.value.HostName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges the hosts of an apply, a repair, a prune or an undo: each stage looks for what has stopped
 * working, and {@link FailureUndo} mends it.
 */
public final class Judge implements Feature {

  private final EngineRun run;
  private final TaskContext context;
  private final RecordOptions options;
  private final OutageCheck outages;
  private final UndoRecorder undo;
  private final HealthCheck health;
  private final DueComparisons due;
  private final InterruptedRuns earlier;
  private final FailureUndo failures;
  private final NewLoginCheck logins;
  private final List<HostCheck> stages;
  private final Canaries canaries = new Canaries();

  public Judge(EngineRun run) {
    this.run = run;
    this.context = run.shared().tasks();
    this.options = run.options().records();
    this.outages = run.feature(OutageCheck.class);
    this.undo = run.feature(UndoRecorder.class);
    this.health = new HealthCheck(run, this::isChanged);
    this.due = new DueComparisons(undo, context.applied());
    this.earlier = new InterruptedRuns(run, due, health);
    this.failures = new FailureUndo(run, earlier::of);
    this.logins = new NewLoginCheck(run, due);
    this.stages =
        List.of(
            this::validate,
            new FirewallCheck(run, due),
            logins,
            new DockerRulesCheck(run, due),
            outages,
            outages::awaitYoung,
            health);
  }

  /**
   * Runs the stages. What fails on one host may follow from an outage on another, so a broken
   * service is mended before the next stage.
   *
   * @param plays those that have the handlers
   * @return whether a host has failed in a way that must stop a rolling play
   */
  private boolean judge(JudgedBatch batch, List<PlayRun> plays) {
    Set<HostRun> hosts = new LinkedHashSet<>(batch.hosts());
    failures.noteFailedTasks(hosts);
    // A prune and an undo have no play, and so lack the handlers of an interrupted apply.
    earlier.adopt(run.plays().isEmpty() ? List.of() : batch.hosts());
    FailureUndo.Round round =
        new FailureUndo.Round(plays, batch.play(), undone -> recheck(undone, batch));
    for (HostCheck stage : stages) {
      stage.inspect(batch);
      if (batch.allowsUndo()) {
        mend(hosts, round, false);
      }
    }
    if (!batch.allowsUndo()) {
      return false;
    }
    mend(hosts, round, true);
    List<HostRun> failed = hosts.stream().filter(HostRun::isFailed).toList();
    logins.afterFailure(failed, batch, () -> failures.mend(failed, round, true));
    failed.forEach(host -> failures.recap().summarize(host, health.finding(host.name())));
    plays.forEach(play -> BalancerReturn.run(run, play, failed, this::worksAgain));
    return failed.stream().anyMatch(host -> !host.isUnreachable() || failures.hasLog(host));
  }

  /** What stays broken after an undo may put the blame on further hosts. */
  private void mend(Set<HostRun> hosts, FailureUndo.Round round, boolean isLast) {
    List<HostRun> blamed = outages.takeBlamed();
    do {
      hosts.addAll(blamed);
      failures.mend(hosts, round, isLast);
      blamed = outages.takeBlamed();
    } while (!hosts.containsAll(blamed) || blamed.stream().anyMatch(failures::isUnexamined));
  }

  /** The services come first, because a restart can mend the others. */
  private void recheck(List<HostRun> undone, JudgedBatch batch) {
    outages.afterUndo(undone, batch);
    stages.stream()
        .filter(each -> !each.equals(outages))
        .forEach(each -> each.afterUndo(undone, batch));
  }

  /** Later tasks may still complete the files of a host that is out of its balancer. */
  private void validate(JudgedBatch batch) {
    if (!batch.precedesReturn()) {
      List<HostRun> _ =
          run.feature(Validations.class)
              .runDue(
                  context,
                  batch.finished().stream().filter(host -> !run.hasStopped(host.name())).toList());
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

  private boolean isChanged(HostRun host) {
    return host.summary().changed() > 0 || failures.hasLog(host) || !earlier.of(host).isEmpty();
  }

  @Override
  public void beforePlays(List<PlayRun> plays) {
    undo.endLogsBy(failures::end);
    if (options.has(RecordOptions.Safeguard.NEWER_WORK)) {
      context.applied().refuseNewerWork();
    } else if (options.safe()) {
      context.applied().allowOlder();
    }
    if (options.safe()) {
      run.feature(ServiceWatch.class).dead().start();
    }
  }

  @Override
  public boolean admit(List<PlayRun> plays) {
    beforeChanges();
    return true;
  }

  /** Must be called before the first change. */
  public void beforeChanges() {
    if (context.mode().check()) {
      return;
    }
    stages.forEach(HostCheck::begin);
    if (options.isGuarded()) {
      run.feature(ServiceWatch.class)
          .keepListsWith((session, as, listing) ->
              due.keeping(
                  new DriftTracker.Owner(session, as),
                  listing,
                  health.passed(session.target().orElseThrow().host())));
    }
  }

  /**
   * At the end of a play with one batch, only the failed hosts are judged: a service of the others
   * may be down on its way, until a later play has run.
   */
  @Override
  public boolean judge(HostBatch batch) {
    if (context.mode().check() || !outages.failsHosts()) {
      return false;
    }
    PlayRun play = batch.play();
    boolean endsPlay = batch.point() == HostBatch.Point.END_OF_PLAY;
    boolean isRolling = !endsPlay || play.target().batches().size() > 1;
    boolean isCanary = canaries.take(batch) && options.safe();
    List<HostRun> hosts =
        batch.hosts().stream()
            .filter(host -> host.isFailed() ? endsPlay && !failures.isJudged(host) : isRolling)
            .toList();
    if (hosts.isEmpty()) {
      return false;
    }
    int next = run.plays().indexOf(play) + 1;
    List<PlayRun> others =
        run.plays().stream()
            .skip(next)
            .filter(each -> !each.target().equals(play.target()))
            .toList();
    Set<HostName> continuing =
        others.stream()
            .flatMap(each -> each.hosts().stream())
            .filter(host -> !host.isFailed())
            .map(HostRun::name)
            .collect(Collectors.toSet());
    Set<HostRun> ready = Set.copyOf(batch.finished());
    List<HostRun> finished =
        hosts.stream()
            .filter(host -> ready.contains(host) && !continuing.contains(host.name()))
            .toList();
    boolean isLast = isRolling && others.isEmpty() && finished.size() == hosts.size();
    Set<HostName> failed =
        Set.copyOf(EngineRun.names(hosts.stream().filter(HostRun::isFailed).toList()));
    return judge(
        new JudgedBatch(
            hosts,
            finished,
            machine -> isLast || failed.contains(machine),
            Optional.of(batch.point()),
            play.target().play(),
            isCanary ? options.settle().ofCanary() : options.settle(),
            isCanary,
            System.nanoTime()),
        run.plays().subList(0, next));
  }

  @Override
  public void afterPlays(List<PlayRun> plays) {
    if (context.mode().check() || plays.isEmpty()) {
      return;
    }
    List<HostRun> all = List.copyOf(run.shared().hosts().all());
    Play last = plays.getLast().target().play();
    end(all, plays, last);
    failures.regressions().record(all.stream().filter(host -> !failures.isUndone(host)).toList());
    LateDeaths.name(run);
    if (options.safe()) {
      PostponedTasks.verify(run, last);
    }
  }

  /** A check names what earlier runs have not seen of its hosts, once it has read their records. */
  @Override
  public void afterWholeRun() {
    if (context.mode().check()) {
      LateDeaths.name(run);
      earlier.name(List.copyOf(run.shared().hosts().all()));
    }
  }

  /**
   * Judges the hosts of a prune or an undo, which handles the failures of its own steps.
   *
   * @param plays those that have the handlers
   */
  public void afterRestorations(List<Restorations.Work> work, List<PlayRun> plays) {
    if (!context.mode().check() && !work.isEmpty()) {
      List<HostRun> hosts = work.stream().map(Restorations.Work::host).toList();
      failures.leave(hosts.stream().filter(HostRun::isFailed).toList());
      end(hosts, plays, work.getLast().play());
    }
  }

  private void end(List<HostRun> hosts, List<PlayRun> plays, Play last) {
    boolean _ =
        judge(
            new JudgedBatch(
                hosts,
                hosts,
                _ -> true,
                Optional.empty(),
                last,
                options.settle(),
                false,
                System.nanoTime()),
            plays);
    if (context.interruption().isRequested()) {
      failures.recap().noteInterruption(hosts);
      return;
    }
    health.warnOfNeverPassed();
    hosts.stream()
        .filter(host -> !options.isGuarded() && !outages.broken(host).isEmpty())
        .forEach(failures.recap()::noteOutage);
    due.finish(name -> run.host(name).filter(HostRun::isUnreachable).isEmpty());
  }

  /** Lets the end of an undo remove what the undone run has left to compare. */
  void withdraw(SavedRun undone, DriftTracker.Owner owner) {
    due.withdraw(undone, owner);
  }

  public FailureUndo failures() {
    return failures;
  }
}
