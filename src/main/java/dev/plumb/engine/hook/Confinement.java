package dev.plumb.engine.hook;

import dev.plumb.engine.vars.InputUses;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;

/** Keeps the run of a test on disposable hosts. Thread-safe. */
public interface Confinement {

  /** Returns a clause that says what a call on a target would reach, if that is not disposable. */
  Optional<String> obstacle(Target target);

  /** Returns whether a host continues after a failure that its playbook does not handle. */
  boolean continuesAfter(HostName host, Task task);

  /** Returns the hosts outside the plays whose facts a disposable host provides. */
  List<HostName> represented();

  /** Returns who follows what the tasks use. */
  default Optional<InputUses> uses() {
    return Optional.empty();
  }

  /** Called for a failure that {@code failed_when: false} keeps out of the next result. */
  default void hidesFailure(HostName host, Task task) {}
}
