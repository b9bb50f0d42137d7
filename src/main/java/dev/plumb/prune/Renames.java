package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.TaskRunner;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.Judge;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.protect.undo.FailureUndo;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.value.HostName;
import dev.plumb.value.Samples;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Keeps each replaced leftover until its successor has worked. Only {@link Collisions} removes one
 * before the prune, and it returns unless the run succeeds on its host.
 */
final class Renames {

  /** Without any wait, a successor would seem to run beside its leftover. */
  private static final Duration MIN_SETTLE = Duration.ofSeconds(2);

  private final EngineRun run;
  private final TaskContext context;
  private final RenameSearch search;
  private final FailureUndo failures;
  private final Map<HostName, Collisions> open = new ConcurrentSkipListMap<>();
  private final Set<HostName> unfinished = new HashSet<>();

  Renames(EngineRun run, RenameSearch search) {
    this.failures = run.feature(Judge.class).failures();
    this.run = run;
    this.context = run.shared().tasks();
    this.search = search;
    if (context.mode().check()) {
      showTo(run);
      return;
    }
    UndoRecorder undo = run.feature(UndoRecorder.class);
    if (!undo.isRecording()) {
      undo.start(() -> undo.describe(SavedRun.APPLY, ""));
    }
    undo.endLogsBy(this::endOfLog);
    failures.undoAlso(this::lacksSuccessor);
    search
        .found()
        .forEach((name, all) -> run.host(name).ifPresent(host -> open.put(name, watch(host, all))));
    run.attach(new Interception(open));
  }

  private Collisions watch(HostRun host, List<Replacement> all) {
    List<Replacement> rejected = search.rejected().getOrDefault(host.name(), List.of());
    return new Collisions(
        new EarlyRemoval(run, host, new PruneRecords(context, search.listed())),
        all.stream()
            .map(each ->
                new Rename(
                    new SuccessorWatch(host, each, context),
                    rejected.contains(each) || each.isDropIn()))
            .toList(),
        Collections.max(List.of(MIN_SETTLE, run.options().records().settle().time())));
  }

  /** Lets the validators of a check expect the removals that they have asked for. */
  void showTo(EngineRun check) {
    RenameSearch.hide(search.rejected(), check);
  }

  /** Must be called before the hosts of a batch are judged. */
  void afterPlay(PlayRun batch) {
    context
        .executor()
        .runUntilBlocked(
            batch.hosts().stream()
                .flatMap(host -> Stream.ofNullable(open.get(host.name())))
                .filter(_ -> !batch.target().tasks().isEmpty())
                .toList(),
            each ->
                TaskRunner.catchingUnreachable(
                    context,
                    each.removal().host(),
                    () -> each.afterPlay(batch.target().tasks().getLast())));
  }

  /**
   * Returns whether a successor has been tried, and is missing or has failed. An undo must not stop
   * what a loop has gained beside that.
   */
  private boolean lacksSuccessor(HostRun host) {
    return Stream.ofNullable(open.get(host.name()))
        .flatMap(each -> each.renames().stream())
        .anyMatch(each ->
            (each.removal.isPresent() || !each.suspects.isEmpty())
                && isBroken(each, host)
                && (each.isGone || each.running().isEmpty()));
  }

  private boolean isBroken(Rename rename, HostRun host) {
    return rename.units.stream()
            .anyMatch(unit -> run.feature(OutageCheck.class).hasReported(host.name(), unit))
        || rename
            .look()
            .filter(sight -> !sight.hasFiles() || !sight.failed().isEmpty())
            .isPresent();
  }

  private Optional<UndoRecorder.End> endOfLog(Set<HostName> hosts) {
    if (!Collections.disjoint(unfinished, hosts)) {
      // The log is the way to get a leftover back.
      return Optional.of(UndoRecorder.End.FAILED);
    }
    // Without these settings, only the rename has begun a log.
    RecordOptions options = run.options().records();
    boolean isUnwanted =
        options.keepUndo() == 0 && !options.isGuarded() && !context.interruption().isRequested();
    return isUnwanted ? Optional.of(UndoRecorder.End.DISCARDED) : failures.end(hosts);
  }

  /** Ends the renames of hosts on which no further task runs. */
  void end(Collection<HostRun> hosts) {
    boolean isInterrupted = context.interruption().isRequested();
    for (HostRun host : hosts) {
      Collisions own = open.remove(host.name());

      if (own == null) {
        continue;
      }
      if (isInterrupted || !failures.isWhollyUndone(host)) {
        context.interruption().deferring(() -> end(host, own, isInterrupted));
      }
      nameUntriedFiles(host, own.renames());
    }
  }

  private void end(HostRun host, Collisions own, boolean isInterrupted) {
    List<Rename> removed = own.renames().stream().filter(each -> each.removal.isPresent()).toList();
    if (isInterrupted
        || host.isFailed()
        || host.summary().isUnfinished()
        || run.hasStopped(host.name())) {
      if (removed.isEmpty()
          || (!isInterrupted
              && failures.worksWithLastingChange(host)
              && removed.stream().allMatch(each -> each.isComplete() && !isBroken(each, host)))) {
        confirm(host, own.removal(), removed);
      } else {
        takeBack(host, own.removal(), removed);
      }
      return;
    }
    List<Rename> broken =
        own.renames().stream().filter(each -> each.isReached && isBroken(each, host)).toList();
    if (broken.isEmpty()) {
      confirm(host, own.removal(), removed);
      return;
    }
    if (removed.isEmpty()) {
      warn(
          "Leftover stays",
          "On %s, what replaces %s is missing or has failed, so plumb prunes nothing there. Correct the cause, and apply with --prune again."
              .formatted(host.name(), names(broken)));
    } else {
      takeBack(host, own.removal(), removed);
    }
    // The prune after the apply would remove it.
    host.count(Status.REFUSED, Excuse.NONE);
  }

  private void confirm(HostRun host, EarlyRemoval removal, List<Rename> removed) {
    List<Rename> unseen =
        removed.stream().filter(each -> each.isGone && each.look().isEmpty()).toList();
    if (!unseen.isEmpty()) {
      warn(
          "Replacement unfinished",
          "On %s, plumb has removed %s, but could not look for what replaces it."
              .formatted(host.name(), names(unseen)));
    }
    TaskRunner.catchingUnreachable(context, host, () -> removal.confirm(removed));
  }

  /**
   * A test may have failed because a server prefers the former file, which may also have the
   * traffic.
   */
  private void nameUntriedFiles(HostRun host, List<Rename> renames) {
    List<Rename> untried =
        renames.stream()
            .filter(each -> each.isReached && each.removal.isEmpty() && !each.replacement.hasUnit())
            .toList();
    if (!untried.isEmpty() && !host.tests().failure().isEmpty()) {
      warn(
          "Leftover may collide",
          "%s was still on %s beside its successor. If that has made the test fail, remove it in an earlier task with \"state: absent\"."
              .formatted(names(untried), host.name()));
    }
  }

  private void takeBack(HostRun host, EarlyRemoval removal, List<Rename> removed) {
    AtomicBoolean isBack = new AtomicBoolean();
    // The connection may only have been cut, as by an interruption.
    Runnable resume = host.suspendLoss();
    TaskRunner.catchingUnreachable(context, host, () -> isBack.set(removal.takeBack(removed)));
    resume.run();
    if (isBack.get()) {
      warn(
          "Leftover restored",
          "The run has not succeeded on %s, so plumb has taken the rename of %s back. Correct the cause, and apply with --prune again."
              .formatted(host.name(), names(removed)));
    } else {
      unfinished.add(host.name());
      warn(
          "Replacement unfinished",
          "On %s, plumb has removed %s, and could not bring it back. Correct the cause and apply again, or take the whole run back:\n    %s"
              .formatted(
                  host.name(),
                  names(removed),
                  NotUndone.command(
                          List.of(
                              new NotUndone(
                                  host.name(), "", context.feature(UndoRecorder.class).run().id())))
                      .orElseThrow()));
    }
  }

  private static String names(List<Rename> renames) {
    return Samples.of(
        renames.stream().flatMap(each -> each.replacement.formerPaths().stream()).toList());
  }

  private void warn(String summary, String detail) {
    // Reports print the results now, and so before what follows from them.
    context.events().publish(new Event.TaskStarted(PruneRun.TASK, PruneRun.TASK, Place.NONE));
    context.events().warn(Diagnostic.warning(summary, Place.NONE, detail));
  }
}
