package dev.plumb.engine.files;

import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.ConflictMarkers;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.remote.FileFingerprint;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileTree;
import dev.plumb.value.Sha256;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reads a local directory and computes the digests of its files. */
final class FolderReader extends SimpleFileVisitor<Path> {

  /** Larger files are streamed, not kept in memory; a Dockerfile is never that long. */
  private static final long MAX_INLINE_SIZE = 64 * 1024;

  private final Path folder;
  private final IgnoreRules ignored;
  private final List<Diagnostic> conflicts = Collections.synchronizedList(new ArrayList<>());
  private final List<FileTree.Entry> entries = new ArrayList<>();
  private final Map<Path, Long> sizes = new HashMap<>();
  private final Set<String> encrypted = ConcurrentHashMap.newKeySet();

  /**
   * What a directory contains.
   *
   * @param encrypted the paths of the entries that are encrypted files
   * @param conflicts the merges that git has left in its files
   */
  record Contents(FileTree tree, Set<String> encrypted, List<Diagnostic> conflicts) {}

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
  static Contents read(Path folder, String ignoreFile) throws IOException {
    return read(folder, ignoreFile, Set.of());
  }

  /** Reads all files below a directory, and below directories that links in it lead to. */
  static Contents readFollowingLinks(Path folder) throws IOException {
    return read(folder, "", Set.of(FileVisitOption.FOLLOW_LINKS));
  }

  private static Contents read(Path folder, String ignoreFile, Set<FileVisitOption> options)
      throws IOException {
    Path rules = folder.resolve(ignoreFile);
    IgnoreRules ignored =
        !ignoreFile.isEmpty() && Files.isRegularFile(rules)
            ? IgnoreRules.parse(InputFile.text(rules))
            : IgnoreRules.NONE;
    // The walk would take a link to the directory for its only entry.
    Path start = Files.isSymbolicLink(folder) ? folder.toRealPath() : folder;
    FolderReader reader = new FolderReader(start, ignored);
    Files.walkFileTree(start, options, Integer.MAX_VALUE, reader);
    try {
      reader.entries.addAll(
          reader.sizes.entrySet().parallelStream()
              .map(file -> reader.file(file.getKey(), file.getValue()))
              .toList());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    reader.entries.sort(Comparator.comparing(FileTree.Entry::path));
    return new Contents(
        new FileTree(folder.toString(), reader.entries), reader.encrypted, reader.conflicts);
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
      sizes.put(path, attributes.size());
    }
    return FileVisitResult.CONTINUE;
  }

  /** Reads a file that the walk has found. Several threads call it. */
  private FileTree.Entry file(Path path, long size) {
    Path name = folder.relativize(path);
    // Files.newInputStream needs much longer to open a file.
    try (PushbackInputStream in =
        new PushbackInputStream(new FileInputStream(path.toFile()), Ciphertext.BEGINNING)) {
      byte[] beginning = in.readNBytes(Ciphertext.BEGINNING);
      in.unread(beginning);
      if (Ciphertext.isVault(beginning) || Ciphertext.isGitCrypt(beginning)) {
        encrypted.add(name.toString());
      }
      ConflictMarkers markers = new ConflictMarkers();
      Content content;
      if (size <= MAX_INLINE_SIZE && (name.getNameCount() <= 2 || name.endsWith(".rsync-filter"))) {
        byte[] bytes = in.readAllBytes();
        markers.read(bytes, bytes.length);
        content = new Content.Inline(Bytes.of(bytes));
      } else {
        content = digest(path, size, in, markers);
      }
      conflicts.addAll(markers.found(path.toString()));
      return new FileTree.Entry.File(name.toString(), content, mode(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
  static Content.LocalFile digest(Path path, ConflictMarkers markers) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return digest(path, Files.size(path), in, markers);
    }
  }

  private static Content.LocalFile digest(
      Path path, long expected, InputStream in, ConflictMarkers markers) throws IOException {
    MessageDigest digest = Sha256.digest(expected);
    Optional<MessageDigest> fast =
        expected < PlacementFunctions.LARGE
            ? Optional.empty()
            : Optional.of(new FileFingerprint(path));
    byte[] buffer = new byte[Math.clamp(expected, 1, 64 * 1024)];
    long size = 0;
    for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
      digest.update(buffer, 0, n);
      markers.read(buffer, n);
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
