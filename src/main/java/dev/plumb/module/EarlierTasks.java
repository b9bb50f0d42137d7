package dev.plumb.module;

import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.Optional;

/**
 * What the earlier tasks of a check would provide. A module asks only about what it needs and did
 * not find: the check names the task behind each positive answer.
 *
 * <p>The check first answers with what is certain. If the plan is still blocked, it asks again and
 * answers with what is possible; it then reports the task as unknown.
 */
public interface EarlierTasks {

  /** Returns whether they provide a directory. */
  boolean provideDirectory(RemotePath path);

  /** Returns whether they provide anything at a path. */
  boolean provide(RemotePath path);

  /** Returns whether they provide a resource, such as a user. */
  boolean provide(Resource resource);

  /** Returns whether they may provide what no footprint shows, such as a program. Never certain. */
  boolean mayProvideAnything();

  /** Returns whether a path that may be a file or a directory will certainly be a directory. */
  boolean makeDirectoryOf(RemotePath path);

  /** Returns the text that they write to a file, if it is known. */
  Optional<Bytes> text(RemotePath file);
}
