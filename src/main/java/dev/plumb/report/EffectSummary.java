package dev.plumb.report;

import dev.plumb.effect.HostEffect;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What an apply would interrupt, destroy and permit: the first thing that a reviewer reads. */
public final class EffectSummary implements EventSink {

  static final String HEADING = "An apply:";

  /** For each kind of effect. The results have all. */
  private static final int MAX_LINES = 20;

  private static final int MAX_NAMED_HOSTS = 5;

  private final RunRecord run = new RunRecord();

  @Override
  public void accept(Event event) {
    if (event instanceof Event.TaskEnded) {
      run.add(event);
    }
  }

  /** Returns a paragraph for the terminal, or nothing if there are no effects. */
  public List<String> paragraph() {
    List<String> lines = new ArrayList<>(of(run.results()).stream().map("    "::concat).toList());
    if (!lines.isEmpty()) {
      lines.addFirst(HEADING);
      lines.add("");
    }
    return lines;
  }

  /** Returns a predicate for each effect, with its hosts. The certain ones come first. */
  static List<String> of(List<TaskResult> results) {
    Map<HostEffect, Set<HostName>> certain = hosts(results, Set.of(Status.CHANGED));
    Map<HostEffect, Set<HostName>> possible = hosts(results, Set.of(Status.UNKNOWN, Status.OK));
    possible.forEach((effect, hosts) -> hosts.removeAll(certain.getOrDefault(effect, Set.of())));
    possible.values().removeIf(Set::isEmpty);
    List<String> lines = new ArrayList<>(lines(certain, true));
    lines.addAll(lines(possible, false));
    Map<String, Set<HostName>> unstated = new LinkedHashMap<>();
    for (TaskResult result : results) {
      if (ReviewOrder.soundsDisruptive(result)) {
        unstated.computeIfAbsent(result.label(), _ -> new TreeSet<>()).add(result.target());
      }
    }
    lines.addAll(
        limited(
            unstated.entrySet().stream()
                .map(task ->
                    "may restart, stop, remove or replace something on %s: %s"
                        .formatted(names(task.getValue()), task.getKey()))
                .toList(),
            "may restart, stop, remove or replace"));
    return lines;
  }

  private static Map<HostEffect, Set<HostName>> hosts(
      List<TaskResult> results, Set<Status> statuses) {
    Map<HostEffect, Set<HostName>> hosts = new LinkedHashMap<>();
    for (TaskResult result : results) {
      if (statuses.contains(result.status())) {
        for (HostEffect effect : ReviewOrder.effects(result)) {
          hosts.computeIfAbsent(effect, _ -> new TreeSet<>()).add(result.target());
        }
      }
    }
    return hosts;
  }

  private static List<String> lines(Map<HostEffect, Set<HostName>> effects, boolean areCertain) {
    Map<HostEffect.Kind, List<String>> byKind = new EnumMap<>(HostEffect.Kind.class);
    effects.forEach((effect, hosts) ->
        byKind
            .computeIfAbsent(effect.kind(), _ -> new ArrayList<>())
            .add(
                effect.describe(areCertain)
                    + (effect.object().isEmpty() ? " " : " on ")
                    + names(hosts)));
    List<String> lines = new ArrayList<>();
    byKind.forEach(
        (kind, all) -> lines.addAll(limited(all, areCertain ? kind + "s" : "may " + kind)));
    return lines;
  }

  private static List<String> limited(List<String> lines, String verb) {
    if (lines.size() <= MAX_LINES) {
      return lines;
    }
    List<String> first = new ArrayList<>(lines.subList(0, MAX_LINES - 1));
    first.add("%s %d more things".formatted(verb, lines.size() - first.size()));
    return first;
  }

  private static String names(Set<HostName> hosts) {
    String names =
        String.join(", ", hosts.stream().limit(MAX_NAMED_HOSTS).map(HostName::value).toList());
    return hosts.size() == 1
        ? names
        : "%d hosts (%s%s)"
            .formatted(hosts.size(), names, hosts.size() > MAX_NAMED_HOSTS ? " ..." : "");
  }
}
