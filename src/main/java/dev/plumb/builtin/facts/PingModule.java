package dev.plumb.builtin.facts;

import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;

/** Checks that plumb can log in to the host and run a program. */
public final class PingModule implements ReadOnlyModule<PingModule.Spec, String> {

  record Spec(
      @Arg(doc = "The text to return as \"ping\".", example = "pong", defaultValue = "pong")
          String data) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "ping", Spec.class, "Checks that plumb can log in to the host and run a program.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE;
  }

  @Override
  public Probe<String> probe(Spec spec) {
    return Probe.output("uname", "-n");
  }

  @Override
  public Map<String, Value> result(Spec spec, String name, List<Exec> ran) {
    return Map.of("ping", Value.text(spec.data()));
  }
}
