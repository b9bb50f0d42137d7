package dev.plumb.builtin.cluster.preflight;

import dev.plumb.builtin.cluster.preflight.ObservedHost.PortHolder;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Hosts of which nothing is known about their network and sources. */
final class Observed {

  private Observed() {}

  static ObservedHost host(
      String hostname,
      long clock,
      Set<String> addresses,
      List<PortHolder> ports,
      Map<String, String> packages,
      Set<String> missingKernelFeatures,
      Map<String, Long> freeMebibytes,
      Map<String, String> unreachable,
      HostSystem system) {
    return new ObservedHost(
        hostname,
        new HostClock(clock, false),
        addresses,
        ports,
        packages,
        missingKernelFeatures,
        freeMebibytes,
        unreachable,
        system,
        new HostNetwork(List.of(), Set.of(), List.of()),
        Set.of(),
        false,
        AccessResults.NONE);
  }
}
