package dev.plumb.protect.undo;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.task.HostRun;
import dev.plumb.restore.UndoScope;
import dev.plumb.value.HostName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The changes that the tasks of one host have made, and which tasks have led to which. */
final class HostChanges {

  final List<MadeChange> all = new ArrayList<>();

  /** By task: the earlier ones that have notified it, or whose results it uses. */
  private final Map<TaskInstance, Set<TaskInstance>> causes = new HashMap<>();

  /** By variable: the tasks from whose results it is derived. */
  private final Map<String, Set<TaskInstance>> sources = new HashMap<>();

  private final Map<TaskInstance, List<MadeChange>> byTask = new HashMap<>();

  /** Whether the last task that has failed may be a test of what its play has changed. */
  boolean mayHaveFailedAtTest = true;

  @Nullable TaskInstance lastFailed;

  static HostChanges of(HostRun host) {
    return host.part(HostChanges.class, HostChanges::new);
  }

  synchronized void add(MadeChange change) {
    all.add(change);
    byTask.computeIfAbsent(change.task, _ -> new ArrayList<>()).add(change);
  }

  /** Forgets the changes of a request that was not sent. */
  synchronized void remove(long batch) {
    while (!all.isEmpty() && all.getLast().batch == batch) {
      of(all.removeLast().task).removeLast();
    }
  }

  synchronized List<MadeChange> of(TaskInstance task) {
    return byTask.getOrDefault(task, List.of());
  }

  synchronized void failed(ModuleCall<?, ?> call, HostName host) {
    TaskKind kind = TaskKind.of(call);
    lastFailed = call.instance();
    mayHaveFailedAtTest =
        kind != TaskKind.MANAGED
            && kind != TaskKind.BINDING
            && all.stream()
                .anyMatch(
                    each -> each.isRestorable && each.task.play().equals(call.instance().play()));
    if (kind == TaskKind.REPEATABLE && !byTask.containsKey(call.instance())) {
      // A validator has stopped the restart, which still shows whose files are at fault.
      add(new MadeChange(call, host, "", 0, UndoScope.NOTHING, List.of(), List.of()));
    }
  }

  synchronized void notified(TaskInstance cause, List<TaskInstance> handlers) {
    handlers.forEach(each -> causes.computeIfAbsent(each, _ -> new HashSet<>()).add(cause));
  }

  /** Notes the variables that a task has used, and returns the tasks from which they come. */
  synchronized Set<TaskInstance> used(TaskInstance task, Set<String> variables) {
    Set<TaskInstance> from = new HashSet<>();
    variables.forEach(name -> from.addAll(sources.getOrDefault(name, Set.of())));
    from.remove(task);
    if (!from.isEmpty()) {
      causes.computeIfAbsent(task, _ -> new HashSet<>()).addAll(from);
    }
    Set<TaskInstance> derived = new HashSet<>(from);
    if (byTask.containsKey(task)) {
      derived.add(task);
    }
    task.task().variablesSet().forEach(name -> sources.put(name, derived));
    return from;
  }

  /** Returns the tasks that have led to one, also through a handler that has changed nothing. */
  synchronized Set<TaskInstance> causesOf(TaskInstance task) {
    Set<TaskInstance> found = new HashSet<>();
    Deque<TaskInstance> open = new ArrayDeque<>(List.of(task));
    while (!open.isEmpty()) {
      causes.getOrDefault(open.pop(), Set.of()).stream().filter(found::add).forEach(open::add);
    }
    return found;
  }

  /** Returns the first change that is at least so lasting. */
  synchronized Optional<MadeChange> first(MadeChange.Lasting least) {
    // What follows the last change is a test.
    int end = all.size();
    while (end > 0 && all.get(end - 1).lasting == MadeChange.Lasting.HIDDEN) {
      end--;
    }
    return all.stream()
        .limit(end)
        .filter(each -> !each.isVoid && each.lasting.compareTo(least) >= 0)
        .findFirst();
  }
}
