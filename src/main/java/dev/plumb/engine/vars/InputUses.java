package dev.plumb.engine.vars;

import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Follows which variables and local files each task uses, for a test of a change. Thread-safe. */
public interface InputUses {
  /** Prepares a task. What this thread uses meanwhile, the task uses. */
  <T> T preparing(HostName host, Task task, Supplier<T> work);

  /**
   * @param task empty for a play or a connection
   * @param found as it is written; empty if the variable is undefined
   */
  void variable(HostName host, Optional<Task> task, String name, Optional<Value> found);

  /** Called for a file that need not exist, and for a directory that is used whole. */
  void file(Path path);
}
