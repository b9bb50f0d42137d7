package dev.plumb.module;

import dev.plumb.value.RemotePath;
import java.util.Optional;
import java.util.Set;

/**
 * What a task does with one path: a part of a {@link Footprint}.
 *
 * @param tree whether the access extends to everything below the path
 * @param permissions those that the task sets, or that it reports if it only reads
 * @param linkTarget where a {@link Access#LINK} leads
 */
public record PathUse(
    RemotePath path,
    Access access,
    boolean tree,
    Set<Permission> permissions,
    Optional<RemotePath> linkTarget) {

  /** How a task uses a path. */
  public enum Access {
    /** Depends on whether it exists. */
    NEEDS,
    /** Depends on its content. */
    READS,
    /** Keeps the whole content of a file as desired, and can restore it. */
    WRITES,
    /** Keeps a part of a file as desired, such as a line. */
    EDITS,
    /** Creates it if it is missing, and leaves the content of an existing one alone. */
    CREATES,
    /** Keeps a directory there. */
    DIRECTORY,
    /** Keeps a symbolic link there. */
    LINK,
    /** Keeps it absent, with everything below it. */
    REMOVES,
    /** Changes only permissions or other metadata of what exists. */
    ADJUSTS,
    /** May create or change it as a side effect, and does not depend on it. */
    AFFECTS
  }

  /** A part of the permissions of a file. */
  public enum Permission {
    MODE,
    /** Some bits of the mode, as with {@code u+x}. */
    PART_OF_MODE,
    OWNER,
    GROUP
  }

  public PathUse {
    permissions = Set.copyOf(permissions);
  }

  public static PathUse of(Access access, RemotePath path) {
    return new PathUse(path, access, false, Set.of(), Optional.empty());
  }

  /** Returns the use of a task that keeps a symbolic link. */
  public static PathUse link(RemotePath path, RemotePath target) {
    return new PathUse(path, Access.LINK, false, Set.of(), Optional.of(target));
  }

  /** Returns the same use of the path and of everything below it, or of the path alone. */
  public PathUse withTree(boolean below) {
    return new PathUse(path, access, below, permissions, linkTarget);
  }

  public PathUse withPermissions(Set<Permission> used) {
    return new PathUse(path, access, tree, used, linkTarget);
  }

  /** Returns whether the task may change the path. */
  public boolean changes() {
    return access != Access.NEEDS && access != Access.READS;
  }

  /** Returns whether the task may change this path or, as a part of a tree, that one. */
  public boolean mayChange(RemotePath other) {
    boolean below = tree || access == Access.REMOVES;
    return changes() && (below ? path.contains(other.value()) : path.equals(other));
  }
}
