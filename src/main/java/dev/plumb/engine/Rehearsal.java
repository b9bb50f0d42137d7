package dev.plumb.engine;

import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.vars.Moment;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Renders tasks before a run that other machines will do, so that their accesses to the control
 * machine occur now. Of a task that waits for a fact or a result, each value is tried by itself,
 * for one host. Any thread may call it.
 */
final class Rehearsal implements PreRenderer.TaskRenderer {
  private final TaskContext context;
  private final SharedRenderings renderings = new SharedRenderings();
  private final Set<TaskInstance> tried = ConcurrentHashMap.newKeySet();

  Rehearsal(TaskContext context) {
    this.context = context;
  }

  @Override
  public PreparedTask render(HostRun host, TaskInstance instance, Moment moment) {
    PreparedTask prepared = renderings.render(host, instance, moment);
    if (prepared.items().stream().anyMatch(PreparedTask.Item.Deferred.class::isInstance)
        && tried.add(instance)) {
      tryValues(host, instance, prepared, moment);
    }
    return prepared;
  }

  void tryHandlers(PlayTargets.PlayTarget target) {
    Moment moment = Moment.ahead(Set.of(), false);
    for (HostRun host : target.hosts().stream().limit(1).toList()) {
      TaskInstance.ofHandlers(target.play(), target.play().handlers())
          .forEach(handler ->
              tryValues(host, handler, host.prepared().prepare(handler, moment), moment));
    }
  }

  private void tryValues(
      HostRun host, TaskInstance instance, PreparedTask prepared, Moment moment) {
    for (PreparedTask.Item item : prepared.items()) {
      context.preparer().tryValues(instance, host.vars(), item.item(), moment);
    }
  }
}
