package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.playbook.Play;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.protect.validate.Validations;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Mends the failed hosts of a guarded run as far as {@link UndoChoice} allows, and ends its logs.
 */
public final class FailureUndo {

  /**
   * What an undo needs of the batch that is judged.
   *
   * @param plays those that have the handlers
   * @param last gives its connection to a host that none of them has
   * @param recheck finds out what works on some hosts after their undo
   */
  public record Round(List<PlayRun> plays, Play last, Consumer<List<HostRun>> recheck) {}

  private final EngineRun run;
  private final TaskContext context;
  private final RecordOptions options;
  private final OutageCheck outages;
  private final UndoRecorder undo;
  private final Regressions regressions;
  private final Function<HostRun, Set<SavedRun>> interrupted;
  private final Map<HostName, UndoProgress> progress = new ConcurrentHashMap<>();
  private final Set<List<Object>> triedEarlier = new HashSet<>();
  private @Nullable List<HostRun> failedAtEnd;
  private @Nullable Map<HostRun, List<MadeChange>> lasting;
  private Predicate<HostRun> lacksSuccessor = _ -> false;

  /**
   * @param interrupted returns the runs that this one continues on a host, the latest first
   */
  public FailureUndo(EngineRun run, Function<HostRun, Set<SavedRun>> interrupted) {
    this.run = run;
    this.context = run.shared().tasks();
    this.options = run.options().records();
    this.outages = run.feature(OutageCheck.class);
    this.undo = run.feature(UndoRecorder.class);
    this.regressions = new Regressions(run);
    this.interrupted = interrupted;
  }

  public Regressions regressions() {
    return regressions;
  }

  private UndoProgress of(HostName host) {
    return progress.computeIfAbsent(host, _ -> new UndoProgress());
  }

  /** Takes some hosts back as a whole: they have lost a leftover, and lack its successor. */
  public void undoAlso(Predicate<HostRun> hosts) {
    lacksSuccessor = hosts;
  }

  public boolean hasLog(HostRun host) {
    return !undo.references(host.name()).isEmpty();
  }

  public boolean isJudged(HostRun host) {
    return of(host.name()).isJudged;
  }

  /** Returns whether a host has failed since the last attempts. */
  public boolean isUnexamined(HostRun host) {
    return host.isFailed() && !of(host.name()).isExamined && !isJudged(host);
  }

  public boolean isUndone(HostRun host) {
    return of(host.name()).lastUndone.isPresent();
  }

  public boolean isWhollyUndone(HostRun host) {
    return isUndone(host) && !of(host.name()).isPartial;
  }

  /** Returns whether the undo of a host has reached its end. */
  public boolean isRestored(HostRun host) {
    return isUndone(host) && !of(host.name()).isUnfinished;
  }

  /**
   * Returns whether a failed host works, as far as its tests show, beside a change that stays. A
   * former release may not fit that.
   */
  public boolean worksWithLastingChange(HostRun host) {
    return !host.isUnreachable()
        && HostChanges.of(host).first(MadeChange.Lasting.PERHAPS).isPresent()
        && (of(host.name()).isRedone
            || Regressions.hasFailedElsewhere(host)
            || (host.tests().proxy().orElse(host).tests().failure().isEmpty()
                && host.tests().hasAnswered()));
  }

  /** Leaves the failures of some hosts alone, unless they have done harm. */
  public void leave(List<HostRun> hosts) {
    hosts.forEach(host -> of(host.name()).isJudged = true);
  }

  /** Must be called before the stages fail further hosts. */
  public void noteFailedTasks(Collection<HostRun> hosts) {
    lasting = null;
    hosts.stream()
        .filter(host -> host.isFailed() && !isJudged(host))
        .forEach(host -> of(host.name()).hasFailedTask = true);
  }

  /**
   * Makes the attempts that what is known so far calls for.
   *
   * @param isLast whether all stages have looked at the hosts
   */
  public void mend(Collection<HostRun> hosts, Round round, boolean isLast) {
    List<HostRun> failed =
        hosts.stream().filter(host -> host.isFailed() && options.isGuarded()).toList();
    if (failed.isEmpty() || context.interruption().isRequested()) {
      return;
    }
    List<HostRun> fresh = failed.stream().filter(this::isUnexamined).toList();
    fresh.forEach(host -> of(host.name()).isExamined = true);
    regressions.find(fresh.stream().filter(host -> undo.hasState(host.name())).toList());
    while (!context.interruption().isRequested()) {
      Map<HostRun, UndoSelection> found = new ConcurrentHashMap<>();
      failed.forEach(this::choice);
      context
          .executor()
          .runUntilBlocked(
              failed, host -> next(host, isLast).ifPresent(each -> found.put(host, each)));
      if (found.isEmpty()) {
        break;
      }
      Map<HostRun, UndoSelection> chosen = new LinkedHashMap<>();
      failed.stream().filter(found::containsKey).forEach(host -> chosen.put(host, found.get(host)));
      attempt(chosen, Optional.empty(), round);
    }
    if (isLast && !context.interruption().isRequested()) {
      undoInterrupted(failed, round);
      leave(failed);
    }
  }

  private UndoChoice choice(HostRun host) {
    UndoProgress own = of(host.name());
    if (own.choice == null) {
      List<MadeChange> foreign =
          lastingChanges().entrySet().stream()
              .filter(each -> !each.getKey().equals(host))
              .flatMap(each -> each.getValue().stream())
              .toList();
      own.choice =
          new UndoChoice(HostChanges.of(host), foreign, () -> outages.servicesOf(host.name()));
    }
    return own.choice;
  }

  /** Returns the lasting changes that may reach other hosts, each for one host that has made it. */
  private Map<HostRun, List<MadeChange>> lastingChanges() {
    if (lasting == null) {
      Set<Place> seen = new HashSet<>();
      Map<HostRun, List<MadeChange>> found = new LinkedHashMap<>();
      for (HostRun host : run.shared().hosts().all()) {
        for (MadeChange change : HostChanges.of(host).all) {
          if (change.reachesOthers
              && !change.isVoid
              && seen.add(change.task.task().location().place())) {
            found.computeIfAbsent(host, _ -> new ArrayList<>()).add(change);
          }
        }
      }
      lasting = found;
    }
    return lasting;
  }

  private UndoChoice.Damage damage(HostRun host) {
    Set<String> stopped = outages.leftStopped(host);
    Set<String> services = new HashSet<>(stopped);
    services.addAll(run.feature(Validations.class).avertedOutages(host.name()));
    // No comparison shows whether an undo has helped these.
    services.removeAll(of(host.name()).cured);
    Set<String> others = new HashSet<>();
    for (Outage outage : outages.broken(host)) {
      (outage.command().isEmpty() ? others : services).add(outage.service());
    }
    if (regressions.isOpen(host)) {
      others.add(UndoChoice.TEST);
    }
    return new UndoChoice.Damage(
        services, stopped, others, others.remove(Outage.LOGIN), others.remove(Outage.FIREWALL));
  }

  private Optional<UndoSelection> next(HostRun host, boolean isLast) {
    UndoProgress own = of(host.name());
    UndoChoice choice = choice(host);
    if (!hasLog(host) && !interrupted.apply(host).isEmpty()) {
      return Optional.empty();
    }
    if (host.isUnreachable() && !options.undoOnFailure()) {
      own.whyKept = Optional.of("plumb has lost its connection or its lock");
      return Optional.empty();
    }
    // Only the comparison of services shows which of the stopped ones run again.
    UndoChoice.Damage damage =
        isLast || !outages.broken(host).isEmpty() ? damage(host) : UndoChoice.Damage.NONE;
    boolean isDue = !own.isAttempted && ((isLast && !own.isJudged) || !damage.all().isEmpty());
    if (options.undoOnFailure() || (isDue && lacksSuccessor.test(host))) {
      return Optional.of(
              options.undoOnFailure()
                  ? choice.all()
                  : choice.whole().with(true, UndoSelection.Extent.STOPS))
          .filter(_ -> isDue);
    }
    if (!damage.all().isEmpty()) {
      Optional<UndoSelection> next =
          choice.next(
              damage,
              isLast,
              outages.hasStartedNew(host.name()),
              regressions.of(host).map(Regressions.Regression::isRepeatable).orElse(true));
      own.whyKept = Optional.of(choice.reason());
      // Compose would not get the new containers back.
      boolean isCertain =
          !damage.others().isEmpty()
              && regressions.of(host).map(Regressions.Regression::isCertain).orElse(true);
      return next.map(each ->
          isCertain && outages.hasComposed(host.name(), choice.titles(each))
              ? each.with(false, UndoSelection.Extent.ON_TRIAL)
              : each);
    }
    if (!isDue) {
      return Optional.empty();
    }
    Optional<UndoSelection> whole = own.hasFailedTask ? choice.ofUnfinished() : Optional.empty();
    own.whyKept =
        whole.isEmpty()
            ? Optional.of(
                own.hasFailedTask ? choice.reason() : "nothing that worked before is broken")
            : outages
                .newService(host.name())
                .map("an undo would stop "::concat)
                .or(() -> gapInLogs(host));
    return whole.filter(_ -> own.whyKept.isEmpty());
  }

  /** Only the host's logs show what was too large to save. */
  private Optional<String> gapInLogs(HostRun host) {
    if (!undo.hasState(host.name())) {
      return Optional.empty();
    }
    try {
      HostLogs stored = new HostLogs(host.session());
      List<UndoLog.Pointer> known = undo.references(host.name());
      Collection<UndoLog> logs = stored.read(undo.run(), known, false).values();
      boolean lacksOne =
          known.stream()
              .filter(each -> each.host().equals(stored.host()))
              .anyMatch(each -> logs.stream().noneMatch(log -> log.ids().contains(each.id())));
      return lacksOne
          ? Optional.of("plumb cannot read all that the run has saved")
          : logs.stream()
              .flatMap(log -> log.unsaved().stream())
              .findFirst()
              .map(path -> "an undo cannot restore " + path);
    } catch (UnreachableException _) {
      // The undo reports it.
      return Optional.empty();
    }
  }

  /** Goes back further if the undo of this run has not helped, unless that may break more. */
  private void undoInterrupted(List<HostRun> failed, Round round) {
    List<SavedRun> runs =
        failed.stream()
            .flatMap(host -> interrupted.apply(host).stream())
            .distinct()
            .sorted(Comparator.comparing(SavedRun::id).reversed())
            .toList();
    for (SavedRun earlier : runs) {
      Map<HostRun, UndoSelection> chosen = new LinkedHashMap<>();
      for (HostRun host : failed) {
        if (interrupted.apply(host).contains(earlier)
            && !host.isUnreachable()
            && !outages.broken(host).isEmpty()
            && triedEarlier.add(List.of(host, earlier.id()))) {
          boolean isAll = options.undoOnFailure() || outages.isDown(host.name(), Outage.LOGIN);
          if (isAll
              || new HostLogs(host.session())
                  .read(earlier, List.of(), false).values().stream()
                      .noneMatch(UndoLog::mayBindFiles)) {
            chosen.put(
                host,
                isAll
                    ? choice(host).all()
                    : UndoSelection.of(List.of(), UndoSelection.Extent.WHOLE));
          }
        }
      }
      if (!chosen.isEmpty() && !context.interruption().isRequested()) {
        attempt(chosen, Optional.of(earlier), round);
      }
    }
  }

  private void attempt(Map<HostRun, UndoSelection> all, Optional<SavedRun> earlier, Round round) {
    Map<HostRun, Set<String>> before = new HashMap<>();
    all.keySet().forEach(host -> before.put(host, damage(host).all()));
    Consumer<List<HostRun>> look =
        hosts -> {
          if (!context.interruption().isRequested()) {
            round.recheck().accept(hosts);
            regressions.repeat(hosts);
          }
        };
    all.forEach((host, selection) -> {
      of(host.name()).isAttempted = true;
      of(host.name()).cured.addAll(damage(host).services());
    });
    Map<HostRun, UndoSelection> chosen = new LinkedHashMap<>(all);
    chosen
        .entrySet()
        .removeIf(
            each -> earlier.isEmpty() && !(hasLog(each.getKey()) && each.getValue().restores()));
    List<HostRun> idle = all.keySet().stream().filter(host -> !chosen.containsKey(host)).toList();
    all.forEach((host, selection) -> outages.noteUndo(host.name(), selection::revives));
    if (!idle.isEmpty()) {
      // A restart may be enough.
      look.accept(idle);
    }
    if (chosen.isEmpty()) {
      return;
    }
    // A container that runs may be the cause of a wrong answer, but hardly of another outage.
    Map<HostRun, Predicate<String>> composed = new HashMap<>();
    chosen.forEach((host, selection) -> {
      if (!selection.is(UndoSelection.Extent.ON_TRIAL)
          && (!damage(host).others().isEmpty() || !host.tests().failure().isEmpty())) {
        composed.put(host, choice(host).titles(selection));
      }
    });
    UndoAttempt attempt = new UndoAttempt(Restorations.of(run), chosen, earlier, round);
    attempt.run(
        hosts -> {
          outages.composeAgain(composed);
          // Their redo, which looks again, leaves the containers alone.
          composed.clear();
          look.accept(hosts);
        },
        host -> {
          Set<String> now = damage(host).all();
          Set<String> then = before.getOrDefault(host, Set.of());
          return then.containsAll(now) && !now.containsAll(then);
        });
    chosen.forEach((host, selection) -> note(host, selection, attempt, earlier));
  }

  private void note(
      HostRun host, UndoSelection selection, UndoAttempt attempt, Optional<SavedRun> earlier) {
    UndoProgress own = of(host.name());
    if (attempt.redone.contains(host)) {
      own.isRedone = true;
      choice(host).failed(attempt.plan.firstNotRepeated(host));
      return;
    }
    choice(host).succeeded(selection);
    own.lastUndone = Optional.of(earlier.orElseGet(undo::run).id());
    own.isUnfinished = attempt.unfinished.contains(host) || context.interruption().isRequested();
    if (earlier.isEmpty()) {
      // Each attempt includes the ones before.
      own.remaining.clear();
      own.isPartial = attempt.plan.leavesOthers(host);
    }
    own.remaining.addAll(attempt.plan.remaining(host));
  }

  public UndoRecap recap() {
    return new UndoRecap(run, this::of, interrupted);
  }

  /** Returns whether the undo of some hosts has yet to be done or finished. */
  public boolean needsLog(Set<HostName> hosts) {
    return hosts.stream()
        .map(this::of)
        .anyMatch(each -> (each.isJudged || each.isAttempted) && !each.isBack());
  }

  /** Returns how to leave a log. One that only this run needed is removed. */
  public Optional<UndoRecorder.End> end(Set<HostName> hosts) {
    boolean isNeeded =
        options.keepUndo() > 0
            || !options.isGuarded()
            || context.interruption().isRequested()
            || needsLog(hosts);
    if (!isNeeded) {
      return Optional.of(UndoRecorder.End.DISCARDED);
    }
    if (failedAtEnd == null) {
      failedAtEnd = run.shared().hosts().all().stream().filter(HostRun::isFailed).toList();
    }
    // A host that is down for weeks must not make each run a failed one.
    boolean hasFailed =
        context.interruption().isRequested()
            || failedAtEnd.stream()
                .anyMatch(host -> !host.isUnreachable() || hosts.contains(host.name()));
    return Optional.of(
        hasFailed && !hosts.stream().map(this::of).allMatch(UndoProgress::isBack)
            ? UndoRecorder.End.FAILED
            : UndoRecorder.End.FINISHED);
  }
}
