package dev.plumb.module.internal;

import dev.plumb.state.Probe;
import java.util.List;

/** The spec of a task that writes a whole directory, and can name what it has put there. */
public interface ListsEntries {

  /**
   * Returns a probe of the paths, relative to the directory. It is unreadable unless the task is in
   * sync.
   */
  Probe<List<String>> entries();
}
