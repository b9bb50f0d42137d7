package dev.plumb.builtin.cluster.preflight;

import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.ModuleInfo;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks that hosts are ready for their roles before anything is changed. */
public final class PreflightModule implements ClusterModule<PreflightSpec, ObservedHost> {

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
  public ClusterPlan<ObservedHost> plan(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    List<String> refusals = SystemChecks.of(specs, found).refusals().lines();
    List<String> all = new ArrayList<>(refusals);
    all.addAll(PreflightChecks.findProblems(specs, found));
    if (all.isEmpty()) {
      return new ClusterPlan.InSync<>();
    }
    Diagnostic reason =
        Diagnostic.error(
            "Hosts are not ready", "Nothing was changed. Fix these problems first:" + list(all));
    return refusals.isEmpty()
        ? new ClusterPlan.Blocked<>(reason, false)
        : new ClusterPlan.Refused<>(reason);
  }

  @Override
  public List<Diagnostic> warnings(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    List<String> warnings = SystemChecks.of(specs, found).warnings().lines();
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
  public int rounds(int hosts) {
    return 1;
  }
}
