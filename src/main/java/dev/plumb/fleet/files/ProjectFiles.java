package dev.plumb.fleet.files;

import dev.plumb.diagnostic.BadInputException;
import java.nio.file.Path;

/**
 * The directory with everything that a run may read: only its files are the same on all machines.
 */
public final class ProjectFiles {

  private final Path folder;

  /**
   * @param folder an absolute path
   */
  public ProjectFiles(Path folder) {
    this.folder = folder.normalize();
  }

  /** Returns whether a path, relative to the working directory or absolute, is one of them. */
  public boolean contain(String path) {
    return Path.of(path).toAbsolutePath().normalize().startsWith(folder);
  }

  /**
   * Requires a file to be one of them.
   *
   * @throws BadInputException if it is not
   */
  public void require(String path) {
    if (!contain(path)) {
      throw new BadInputException(
          "File outside the project",
          "The run reads %s, but workers get only the files of the working directory, %s."
              .formatted(path, folder));
    }
  }

  /** Returns the text with paths relative to the directory. */
  public String withoutFolder(String text) {
    return text.replace(folder + "/", "");
  }
}
