package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.restore.FileState;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.RepeatedCommand;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.value.HostName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Runs an undo in the batches of a rolling play or block, so that the other hosts serve meanwhile.
 *
 * @param task names the results
 * @param keepsReleases gets a host's new release directories, and returns whether they must stay
 */
record UndoBatches(
    Restorations restorations,
    String task,
    List<PlayRun> plays,
    BiPredicate<HostName, List<String>> keepsReleases) {

  private static final int FILE_TYPE = 0170000;
  private static final int LINK = 0120000;

  /**
   * @param stopsAtFailure whether the hosts of later batches may still work
   * @return the hosts that a failure has kept from their turn
   */
  List<HostName> run(List<Restorations.Work> all, boolean stopsAtFailure) {
    EventPublisher events = restorations.shared().tasks().events();
    restorations.findHandlers(all, plays, events::warn);
    Deque<List<Restorations.Work>> batches = new ArrayDeque<>(batches(all));
    while (!batches.isEmpty() && !restorations.shared().tasks().interruption().isRequested()) {
      List<Restorations.Work> batch = batches.pop();
      List<HostRun> working =
          batch.stream().map(Restorations.Work::host).filter(host -> !host.isFailed()).toList();
      runBatch(batch);
      if (stopsAtFailure && !batches.isEmpty() && working.stream().anyMatch(HostRun::isFailed)) {
        List<HostName> rest =
            batches.stream().flatMap(List::stream).map(each -> each.host().name()).toList();
        events.warn(
            Diagnostic.warning(
                "Undo stopped",
                Place.NONE,
                "A batch has failed, so the undo has not begun on %s. Undo again to continue, with --limit to leave out the failed hosts."
                    .formatted(HostName.join(rest))));
        return rest;
      }
    }
    return List.of();
  }

  /** The hosts of no rolling play come before or after the batches, as their handlers do. */
  private Collection<List<Restorations.Work>> batches(List<Restorations.Work> all) {
    List<PlayRun> playOf = new ArrayList<>();
    List<Integer> sizes = new ArrayList<>();
    Map<HostName, List<Integer>> rolling = new HashMap<>();
    for (PlayRun play : plays) {
      List<List<HostRun>> inner = play.batchesOfBlock();
      for (List<HostRun> batch : inner) {
        if (play.target().batches().size() > 1 || inner.size() > 1) {
          batch.forEach(host ->
              rolling.computeIfAbsent(host.name(), _ -> new ArrayList<>()).add(sizes.size()));
        }
        playOf.add(play);
        sizes.add(batch.size());
      }
    }
    int first = rolling.values().stream().mapToInt(List::getFirst).min().orElse(sizes.size());
    SortedMap<Integer, List<Restorations.Work>> batches = new TreeMap<>();
    for (Restorations.Work work : all) {
      List<Integer> due = work.due().stream().map(each -> playOf.indexOf(each.play())).toList();
      int position =
          rolling.getOrDefault(work.host().name(), List.of()).stream()
              .min(Comparator.comparingInt(sizes::get))
              .orElse(due.stream().anyMatch(index -> index > first) ? sizes.size() : -1);
      batches.computeIfAbsent(position, _ -> new ArrayList<>()).add(work);
    }
    return batches.values();
  }

  private enum Phase {
    RESTORE,
    /** Commands that restart. */
    RESTART,
    /** Restarts during which the other hosts must serve. */
    RESTART_ALONE,
    /** A release directory, from which a program serves until its restart. */
    REMOVE
  }

  private void runBatch(List<Restorations.Work> batch) {
    restorations.announce(batch);
    runCalls(batch, Phase.RESTORE);
    List<HostRun> restored =
        batch.stream().map(Restorations.Work::host).filter(host -> !host.isFailed()).toList();
    runCalls(batch, Phase.RESTART);
    batch.forEach(work -> runCalls(List.of(work), Phase.RESTART_ALONE));
    // Other services need their handlers although a command has failed.
    List<Runnable> failures =
        restored.stream().filter(HostRun::isFailed).map(HostRun::suspendFailure).toList();
    restorations.runHandlers(batch, plays, false);
    failures.forEach(Runnable::run);
    runCalls(
        batch.stream()
            .filter(work -> !keepsReleases.test(work.host().name(), newReleases(work)))
            .toList(),
        Phase.REMOVE);
  }

  private void runCalls(List<Restorations.Work> batch, Phase phase) {
    List<Restorations.Work> parts = new ArrayList<>();
    for (Restorations.Work work : batch) {
      List<String> releases = newReleases(work);
      parts.add(
          new Restorations.Work(
              work.host(),
              work.play(),
              work.calls().stream().filter(call -> phase(call.item(), releases) == phase).toList(),
              Map.of()));
    }
    restorations.runCalls(task, parts);
  }

  private static Phase phase(Restoration item, List<String> releases) {
    if (item instanceof FormerFile file
        && releases.stream().anyMatch(release -> (file.path() + "/").startsWith(release + "/"))) {
      return Phase.REMOVE;
    }
    if (item instanceof Restoration.OfThing(_, Thing thing)
        && thing.detail().equals(UndoScope.ALONE)) {
      return Phase.RESTART_ALONE;
    }
    return RepeatedCommand.of(item).isPresent() ? Phase.RESTART : Phase.RESTORE;
  }

  /** Returns the new directories into which the run has moved a link. */
  private static List<String> newReleases(Restorations.Work work) {
    List<String> targets = new ArrayList<>();
    List<String> directories = new ArrayList<>();
    for (RestoreCall call : work.calls()) {
      if (call.item() instanceof FormerFile file && file.after().isPresent()) {
        FileState after = file.after().get();
        if (file.before().mode() == 0 && after.isDirectory()) {
          directories.add(file.path());
        } else if ((file.before().mode() & FILE_TYPE) == LINK
            && (after.mode() & FILE_TYPE) == LINK) {
          String base =
              after.content().startsWith("/") ? "" : file.path().replaceFirst("[^/]*$", "");
          targets.add(base + after.content().replaceFirst("^\\./", "") + "/");
        }
      }
    }
    directories.removeIf(
        each -> targets.stream().noneMatch(target -> target.startsWith(each + "/")));
    return directories;
  }
}
