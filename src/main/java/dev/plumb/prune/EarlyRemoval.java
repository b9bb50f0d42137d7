package dev.plumb.prune;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.playbook.Play;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.protect.undo.RestoreCall;
import dev.plumb.protect.undo.UndoPlan;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Dependencies;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Removes the leftovers of some renames from a host in the middle of an apply, and brings them
 * back.
 */
record EarlyRemoval(EngineRun run, HostRun host, PruneRecords records) {

  private static final String RESTORE = "restore";

  private TaskContext context() {
    return run.shared().tasks();
  }

  private static List<Candidate> leftovers(List<Rename> renames) {
    return renames.stream().flatMap(each -> each.replacement.leftovers().stream()).toList();
  }

  /**
   * Removes each leftover once its copy is saved. The record keeps it until {@link #confirm}.
   *
   * @param staying what these need stays too
   * @return whether they are gone
   */
  boolean remove(List<Rename> renames, List<Rename> staying, Play play) {
    List<Candidate> going =
        Dependencies.settle(
                Stream.concat(
                        leftovers(renames).stream(),
                        leftovers(staying).stream().map(each -> each.keptBy(KeepRule.FORGOTTEN)))
                    .toList())
            .stream()
            .filter(Candidate::goes)
            .toList();
    HostPrune removal = new HostPrune(new Restorations.Work(host, play), going);
    if (going.isEmpty() || records.begin(List.of(removal)).isEmpty()) {
      return false;
    }
    for (Rename each : renames) {
      if (!Collections.disjoint(each.replacement.leftovers(), going)) {
        each.isGone = true;
        each.removal = Optional.of(removal);
      }
    }
    Restorations.Work work = removal.removingAll();
    work.calls().replaceAll(call -> new RestoreCall(call.as(), call.item(), call.secret(), true));
    Restorations.of(run).runNow(PruneRun.TASK, work, run.plays().getFirst());
    return !host.isFailed() && !host.awaitsRescue();
  }

  /** Returns work that has only the handlers of removed files. A unit needs none. */
  private Restorations.Work handlers(List<Rename> renames, Play play) {
    List<Candidate> files =
        leftovers(renames.stream().filter(each -> !each.replacement.hasUnit()).toList());
    Restorations.Work work =
        new HostPrune(new Restorations.Work(host, play), files).removing(files);
    work.calls().clear();
    return work;
  }

  /**
   * Notifies the handlers of the removed files, but for the task that has just run without them.
   */
  void notifyHandlers(List<Rename> renames, TaskInstance current) {
    Restorations restorations = Restorations.of(run);
    Restorations.Work work = handlers(renames, current.play());
    // A handler may have got a new name together with its service.
    restorations.findHandlers(List.of(work), run.plays(), _ -> {});
    work.due()
        .removeIf(
            due -> due.handler().location().place().equals(current.task().location().place()));
    restorations.announce(List.of(work));
    work.due()
        .forEach(
            due -> due.play().handlers().notifyMarked(host, due.handler(), due.marker(), due.as()));
  }

  /** Takes the leftovers that are gone for good out of the record. */
  void confirm(List<Rename> renames) {
    Restorations restorations = Restorations.of(run);
    for (HostPrune removal :
        renames.stream()
            .filter(each -> each.isGone)
            .flatMap(each -> each.removal.stream())
            .distinct()
            .toList()) {
      Restorations.Work work = removal.removingAll();
      restorations.findHandlers(List.of(work), run.plays(), _ -> {});
      restorations.amendRecords(work);
      records.end(removal);
    }
  }

  /** Brings leftovers back in the middle of a play, and leaves their successors to its tasks. */
  void putBack(List<Rename> renames, Play play) {
    Restorations.Work work = new Restorations.Work(host, play);
    if (!host.isFailed() && plan(renames, work, _ -> false) && !work.calls().isEmpty()) {
      Restorations.of(run).runNow(RESTORE, work, run.plays().getFirst());
      renames.forEach(
          each -> each.isGone &= host.isFailed() || context().interruption().isRequested());
    }
  }

  /**
   * Brings leftovers back in place of their successors, which would collide with them. The log
   * records this too, so a later undo finds them as they were before the run.
   *
   * @return whether they are back
   */
  boolean takeBack(List<Rename> renames) {
    Optional<Runnable> resume =
        Optional.of(host).filter(HostRun::isFailed).map(HostRun::suspendFailure);
    try {
      renames.stream()
          .filter(each -> !each.isGone)
          .forEach(each -> each.spared.addAll(each.running()));
      Play play = renames.getLast().removal.orElseThrow().work().play();
      Restorations.Work work = new Restorations.Work(host, play);
      if (!plan(
          renames,
          work,
          item ->
              renames.stream().anyMatch(each -> each.replacement.takesBack(item, each.spared)))) {
        return false;
      }
      // A program must read its files again only if it has done so without them.
      work.handlers().putAll(handlers(renames, play).handlers());
      work.handlers().keySet().removeIf(marker -> !host.handlers().hasStarted(marker));
      // No log has what a command has started, or what a successor has pushed out.
      renames.forEach(each ->
          each.watch.control(
              "stop", each.units.stream().filter(unit -> !each.spared.contains(unit)).toList()));
      run.shared()
          .hosts()
          .takeBack(() -> Restorations.of(run).run(RESTORE, List.of(work), run.plays()));
      renames.forEach(each -> each.watch.control("start", each.replacement.formerUnits()));
      return !host.isFailed() && !context().interruption().isRequested();
    } finally {
      resume.ifPresent(Runnable::run);
    }
  }

  /** Fills some work from the log of the run. Returns whether the leftovers can all return. */
  private boolean plan(
      List<Rename> renames, Restorations.Work work, Predicate<Restoration> further) {
    context().feature(UndoRecorder.class).flush(Set.of(host.name()));
    List<Thing> missing =
        new UndoPlan(
                Restorations.of(run),
                context().feature(UndoRecorder.class).run(),
                List.of(work),
                true)
            .keepOnly(leftovers(renames).stream().map(Candidate::now).toList(), further);
    // The log lacks what is back already, and what has stayed for want of a copy.
    List<String> paths = missing.stream().filter(Thing::isPath).map(Thing::file).toList();
    return paths.isEmpty() || renames.getFirst().watch.has(paths);
  }
}
