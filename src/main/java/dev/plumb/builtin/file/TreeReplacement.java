package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.value.FileTree;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of a directory that get only another content, and can travel in one stream. */
final class TreeReplacement {

  private record Files(TreeUpload upload, List<Integer> changes) {}

  private final FileEntry top;
  private final Map<String, Files> byOwner = new LinkedHashMap<>();

  TreeReplacement(FileEntry top) {
    this.top = top;
  }

  /**
   * Takes the only change of a file, if a rename from the top of the directory can make it.
   *
   * @param index of the change in the plan
   */
  void offer(int index, FileTree.Entry.File file, Change change, FileEntry found) {
    if (change.file().isPresent()
        && found instanceof FileEntry.Regular(FileAttributes old)
        && top instanceof FileEntry.Directory(FileAttributes directory)
        && old.device() == directory.device()
        && (old.mode().bits() & 07000) == 0) {
      Files files =
          byOwner.computeIfAbsent(
              old.uid() + ":" + old.gid(), _ -> new Files(new TreeUpload(), new ArrayList<>()));
      files.upload().add(file, Optional.of(old.mode()));
      files.changes().add(index);
    }
  }

  /** Replaces the steps of each owner's files by one, if they are more than a few. */
  void join(List<Change> changes, RemotePath root, int mostAlone) {
    byOwner.forEach((owner, files) -> {
      if (files.changes().size() > mostAlone) {
        for (int index : files.changes()) {
          Change change = changes.get(index);
          changes.set(
              index,
              change.as(
                  change.property(),
                  index == files.changes().getFirst()
                      ? List.of(files.upload().replacement(root, owner))
                      : List.of()));
        }
      }
    });
  }
}
