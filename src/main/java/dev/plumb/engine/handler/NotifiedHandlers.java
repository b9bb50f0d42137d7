package dev.plumb.engine.handler;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Location;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/** Finds the handlers that a notification runs. */
final class NotifiedHandlers {

  private NotifiedHandlers() {}

  /**
   * Returns the handlers that a notification runs on a host. As in Ansible, an include brings its
   * handlers only where its condition holds. Handlers of includes that have not begun are found if
   * there are no others, because a role may consist of handlers.
   *
   * @param cause the task that notifies, whose own use of a role is preferred
   * @param nameOf returns the rendered name of a handler
   */
  static List<TaskInstance> find(
      String name,
      Optional<TaskInstance> cause,
      List<TaskInstance> handlers,
      HostVars host,
      Function<TaskInstance, String> nameOf) {
    List<TaskInstance> included = new ArrayList<>();
    List<TaskInstance> possible = new ArrayList<>();
    for (TaskInstance handler : handlers) {
      Optional<Boolean> met = handler.isIncludedOn(host);
      if (met.orElse(true)) {
        possible.add(handler);
      }
      if (met.orElse(false)) {
        included.add(handler);
      }
    }
    List<TaskInstance> found = find(name, cause, included, nameOf);
    return found.isEmpty() ? find(name, cause, possible, nameOf) : found;
  }

  private static List<TaskInstance> find(
      String name,
      Optional<TaskInstance> cause,
      List<TaskInstance> handlers,
      Function<TaskInstance, String> nameOf) {
    List<TaskInstance> matching =
        lastUses(
            handlers.stream()
                .filter(each ->
                    each.task().listen().contains(name) || each.isCalled(name, nameOf.apply(each)))
                .toList());
    List<TaskInstance> found = select(name, matching, nameOf);
    if (cause.isEmpty() || matching.size() == 1) {
      return found;
    }
    List<TaskInstance> ofItem = found.stream().filter(each -> each.hasItemOf(cause.get())).toList();
    List<TaskInstance> passedOver = new ArrayList<>(matching);
    passedOver.removeAll(new HashSet<>(found));
    return found.stream()
        // In a loop, a role listens only to its own item.
        .filter(each ->
            ofItem.contains(each)
                || ofItem.stream().noneMatch(own -> own.task().isWrittenAt(each.task())))
        .map(handler -> {
          TaskInstance own =
              ofOwnUse(
                  ofOwnItem(handler, cause.get(), name, matching, nameOf), cause.get(), passedOver);
          // Listeners that all run do not replace each other.
          return found.contains(own) ? handler : own;
        })
        .distinct()
        .toList();
  }

  /** In a loop over roles, the role of another item does not replace the handlers of this one. */
  private static TaskInstance ofOwnItem(
      TaskInstance handler,
      TaskInstance cause,
      String name,
      List<TaskInstance> matching,
      Function<TaskInstance, String> nameOf) {
    return handler
        .includeSharedWith(cause)
        .map(include -> include.roleUses().size())
        .filter(outer -> handler.sharedUses(cause) <= outer)
        .map(outer -> matching.stream().filter(each -> each.sharedUses(cause) > outer).toList())
        .flatMap(own ->
            select(name, own, nameOf).stream()
                .filter(each -> nameOf.apply(each).equals(nameOf.apply(handler)))
                .findFirst())
        .orElse(handler);
  }

  /** Returns the same handler in the use of its role that is nearest to a task. */
  private static TaskInstance ofOwnUse(
      TaskInstance handler, TaskInstance cause, List<TaskInstance> matching) {
    Comparator<TaskInstance> nearness =
        Comparator.comparingInt(cause::sharedUses).thenComparing(each -> each.hasItemOf(cause));
    TaskInstance nearest = handler;
    for (TaskInstance other : matching.reversed()) {
      if (nearness.compare(other, nearest) > 0 && other.task().isWrittenAt(handler.task())) {
        nearest = other;
      }
    }
    return nearest;
  }

  /**
   * Returns all handlers that listen to a notification, and one that has the name. As in Ansible,
   * that is the first one of the role or play that was read last.
   */
  private static List<TaskInstance> select(
      String name, List<TaskInstance> distinct, Function<TaskInstance, String> nameOf) {
    Optional<TaskInstance> called = Optional.empty();
    for (TaskInstance handler : distinct) {
      if (handler.isCalled(name, nameOf.apply(handler))
          && called.filter(known -> areFromSameList(known.task(), handler.task())).isEmpty()) {
        called = Optional.of(handler);
      }
    }
    Optional<TaskInstance> named = called;
    List<TaskInstance> listeners = listeners(name, distinct, nameOf);
    return distinct.stream()
        .filter(handler -> named.filter(handler::equals).isPresent() || listeners.contains(handler))
        .toList();
  }

  /** In Ansible content, a listener replaces those of the same name in earlier roles. */
  private static List<TaskInstance> listeners(
      String topic, List<TaskInstance> handlers, Function<TaskInstance, String> nameOf) {
    List<TaskInstance> listeners = new ArrayList<>();
    for (TaskInstance handler : handlers) {
      Task task = handler.task();
      if (task.listen().contains(topic)) {
        boolean isNamed = !("." + task.module()).endsWith("." + task.name());
        listeners.removeIf(earlier ->
            AnsibleRule.LISTENERS_BY_ROLE.appliesTo(task.language())
                && AnsibleRule.LISTENERS_BY_ROLE.appliesTo(earlier.task().language())
                && !earlier.task().location().role().equals(task.location().role())
                && isNamed
                && nameOf.apply(earlier).equals(nameOf.apply(handler)));
        listeners.add(handler);
      }
    }
    return listeners;
  }

  /**
   * Keeps the last one of the handlers that a role brings again with other conditions. Includes of
   * Ansible content share the first one, so that it runs once for all of them.
   */
  private static List<TaskInstance> lastUses(List<TaskInstance> handlers) {
    SequencedMap<List<Object>, TaskInstance> last = new LinkedHashMap<>();
    for (TaskInstance handler : handlers) {
      Task task = handler.task();
      Location at = task.location();
      List<Object> key =
          List.of(
              at.place().toString(),
              at.role(),
              task.inherited().vars(),
              task.inherited().connection());
      TaskInstance earlier = last.get(key);
      if (earlier == null
          || !dependsOnlyOnIncludes(earlier.task())
          || !dependsOnlyOnIncludes(task)) {
        last.putLast(key, handler);
      }
    }
    return List.copyOf(last.values());
  }

  private static boolean dependsOnlyOnIncludes(Task handler) {
    return AnsibleRule.INCLUDED_HANDLERS_RUN_ONCE.appliesTo(handler.language())
        && handler.inherited().when().stream().allMatch(WhenCondition::ofInclude);
  }

  private static boolean areFromSameList(Task one, Task other) {
    return one.location().role().equals(other.location().role())
        && one.inherited().params().equals(other.inherited().params())
        && one.location().place().source().equals(other.location().place().source());
  }
}
