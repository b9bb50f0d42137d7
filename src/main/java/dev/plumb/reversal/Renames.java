package dev.plumb.reversal;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.leftover.Candidate;
import dev.plumb.engine.leftover.Dependencies;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Preludes;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.restore.Restoration;
import dev.plumb.reversal.Replacement.Presence;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Samples;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Removes each leftover right before the task that replaces it, within the apply and its undo. A
 * check only takes it out of the validators' view.
 */
final class Renames implements Preludes.Work {

  /** A replacement whose leftovers are gone, and the work that has removed them. */
  private record Begun(Replacement replacement, HostPrune removal) {}

  private final EngineRun run;
  private final TaskContext context;
  private final DriftTracker listed;
  private final Map<HostName, List<Replacement>> due;
  private final Map<HostName, List<Begun>> begun = new HashMap<>();
  private final Set<HostName> unfinished = new HashSet<>();

  /**
   * @param listed the records as they were when the leftovers were listed
   */
  private Renames(EngineRun run, DriftTracker listed, Map<HostName, List<Replacement>> due) {
    this.run = run;
    this.context = run.shared().tasks();
    this.listed = listed;
    this.due = new ConcurrentHashMap<>(due);
    context.preludes().set(this);
  }

  /**
   * Checks the playbooks of a run silently; empty if that ends with an error, which the run reports
   * itself.
   */
  private static Optional<EngineRun> check(EngineRun run, Consumer<LeftoverSearch> atEnd) {
    EngineRun check =
        run.beside(
            run.playbooks(), run.options().checking(ProbeOptions.Goal.PRUNE), hooks(run), _ -> {});
    try {
      Event.RunEnded _ =
          check.run(List.of(), Set.of(), new Aftercare(check, Optional.empty(), atEnd));
      return Optional.of(check);
    } catch (BadInputException _) {
      return Optional.empty();
    } finally {
      run.inventory().forgetAdditions();
    }
  }

  private static RunHooks hooks(EngineRun run) {
    return RunHooks.NONE.recording(run.shared().tasks().applied().checkout());
  }

  /** Finds the replaced leftovers, and lets the run remove them. */
  static Optional<Renames> prepare(EngineRun run, Reversal.Prune prune) {
    Map<HostName, List<Candidate>> found = new TreeMap<>();
    return check(run, search -> found.putAll(search.find(Optional.of(prune))))
        .flatMap(check -> prepare(run, prune, check, found));
  }

  private static Optional<Renames> prepare(
      EngineRun run, Reversal.Prune prune, EngineRun check, Map<HostName, List<Candidate>> found) {
    found.values().forEach(all -> all.replaceAll(prune::mayForget));
    found
        .entrySet()
        .removeIf(
            each ->
                Replacement.among(each.getValue(), check.host(each.getKey()).orElseThrow())
                    .isEmpty());
    if (found.isEmpty()) {
      return Optional.empty();
    }
    ProjectChecks checks =
        new ProjectChecks(
            _ -> check, (other, hosts) -> other.check(hosts, run.options(), hooks(run)));
    prune.project().others().get().forEach(other -> checks.consult(other, found));
    Map<HostName, List<Replacement>> due = new HashMap<>();
    found.forEach(
        (host, all) -> due.put(host, Replacement.among(all, check.host(host).orElseThrow())));
    return Optional.of(new Renames(run, check.shared().tasks().applied(), due));
  }

  /** Lets the check before a safe apply expect the same removals. */
  void showTo(EngineRun check) {
    Renames _ = new Renames(check, listed, due);
  }

  /**
   * Asks a host whether it has lost a leftover without getting anything that may replace it. An
   * answer that cannot be read is no reason for an undo.
   */
  boolean lacksSuccessor(HostRun host) {
    return unreplaced(host).values().stream()
        .anyMatch(found -> found.map(each -> each.spared().isEmpty()).orElse(host.isUnreachable()));
  }

  /** Returns the replacements that are not known to be in place, with what the host has of them. */
  private Map<Begun, Optional<Presence>> unreplaced(HostRun host) {
    // After a run without trouble, a unit that does not run is meant to be so.
    boolean mustRun =
        host.isFailed()
            || run.hasStopped(host.name())
            || !run.outages().remaining(host.name()).isEmpty();
    Map<Begun, Optional<Presence>> open = new LinkedHashMap<>();
    List<Begun> all = begun.getOrDefault(host.name(), List.of());
    List<Replacement> replacements = all.stream().map(Begun::replacement).toList();
    for (Begun each : all) {
      Optional<Presence> found = each.replacement().presence(host, replacements);
      if (found.filter(known -> known.isInPlace(mustRun)).isEmpty()) {
        open.put(each, found);
      }
    }
    return open;
  }

  /** Returns whether one of some hosts needs its log to get a leftover back. */
  boolean needsLog(Set<HostName> hosts) {
    return !Collections.disjoint(unfinished, hosts);
  }

  @Override
  public boolean precedes(TaskInstance task, HostRun host) {
    return due.getOrDefault(host.name(), List.of()).stream().anyMatch(each -> each.precedes(task));
  }

  @Override
  public void run(
      TaskInstance task, List<HostRun> hosts, BiConsumer<TaskInstance, List<HostRun>> runner) {
    List<HostPrune> all = hosts.stream().map(host -> take(task, host)).toList();
    if (context.mode().check()) {
      for (HostPrune each : all) {
        each.leftovers().stream()
            .filter(leftover -> leftover.now().isPath())
            .forEach(
                leftover ->
                    context
                        .validations()
                        .addRemoval(task, each.host(), RemotePath.of(leftover.now().file())));
      }
    } else if (!context.mode().checks(task)) {
      remove(task, all, runner);
    }
  }

  private HostPrune take(TaskInstance task, HostRun host) {
    Map<Boolean, List<Replacement>> byTurn =
        due.getOrDefault(host.name(), List.of()).stream()
            .collect(Collectors.partitioningBy(each -> each.precedes(task)));
    due.put(host.name(), byTurn.getOrDefault(false, List.of()));
    // A play with another connection may be on another machine.
    List<Replacement> now =
        byTurn.getOrDefault(true, List.of()).stream()
            .filter(
                each ->
                    each.leftovers().stream()
                        .allMatch(
                            one -> one.owner().session().target().equals(host.session().target())))
            // Beside a successor that works already, it can wait for the prune at the end.
            .filter(
                each ->
                    each.isCertain()
                        || each.presence(host, byTurn.getOrDefault(true, List.of()))
                            .filter(found -> !found.isInPlace(true))
                            .isPresent())
            .toList();
    HostPrune removal =
        new HostPrune(
            new Restorations.Work(host, task.play()),
            Dependencies.settle(now.stream().flatMap(each -> each.leftovers().stream()).toList()));
    if (!context.mode().checks(task)) {
      now.forEach(
          each ->
              begun
                  .computeIfAbsent(host.name(), _ -> new ArrayList<>())
                  .add(new Begun(each, removal)));
    }
    return removal;
  }

  private void remove(
      TaskInstance task, List<HostPrune> all, BiConsumer<TaskInstance, List<HostRun>> runner) {
    if (!context.undo().isRecording()) {
      context.undo().start(() -> context.undo().describe(SavedRun.APPLY, ""));
    }
    PruneRecords records = new PruneRecords(context, listed);
    List<HostPrune> hosts =
        records.begin(all.stream().filter(each -> !each.leftovers().isEmpty()).toList());
    List<Restorations.Work> work = hosts.stream().map(HostPrune::removingAll).toList();
    Restorations restorations = Restorations.of(run);
    // A handler may have got a new name together with its service.
    restorations.findHandlers(work, run.plays(), _ -> {});
    restorations.announce(work);
    List<HostRun> ready =
        hosts.stream().map(HostPrune::host).filter(host -> !host.isFailed()).toList();
    if (ready.isEmpty()) {
      return;
    }

    runner.accept(restorations.task(PruneRun.TASK, task.play(), work), ready);
    hosts.stream()
        .filter(each -> !each.host().isFailed() && !context.interruption().isRequested())
        .forEach(records::end);
    for (Restorations.Work each : work) {
      each.due()
          .forEach(
              handler ->
                  handler
                      .play()
                      .handlers()
                      .notifyMarked(
                          each.host(), handler.handler(), handler.marker(), handler.as()));
    }
  }

  /**
   * Brings the leftovers back that a host has lost without getting their successors, unless the run
   * is undone there. All other changes stay.
   */
  void takeBackUnfinished(Predicate<HostRun> isUndone) {
    for (HostRun host : run.shared().hosts().all()) {
      Map<Begun, Optional<Presence>> found =
          !isUndone.test(host) && context.undo().hasState(host.name())
              ? unreplaced(host)
              : Map.of();
      if (found.isEmpty()) {
        continue;
      }
      List<Begun> open = List.copyOf(found.keySet());
      boolean isKnown = found.values().stream().allMatch(Optional::isPresent);
      Predicate<Restoration> isOfSuccessor =
          item ->
              found.entrySet().stream()
                  .anyMatch(
                      each ->
                          each.getKey()
                              .replacement()
                              .takesBack(item, each.getValue().orElseThrow()));
      // Reports print the failure now, and so before what follows from it.
      context.events().publish(new Event.TaskStarted(PruneRun.TASK, PruneRun.TASK, Place.NONE));
      if (isKnown
          && !context.interruption().isRequested()
          && bringBack(host, open, isOfSuccessor)) {
        warn(
            "Leftover restored",
            "On %s, what replaces %s is missing or does not run, so plumb has taken the rename back. Correct the cause, and apply with --prune again."
                .formatted(
                    host.name(),
                    Samples.of(
                        open.stream()
                            .flatMap(each -> each.replacement().leftovers().stream())
                            .filter(each -> each.now().isPath())
                            .map(each -> each.entry().shownName())
                            .toList())));
        if (!host.isFailed() && !run.hasStopped(host.name())) {
          // The prune after the apply would remove it again.
          host.count(Status.REFUSED, Excuse.NONE);
        }
      } else {
        unfinished.add(host.name());
        warn(
            "Replacement unfinished",
            "On %s, plumb has removed a leftover, but %s. Correct the cause and apply again, or bring it back:\n    plumb undo %s --limit %s --partial"
                .formatted(
                    host.name(),
                    isKnown
                        ? "the task that replaces it has not finished"
                        : "could not look for what replaces it",
                    context.undo().run().id(),
                    host.name()));
      }
    }
  }

  /** The log records this too, so a later undo finds the leftovers as they were before the run. */
  private boolean bringBack(HostRun host, List<Begun> open, Predicate<Restoration> isOfSuccessor) {
    context.undo().flush(Set.of(host.name()));
    Optional<Runnable> resume =
        Optional.of(host).filter(HostRun::isFailed).map(HostRun::suspendFailure);
    Restorations restorations = Restorations.of(run);
    Restorations.Work work = new Restorations.Work(host, open.getLast().removal().work().play());
    UndoPlan plan = new UndoPlan(restorations, context.undo().run(), List.of(work), true);
    boolean hasAll =
        plan.keepOnly(
            open.stream()
                .flatMap(each -> each.replacement().leftovers().stream())
                .map(Candidate::now)
                .filter(thing -> !thing.isAbsent())
                .toList(),
            // The successors that have come would collide with them.
            isOfSuccessor);
    for (Begun each : open) {
      each.removal()
          .work()
          .recordLines()
          .forEach((as, lines) -> work.recordLines().merge(as, lines, String::concat));
      // A unit is started again. Another program must read its files again only if it has done so
      // without them.
      if (!each.replacement().hasUnit()) {
        work.handlers().putAll(each.removal().removing(each.replacement().leftovers()).handlers());
      }
    }
    work.handlers().keySet().removeIf(marker -> !host.handlers().hasStarted(marker));
    context.gate().lifted(() -> restorations.run("restore", List.of(work), run.plays()));
    boolean isBack = hasAll && !host.isFailed() && !context.interruption().isRequested();
    resume.ifPresent(Runnable::run);
    return isBack;
  }

  private void warn(String summary, String detail) {
    context.events().warn(Diagnostic.warning(summary, Place.NONE, detail));
  }
}
