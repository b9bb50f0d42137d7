package dev.plumb.tool.adopt;

import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Writes files under temporary names, and renames them only once all are complete. */
final class StagedFiles implements AutoCloseable {

  private record Staged(Path temporary, Path file, boolean isNew) {}

  private final List<Staged> staged = new ArrayList<>();

  /** The files and directories to remove after a failure. */
  private final List<Path> made = new ArrayList<>();

  void create(Path file, Bytes content, boolean isPrivate) throws IOException {
    write(temporary(file, true, isPrivate ? "rw-------" : "rw-rw-rw-"), content);
  }

  /** The file keeps its owner and mode. */
  void replace(Path file, Bytes content) throws IOException {
    Path next = temporary(file, false, "rw-------");
    Files.copy(file, next, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    write(next, content);
  }

  /**
   * @param mode before the umask
   */
  private Path temporary(Path file, boolean isNew, String mode) throws IOException {
    Path next =
        Files.createTempFile(
            directoryOf(file),
            ".adopt",
            "",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
    made.add(next);
    staged.add(new Staged(next, file, isNew));
    return next;
  }

  private Path directoryOf(Path path) throws IOException {
    Path directory = Objects.requireNonNull(path.getParent());
    if (!Files.exists(directory)) {
      directoryOf(directory);
      made.add(Files.createDirectory(directory));
    }
    return directory;
  }

  /** Some file systems report a full disk only when the data reaches it. */
  private static void write(Path file, Bytes content) throws IOException {
    Files.write(
        file, content.toArray(), StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.DSYNC);
  }

  /** Gives the files their names, in the order of their addition. */
  void commit() throws IOException {
    for (Staged each : staged) {
      if (each.isNew()) {
        made.add(Files.move(each.temporary(), each.file()));
      } else {
        Files.move(each.temporary(), each.file(), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    made.clear();
  }

  @Override
  public void close() throws IOException {
    for (Path path : made.reversed()) {
      Files.deleteIfExists(path);
    }
  }
}
