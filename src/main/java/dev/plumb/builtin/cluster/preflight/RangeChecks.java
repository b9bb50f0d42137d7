package dev.plumb.builtin.cluster.preflight;

import dev.plumb.builtin.cluster.preflight.HostNetwork.Link;
import dev.plumb.builtin.cluster.preflight.PreflightSpec.Range;
import dev.plumb.value.HostName;
import dev.plumb.value.IpNetwork;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds ranges of containers that overlap each other or the networks of the hosts. Only a range
 * with a host's own address cannot work; any other overlap hides a part of a network.
 */
final class RangeChecks {

  /** The size of a swarm's networks, of which the first is its ingress network. */
  private static final int SWARM_PREFIX = 24;

  private RangeChecks() {}

  static void report(
      Map<HostName, PreflightSpec> specs,
      Map<HostName, ObservedHost> found,
      boolean exists,
      PreflightFindings problems,
      PreflightFindings warnings) {
    // The module that creates a range rejects an invalid one.
    Map<Range, IpNetwork> ranges = new LinkedHashMap<>();
    new TreeMap<>(specs)
        .values().stream()
            .flatMap(spec -> spec.ranges().stream())
            // A swarm keeps the pool with which it was founded.
            .filter(range -> !(exists && range.swarmPool()))
            .forEach(range -> parse(range.cidr()).ifPresent(cidr -> ranges.put(range, cidr)));
    List<Map.Entry<Range, IpNetwork>> earlier = new ArrayList<>();
    ranges.forEach((range, cidr) -> {
      IpNetwork used =
          range.swarmPool()
              ? new IpNetwork(
                  cidr.network().address(), Math.max(cidr.prefix(), SWARM_PREFIX), cidr.bits())
              : cidr;
      for (Map.Entry<Range, IpNetwork> other : earlier) {
        if (overlap(other.getValue(), used)) {
          problems.add(
              "%s overlaps %s. Choose another range for one of them."
                  .formatted(
                      describe(other.getKey()),
                      range.swarmPool()
                          ? "the swarm's ingress network, the start of " + describe(range)
                          : describe(range)));
        }
      }
      earlier.add(Map.entry(range, used));
      List<HostName> inside =
          specs.entrySet().stream()
              .filter(one -> isInside(one.getValue().address(), cidr))
              .map(Map.Entry::getKey)
              .sorted()
              .toList();
      if (!inside.isEmpty() && !range.swarmPool()) {
        problems.add(
            ("%s contains the addresses of %s, so containers cannot reach these hosts and can"
                    + " get their addresses. Choose a range that the hosts do not use.")
                .formatted(describe(range), HostName.join(inside)));
      } else {
        new TreeMap<>(found).forEach((host, is) -> reportLinks(host, is, range, cidr, warnings));
      }
    });
  }

  private static void reportLinks(
      HostName host, ObservedHost is, Range range, IpNetwork cidr, PreflightFindings warnings) {
    for (Link link : is.network().links()) {
      if (!link.carriesContainers() && overlap(link.address(), cidr)) {
        warnings.add(
            host,
            ("%s overlaps the network %s of %s, so %s cannot reach the machines at the shared"
                    + " addresses. Choose another range%s.")
                .formatted(
                    describe(range),
                    link.address().network(),
                    link.name(),
                    range.swarmPool() ? "services with published ports" : "containers",
                    range.swarmPool() ? " before the swarm is founded" : ""));
      }
    }
  }

  private static boolean isInside(Optional<String> address, IpNetwork cidr) {
    return address.flatMap(RangeChecks::parse).filter(cidr::contains).isPresent();
  }

  private static String describe(Range range) {
    return range.name() + " (" + range.cidr() + ")";
  }

  private static boolean overlap(IpNetwork one, IpNetwork other) {
    return one.contains(other) || other.contains(one);
  }

  static Optional<IpNetwork> parse(String text) {
    try {
      return Optional.of(IpNetwork.of(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
