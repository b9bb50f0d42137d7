package dev.plumb.builtin.cluster.preflight;

import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What the hosts cannot reach: each other, their sources, or their own networks from containers.
 *
 * @param problems reasons not to begin
 * @param warnings the same in a cluster that exists, whose repair must stay possible; and without
 *     "strict", because a cluster can come up in spite of each of them
 */
record AccessChecks(PreflightFindings problems, PreflightFindings warnings) {

  /** Returns the probes of the next round of trials, or none after the last. */
  static Map<HostName, Probe<ObservedHost>> probes(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    PortChecks ports = new PortChecks(specs, found);
    SourceChecks sources = new SourceChecks(specs, found);
    int rounds = ports.rounds();
    Map<HostName, Probe<ObservedHost>> probes = new TreeMap<>();
    found.forEach((host, is) -> {
      if (is.trials().rounds() < rounds) {
        Probe<AccessResults> next = ports.probe(host, is.trials());
        if (is.trials().rounds() == 0) {
          next = next.and(sources.probe(host, is), AccessResults::withSources);
        }
        probes.put(host, next.map(is::with));
      }
    });
    return probes;
  }

  static AccessChecks of(Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    AccessChecks checks = new AccessChecks(new PreflightFindings(), new PreflightFindings());
    boolean exists =
        found.entrySet().stream()
            .anyMatch(one ->
                one.getValue().belongsToCluster(Objects.requireNonNull(specs.get(one.getKey()))));
    PreflightFindings doubts =
        !exists && specs.values().stream().anyMatch(PreflightSpec::strict)
            ? checks.problems
            : checks.warnings;
    RangeChecks.report(specs, found, exists, doubts, checks.warnings);
    new PortChecks(specs, found).report(doubts, checks.warnings);
    new SourceChecks(specs, found).report(doubts);
    return checks;
  }
}
