package dev.plumb.fleet.result;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Outage;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Adds up what the units of a run did on each host. Used by one thread. */
public final class RunTotals {

  private static final HostSummary NOTHING = new HostSummary(0, 0, 0, 0, 0, 0, false, 0);
  private static final HostSummary FAILED = new HostSummary(0, 0, 0, 0, 1, 0, false, 0);
  private static final HostSummary UNREACHABLE = new HostSummary(0, 0, 0, 0, 0, 0, true, 0);

  private final List<List<HostName>> plays;
  private final SortedMap<HostName, HostSummary> hosts = new TreeMap<>();
  private final Set<HostName> stopped = new TreeSet<>();
  private final Set<HostName> notAttempted = new TreeSet<>();
  private final List<Outage> outages = new ArrayList<>();
  private boolean interrupted;

  /**
   * @param plays the hosts of each play
   */
  public RunTotals(List<List<HostName>> plays) {
    this.plays = plays;
    plays.forEach(play -> play.forEach(host -> hosts.put(host, NOTHING)));
  }

  /**
   * Adds a unit.
   *
   * @param end empty if no worker finished it; without hosts if a worker reported that it cannot
   *     run it
   * @param cancelled whether the user is the reason for missing results
   */
  public void add(List<HostName> unit, Optional<Event.RunEnded> end, boolean cancelled) {
    HostSummary missing = cancelled ? NOTHING : end.isPresent() ? FAILED : UNREACHABLE;
    Map<HostName, HostSummary> all = new HashMap<>();
    unit.forEach(host -> all.put(host, missing));
    if (end.isPresent()) {
      // It may have more hosts: add_host adds them.
      all.putAll(end.get().hosts());
      stopped.addAll(end.get().stopped());
      notAttempted.addAll(end.get().notAttempted());
      outages.addAll(end.get().outages());
      interrupted |= end.get().interrupted();
    }
    all.forEach((host, counts) -> hosts.merge(host, counts, HostSummary::plus));
  }

  /** Returns whether a host takes part in later plays. */
  public boolean isActive(HostName host) {
    return !counts(host).isUnfinished();
  }

  private HostSummary counts(HostName host) {
    return hosts.getOrDefault(host, NOTHING);
  }

  public boolean hasFailedHost(int play) {
    return !plays.get(play).stream().allMatch(this::isActive);
  }

  /**
   * Ends the run if a play failed as a whole, as the engine does; returns whether it has ended.
   *
   * @param hadFailedHost the result of {@link #hasFailedHost} before the play
   */
  public boolean stopAfter(int play, boolean hadFailedHost) {
    boolean failed =
        !hadFailedHost
            && plays.get(play).stream().noneMatch(this::isActive)
            && plays.get(play).stream()
                .map(this::counts)
                .anyMatch(each -> !each.unreachable() && !each.locked());
    if (!failed && notAttempted.isEmpty()) {
      return false;
    }
    plays.stream()
        .skip(play + 1L)
        .flatMap(List::stream)
        .filter(this::isActive)
        .forEach(notAttempted::add);
    return true;
  }

  /** Returns the last event of the run. */
  public Event.RunEnded end(Duration duration, boolean cancelled) {
    return new Event.RunEnded(
            hosts,
            duration,
            interrupted || cancelled,
            List.copyOf(stopped),
            List.copyOf(notAttempted))
        .with(outages);
  }
}
