package dev.plumb.value;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Where the files of the control machine are. A fleet's worker has a copy of the project in another
 * directory, and nothing else; there each method fails for what the copy cannot answer.
 * Thread-safe, and not part of the API of modules.
 */
public interface ControlPaths {
  /** For a run on the control machine itself. */
  ControlPaths LOCAL = new ControlPaths() {};

  /** Returns the path at which this process reads a file, or finds that it does not exist. */
  default Path locate(Path path) {
    return path;
  }

  /** As {@link #locate}, for a directory with everything below it. */
  default Path locateTree(Path path) {
    return path;
  }

  /** Returns the absolute path on the control machine, for the value of a variable or function. */
  default Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /** Returns the owner, mode, size and times (in milliseconds) of a file or link. */
  default Value.Entries attributes(Path path) throws IOException {
    PosixFileAttributes posix =
        Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    Map<String, Object> unix =
        Files.readAttributes(path, "unix:uid,gid,mode,ctime", LinkOption.NOFOLLOW_LINKS);
    Function<String, Object> field = name -> Objects.requireNonNull(unix.get(name));
    return Value.object(
        "uid",
        field.apply("uid"),
        "gid",
        field.apply("gid"),
        "owner",
        posix.owner().getName(),
        "group",
        posix.group().getName(),
        "mode",
        "0%03o".formatted((int) field.apply("mode") & 07777),
        "size",
        posix.size(),
        "mtime",
        posix.lastModifiedTime().toMillis(),
        "ctime",
        ((FileTime) field.apply("ctime")).toMillis());
  }

  /** Returns those of some files that git may keep encrypted. */
  default Set<Path> encryptedByGit(Collection<Path> files) {
    return GitFilters.encrypted(files);
  }

  /**
   * Requires the control machine itself.
   *
   * @param what continues "The run needs"
   */
  default void require(String what) {}
}
