package dev.plumb.host.files;

import dev.plumb.module.ChangesFiles.ChangedPath;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.value.RemotePath;
import java.util.Optional;

/**
 * Where a file goes, and how it replaces the old one.
 *
 * @param create whether missing directories are made, and a missing file that is to be edited
 * @param follow whether a symbolic link at the path is followed; otherwise it is replaced
 */
public record FileOptions(
    RemotePath path,
    Permissions access,
    WriteOptions write,
    Optional<ValidationCommand> validate,
    boolean create,
    boolean follow) {

  /**
   * The path, for {@link dev.plumb.module.ChangesFiles}.
   *
   * @param nameInFolder the name of the file should the path be a directory
   */
  public ChangedPath target(Optional<String> nameInFolder) {
    return new ChangedPath(
        path,
        access.owner(),
        access.group(),
        follow,
        write.unsafeWrites(),
        validate.map(ValidationCommand::program),
        nameInFolder);
  }

  /** Returns the footprint of a task that uses the file in this way. */
  public Footprint footprint(PathUse.Access use) {
    return access.footprint(PathUse.of(use, path));
  }

  /** As {@link #footprint(PathUse.Access)}, unless the task removes the file. */
  public Footprint footprint(PathUse.Access use, Presence state) {
    return footprint(state == Presence.PRESENT ? use : PathUse.Access.REMOVES);
  }
}
