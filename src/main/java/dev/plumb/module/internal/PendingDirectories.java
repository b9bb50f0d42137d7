package dev.plumb.module.internal;

import dev.plumb.module.EarlierTasks;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** What a check knows of the directories that earlier tasks would change. */
public interface PendingDirectories extends EarlierTasks {

  /**
   * Returns the texts of the files in a directory by their names, if earlier tasks change it and
   * all are known. It serves previews: the result of the task that asks stays unknown.
   *
   * @param found those that it has now
   */
  Optional<SortedMap<String, Bytes>> textsIn(RemotePath directory, Map<String, Bytes> found);
}
