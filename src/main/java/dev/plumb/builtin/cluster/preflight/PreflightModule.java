package dev.plumb.builtin.cluster.preflight;

import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.internal.BlockedByHosts;
import dev.plumb.module.internal.ProbesFurther;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that hosts are ready for their roles before anything is changed. */
public final class PreflightModule
    implements BlockedByHosts<PreflightSpec, ObservedHost>,
        ProbesFurther<PreflightSpec, ObservedHost> {

  @Override
  public ModuleInfo<PreflightSpec> info() {
    return ModuleInfo.of(
        "preflight",
        PreflightSpec.class,
        "Checks that hosts are ready for their roles, and fails with all problems of"
            + " all hosts. Changes nothing. An unsuitable system is a refusal (status 6).");
  }

  @Override
  public Probe<ObservedHost> probe(PreflightSpec spec) {
    return PreflightProbe.of(spec);
  }

  @Override
  public Map<HostName, Probe<ObservedHost>> furtherProbes(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    Map<HostName, Probe<ObservedHost>> clocks = HostClock.probes(specs, found);
    return clocks.isEmpty() ? AccessChecks.probes(specs, found) : clocks;
  }

  @Override
  public ClusterPlan<ObservedHost> plan(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    List<String> refusals = SystemChecks.of(specs, found).refusals().lines();
    List<String> all = new ArrayList<>(refusals);
    all.addAll(PreflightChecks.findProblems(specs, found));
    // An earlier play may open a port or set up a mirror.
    boolean fixable = all.isEmpty();
    all.addAll(AccessChecks.of(specs, found).problems().lines());
    if (all.isEmpty()) {
      return new ClusterPlan.InSync<>();
    }
    Diagnostic reason =
        Diagnostic.error(
            "Hosts are not ready", "Nothing was changed. Fix these problems first:" + list(all));
    return refusals.isEmpty()
        ? new ClusterPlan.Blocked<>(reason, fixable)
        : new ClusterPlan.Refused<>(reason);
  }

  @Override
  public List<Diagnostic> warnings(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    List<String> warnings = new ArrayList<>(SystemChecks.of(specs, found).warnings().lines());
    warnings.addAll(AccessChecks.of(specs, found).warnings().lines());
    return warnings.isEmpty()
        ? List.of()
        : List.of(
            Diagnostic.warning(
                "Cluster at risk",
                Place.NONE,
                "These findings do not stop the run:" + list(warnings)));
  }

  private static String list(List<String> lines) {
    return "\n    - " + String.join("\n    - ", lines);
  }

  @Override
  public SortedMap<HostName, Diagnostic> obstacles(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> states) {
    // A new cluster begins with all its hosts or not at all.
    if (states.entrySet().stream()
        .noneMatch(
            one -> one.getValue().runsAUnitOf(Objects.requireNonNull(specs.get(one.getKey()))))) {
      return new TreeMap<>();
    }
    return BlockedByHosts.among(
        PreflightChecks.findLocalProblems(specs, states),
        problems ->
            Optional.of(
                Diagnostic.error(
                    "Hosts are not ready",
                    "Nothing is changed on this host. Fix these problems first:"
                        + list(problems))));
  }

  @Override
  public int rounds(int hosts) {
    return 1;
  }
}
