package dev.plumb.engine.task;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.playbook.Task;
import dev.plumb.value.Value;
import java.util.Map;

/** A task, the host that runs it, and the run that both belong to. */
public record TaskOnHost(TaskInstance instance, HostRun host, TaskContext context) {
  Task task() {
    return instance.task();
  }

  boolean holds(Value expression, Map<String, Value> local) {
    return context.expressions().holds(expression, instance, host.vars(), local);
  }

  Value render(Value value, Map<String, Value> local) {
    return context.expressions().render(value, instance, host.vars(), local);
  }
}
