package dev.plumb.builtin.cluster.preflight;

import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The time of a host, in seconds.
 *
 * @param isConfirmed whether it is from a request that asked for nothing else
 */
record HostClock(long seconds, boolean isConfirmed) {

  static Reading<HostClock> read(String text, boolean isConfirmed) {
    return text.matches("\\d{1,18}")
        ? Reading.of(new HostClock(Long.parseLong(text), isConfirmed))
        : Reading.unreadable("The host printed an invalid time: " + text);
  }

  /**
   * The first probe of a busy host can begin much later than the others, so all are asked again.
   */
  static Map<HostName, Probe<ObservedHost>> probes(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    Map<HostName, Probe<ObservedHost>> probes = new TreeMap<>();
    if (problem(specs, found).isPresent()
        && found.values().stream().noneMatch(host -> host.clock().isConfirmed())) {
      found.forEach((name, host) ->
          probes.put(
              name,
              Probe.output("date", "+%s")
                  .flatMap(text -> read(text.strip(), true))
                  .map(host::with)));
    }
    return probes;
  }

  static Optional<String> problem(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Comparator<Map.Entry<HostName, ObservedHost>> byClock =
        Comparator.comparingLong(entry -> entry.getValue().clock().seconds());
    Map.Entry<HostName, ObservedHost> behind = found.entrySet().stream().min(byClock).orElseThrow();
    Map.Entry<HostName, ObservedHost> ahead = found.entrySet().stream().max(byClock).orElseThrow();
    long apart = ahead.getValue().clock().seconds() - behind.getValue().clock().seconds();
    long most =
        specs.values().stream().mapToLong(spec -> spec.clocksWithin().toSeconds()).min().orElse(0);
    return apart <= most
        ? Optional.empty()
        : Optional.of(
            "The clock of %s is %d s ahead of that of %s; the limit is %d s. Logs, certificates and timeouts need synchronized clocks: run a time client such as chrony on the hosts."
                .formatted(ahead.getKey(), apart, behind.getKey(), most));
  }
}
