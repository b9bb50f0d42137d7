package dev.plumb.reversal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.OutageCheck;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.undo.HostLogs;
import dev.plumb.engine.undo.LastingChanges;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.engine.undo.UndoLog;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which failed hosts a guarded run takes back, does that, and ends the run's logs. */
final class FailureUndo {

  private final EngineRun run;
  private final Restorations restorations;
  private final TaskContext context;
  private final RecordOptions options;
  private final OutageCheck outages;
  private final Regressions regressions;

  /** The failed hosts for which it has decided. */
  private final Set<HostName> judged = new HashSet<>();

  /** Those whose undo has begun, each with what that has left. */
  private final Map<HostName, Set<String>> remaining = new HashMap<>();

  private final Set<HostName> redone = new HashSet<>();
  private final Set<HostName> restored = new HashSet<>();
  private final Map<HostName, String> lastUndone = new HashMap<>();
  private @Nullable List<HostRun> failedAtEnd;
  private Predicate<HostRun> lacksSuccessor = _ -> false;

  FailureUndo(EngineRun run) {
    this.run = run;
    this.restorations = Restorations.of(run);
    this.context = run.shared().tasks();
    this.options = run.options().records();
    this.outages = run.outages();
    this.regressions = new Regressions(run);
  }

  Regressions regressions() {
    return regressions;
  }

  /**
   * Counts each failure of some hosts as harm: they have lost a leftover, and lack its successor.
   */
  void undoAlso(Predicate<HostRun> hosts) {
    lacksSuccessor = hosts;
  }

  boolean hasLog(HostRun host) {
    return !context.undo().references(host.name()).isEmpty();
  }

  boolean isJudged(HostRun host) {
    return judged.contains(host.name());
  }

  boolean isUndone(HostRun host) {
    return remaining.containsKey(host.name());
  }

  /** Returns whether the undo of a host has reached its end. */
  boolean isRestored(HostRun host) {
    return isUndone(host) && restored.contains(host.name());
  }

  /**
   * Returns whether a failed host works, as far as its tests show, beside a change that stays. A
   * former release may not fit that.
   */
  boolean worksWithLastingChange(HostRun host) {
    return !host.isUnreachable()
        && context.undo().lasting().first(host.name()).isPresent()
        && (redone.contains(host.name())
            || Regressions.hasFailedElsewhere(host)
            || (host.tests().proxy().orElse(host).tests().failure().isEmpty()
                && host.tests().hasAnswered()));
  }

  /** Leaves the failures of some hosts alone, unless they have done harm. */
  void leave(List<HostRun> hosts) {
    judged.addAll(EngineRun.names(hosts));
  }

  private Stream<HostRun> undoable(Collection<HostRun> hosts) {
    return hosts.stream()
        .filter(_ -> options.isGuarded() && !context.interruption().isRequested())
        .filter(host -> host.isFailed() && !isUndone(host));
  }

  /** Returns the hosts to undo at once, because something that worked before is broken. */
  List<HostRun> harmful(Collection<HostRun> hosts) {
    return undoable(hosts)
        .filter(host -> UndoRule.decide(harm(host).keySet()) == UndoRule.BROKEN)
        .toList();
  }

  /**
   * The hosts to undo.
   *
   * @param onTrial those that would keep their changes, were it not for a test
   */
  record Selection(List<HostRun> certain, List<HostRun> onTrial) {}

  /**
   * Decides by the {@link UndoRule}s, and notes why the other hosts keep their changes.
   *
   * @param byTask those that have failed before their last task was done
   */
  Selection select(List<HostRun> failed, Set<HostRun> byTask) {
    Selection selected = new Selection(new ArrayList<>(harmful(failed)), new ArrayList<>());
    List<HostRun> open =
        undoable(failed)
            .filter(each -> judged.add(each.name()) && !selected.certain().contains(each))
            .toList();
    regressions.find(open.stream().filter(host -> context.undo().hasState(host.name())).toList());
    Map<HostRun, Map<UndoRule, String>> facts = new ConcurrentHashMap<>();
    context
        .executor()
        .runUntilBlocked(open, host -> facts.put(host, facts(host, byTask.contains(host))));
    for (HostRun host : open) {
      Map<UndoRule, String> own = new HashMap<>(facts.getOrDefault(host, Map.of()));
      UndoRule rule = UndoRule.decide(own.keySet());
      own.remove(UndoRule.REGRESSION);
      if (!rule.undoes()) {
        keep(host, own.getOrDefault(rule, ""));
      } else if (!UndoRule.decide(own.keySet()).undoes()) {
        selected.onTrial().add(host);
      } else {
        selected.certain().add(host);
      }
    }
    return selected;
  }

  private Map<UndoRule, String> harm(HostRun host) {
    if (host.isUnreachable()) {
      return Map.of(UndoRule.LOST, "plumb has lost its connection or its lock");
    }
    return outages.isHarmful(host) || lacksSuccessor.test(host)
        ? Map.of(UndoRule.BROKEN, "")
        : Map.of();
  }

  /** Returns the rows that hold for a host. Those that keep its changes have the reason. */
  private Map<UndoRule, String> facts(HostRun host, boolean isUnfinished) {
    HostName name = host.name();
    LastingChanges lasting = context.undo().lasting();
    Map<UndoRule, String> facts = new HashMap<>(harm(host));
    if (options.undoOnFailure()) {
      facts.put(UndoRule.REQUESTED, "");
    }
    if (!isUnfinished) {
      facts.put(UndoRule.FINISHED, "nothing that worked before is broken");
    }
    lasting
        .firstThatBindsFiles(name)
        .ifPresent(task -> facts.put(UndoRule.BINDING_CHANGE, "an undo cannot take back " + task));
    lasting
        .first(name)
        .ifPresent(task -> facts.put(UndoRule.LASTING_CHANGE, "an undo cannot take back " + task));
    outages
        .newService(name)
        .ifPresent(service -> facts.put(UndoRule.NEW_SERVICE, "an undo would stop " + service));
    // This is the last row, and it costs round trips.
    if (facts.isEmpty()) {
      gapInLogs(host).ifPresent(gap -> facts.put(UndoRule.GAP, gap));
    }
    regressions.of(host).ifPresent(_ -> facts.put(UndoRule.REGRESSION, ""));
    return facts;
  }

  /** Only the host's logs show what was too large to save. */
  private Optional<String> gapInLogs(HostRun host) {
    if (!context.undo().hasState(host.name())) {
      return Optional.empty();
    }
    try {
      HostLogs stored = new HostLogs(host.session());
      List<UndoLog.Pointer> known = context.undo().references(host.name());
      Collection<UndoLog> logs = stored.read(context.undo().run(), known, false).values();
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

  private void keep(HostRun host, String reason) {
    if (context.undo().hasState(host.name())) {
      run.note(
          new NotUndone(
              host.name(), context.events().withoutSecrets(reason), context.undo().run().id()));
    }
  }

  /** Notes the undo that may end an outage which has not failed its host. */
  void noteOutage(HostRun host, Set<SavedRun> interrupted) {
    String reason = "the run has no --safe";
    if (options.keepUndo() > 0 && context.undo().hasState(host.name())) {
      keep(host, reason);
    } else {
      interrupted.stream()
          .findFirst()
          .ifPresent(earlier -> run.note(new NotUndone(host.name(), reason, earlier.id())));
    }
  }

  /** Notes the hosts that an interruption leaves with changes. */
  void noteInterruption(List<HostRun> hosts) {
    hosts.stream()
        .filter(host -> options.isGuarded() && !isUndone(host))
        .forEach(host -> keep(host, "the run was interrupted"));
  }

  /**
   * Takes a run back on some hosts.
   *
   * @param earlier empty for the current one
   * @param plays those that have the handlers
   * @param last gives its connection to a host that none of them has
   */
  void undo(List<HostRun> hosts, Optional<SavedRun> earlier, List<PlayRun> plays, Play last) {
    undo(
        hosts,
        earlier,
        plays,
        last,
        (plan, work) -> context.undo().without(() -> plan.run(plays, "")));
  }

  /**
   * Takes the run back, and makes its changes again where that does not help. Former files beside a
   * migration would leave such a host worse than a plain apply.
   */
  void undoOnTrial(List<HostRun> hosts, List<PlayRun> plays, Play last) {
    undo(
        hosts,
        Optional.empty(),
        plays,
        last,
        (plan, work) ->
            context
                .undo()
                .apart(trial -> {
                  plan.run(plays, "");
                  // No redo could make these containers again.
                  outages.composeAgain(
                      hosts.stream()
                          .filter(host ->
                              !host.isFailed() && regressions.of(host).orElseThrow().isCertain())
                          .toList());
                  redoWhereUseless(trial, work, plays);
                }));
    hosts.stream()
        .filter(host -> !isUndone(host))
        .forEach(host -> keep(host, "an undo did not make its test pass"));
  }

  private void redoWhereUseless(
      SavedRun trial, List<Restorations.Work> undone, List<PlayRun> plays) {
    Set<HostRun> useless =
        new HashSet<>(
            regressions.repeat(
                undone.stream()
                    .map(Restorations.Work::host)
                    .filter(host -> !host.isFailed())
                    .toList()));
    useless.removeIf(host -> regressions.of(host).orElseThrow().isCertain());
    List<Restorations.Work> work = new ArrayList<>();
    for (Restorations.Work each :
        context.interruption().isRequested() ? List.<Restorations.Work>of() : undone) {
      // The former release may not even start.
      if (useless.contains(each.host()) || each.host().isFailed()) {
        // The end of the undo brings the first failure back.
        Runnable _ = each.host().suspendFailure();
        work.add(new Restorations.Work(each.host(), each.play()));
      }
    }
    context.undo().flush(work.stream().map(each -> each.host().name()).toList());
    UndoPlan redo = new UndoPlan(restorations, trial, work, true);
    context
        .undo()
        .without(() -> {
          redo.run("redo", plays, "");
          redo.reportRefusals();
        });
    work.stream()
        .map(Restorations.Work::host)
        .filter(host -> !host.isFailed() && !context.interruption().isRequested())
        .forEach(host -> {
          remaining.remove(host.name());
          redone.add(host.name());
        });
  }

  private void undo(
      List<HostRun> hosts,
      Optional<SavedRun> earlier,
      List<PlayRun> plays,
      Play last,
      BiConsumer<UndoPlan, List<Restorations.Work>> restore) {
    for (HostRun host : hosts) {
      judged.add(host.name());
      remaining.putIfAbsent(host.name(), new LinkedHashSet<>());
    }
    List<HostRun> changed =
        hosts.stream().filter(host -> earlier.isPresent() || hasLog(host)).toList();
    if (!changed.isEmpty() && !context.interruption().isRequested()) {
      // Reports print the failure now, and so before the warnings of its undo.
      context.events().publish(new Event.TaskStarted("undo", "undo", Place.NONE));
      List<Restorations.Work> work =
          changed.stream()
              .map(host -> new Restorations.Work(host, lastPlay(host, plays).orElse(last)))
              .toList();
      run.shared().hosts().takeBack(() -> undo(work, earlier, plan -> restore.accept(plan, work)));
    }
  }

  private static Optional<Play> lastPlay(HostRun host, List<PlayRun> plays) {
    return plays.reversed().stream()
        .filter(each -> EngineRun.names(each.hosts()).contains(host.name()))
        .findFirst()
        .map(each -> each.target().play());
  }

  private void undo(
      List<Restorations.Work> work, Optional<SavedRun> earlier, Consumer<UndoPlan> restore) {
    SavedRun undone = earlier.orElseGet(context.undo()::run);
    List<HostRun> hosts = work.stream().map(Restorations.Work::host).toList();
    context
        .undo()
        .flush(EngineRun.names(hosts.stream().filter(host -> !host.isUnreachable()).toList()));
    List<Runnable> resume = hosts.stream().map(HostRun::suspendFailure).toList();
    hosts.forEach(host -> host.login().beginAgain());
    UndoPlan plan = new UndoPlan(restorations, undone, work, earlier.isEmpty());
    if (earlier.isEmpty()) {
      plan.dropUnreachedHandlers();
    }
    restore.accept(plan);
    Set<HostRun> forGood = hosts.stream().filter(this::isUndone).collect(Collectors.toSet());
    plan.withdrawDroppedHandlers(forGood);
    for (HostRun host : forGood) {
      Set<String> rest = remaining.computeIfAbsent(host.name(), _ -> new LinkedHashSet<>());
      rest.remove(UndoPlan.UNFINISHED);
      rest.addAll(plan.remaining(host));
    }
    context.undo().without(plan::reportRefusals);
    for (HostRun host : forGood) {
      lastUndone.put(host.name(), undone.id());
      if (host.isFailed() || context.interruption().isRequested()) {
        restored.remove(host.name());
      } else {
        restored.add(host.name());
      }
    }
    resume.forEach(Runnable::run);
  }

  /**
   * Notes for the summary how far the undo of a host has got.
   *
   * @param interrupted the runs that this one has continued there, the latest first
   */
  void summarize(HostRun host, Set<SavedRun> interrupted, Optional<HealthAfterUndo> health) {
    HostName name = host.name();
    String undone = lastUndone.get(name);
    boolean isUnfinished = undone != null && !restored.contains(name);
    if (undone != null && isUnfinished && context.interruption().isRequested()) {
      run.note(new NotUndone(name, "its undo was interrupted", undone));
      return;
    }
    List<String> down = outages.remaining(name);
    if (undone != null) {
      List<String> rest = new ArrayList<>(down);
      if (health.filter(found -> found.answered() == 0).isPresent()) {
        rest.add("its health is unknown");
      }
      rest.addAll(remaining.getOrDefault(name, Set.of()));
      run.noteUndone(name, rest, health);
    }
    Optional<String> earlier =
        interrupted.stream()
            .map(SavedRun::id)
            .filter(id -> undone == null || id.compareTo(undone) < 0)
            .findFirst()
            .or(() -> down.isEmpty() ? Optional.empty() : failedBefore(host));
    if (earlier.isPresent()) {
      run.note(new NotUndone(name, "an earlier run has not finished there", earlier.get()));
    } else if (undone != null && isUnfinished) {
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Undo unfinished",
                  Place.NONE,
                  "%s is not as before the run. To try again:\n    plumb undo %s --limit %s"
                      .formatted(name, undone, name)));
      run.note(new NotUndone(name, "its undo has not finished", undone));
    }
  }

  /**
   * Returns the run before, if it has failed: this one may have run the handler of its bad file.
   */
  private Optional<String> failedBefore(HostRun host) {
    if (host.isUnreachable() || context.interruption().isRequested()) {
      return Optional.empty();
    }
    SavedRun own = context.undo().run();
    String first = lastUndone.getOrDefault(host.name(), own.id());
    try {
      return new HostLogs(host.session())
          .all().stream()
              .filter(each ->
                  each.hasState()
                      && each.run().owner().equals(own.owner())
                      && each.run().id().compareTo(first) < 0)
              .max(Comparator.comparing(each -> each.run().id()))
              .filter(HostLogs.Stored::failed)
              .map(each -> each.run().id());
    } catch (UnreachableException _) {
      return Optional.empty();
    }
  }

  /** Returns whether the undo of some hosts has yet to be done or finished. */
  boolean needsLog(Set<HostName> hosts) {
    return hosts.stream().anyMatch(host -> judged.contains(host) && !restored.contains(host));
  }

  /** Returns how to leave a log. One that only this run needed is removed. */
  Optional<UndoRecorder.End> end(Set<HostName> hosts) {
    boolean isNeeded =
        options.keepUndo() > 0
            || !options.isGuarded()
            || context.interruption().isRequested()
            || needsLog(hosts);
    if (!isNeeded) {
      return Optional.of(UndoRecorder.End.DISCARDED);
    }
    if (failedAtEnd == null) {
      failedAtEnd = restorations.shared().hosts().all().stream().filter(HostRun::isFailed).toList();
    }
    // A host that is down for weeks must not make each run a failed one.
    boolean hasFailed =
        context.interruption().isRequested()
            || failedAtEnd.stream()
                .anyMatch(host -> !host.isUnreachable() || hosts.contains(host.name()));
    return Optional.of(
        hasFailed && !restored.containsAll(hosts)
            ? UndoRecorder.End.FAILED
            : UndoRecorder.End.FINISHED);
  }
}
