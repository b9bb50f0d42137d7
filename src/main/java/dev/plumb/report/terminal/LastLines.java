package dev.plumb.report.terminal;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.event.Outage;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The end of a run that has failed: what is down, what was taken back, and one command. */
final class LastLines {

  private static final int MAX_LINES = 5;
  private static final int MAX_NAMED = 3;
  private static final int MAX_WIDTH = 160;

  private LastLines() {}

  static List<String> of(Event.RunEnded ended) {
    List<String> lines = new ArrayList<>();
    if (!ended.stopped().isEmpty()) {
      lines.add("Stopped because other hosts failed: " + HostLabel.of(ended.stopped()));
    }
    if (!ended.notAttempted().isEmpty()) {
      lines.add("Not attempted because other hosts failed: " + HostLabel.of(ended.notAttempted()));
    }
    lines.addAll(undone(ended.undone()));
    int answered = ended.health().values().stream().mapToInt(HealthAfterUndo::answered).sum();
    if (answered > 0) {
      int passed = ended.health().values().stream().mapToInt(HealthAfterUndo::passed).sum();
      lines.add("Health checks after the undo: %d of %d passed.".formatted(passed, answered));
    }
    List<NotUndone> kept =
        ended.notUndone().stream()
            .filter(each -> each.run().equals(ended.notUndone().getFirst().run()))
            .toList();
    if (!kept.isEmpty()) {
      lines.add(
          "%s %s changes, because %s."
              .formatted(
                  HostLabel.of(kept.stream().map(NotUndone::host).toList()),
                  kept.size() == 1 ? "keeps" : "keep",
                  shortened(kept.getFirst().reason())));
    }
    // Without a command, two lines about the retry file follow.
    int room = MAX_LINES - (kept.isEmpty() ? 2 : 1);
    lines.addAll(outages(ended.outages(), room - lines.size(), !kept.isEmpty()));
    while (lines.size() > room) {
      String first = lines.removeFirst();
      lines.set(0, first + (first.endsWith(".") ? " " : ". ") + lines.getFirst());
    }
    if (!kept.isEmpty()) {
      lines.add(NotUndone.advice(kept));
    }
    return lines;
  }

  private static List<String> undone(SortedMap<HostName, List<String>> undone) {
    List<String> lines = new ArrayList<>();
    Map<Boolean, List<HostName>> byCompleteness =
        undone.keySet().stream()
            .collect(Collectors.groupingBy(host -> undone.getOrDefault(host, List.of()).isEmpty()));
    Optional.ofNullable(byCompleteness.get(true))
        .ifPresent(hosts -> lines.add(subject(hosts) + " undone."));
    Optional.ofNullable(byCompleteness.get(false))
        .ifPresent(hosts ->
            lines.add(
                subject(hosts)
                    + " partly undone. What remains: "
                    + some(undone.values().stream().flatMap(List::stream), "; ")));
    return lines;
  }

  private static String subject(List<HostName> hosts) {
    return HostLabel.of(hosts) + (hosts.size() == 1 ? " is" : " are");
  }

  private static List<String> outages(List<Outage> all, int room, boolean hasCommand) {
    if (all.size() <= Math.max(room, 1)) {
      return all.stream()
          .map(each ->
              hasCommand && each.state() == Outage.State.DOWN && !each.command().isEmpty()
                  ? "%s on %s %s.".formatted(each.service(), each.host(), each.trouble())
                  : each.describe())
          .toList();
    }
    List<String> lines = new ArrayList<>();
    add(lines, "Down: ", all.stream().filter(each -> each.isDown() && !each.isRejection()));
    add(
        lines,
        "Reload rejected: ",
        all.stream().filter(each -> each.isDown() && each.isRejection()));
    add(lines, "Working again: ", all.stream().filter(each -> each.state() == Outage.State.BACK));
    add(
        lines,
        "Stopped as before: ",
        all.stream().filter(each -> each.state() == Outage.State.WITHDRAWN));
    return lines.size() <= room ? lines : List.of(String.join(" ", lines));
  }

  private static void add(List<String> lines, String label, Stream<Outage> outages) {
    Map<String, List<HostName>> hosts =
        outages.collect(
            Collectors.groupingBy(
                Outage::service,
                LinkedHashMap::new,
                Collectors.mapping(Outage::host, Collectors.toList())));
    if (!hosts.isEmpty()) {
      lines.add(
          label
              + some(
                  hosts.entrySet().stream()
                      .map(each -> each.getKey() + " on " + HostLabel.of(each.getValue())),
                  "; ")
              + ".");
    }
  }

  /** The messages above name all of them. */
  private static String some(Stream<String> texts, String separator) {
    List<String> all = texts.distinct().toList();
    return shortened(all.stream().limit(MAX_NAMED).collect(Collectors.joining(separator)))
        + (all.size() > MAX_NAMED ? separator + "and " + (all.size() - MAX_NAMED) + " more" : "");
  }

  private static String shortened(String text) {
    return text.length() > MAX_WIDTH ? text.substring(0, MAX_WIDTH) + "..." : text;
  }
}
