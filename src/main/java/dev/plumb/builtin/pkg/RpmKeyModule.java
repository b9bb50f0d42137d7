package dev.plumb.builtin.pkg;

import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.time.Duration;

/** Manages the signing keys that rpm trusts. */
public final class RpmKeyModule implements TaskModule<RpmKeyModule.Spec, Boolean> {

  record Spec(
      @Arg(
              doc = "The key: its URL, a file on the host, or for state absent its id.",
              example = "https://example.com/RPM-GPG-KEY")
          String key,
      @Arg(doc = "Whether rpm trusts it.", example = "absent", defaultValue = "present")
          Presence state) {

    Spec {
      if (state == Presence.PRESENT && !key.contains("/")) {
        throw new IllegalArgumentException("must have a URL or a path as \"key\"");
      }
    }
  }

  private static final ShellScript QUERY = ShellScript.of(RpmKeyModule.class, "rpm-key-query.sh");

  private static final ShellScript REMOVE = ShellScript.of(RpmKeyModule.class, "rpm-key-remove.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("rpm_key", Spec.class, "Manages the signing keys that rpm trusts.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .manages(Resource.of("rpm key", spec.key()), spec.state())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<Boolean> probe(Spec spec) {
    return Probe.holds(QUERY.command(spec.key()).withTimeout(Duration.ofMinutes(1)));
  }

  @Override
  public Plan<Boolean> plan(Spec spec, Boolean trusted) {
    return Plan.converge(
        "trusted",
        trusted,
        spec.state() == Presence.PRESENT,
        spec.state() == Presence.PRESENT
            ? Step.run("rpm", "--import", spec.key())
            : new Step.Run(REMOVE.command(spec.key())));
  }
}
