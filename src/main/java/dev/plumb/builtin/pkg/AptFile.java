package dev.plumb.builtin.pkg;

import dev.plumb.builtin.pkg.AptState.FileVersion;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.List;

/** Installs a package from a file on the host or from a URL. */
final class AptFile {

  // The name and the version are at the beginning of the file, and dpkg-deb reads no more of it.
  private static final String QUERY =
      """
      # version of
      case $1 in
        *://*) if command -v curl >/dev/null; then curl -fsL -- "$1"; else wget -qO- -- "$1"; fi ;;
        *) cat -- "$1" ;;
      esac | {
        f=$(dpkg-deb -f - Package Version) && [ "$f" ] || { echo "$1 is not a package" >&2; exit 2; }
        p=${f#Package: } v=${f##*Version: }
        p=${p%%[!a-z0-9.+-]*}
        i=$(dpkg-query --show --showformat='${db:Status-Abbrev} ${Version}' -- "$p" 2>/dev/null)
        case $i in
          ?i*) i=${i##* } ;;
          *) i= ;;
        esac
        if [ "$i" ] && dpkg --compare-versions "$i" ge "$v"; then c=current; else c=outdated; fi
        printf '%s\\n' "$p" "$v" "$i" "$c"
      }
      """;

  private AptFile() {}

  static Probe<AptState> probe(String file) {
    return Probe.of(
        Command.shell(QUERY, file).withTimeout(Duration.ofMinutes(2)),
        answer -> {
          List<String> lines = answer.out().lines().toList();
          return answer.succeeded() && lines.size() == 4
              ? Reading.of(
                  new FileVersion(
                      lines.get(0), lines.get(1), lines.get(2), lines.get(3).equals("current")))
              : Reading.unreadable("The package could not be read: " + answer.err().strip());
        });
  }

  static Plan<AptState> plan(AptSpec spec, FileVersion found) {
    return found.current()
        ? Plan.inSync()
        : Plan.of(
            List.of(
                Change.of(
                    found.name(),
                    found.installed().isEmpty() ? "absent" : found.installed(),
                    found.version(),
                    AptSteps.installFile(spec))),
            new FileVersion(found.name(), found.version(), found.version(), true));
  }
}
