package dev.plumb.builtin.control;

import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.remote.Exec;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;

/** Accepts statistics, which only other programs around Ansible read. */
public final class SetStatsModule implements ControlModule<SetStatsModule.Spec> {

  record Spec(
      @Arg(doc = "The statistics and their values.", example = "{upgraded: 3}") Value.Entries data,
      @Arg(doc = "Whether the values belong to the host, not to the run.") boolean perHost,
      @Arg(
              doc = "Whether values are added to earlier ones instead of replacing them.",
              defaultValue = "true")
          boolean aggregate) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "set_stats",
        Spec.class,
        "Accepts statistics for Ansible compatibility: they are only in the registered variable, as"
            + " ansible_stats.");
  }

  @Override
  public Map<String, Value> result(Spec spec, NoState state, List<Exec> ran) {
    return Map.of(
        "ansible_stats",
        Value.map(
            Map.of(
                "data", spec.data(),
                "per_host", Value.bool(spec.perHost()),
                "aggregate", Value.bool(spec.aggregate()))));
  }
}
