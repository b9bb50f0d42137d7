package dev.plumb.builtin.pkg;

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

  // Sets "$found" to the names that rpm has for the key: the last eight digits of its fingerprint
  // or, since rpm 6, all of them. The id of a key of version 6 is the start of its fingerprint.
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
      k=$(printf '%s' "${k#0[xX]}" | tr -d ' ' | tr A-F a-f)
      a=$(rpm -qa 'gpg-pubkey*') || exit 2
      found=
      for p in $a; do
        v=${p#gpg-pubkey-}
        v=${v%%-*}
        case ${#v}:${#k} in
          *:[0-7]) continue ;;
          8:*) case $k in *"$v") ;; *) continue ;; esac ;;
          64:*) case $v in "$k"*) ;; *) continue ;; esac ;;
          *) case $v in *"$k") ;; *) continue ;; esac ;;
        esac
        case " $found " in *" $v "*) ;; *) found="$found $v" ;; esac
      done
      """;

  private static final String QUERY = "# key of rpm\n" + ID + "[ \"$found\" ]\n";

  private static final String REMOVE =
      "# remove key\n"
          + ID
          + """
          for v in $found; do
            if [ ${#v} = 8 ]; then rpm --erase --allmatches "gpg-pubkey-$v"; else rpmkeys --delete "$v"; fi || exit
          done
          """;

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
