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
    Path absolute = Path.of(path).toAbsolutePath().normalize();
    // Hidden files at the top are not sent.
    return absolute.startsWith(folder) && !folder.relativize(absolute).toString().startsWith(".");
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
          "The run reads %s, but workers get only the visible files of the working directory, %s."
              .formatted(path, folder));
    }
  }

  /** Returns the text with paths relative to the directory. */
  public String withoutFolder(String text) {
    return text.replace(folder + "/", "");
  }
}
