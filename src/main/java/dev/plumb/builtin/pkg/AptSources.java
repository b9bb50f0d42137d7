package dev.plumb.builtin.pkg;

import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files that list apt's repositories, and others that a task needs, by path. */
final class AptSources {

  private static final String QUERY =
      """
      # apt sources
      ls /etc/apt/sources.list.d >/dev/null || exit
      for f in /etc/apt/sources.list /etc/apt/sources.list.d/*.list "$@"; do
        [ -e "$f" ] || continue
        printf '%s\\0' "$f"
        cat -- "$f" || exit
        printf '\\0'
      done
      """;

  private static final String READABLE =
      """
      # all apt sources
      for f in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
        [ -f "$f" ] && [ -r "$f" ] || continue
        printf '%s\\0' "$f"
        cat -- "$f"
        printf '\\0'
      done
      """;

  private AptSources() {}

  static Probe<Map<RemotePath, String>> probe(Stream<RemotePath> others) {
    return Probe.of(
        Command.shell(QUERY, others.map(RemotePath::value).toArray(String[]::new)),
        AptSources::parse);
  }

  /** Reads the files of both formats that it can, because they only lead to a warning. */
  static Probe<Map<RemotePath, String>> readable() {
    return Probe.of(Command.shell(READABLE), AptSources::parse);
  }

  static Reading<Map<RemotePath, String>> parse(Exec.Exited answer) {
    if (!answer.succeeded()) {
      return Reading.unreadable("apt's repositories could not be read: " + answer.err().strip());
    }
    Map<RemotePath, String> files = new TreeMap<>();
    String[] parts = answer.out().split("\0", -1);
    for (int i = 0; i + 1 < parts.length; i += 2) {
      files.put(RemotePath.of(parts[i]), parts[i + 1]);
    }
    return Reading.of(files);
  }

  /**
   * Returns the footprint that a task for packages begins with.
   *
   * @param readsSources whether another source can give it something to do
   */
  static Footprint footprint(boolean readsSources) {
    return readsSources
        ? Footprint.NONE
            .reads(RemotePath.of("/etc/apt/sources.list"))
            .with(
                PathUse.of(PathUse.Access.NEEDS, RemotePath.of("/etc/apt/sources.list.d"))
                    .withTree(true))
        : Footprint.NONE;
  }
}
