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
import java.util.function.UnaryOperator;

/**
 * Runs a handler once for the uses of a role in which it does the same, so that ten sites reload
 * their web server once. Its notification moves to another use, but never past a handler of its own
 * outermost role: a reload of units stays before the restart that needs it.
 */
final class EqualHandlers {

  private final HandlerHost host;
  private final Moment moment;
  private final Map<TaskInstance, Optional<List<Object>>> calls = new HashMap<>();

  /** Those that stand for others, whose order depends on their place too. */
  private final Set<TaskInstance> fixed = new HashSet<>();

  private EqualHandlers(List<TaskInstance> handlers, HandlerHost host) {
    Set<String> results = new HashSet<>();
    handlers.forEach(each -> results.addAll(each.potential().variables()));
    this.host = host;
    this.moment = Moment.NOW.withNotYetSet(results::contains);
  }

  static void merge(List<TaskInstance> handlers, HandlerHost host) {
    if (handlers.stream().anyMatch(host.handlers()::isNotified)) {
      new EqualHandlers(handlers, host)
          .merge(
              handlers.stream()
                  .filter(each ->
                      !each.roleUses().isEmpty() && each.isIncludedOn(host.vars()).orElse(false))
                  .toList());
    }
  }

  /**
   * A repeated use, such as a common dependency, joins the first one. Others join the last, as in
   * Ansible.
   */
  private void merge(List<TaskInstance> handlers) {
    Map<List<Object>, List<TaskInstance>> byOutermost = new LinkedHashMap<>();
    Map<List<Object>, TaskInstance> first = new HashMap<>();
    for (TaskInstance each : handlers) {
      byOutermost
          .computeIfAbsent(
              List.of(each.roleUses().getFirst(), each.outerVars()), _ -> new ArrayList<>())
          .add(each);
      first.putIfAbsent(repetition(each), each);
    }
    UnaryOperator<TaskInstance> toFirst = each -> first.getOrDefault(repetition(each), each);
    byOutermost.values().forEach(group -> move(group, toFirst));

    Map<List<Object>, TaskInstance> last = new HashMap<>();
    handlers.stream()
        .filter(each -> host.handlers().isNotified(each) || toFirst.apply(each).equals(each))
        .forEach(each -> last.put(definition(each), each));
    byOutermost
        .values()
        .forEach(
            group -> move(group.reversed(), each -> last.getOrDefault(definition(each), each)));
  }

  /** Moves the notifications of a role's handlers, up to the first one that must stay. */
  private void move(List<TaskInstance> group, UnaryOperator<TaskInstance> target) {
    for (TaskInstance handler : group.stream().filter(host.handlers()::isNotified).toList()) {
      TaskInstance other = target.apply(handler);
      // The other one would notify the handlers of its own use.
      List<TaskInstance> affected = handler.task().notifies().isEmpty() ? List.of(handler) : group;
      if (fixed.contains(handler)
          || handler.use().equals(other.use())
          || !affected.stream().allMatch(each -> doTheSame(each, target.apply(each)))) {
        return;
      }
      host.handlers().transfer(handler, other);
      fixed.add(other);
    }
  }

  /** Returns what is equal for a handler in uses without other parameters or conditions. */
  private static List<Object> repetition(TaskInstance handler) {
    Value.Entries params = handler.task().location().role().orElseThrow().params();
    return List.of(
        definition(handler),
        handler.roleUses().getLast().when(),
        params,
        params.map().isEmpty() ? Map.of() : handler.outerVars());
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

  private boolean doTheSame(TaskInstance one, TaskInstance other) {
    return one.equals(other)
        || (calls.computeIfAbsent(one, this::prepare).isPresent()
            && calls.computeIfAbsent(other, this::prepare).equals(calls.get(one)));
  }

  /** Returns what a handler would do; empty if only its turn shows that. */
  private Optional<List<Object>> prepare(TaskInstance handler) {
    if (handler.task().include().isPresent()
        || handler.task().notifies().stream()
            .anyMatch(name -> name instanceof Value.Text text && text.template())) {
      return Optional.empty();
    }
    List<Object> declarations = new ArrayList<>();
    for (PreparedTask.Item item : host.prepared().duringRun(handler, moment).items()) {
      if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
        declarations.add(call.declaration());
      } else if (!(item instanceof PreparedTask.Item.Skipped)) {
        return Optional.empty();
      }
    }
    return Optional.of(declarations);
  }
}
