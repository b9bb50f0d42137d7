package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.project.playbook.Task;
import dev.plumb.restore.Thing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How a host differs from its playbook, as a prune compares two checks. Not thread-safe. */
public final class HostDifferences {
  private final Map<String, Task> found = new LinkedHashMap<>();
  private final Set<String> unwanted = new HashSet<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<String, Task> pending = new LinkedHashMap<>();
  private final List<Declared> declared = new ArrayList<>();
  private boolean hasUndoneTask;

  /** A path that a task keeps, and whether the host lacks it. */
  public record Declared(TaskInstance task, String path, boolean isNew) {}

  /** The plan counts, because a status can hide it: as unknown, or by {@code changed_when}. */
  <S extends Record, T> void planned(HostCall<S, T> on, T state, Plan<T> plan) {
    for (Thing thing : on.probed(state).things().values()) {
      if (thing.isPath() && !(thing.isAbsent() && plan instanceof Plan.InSync<T>)) {
        declared.add(new Declared(on.call().instance(), thing.file(), thing.isAbsent()));
      }
    }
    if (plan instanceof Plan.InSync<T>) {
      return;
    }
    String how = plan.getClass().getSimpleName();
    if (plan instanceof Plan.Needed<T>(var changes, T expected)) {
      how += changes.stream().map(Change::property).toList();
      on.probed(expected)
          .things()
          .forEach((id, thing) -> {
            if (thing.isAbsent()) {
              unwanted.add(id);
            }
          });
    }
    add(on.call().instance(), how);
  }

  public void add(TaskInstance instance, String how) {
    if (!instance.isHandler()) {
      // Loops, roles and includes run a task several times.
      String key = instance.task().location().place() + " " + how;
      found.put(key + counts.merge(key, 1, Integer::sum), instance.task());
    }
  }

  void addPending(TaskInstance instance, boolean isUndone) {
    Task task = instance.task();
    if (!instance.isHandler() && !task.neverChanges() && !task.inherited().options().checkOnly()) {
      pending.putIfAbsent(task.location().place().toString(), task);
      hasUndoneTask |= isUndone;
    }
  }

  /** Returns the tasks with a change that no apply has made yet. */
  public List<Task> pending() {
    return List.copyOf(pending.values());
  }

  /** Returns whether a task has changed the host, would change it, or has failed. */
  public boolean differs(Task task) {
    return found.containsValue(task);
  }

  public List<Declared> declared() {
    return declared;
  }

  /** Returns whether a task is pending because its apply was taken back. */
  public boolean hasUndoneTask() {
    return hasUndoneTask;
  }

  /**
   * Adds the differences of a later check of the same host if a task has new values there, such as
   * a later time. Returns whether it has.
   */
  public boolean acceptNewValues(HostDifferences later) {
    if (pending.keySet().containsAll(later.pending.keySet())) {
      return false;
    }
    pending.putAll(later.pending);
    found.putAll(later.found);
    return true;
  }

  /** Returns whether a task would remove the thing of an identity. */
  public boolean removes(String thing) {
    return unwanted.contains(thing);
  }

  /** Returns the first task that differs more than in an earlier check. */
  public Optional<Task> beyond(HostDifferences earlier) {
    return found.entrySet().stream()
        .filter(each -> !earlier.found.containsKey(each.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
