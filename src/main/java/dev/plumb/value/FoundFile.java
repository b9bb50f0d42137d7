package dev.plumb.value;

import java.util.Optional;

/** A state that shows which file its task has found: links give one file several paths. */
public interface FoundFile {

  /**
   * Returns a value that is equal for all paths of a regular file, or empty without such a file.
   */
  Optional<Object> fileIdentity();
}
