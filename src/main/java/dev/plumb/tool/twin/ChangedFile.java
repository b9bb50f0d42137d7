package dev.plumb.tool.twin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file of the working tree that differs from the base.
 *
 * @param name its path in the repository
 * @param path its {@link #real} path
 * @param former a copy of it as the base has it; empty if it is new
 */
public record ChangedFile(String name, Path path, Optional<Path> former) {
  /** Returns the one path by which a file is known, however a task has named it. */
  public static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.toAbsolutePath().normalize();
    }
  }

  String baseName() {
    return name.substring(name.lastIndexOf('/') + 1);
  }
}
