package dev.plumb.report;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes files that the user names. A file is replaced as a whole, with its owner and file mode;
 * links are followed; devices and pipes are written to.
 */
public final class OutputFile {

  private static final int MAX_LINKS = 40;

  private OutputFile() {}

  /** Writes the content. */
  @FunctionalInterface
  public interface Writer {
    void write(OutputStream out) throws IOException;
  }

  /**
   * Writes a file.
   *
   * @param secret whether only the owner can read a new file
   */
  public static void write(Path file, boolean secret, Writer writer) throws IOException {
    Path target = file.toAbsolutePath();
    for (int i = 0; !isInPlace(target) && Files.isSymbolicLink(target); i++) {
      if (i == MAX_LINKS) {
        throw new FileSystemException(file.toString(), null, "Too many levels of symbolic links");
      }
      // Not normalized: behind a link to a directory, ".." leads elsewhere.
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    if (isInPlace(target)) {
      try (OutputStream out = open(target)) {
        writer.write(out);
      }
      return;
    }
    // In the same directory, because a rename is atomic only within a file system.
    Path unfinished =
        target.resolveSibling(
            "." + target.getFileName() + "." + ProcessHandle.current().pid() + ".unfinished");
    try {
      Files.deleteIfExists(unfinished);
      if (secret) {
        Files.createFile(
            unfinished,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      }
      try (OutputStream out = Files.newOutputStream(unfinished)) {
        writer.write(out);
      }
      if (secret) {
        // After a power failure the name could otherwise lead to an empty file.
        try (FileChannel written = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
          written.force(true);
        }
      }
      if (Files.exists(target)) {
        copyAccess(target, unfinished);
      }
      Files.move(
          unfinished, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /** Opens a file that is written while the run proceeds. */
  static OutputStream open(Path file) throws IOException {
    // Standard output may be a file that has text already.
    return isInPlace(file)
        ? Files.newOutputStream(file, StandardOpenOption.APPEND)
        : Files.newOutputStream(file);
  }

  /** Devices, pipes and the standard streams are not files that could be replaced. */
  private static boolean isInPlace(Path target) {
    return (target.startsWith("/dev") && !target.startsWith("/dev/shm"))
        || target.startsWith("/proc")
        || (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
            && !Files.isSymbolicLink(target)
            && !Files.isRegularFile(target));
  }

  private static void copyAccess(Path from, Path to) throws IOException {
    PosixFileAttributes old = Files.readAttributes(from, PosixFileAttributes.class);
    PosixFileAttributeView access = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    PosixFileAttributes now = access.readAttributes();
    if (!now.owner().equals(old.owner())) {
      access.setOwner(old.owner());
    }
    if (!now.group().equals(old.group())) {
      access.setGroup(old.group());
    }
    access.setPermissions(old.permissions());
  }
}
