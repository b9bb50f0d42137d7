package dev.plumb.engine.handler;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.Moment;
import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets the last use of a role run the handlers of an earlier use if they do the same, so that ten
 * sites reload their web server once. A use passes on all its handlers or none, which keeps their
 * order.
 */
final class EqualHandlers {

  private EqualHandlers() {}

  static void merge(List<TaskInstance> handlers, HandlerHost host) {
    if (handlers.stream().noneMatch(host.handlers()::isNotified)) {
      return;
    }
    Map<List<Object>, TaskInstance> last = new HashMap<>();
    Map<List<Object>, List<TaskInstance>> byUse = new LinkedHashMap<>();
    Set<String> setByHandlers = new HashSet<>();
    for (TaskInstance handler : handlers) {
      setByHandlers.addAll(handler.potential().variables());
      if (!handler.roleUses().isEmpty() && handler.isIncludedOn(host.vars()).orElse(false)) {
        last.put(definition(handler), handler);
        byUse.computeIfAbsent(handler.use(), _ -> new ArrayList<>()).add(handler);
      }
    }
    Moment moment = Moment.NOW.withNotYetSet(setByHandlers::contains);
    for (List<TaskInstance> ofUse : byUse.values()) {
      List<TaskInstance> notified = ofUse.stream().filter(host.handlers()::isNotified).toList();
      boolean isChain = notified.stream().anyMatch(each -> !each.task().notifies().isEmpty());
      if ((isChain ? ofUse : notified)
          .stream()
              .allMatch(
                  each ->
                      canReplace(each, last.getOrDefault(definition(each), each), host, moment))) {
        notified.forEach(
            each -> host.handlers().transfer(each, last.getOrDefault(definition(each), each)));
      }
    }
  }

  /** As in Ansible, separate includes each run their own handlers. */
  private static List<Object> definition(TaskInstance handler) {
    return List.of(
        handler.task().location().place().toString(),
        handler.task().inherited().when().stream()
            .filter(_ -> !handler.isAddedDuringRun())
            .filter(WhenCondition::ofInclude)
            .toList());
  }

  private static boolean canReplace(
      TaskInstance handler, TaskInstance later, HandlerHost host, Moment moment) {
    return !handler.use().equals(later.use())
        && calls(handler, host, moment)
            .filter(own -> Optional.of(own).equals(calls(later, host, moment)))
            .isPresent();
  }

  /** Returns what a handler would do; empty if only its turn shows that. */
  private static Optional<List<Object>> calls(
      TaskInstance handler, HandlerHost host, Moment moment) {
    if (handler.task().include().isPresent()
        || handler.task().notifies().stream()
            .anyMatch(name -> name instanceof Value.Text text && text.template())) {
      return Optional.empty();
    }
    List<Object> calls = new ArrayList<>();
    for (PreparedTask.Item item : host.prepared().duringRun(handler, moment).items()) {
      if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
        calls.add(call.declaration());
      } else if (!(item instanceof PreparedTask.Item.Skipped)) {
        return Optional.empty();
      }
    }
    return Optional.of(calls);
  }
}
