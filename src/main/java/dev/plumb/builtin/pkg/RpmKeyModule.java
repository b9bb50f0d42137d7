package dev.plumb.builtin.pkg;

import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages the signing keys that rpm trusts. */
public final class RpmKeyModule implements TaskModule<RpmKeyModule.Spec, Boolean> {

  record Spec(
      @Arg(
              doc = "The key: its URL, a file on the host, or for state absent its id.",
              example = "https://example.com/RPM-GPG-KEY")
          String key,
      @Arg(doc = "Whether rpm trusts it.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(
              doc = "The fingerprints, of which the key must have one.",
              example = "EBC6 E12C 62B1 C734 026B 2122 A20E 5214 6B8D 79E6")
          List<String> fingerprint,
      @Arg(doc = "Whether to verify the certificate of the URL. Default: true.", example = "false")
          Optional<Boolean> validateCerts)
      implements StatesEffects {

    Command command(ShellScript script) {
      String allowed =
          fingerprint.stream()
              .map(digits -> digits.replace(" ", "").toUpperCase(Locale.ROOT))
              .collect(Collectors.joining(" "))
              .strip();
      Map<String, String> environment =
          new TreeMap<>(
              Map.of(
                  "RENEWS",
                  state == Presence.PRESENT ? "yes" : "",
                  "FINGERPRINTS",
                  allowed,
                  "INSECURE",
                  validateCerts.orElse(true) ? "" : "yes"));
      environment.values().removeIf(String::isEmpty);
      return script.command(key).withEnvironment(environment);
    }

    Spec {
      if (state == Presence.PRESENT && !key.contains("/")) {
        throw new IllegalArgumentException("must have a URL or a path as \"key\"");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the rpm key " + key);
    }
  }

  private static final ShellScript QUERY = ShellScript.of(RpmKeyModule.class, "rpm-key-query.sh");

  private static final ShellScript IMPORT = ShellScript.of(RpmKeyModule.class, "rpm-key-import.sh");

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
  public Footprint footprint(Spec spec, Boolean found) {
    return HostInputs.withSources(footprint(spec), Stream.of(spec.key()));
  }

  @Override
  public Probe<Boolean> probe(Spec spec) {
    return Probe.holds(spec.command(QUERY).withTimeout(Duration.ofMinutes(1)));
  }

  @Override
  public Plan<Boolean> plan(Spec spec, Boolean trusted) {
    return Plan.converge(
        "trusted",
        trusted,
        spec.state() == Presence.PRESENT,
        spec.state() == Presence.PRESENT
            ? new Step.Run(spec.command(IMPORT))
            : new Step.Run(spec.command(REMOVE)));
  }
}
