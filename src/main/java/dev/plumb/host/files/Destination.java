package dev.plumb.host.files;

import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.value.RemotePath;

/**
 * Where a file goes: a path, or a folder to put it into under its own name.
 *
 * @param folder whether it was written with a slash at the end, so that it can only be a folder
 */
public record Destination(RemotePath path, boolean folder) {

  public static Destination of(String text) {
    return new Destination(RemotePath.of(text), text.endsWith("/"));
  }

  @Override
  public String toString() {
    return path + (folder ? "/" : "");
  }

  /**
   * Returns the footprint of a task that puts a file there.
   *
   * @param name the name of the file should the path be a directory
   */
  public Footprint footprint(Permissions access, PathUse.Access use, String name) {
    Footprint inside = access.footprint(PathUse.of(use, path.child(name)));
    return inside.with(
        folder
            ? PathUse.of(PathUse.Access.AFFECTS, path)
            : PathUse.of(use, path).withPermissions(inside.paths().getFirst().permissions()));
  }
}
