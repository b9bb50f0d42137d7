package dev.plumb.host.files;

import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Sha256;
import java.util.Optional;

/**
 * A path where a file must be.
 *
 * @param entry the existing entry; for a link that is followed, its target
 * @param folder what is there of its folder
 * @param digest of what the file holds, when it is a file
 */
public record TargetFile(FileEntry entry, FileEntry folder, Optional<Sha256> digest) {

  /**
   * Reads a path.
   *
   * @param follow whether a link at the path is followed
   */
  public static Probe<TargetFile> probe(RemotePath path, boolean follow) {
    return probe(path, follow, 0);
  }

  /**
   * As {@link #probe(RemotePath, boolean)}.
   *
   * @param size the expected size of the file in bytes
   */
  public static Probe<TargetFile> probe(RemotePath path, boolean follow, long size) {
    return Probe.combine(
        entry(path, follow),
        FileEntry.probeFollowingLinks(path.parent().value()),
        digest(path, size),
        TargetFile::new);
  }

  /** As {@link #probe(RemotePath, boolean)}, for a caller that knows the directory around it. */
  public static Probe<TargetFile> probeIn(FileEntry folder, RemotePath path, boolean follow) {
    return entry(path, follow)
        .and(digest(path, 0), (entry, digest) -> new TargetFile(entry, folder, digest));
  }

  private static Probe<FileEntry> entry(RemotePath path, boolean follow) {
    return follow ? FileEntry.probeFollowingLinks(path.value()) : FileEntry.probe(path.value());
  }

  /** The digest of a file. Any number of these are one process on the host. */
  private static Probe<Optional<Sha256>> digest(RemotePath path, long size) {
    return DigestAlgorithm.SHA256.probe(path, size).map(digits -> digits.map(Sha256::new));
  }

  /** Returns the file for {@link Findings}. */
  public Findings.Entry finding() {
    return entry.finding(digest);
  }

  /** Returns the file with its directory, if that is missing and earlier tasks provide it. */
  public TargetFile withDirectory(RemotePath path, EarlierTasks earlier) {
    return new TargetFile(entry, folder.orProvidedDirectory(path.parent(), earlier), digest);
  }
}
