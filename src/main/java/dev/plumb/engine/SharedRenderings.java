package dev.plumb.engine;

import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.vars.Moment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Renders each task once for all hosts that have the same values in the variables that it uses. For
 * finding problems only: a run must render for each host, because random values differ. Any thread
 * may call it.
 */
final class SharedRenderings {

  /** With more kinds of hosts, comparing them could take longer than rendering. */
  private static final int MOST_KINDS = 20;

  private record Rendered(HostRun host, PreparedTask task, boolean isReported) {}

  private final Map<TaskInstance, List<Rendered>> known = new ConcurrentHashMap<>();

  PreparedTask render(HostRun host, TaskInstance instance, Moment moment) {
    List<Rendered> kinds = known.computeIfAbsent(instance, _ -> new CopyOnWriteArrayList<>());
    // Neighbours in an inventory tend to be alike.
    for (int i = kinds.size() - 1; i >= 0; i--) {
      Rendered each = kinds.get(i);
      if (each.isReported == moment.isReported()
          && each.task.dependence().isMetBy(each.host.vars(), host.vars())) {
        return each.task;
      }
    }
    PreparedTask rendered = host.prepared().prepare(instance, moment);
    if (kinds.size() < MOST_KINDS) {
      kinds.add(new Rendered(host, rendered, moment.isReported()));
    }
    return rendered;
  }
}
