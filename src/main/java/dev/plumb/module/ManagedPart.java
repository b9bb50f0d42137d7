package dev.plumb.module;

import dev.plumb.value.RemotePath;
import java.util.List;

/**
 * A part of a thing that a task manages. A later apply of the same part replaces the earlier one.
 *
 * @param part names separated by slashes, so that a part can contain others; empty for all of it
 * @param exact false if the task may also change other parts, as a regular expression can
 */
public record ManagedPart(Resource thing, String part, boolean exact) {

  /** The kind of things that have a path. */
  public static final String FILE = "file";

  /** The part of a file that contains its lines. */
  public static final String CONTENT = "content";

  /** A spec that names what its task manages more precisely than a {@link Footprint} can. */
  public interface Source {
    /** Returns parts that replace the footprint's resources and the content of its edited files. */
    List<ManagedPart> managed();
  }

  /**
   * A module whose behavior is defined by the project, so that an edit of it is a pending change.
   */
  public interface Definition {
    /** Returns data that differs if the behavior may. */
    List<Object> definition();
  }

  public static ManagedPart whole(String kind, Object name) {
    return new ManagedPart(Resource.of(kind, name), "", true);
  }

  /** Returns a part of a file that no other name refers to, such as a marked block. */
  public static ManagedPart inFile(RemotePath file, String... names) {
    StringBuilder part = new StringBuilder(CONTENT);
    for (String name : names) {
      part.append('/').append(name);
    }
    return new ManagedPart(Resource.of(FILE, file), part.toString(), true);
  }

  public ManagedPart inexact() {
    return new ManagedPart(thing, part, false);
  }
}
