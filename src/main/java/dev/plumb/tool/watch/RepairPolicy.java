package dev.plumb.tool.watch;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.RunSnapshot;
import dev.plumb.restore.place.Places;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the tasks to repair. A task that drifts again and again has another writer, and each
 * repair may restart a service, so its repairs are suspended until a check finds it in sync.
 */
final class RepairPolicy {

  static final int MAX_ATTEMPTS = 3;

  /**
   * A task that is not repaired.
   *
   * @param outage empty if the reason is that it drifts again and again
   */
  record Suspension(TaskResult result, Optional<Outage> outage) {

    String describe() {
      return "Repair suspended: task \"%s\" (%s) on %s "
              .formatted(result.task(), result.place(), result.host())
          + outage
              .map(down ->
                  "keeps its drift, because a repair has left %s down on %s. Remove the cause, then run plumb apply."
                      .formatted(down.service(), down.host()))
              .orElse(
                  "has drift again after %d repairs. Find what changes it, then run plumb apply."
                      .formatted(MAX_ATTEMPTS));
    }
  }

  private final Duration window;
  private final Map<WatchedTask, List<Instant>> attempts = new HashMap<>();

  /** The tasks of a repair that has left a service down, which each further one might do too. */
  private final Map<WatchedTask, Outage> outages = new HashMap<>();

  /** With the result that led to the suspension. */
  private final Map<WatchedTask, TaskResult> suspended = new LinkedHashMap<>();

  /**
   * @param interval the time between checks
   */
  RepairPolicy(Duration interval) {
    this.window = Collections.max(List.of(Duration.ofDays(1), interval.multipliedBy(10)));
  }

  /** Returns the tasks to repair after a check, and updates the suspensions. */
  Set<WatchedTask> select(RunSnapshot check, Instant now, boolean prunes) {
    attempts.values().forEach(times -> times.removeIf(time -> time.plus(window).isBefore(now)));
    attempts.values().removeIf(List::isEmpty);
    resume(check);
    Set<WatchedTask> selected = new LinkedHashSet<>();
    for (TaskResult result : check.results()) {
      if (result.hasOnlyDrift()
          && !result.isHandler()
          && (!isOfExclusivePlace(result)
              || (prunes && result.task().equals(Leftover.REMOVABLE_TASK)))) {
        WatchedTask task = WatchedTask.of(result);
        if (attempts.getOrDefault(task, List.of()).size() >= MAX_ATTEMPTS
            || outages.containsKey(task)) {
          suspended.putIfAbsent(task, result);
        }
        if (!suspended.containsKey(task)) {
          selected.add(task);
        }
      }
    }
    return selected;
  }

  static boolean isOfExclusivePlace(TaskResult result) {
    return result.module().equals(Places.VARIABLE);
  }

  /** A check that ended early on a host is no evidence that its tasks are in sync. */
  private void resume(RunSnapshot check) {
    Set<WatchedTask> inSync = new HashSet<>(suspended.keySet());
    inSync.addAll(outages.keySet());
    inSync.removeIf(task -> !isFinished(task.host(), check.ended()));
    check.results().stream()
        .filter(result -> result.status() != Status.OK && result.status() != Status.SKIPPED)
        .map(WatchedTask::of)
        .forEach(inSync::remove);
    outages.keySet().removeAll(inSync);
    inSync.retainAll(suspended.keySet());
    suspended.keySet().removeAll(inSync);
    attempts.keySet().removeAll(inSync);
  }

  private static boolean isFinished(HostName host, Event.RunEnded ended) {
    HostSummary counts = ended.hosts().get(host);
    return (counts == null || !counts.isUnfinished())
        && !ended.stopped().contains(host)
        && !ended.notAttempted().contains(host);
  }

  /** Counts an attempt to repair a task, whether it succeeded or not. */
  void attempted(WatchedTask task, Instant now) {
    attempts.computeIfAbsent(task, _ -> new ArrayList<>()).add(now);
  }

  /** Suspends a task because its repair on another host has left a service down. */
  void hold(WatchedTask task, Outage outage) {
    outages.put(task, outage);
  }

  List<Suspension> suspended() {
    return suspended.entrySet().stream()
        .map(each ->
            new Suspension(each.getValue(), Optional.ofNullable(outages.get(each.getKey()))))
        .toList();
  }
}
