package dev.plumb.fleet.result;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Merges the events of units into those of one run. A unit has several attempts if its workers are
 * lost: each result is reported once, and a change counts for the attempt that made it. Used by one
 * thread.
 */
public final class MergedEvents {

  private final EventSink out;
  private final IntFunction<Optional<List<HostName>>> hosts;

  /** How often each play and task was begun in the merged run. */
  private final Map<Event, Integer> begun = new HashMap<>();

  private final Map<Integer, UnitResults> running = new HashMap<>();
  private final Map<Integer, Event.RunEnded> ended = new TreeMap<>();

  private final Map<Integer, List<Leftover>> leftovers = new HashMap<>();

  /** What is known of a unit until it ends. */
  private static final class UnitResults {

    /** How often each event happened in each attempt. */
    private final Map<List<Object>, Integer> counts = new HashMap<>();

    /** The reported results, by the task on its host and how often it ran there. */
    private final Map<List<Object>, Status> reported = new HashMap<>();

    /** The number of tasks that a lost worker changed and a later one found in sync. */
    private final Map<HostName, Integer> changedBefore = new HashMap<>();

    /** By attempt; only the one that ends the unit counts. */
    private final Map<Long, Event.Validated> validated = new HashMap<>();

    private int count(long attempt, Object event) {
      return counts.merge(List.of(attempt, event), 1, Integer::sum);
    }
  }

  /**
   * @param hosts returns the hosts of a unit's play if the unit has only a part of them
   */
  public MergedEvents(EventSink out, IntFunction<Optional<List<HostName>>> hosts) {
    this.out = out;
    this.hosts = hosts;
  }

  /**
   * @param attempt counted from 1
   */
  public void accept(int unit, long attempt, Event event) {
    if (ended.containsKey(unit)) {
      return;
    }
    UnitResults results = running.computeIfAbsent(unit, _ -> new UnitResults());
    switch (event) {
      case Event.PlayStarted play ->
          begin(
              new Event.PlayStarted(
                  play.play(), play.place(), hosts.apply(unit).orElse(play.hosts())),
              results,
              attempt);
      case Event.TaskStarted task -> begin(task, results, attempt);
      case Event.TaskEnded end -> {
        if (isNews(end, results, attempt)) {
          out.accept(end);
        }
      }
      case Event.Warned warning -> begin(warning, results, attempt);
      case Event.LeftoversFound found -> leftovers.put(unit, found.leftovers());
      case Event.Validated validated -> results.validated.put(attempt, validated);
      case Event.HostBusy _ -> out.accept(event);
      case Event.RunStarted _ -> {}
      case Event.RunEnded end -> {
        Optional.ofNullable(results.validated.get(attempt)).ifPresent(out::accept);
        running.remove(unit);
        ended.put(unit, withEarlierChanges(end, results.changedBefore));
      }
    }
  }

  /** Reports the leftovers of all units together. */
  public void end(boolean isApply) {
    if (!leftovers.isEmpty()) {
      out.accept(
          new Event.LeftoversFound(
              leftovers.values().stream()
                  .flatMap(List::stream)
                  .sorted(Comparator.comparing(Leftover::host))
                  .toList(),
              isApply));
    }
  }

  /** Each unit and attempt has all plays, tasks and their warnings; the first one is reported. */
  private void begin(Event event, UnitResults results, long attempt) {
    int count = results.count(attempt, event);
    if (count > begun.getOrDefault(event, 0)) {
      begun.put(event, count);
      out.accept(event);
    }
  }

  private static boolean isNews(Event.TaskEnded end, UnitResults results, long attempt) {
    TaskResult result = end.result();
    List<Object> task =
        List.of(result.host(), result.play(), result.place(), result.item(), end.isItem());
    List<Object> key = List.of(task, results.count(attempt, task));
    Status before = results.reported.get(key);
    if (before == Status.CHANGED && result.status() == Status.OK) {
      if (!end.isItem()) {
        results.changedBefore.merge(result.host(), 1, Integer::sum);
      }
      return false;
    }
    results.reported.put(key, result.status());
    return before != result.status();
  }

  private static Event.RunEnded withEarlierChanges(
      Event.RunEnded end, Map<HostName, Integer> changed) {
    TreeMap<HostName, HostSummary> all = new TreeMap<>(end.hosts());
    changed.forEach((host, more) ->
        all.computeIfPresent(
            host, (_, counts) -> counts.plus(new HostSummary(-more, more, 0, 0, 0, 0, false, 0))));
    return new Event.RunEnded(
            all, end.duration(), end.interrupted(), end.stopped(), end.notAttempted())
        .with(end.outages());
  }

  /** Returns how each unit ended that did, by its number. */
  public Map<Integer, Event.RunEnded> ended() {
    return ended;
  }
}
