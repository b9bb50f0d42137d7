package dev.plumb.engine.task;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.language.dialect.AnsibleRule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tasks that a task includes, with the hosts that run them. */
public record TaskInclusion(TaskInstance.Included included, List<HostRun> hosts) {

  /** Collects what several hosts include: equal tasks once, as far as each host's order permits. */
  public static List<TaskInclusion> of(List<HostTask> tasks, Preparer preparer) {
    Map<TaskInstance.Included, List<HostRun>> found = new LinkedHashMap<>();
    Map<HostRun, List<TaskInstance.Included>> lists = new LinkedHashMap<>();
    for (HostTask task : tasks) {
      for (ModuleCall<?, ?> call : task.callsWithEffects()) {
        TaskInstance.Included what = call.instance().include(call, preparer);
        UnknownResults unknowns = task.host().unknowns();
        unknowns.include(
            what.instances(),
            task.outcomes().hasUnknownItem()
                ? Optional.of("the condition of its include is unknown")
                : unknowns.whyUncertain(task.instance()));
        if (!what.instances().isEmpty() || !what.handlers().isEmpty()) {
          found.computeIfAbsent(what, _ -> new ArrayList<>()).add(task.host());
          lists.computeIfAbsent(task.host(), _ -> new ArrayList<>()).add(what);
        }
      }
    }
    List<Map.Entry<TaskInstance.Included, List<HostRun>>> ordered =
        found.size() < 2
                || AnsibleRule.INCLUDES_IN_COMMON_ORDER.appliesTo(
                    tasks.getFirst().instance().task().language())
            ? List.copyOf(found.entrySet())
            : CommonOrder.merge(lists);
    return ordered.stream()
        .map(entry -> new TaskInclusion(entry.getKey(), entry.getValue()))
        .toList();
  }

  /** Returns the tasks of each host, in their order. */
  public static Map<HostRun, List<TaskInstance>> byHost(List<TaskInclusion> inclusions) {
    Map<HostRun, List<TaskInstance>> tasks = new LinkedHashMap<>();
    for (TaskInclusion each : inclusions) {
      each.hosts.forEach(host ->
          tasks.computeIfAbsent(host, _ -> new ArrayList<>()).addAll(each.included.instances()));
    }
    return tasks;
  }
}
