package dev.plumb.builtin.file;

import dev.plumb.host.files.Permissions;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileTree;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes many files of a directory with one step: writing each alone takes several processes. */
final class TreeUpload {

  private static final ShellScript UNPACK =
      ShellScript.of(TreeUpload.class, "tree-upload-unpack.sh");

  private static final ShellScript REPLACE =
      ShellScript.of(TreeUpload.class, "tree-upload-replace.sh");

  private final List<FileTree.Entry> entries = new ArrayList<>();

  /**
   * @param mode a file's mode; that of any new file if absent
   */
  void add(FileTree.Entry entry, Optional<FileMode> mode) {
    String path = "files/" + entry.path();
    entries.add(
        switch (entry) {
          case FileTree.Entry.Folder _ -> new FileTree.Entry.Folder(path);
          case FileTree.Entry.Link link -> new FileTree.Entry.Link(path, link.target());
          case FileTree.Entry.File file ->
              new FileTree.Entry.File(path, file.content(), mode.orElse(new FileMode(0600)));
        });
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /**
   * Returns the step that creates what was added.
   *
   * @param root the directory on the host, which exists by then
   * @param access what was asked for; without a mode, the host's umask decides
   */
  Step step(RemotePath root, Permissions access, Optional<FileMode> folderMode) {
    String owner =
        access.owner().map(Object::toString).orElse("")
            + access.group().map(group -> ":" + group).orElse("");
    return pipe(
        root,
        UNPACK.command(
            root.value(),
            owner,
            access.mode().isPresent() ? "" : "+r",
            folderMode.map(FileMode::toString).orElse("=rwx")));
  }

  /**
   * Returns the step that replaces the content of the files that were added with their modes.
   *
   * @param owner the numbers of their user and group
   */
  Step replacement(RemotePath root, String owner) {
    return pipe(root, REPLACE.command(root.value(), owner));
  }

  private Step pipe(RemotePath root, Command script) {
    List<FileTree.Entry> all = new ArrayList<>(entries);
    all.add(new FileTree.Entry.File("end", Content.utf8(""), new FileMode(0600)));
    return new Step.Pipe(
        script.withTimeout(Duration.ofMinutes(30)),
        new StreamSource.Archive(new FileTree(root.name(), all), true));
  }
}
