package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.event.RunTrace;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sums up where the time of a run went, and what caused each round trip. Hosts work at the same
 * time, so each figure is from the host where it is largest. Thread-safe.
 */
public final class Profile implements RunTrace {

  private static final int MAX_TASKS = 15;
  private static final int MAX_CAUSES = 40;
  private static final int ADVICE_WIDTH = 90;

  private record Reason(RoundTrip.Cause cause, Optional<RoundTrip.Source> task, String detail) {}

  /** What was counted on one host. */
  private record Sum(int roundTrips, Duration time, Duration probes, Duration steps) {

    Sum plus(Sum other) {
      return new Sum(
          roundTrips + other.roundTrips,
          time.plus(other.time),
          probes.plus(other.probes),
          steps.plus(other.steps));
    }

    Duration commands() {
      return probes.plus(steps);
    }
  }

  private final Map<Place, String> names = new HashMap<>();
  private final Map<HostName, Sum> hosts = new HashMap<>();
  private final Map<Reason, Map<HostName, Sum>> reasons = new LinkedHashMap<>();
  private final Map<RoundTrip.Source, Map<HostName, Sum>> tasks = new LinkedHashMap<>();

  @Override
  public boolean needsText() {
    return false;
  }

  @Override
  public synchronized void ended(RoundTrip trip) {
    Sum total = new Sum(trip.count(), trip.time(), Duration.ZERO, Duration.ZERO);
    for (RoundTrip.Execution command : trip.commands()) {
      Sum own =
          command.isStep()
              ? new Sum(0, Duration.ZERO, Duration.ZERO, command.time())
              : new Sum(0, Duration.ZERO, command.time(), Duration.ZERO);
      total = total.plus(own);
      command.task().ifPresent(task -> add(tasks, task, trip.host(), own));
    }
    if (trip.count() == 0) {
      // The request that had these commands is counted.
      return;
    }
    hosts.merge(trip.host(), total, Sum::plus);
    Optional<RoundTrip.Source> task =
        trip.task().filter(_ -> trip.cause() != RoundTrip.Cause.FIRST_PROBES);
    add(reasons, new Reason(trip.cause(), task, trip.detail()), trip.host(), total);
  }

  /** Adds the rendered name of a task, whose probes may be sent before that is known. */
  public synchronized void addName(Place place, String name) {
    if (place.known()) {
      names.putIfAbsent(place, name);
    }
  }

  private RoundTrip.Source named(RoundTrip.Source task) {
    return new RoundTrip.Source(names.getOrDefault(task.place(), task.name()), task.place());
  }

  private static <K> void add(Map<K, Map<HostName, Sum>> sums, K key, HostName host, Sum sum) {
    sums.computeIfAbsent(key, _ -> new HashMap<>()).merge(host, sum, Sum::plus);
  }

  /**
   * Returns the profile.
   *
   * @param run the time of the whole run
   */
  public synchronized List<String> lines(Duration run) {
    List<String> lines = new ArrayList<>(List.of(""));
    if (hosts.isEmpty()) {
      lines.add("Profile: nothing was measured, because this process sent nothing to a host.");
      return lines;
    }
    addTotals(run, lines);
    addTasks(lines);
    addRoundTrips(lines);
    return lines;
  }

  private void addTotals(Duration run, List<String> lines) {
    Map.Entry<HostName, Sum> slowest =
        Collections.max(hosts.entrySet(), Comparator.comparing(each -> each.getValue().time()));
    Sum sum = slowest.getValue();
    lines.add(
        "Profile: the run took "
            + RoundTripText.seconds(run)
            + ". On "
            + (hosts.size() > 1 ? "the slowest host, " : "")
            + slowest.getKey()
            + ":");
    lines.add(column(sum.probes()) + "probes");
    lines.add(column(sum.steps()) + "steps");
    lines.add(
        column(sum.time().minus(sum.commands()))
            + "connection and network, "
            + roundTrips(sum.roundTrips()));
    lines.add(
        column(run.minus(sum.time()))
            + "control machine, pauses"
            + (hosts.size() > 1 ? ", waiting for other hosts" : ""));
  }

  private void addTasks(List<String> lines) {
    List<Map.Entry<RoundTrip.Source, Sum>> slowest =
        tasks.entrySet().stream()
            .map(task ->
                Map.entry(
                    task.getKey(),
                    Collections.max(task.getValue().values(), Comparator.comparing(Sum::commands))))
            .sorted(
                Comparator.comparing(
                        (Map.Entry<RoundTrip.Source, Sum> task) -> task.getValue().commands())
                    .reversed())
            .toList();
    if (slowest.isEmpty()) {
      return;
    }
    lines.addAll(
        List.of(
            "",
            "Tasks, by the time of their own commands:",
            "%10s  %10s  task".formatted("probes", "steps")));
    for (Map.Entry<RoundTrip.Source, Sum> task :
        slowest.subList(0, Math.min(MAX_TASKS, slowest.size()))) {
      lines.add(
          column(task.getValue().probes())
              + column(task.getValue().steps())
              + RoundTripText.task(named(task.getKey())));
    }
    if (slowest.size() > MAX_TASKS) {
      lines.add("  and " + (slowest.size() - MAX_TASKS) + " faster tasks");
    }
  }

  private void addRoundTrips(List<String> lines) {
    lines.addAll(List.of("", "Round trips, by their cause:"));
    Set<String> advised = new HashSet<>();
    for (Map.Entry<Reason, Map<HostName, Sum>> entry :
        reasons.entrySet().stream().limit(MAX_CAUSES).toList()) {
      Reason reason = entry.getKey();
      Sum most = Collections.max(entry.getValue().values(), Comparator.comparing(Sum::time));
      String where =
          entry.getValue().size() < hosts.size()
              ? ", on " + HostLabel.of(entry.getValue().keySet().stream().sorted().toList())
              : "";
      lines.add(
          column(most.time())
              + most.roundTrips()
              + " x "
              + RoundTripText.purpose(reason.cause(), reason.task().map(this::named))
              + where);
      RoundTripText.advice(reason.cause(), reason.detail())
          .filter(advised::add)
          .ifPresent(advice -> addWrapped(advice, lines));
    }
    if (reasons.size() > MAX_CAUSES) {
      lines.add(
          "  and " + (reasons.size() - MAX_CAUSES) + " later causes; -vv shows every round trip");
    }
  }

  private static void addWrapped(String advice, List<String> lines) {
    StringBuilder line = new StringBuilder();
    for (String word : advice.split(" ")) {
      if (line.length() + word.length() > ADVICE_WIDTH) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? " ".repeat(16) : " ").append(word);
    }
    lines.add(line.toString());
  }

  private static String roundTrips(int count) {
    return count + (count == 1 ? " round trip" : " round trips");
  }

  /** Requests of several users overlap, so a difference of times can be negative. */
  private static String column(Duration time) {
    return "%10s  ".formatted(RoundTripText.seconds(time.isNegative() ? Duration.ZERO : time));
  }
}
