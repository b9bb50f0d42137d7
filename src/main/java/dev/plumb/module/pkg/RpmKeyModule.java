package dev.plumb.module.pkg;

import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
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

  // rpm names a key after the last eight digits of its fingerprint.
  private static final String ID =
      """
      k=$1
      case $k in
        */*)
      """
          + Gpg.FUNCTIONS
          + """
          case $k in /*) cat -- "$k" ;; *) curl -fsSL -- "$k" ;; esac >"$d/key" || exit 2
          k=$(prints "$d/key" | head -n 1)
          [ "$k" ] || { echo "no key could be read from $1" >&2; exit 2; } ;;
      esac
      k=$(printf '%s' "$k" | tr A-F a-f | tail -c 8)
      """;

  private static final String QUERY =
      "# key of rpm\n"
          + ID
          + """
          a=$(rpm -qa 'gpg-pubkey*') || exit 2
          case $a in *"gpg-pubkey-$k-"*) exit 0 ;; *) exit 1 ;; esac
          """;

  private static final String REMOVE =
      "# remove key\n" + ID + "rpm --erase --allmatches \"gpg-pubkey-$k\"\n";

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("rpm_key", Spec.class, "Manages the signing keys that rpm trusts.");
  }

  @Override
  public Probe<Boolean> probe(Spec spec) {
    return Probe.holds(Command.shell(QUERY, spec.key()).withTimeout(Duration.ofMinutes(1)));
  }

  @Override
  public Plan<Boolean> plan(Spec spec, Boolean trusted) {
    return Plan.converge(
        "trusted",
        trusted,
        spec.state() == Presence.PRESENT,
        spec.state() == Presence.PRESENT
            ? Step.run("rpm", "--import", spec.key())
            : new Step.Run(Command.shell(REMOVE, spec.key())));
  }
}
