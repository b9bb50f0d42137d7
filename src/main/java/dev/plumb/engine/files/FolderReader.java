package dev.plumb.engine.files;

import dev.plumb.remote.FileFingerprint;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileTree;
import dev.plumb.value.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a local directory and computes the digests of its files. */
final class FolderReader extends SimpleFileVisitor<Path> {

  /** Larger files are streamed, not kept in memory; a Dockerfile is never that long. */
  private static final long MAX_INLINE_SIZE = 64 * 1024;

  private final Path folder;
  private final IgnoreRules ignored;
  private final List<FileTree.Entry> entries = new ArrayList<>();

  private FolderReader(Path folder, IgnoreRules ignored) {
    this.folder = folder;
    this.ignored = ignored;
  }

  /**
   * Reads all files below a directory, except those that its ignore file excludes. Keeps the
   * contents of small files near the top, so that a module can read a Dockerfile.
   *
   * @param ignoreFile the name of the ignore file; empty for none
   */
  static FileTree read(Path folder, String ignoreFile) throws IOException {
    return read(folder, ignoreFile, Set.of());
  }

  /** Reads all files below a directory, and below directories that links in it lead to. */
  static FileTree readFollowingLinks(Path folder) throws IOException {
    return read(folder, "", Set.of(FileVisitOption.FOLLOW_LINKS));
  }

  private static FileTree read(Path folder, String ignoreFile, Set<FileVisitOption> options)
      throws IOException {
    Path rules = folder.resolve(ignoreFile);
    IgnoreRules ignored =
        !ignoreFile.isEmpty() && Files.isRegularFile(rules)
            ? IgnoreRules.parse(Files.readString(rules))
            : IgnoreRules.NONE;
    FolderReader reader = new FolderReader(folder, ignored);
    Files.walkFileTree(folder, options, Integer.MAX_VALUE, reader);
    reader.entries.sort(Comparator.comparing(FileTree.Entry::path));
    return new FileTree(folder.toString(), reader.entries);
  }

  @Override
  public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
    String name = name(path);
    if (name.isEmpty()) {
      return FileVisitResult.CONTINUE;
    }
    if (!ignored.excludes(name)) {
      entries.add(new FileTree.Entry.Folder(name));
    }
    return ignored.excludesAllBelow(name) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) throws IOException {
    String name = name(path);
    if (ignored.excludes(name)) {
      return FileVisitResult.CONTINUE;
    }
    if (attributes.isSymbolicLink()) {
      entries.add(new FileTree.Entry.Link(name, Files.readSymbolicLink(path).toString()));
    } else if (attributes.isRegularFile()) {
      boolean held =
          attributes.size() <= MAX_INLINE_SIZE && folder.relativize(path).getNameCount() <= 2;
      Content content =
          held ? new Content.Inline(Bytes.of(Files.readAllBytes(path))) : digest(path);
      entries.add(new FileTree.Entry.File(name, content, mode(path)));
    }
    return FileVisitResult.CONTINUE;
  }

  /** As in Ansible, a link to a directory that contains it stays a link. */
  @Override
  public FileVisitResult visitFileFailed(Path path, IOException problem) throws IOException {
    if (problem instanceof FileSystemLoopException) {
      entries.add(new FileTree.Entry.Link(name(path), Files.readSymbolicLink(path).toString()));
      return FileVisitResult.CONTINUE;
    }
    throw problem;
  }

  static FileMode mode(Path path) throws IOException {
    return new FileMode((int) Files.getAttribute(path, "unix:mode") & 07777);
  }

  private String name(Path path) {
    return folder.relativize(path).toString();
  }

  /** Computes a file's size and digest. */
  static Content.LocalFile digest(Path path) throws IOException {
    long expected = Files.size(path);
    MessageDigest digest = Sha256.digest(expected);
    Optional<MessageDigest> fast =
        expected < PlacementFunctions.LARGE
            ? Optional.empty()
            : Optional.of(new FileFingerprint(path));
    try (InputStream in = Files.newInputStream(path)) {
      byte[] buffer = new byte[Math.clamp(expected, 1, 64 * 1024)];
      long size = 0;
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        digest.update(buffer, 0, n);
        if (fast.isPresent()) {
          fast.get().update(buffer, 0, n);
        }
        size += n;
      }
      Sha256 sha256 = Sha256.of(digest);
      return new Content.LocalFile(
          path.toString(), size, sha256, fast.map(Sha256::of).orElse(sha256));
    }
  }
}
