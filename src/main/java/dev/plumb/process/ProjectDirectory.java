package dev.plumb.process;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * The directory {@code .plumb} in the working directory: what plumb keeps of a project, such as its
 * runs and the key of its plans.
 */
public final class ProjectDirectory {

  public static final Path NAME = Path.of(".plumb");

  /** For its owner only, because diffs contain the content of files. */
  public static final FileAttribute<?> PRIVATE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private ProjectDirectory() {}

  /**
   * Creates a directory below {@code .plumb}, or returns the existing one.
   *
   * @throws AccessDeniedException if other users can write {@code .plumb}: they could redirect with
   *     links what plumb writes, and know its keys
   */
  public static Path create(String name, ProcessEnvironment environment) throws IOException {
    Path project = environment.workingDirectory().resolve(NAME);
    if (!Files.exists(project, LinkOption.NOFOLLOW_LINKS)) {
      Files.createDirectories(project, PRIVATE);
      // The key of the plans must not get into a repository.
      Path ignore = project.resolve(".gitignore");
      try {
        Files.writeString(ignore, "*\n");
      } catch (IOException e) {
        // Only a new directory gets the file, so the next command must begin again.
        Files.deleteIfExists(ignore);
        Files.deleteIfExists(project);
        throw e;
      }
    }
    Optional<String> doubt = PrivateFiles.doubt(project, environment);
    if (doubt.isPresent()) {
      throw new AccessDeniedException(project.toString(), null, doubt.get());
    }
    return Files.createDirectories(project.resolve(name), PRIVATE);
  }
}
