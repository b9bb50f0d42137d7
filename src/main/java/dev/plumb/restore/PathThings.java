package dev.plumb.restore;

import dev.plumb.change.Plan;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TargetFile;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Findings;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Sha256;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Files, links and directories as prune sees them. The detail of such a thing is its permissions.
 */
public final class PathThings {
  public static final String DIRECTORY = "directory";
  private static final String FILE = "file ";

  private PathThings() {}

  public static Thing of(RemotePath path, Findings.Entry entry) {
    return of(path, Optional.of(entry));
  }

  public static Thing of(RemotePath path, TextFile text) {
    return of(
        path,
        text instanceof TextFile.Missing
            ? Findings.Entry.MISSING
            : new Findings.Entry(Findings.Type.FILE, "", text));
  }

  public static Thing of(RemotePath path, Content content) {
    return of(path, new Findings.Entry(Findings.Type.FILE, "", Optional.of(content.sha256())));
  }

  static Thing of(RemotePath path, Optional<Findings.Entry> entry) {
    return new Thing(
        "",
        Thing.PATH,
        path.value(),
        path.value(),
        List.of(),
        entry.map(PathThings::value).orElse(Thing.UNKNOWN),
        entry.map(found -> found.permissions().toString()).orElse(""));
  }

  private static String value(Findings.Entry entry) {
    return switch (entry.type()) {
      case MISSING -> Thing.ABSENT;
      case DIRECTORY -> DIRECTORY;
      case LINK -> "link " + entry.content();
      case OTHER -> Thing.UNKNOWN;
      case FILE ->
          switch (entry.content()) {
            case TextFile.Present(Bytes bytes) -> FILE + bytes.sha256().hex();
            case Optional<?> known when known.orElse(null) instanceof Sha256 digest ->
                FILE + digest.hex();
            default -> Thing.UNKNOWN;
          };
    };
  }

  /** Returns file, link or directory. */
  public static String type(Thing path) {
    return path.value().equals(Thing.UNKNOWN) ? Thing.PATH : path.value().split(" ", 2)[0];
  }

  static Probe<Restorer.Found> remove(Thing left) {
    RemotePath path = RemotePath.of(left.file());
    return TargetFile.probe(path, false)
        .map(file -> {
          Thing now = of(path, file.finding());
          Step step =
              FormerFile.step(
                  path.value(),
                  "remove",
                  Map.of(
                      "FOUND",
                      now.value().startsWith(FILE) ? now.value().substring(FILE.length()) : ""));
          return new Restorer.Found(
              now,
              Plan.converge("state", file.entry().describe(), ChangeWords.ABSENT, step),
              FormerFile.scope(path));
        });
  }

  /** ls only reports errors: that of BusyBox replaces characters outside ASCII. */
  private static final String LIST =
      """
      # list
      [ ! -L "$1" ] && [ -d "$1" ] || exit 0
      cd -- "$1" && ls -A >/dev/null || exit
      for name in .[!.]* ..?* *; do
        if [ -e "$name" ] || [ -L "$name" ]; then printf '%s\\n' "$name"; fi
      done
      """;

  /** Returns the names in a directory; none if the path is something else. */
  public static Probe<List<String>> children(String path) {
    return Probe.of(
        Command.shell(LIST, path),
        ls ->
            ls.succeeded()
                ? Reading.of(ls.stdout().text().lines().toList())
                : Reading.unreadable(ls.err().strip()));
  }

  /** Returns the device and inode of a path; empty if it is missing or out of reach. */
  public static Probe<Optional<List<Long>>> identity(String path, boolean follow) {
    Probe<FileEntry> entry = follow ? FileEntry.probeFollowingLinks(path) : FileEntry.probe(path);
    return new Probe<>(
        entry.questions(),
        answers ->
            answers.getFirst() instanceof Exec.Exited stat && !stat.succeeded()
                ? Reading.of(Optional.empty())
                : entry
                    .read(answers)
                    .map(found ->
                        found instanceof FileEntry.Present present
                            ? Optional.of(
                                List.of(
                                    present.attributes().device(), present.attributes().inode()))
                            : Optional.empty()));
  }

  /** Returns the path that a link leads to; empty for other things. */
  public static Optional<String> target(Thing link) {
    return link.isPath() && link.value().startsWith("link ")
        ? Optional.of(target(link.file(), link.value().substring("link ".length())))
        : Optional.empty();
  }

  /** Returns the absolute path of a link's target. */
  public static String target(String link, String written) {
    return Path.of(link).resolveSibling(written).normalize().toString();
  }

  /** Returns the identity of the thing at a path. */
  public static String id(String path) {
    return of(RemotePath.of(path), Findings.Entry.MISSING).id();
  }
}
