package dev.plumb.engine.handler;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.RunAs;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The users whose markers may name a handler of a play.
 *
 * @param active those of the tasks that notify in this run
 * @param possible the others: a task is often skipped because an earlier run has made its change.
 *     Such a user need not exist.
 */
record MarkerUsers(Set<RunAs> active, Set<RunAs> possible) {

  static MarkerUsers of(
      List<TaskInstance> tasks, List<TaskInstance> handlers, HandlerHost host, Preparer preparer) {
    MarkerUsers users = new MarkerUsers(new LinkedHashSet<>(), new LinkedHashSet<>());
    // A handler that notifies another writes markers, whichever task has led to it.
    boolean chained = handlers.stream().map(TaskInstance::task).anyMatch(MarkerUsers::notifies);
    for (TaskInstance task : tasks.stream().flatMap(TaskInstance::withIncluded).toList()) {
      if (notifies(task.task())) {
        users.add(task, chained, host, preparer);
      } else if (task.task().include().isPresent() && !handlers.isEmpty()) {
        preparer.user(task, host.vars()).ifPresent(users.possible::add);
      }
    }
    // The tasks that notify are in includes, or before the one that the run starts at.
    if (!tasks.isEmpty()
        && tasks.getFirst().play().tasks().stream().noneMatch(MarkerUsers::notifies)) {
      handlers.forEach(each -> preparer.user(each, host.vars()).ifPresent(users.possible::add));
    }
    users.possible.removeAll(users.active);
    return users;
  }

  private void add(TaskInstance task, boolean chained, HandlerHost host, Preparer preparer) {
    boolean isReady = false;
    for (PreparedTask.Item item : host.prepared().ahead(task, Set.of()).items()) {
      if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
        isReady = true;
        if (chained || HandlerMarkers.owner(call).isPresent()) {
          active.add(call.runAs());
        }
      }
    }
    if (!isReady) {
      preparer.user(task, host.vars()).ifPresent(possible::add);
    }
  }

  private static boolean notifies(Task task) {
    return !task.notifies().isEmpty();
  }
}
