package dev.plumb.engine.task;

import dev.plumb.engine.prepare.TaskInstance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Work of the run itself that must come right before a task of a playbook. */
public final class Preludes {

  /** What decides and does that work. */
  public interface Work {

    /** Returns whether some is due before a task. Any thread may call it. */
    boolean precedes(TaskInstance task, HostRun host);

    /**
     * Does what is due before a task.
     *
     * @param runner runs a task of the present play on some hosts
     */
    void run(
        TaskInstance task, List<HostRun> hosts, BiConsumer<TaskInstance, List<HostRun>> runner);
  }

  private volatile Optional<Work> work = Optional.empty();

  /** Must be called before the first task. */
  public void set(Work other) {
    work = Optional.of(other);
  }

  public boolean precede(TaskInstance task, HostRun host) {
    return work.isPresent() && work.get().precedes(task, host);
  }

  /**
   * Does the work on those hosts that have some, and returns the hosts that continue with the task.
   */
  public List<HostRun> run(
      TaskInstance task, List<HostRun> hosts, BiConsumer<TaskInstance, List<HostRun>> runner) {
    List<HostRun> due =
        work.isEmpty()
            ? List.of()
            : hosts.stream().filter(host -> !host.isFailed() && precede(task, host)).toList();
    if (due.isEmpty()) {
      return hosts;
    }
    work.orElseThrow().run(task, due, runner);
    Set<HostRun> failed = due.stream().filter(HostRun::isFailed).collect(Collectors.toSet());
    return hosts.stream().filter(host -> !failed.contains(host)).toList();
  }
}
