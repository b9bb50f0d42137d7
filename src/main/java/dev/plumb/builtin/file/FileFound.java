package dev.plumb.builtin.file;

import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TreeEntry;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.value.FoundFile;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What module {@code file} finds.
 *
 * @param entry at the path; of a link, what it leads to when links are followed
 * @param above the folders on the way there, outermost first; empty when nothing is to be made
 * @param source the target that a link must have
 * @param below everything in the directory, when that was asked for
 * @param isOccupied whether a directory with files is in the place of a forced link
 * @param unsetTimes the desired times that the entry does not have
 * @param inside for a hard link: what a directory at the path has under the name of the target
 */
record FileFound(
    FileEntry entry,
    List<FileEntry> above,
    Optional<FileEntry> source,
    List<TreeEntry> below,
    boolean isOccupied,
    List<FileTime.Fixed> unsetTimes,
    Optional<FileEntry> inside)
    implements FoundFile {

  @Override
  public Optional<Object> fileIdentity() {
    return entry.identity();
  }

  private static final String IS_OCCUPIED =
      "# has files\n[ -d \"$1\" ] && [ ! -L \"$1\" ] && files=$(ls -A -- \"$1\") && [ \"$files\" ]";

  FileFound(
      FileEntry entry, List<FileEntry> above, Optional<FileEntry> source, List<TreeEntry> below) {
    this(entry, above, source, below, false, List.of(), Optional.empty());
  }

  FileFound {
    above = List.copyOf(above);
    below = List.copyOf(below);
  }

  static Probe<FileFound> probe(FileSpec spec) {
    FileSpec.State state = spec.state().orElse(null);
    boolean itself =
        state == FileSpec.State.LINK || state == FileSpec.State.ABSENT || !spec.follow();
    String path = spec.path().value();
    Probe<FileEntry> entry = itself ? FileEntry.probe(path) : FileEntry.probeFollowingLinks(path);
    List<Probe<FileEntry>> above = new ArrayList<>();
    if (state == FileSpec.State.DIRECTORY) {
      ancestors(spec.path())
          .forEach(folder -> above.add(FileEntry.probeFollowingLinks(folder.value())));
    } else if (state == FileSpec.State.LINK
        || state == FileSpec.State.HARD
        || state == FileSpec.State.TOUCH) {
      above.add(FileEntry.probeFollowingLinks(spec.path().parent().value()));
    }
    Probe<Optional<FileEntry>> source =
        spec.src().isPresent() || state == FileSpec.State.LINK
            ? FileEntry.probeFollowingLinks(spec.linkTarget()).map(Optional::of)
            : Probe.constant(Optional.empty());
    Probe<List<TreeEntry>> below =
        spec.recurse() ? TreeEntry.probe(spec.path()) : Probe.constant(List.of());
    Probe<Boolean> occupied =
        spec.force() && spec.src().isPresent()
            ? Probe.holds(Command.shell(IS_OCCUPIED, path))
            : Probe.constant(false);
    return Probe.combine(
            entry,
            Probe.all(above),
            source,
            below,
            occupied,
            (at, parents, target, tree, full) ->
                new FileFound(at, parents, target, tree, full, List.of(), Optional.empty()))
        .and(
            state == FileSpec.State.HARD && spec.src().isPresent()
                ? FileEntry.probe(spec.inDirectory().path().value()).map(Optional::of)
                : Probe.constant(Optional.<FileEntry>empty()),
            FileFound::withInside)
        .and(
            Probe.all(spec.fixedTimes().stream().map(FileTime.Fixed::probeSeconds).toList()),
            (found, seconds) -> found.withTimes(spec.fixedTimes(), seconds));
  }

  private FileFound withTimes(List<FileTime.Fixed> times, List<Long> seconds) {
    List<FileTime.Fixed> unset = new ArrayList<>(times);
    unset.removeIf(time -> time.isSet(entry, seconds.get(times.indexOf(time))));
    return new FileFound(entry, above, source, below, isOccupied, unset, inside);
  }

  FileFound withoutBelow() {
    return new FileFound(entry, above, source, List.of(), isOccupied, unsetTimes, inside);
  }

  FileFound withInside(Optional<FileEntry> changed) {
    return new FileFound(entry, above, source, below, isOccupied, unsetTimes, changed);
  }

  /** The folders above a path, outermost first, without the root. */
  static List<RemotePath> ancestors(RemotePath path) {
    List<RemotePath> folders = new ArrayList<>();
    for (RemotePath at = path.parent(); !at.value().equals("/"); at = at.parent()) {
      folders.addFirst(at);
    }
    return folders;
  }

  FileFound withSource(FileEntry changed) {
    return new FileFound(entry, above, Optional.of(changed), below);
  }

  FileFound with(FileEntry made) {
    return new FileFound(made, above, source, below);
  }
}
