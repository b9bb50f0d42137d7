package dev.plumb.restore;

import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.time.Instant;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** When a file was last changed, by the clock of its host. A missing file has no time. */
public final class FileTimes {

  private FileTimes() {}

  public static Probe<Optional<Instant>> ofContent(RemotePath path) {
    return probe(path, FileAttributes::modified);
  }

  /** A new mode or owner leaves the time of the content as it is. */
  public static Probe<Optional<Instant>> ofStatus(RemotePath path) {
    return probe(path, FileAttributes::changed);
  }

  private static Probe<Optional<Instant>> probe(
      RemotePath path, ToLongFunction<FileAttributes> time) {
    return FileEntry.probeFollowingLinks(path.value())
        .map(entry ->
            entry instanceof FileEntry.Present found
                ? Optional.of(time.applyAsLong(found.attributes()))
                    .filter(seconds -> seconds >= 0 && seconds <= Instant.MAX.getEpochSecond())
                    .map(Instant::ofEpochSecond)
                : Optional.empty());
  }
}
