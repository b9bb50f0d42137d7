package dev.plumb.engine;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.BalancerOrder;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The hosts that the delegated tasks of one batch may have taken out of a balancer. Any delegated
 * step may do that, and the first one after a host's own changes may return it.
 */
public final class Draining {

  /** The last delegated step before the changes of each host. */
  private final Map<HostRun, TaskInstance> out = new HashMap<>();

  /** Those that have changed since they were last judged. */
  private final Set<HostRun> changed = new HashSet<>();

  private final Map<HostRun, Set<TaskInstance>> reached = new HashMap<>();

  /** Whether the last order that a balancer has given itself took servers out. */
  private boolean isClosed;

  /** Notes that some hosts have had a task. */
  void after(TaskInstance instance, List<HostRun> hosts) {
    Task task = instance.task();
    if (!mayReachBalancer(instance)) {
      if (hosts.stream().anyMatch(host -> host.latest() != Status.SKIPPED)) {
        isClosed = BalancerOrder.LEAVE.is(task) || (isClosed && !BalancerOrder.RETURN.is(task));
      }
      hosts.stream()
          .filter(host -> host.latest() == Status.CHANGED && out.containsKey(host))
          .forEach(changed::add);
      return;
    }
    for (HostRun host : hosts) {
      reached.computeIfAbsent(host, _ -> new HashSet<>()).add(instance);
      // A module that changes nothing has found the host outside already; a command does not know.
      boolean hasActed =
          host.latest() == Status.CHANGED
              || (host.latest() == Status.OK && task.has(ModuleTrait.TAKES_COMMAND_LINE));
      if (BalancerOrder.RETURN.is(task)) {
        out.remove(host);
      } else if (hasActed && !host.isFailed() && !isDeclared(out.get(host))) {
        out.put(host, instance);
      }
    }
  }

  /** Returns whether the play has left servers out of HAProxy. */
  public boolean hasClosed() {
    return isClosed
        || out.entrySet().stream()
            .anyMatch(each ->
                !each.getKey().isFailed() && BalancerOrder.LEAVE.is(each.getValue().task()));
  }

  /**
   * Returns the hosts that a task may be about to return. One that has a restart ahead is not ready
   * for a verdict.
   *
   * @param later the tasks of the play after it
   */
  List<HostRun> returnedBy(
      TaskInstance instance,
      Stream<HostRun> hosts,
      Iterable<TaskInstance> later,
      List<TaskInstance> handlers) {
    if (changed.isEmpty() || !mayReachBalancer(instance)) {
      return List.of();
    }
    List<HostRun> ready =
        hosts
            .filter(host -> changed.contains(host) && !host.isFailed())
            .filter(host ->
                Stream.concat(
                        StreamSupport.stream(later.spliterator(), false)
                            .filter(each -> !each.isHandler()),
                        handlers.stream().filter(host.handlers()::isNotified))
                    .flatMap(TaskInstance::withIncluded)
                    .noneMatch(each -> mayRestart(each, host)))
            .toList();
    ready.forEach(changed::remove);
    return ready;
  }

  private static boolean mayRestart(TaskInstance instance, HostRun host) {
    return !isDelegated(instance.task())
        && (!instance.task().notifies().isEmpty()
            || kinds(instance, host).anyMatch(TaskKind.REPEATABLE::equals));
  }

  private static Stream<TaskKind> kinds(TaskInstance instance, HostRun host) {
    return host.prepared().ahead(instance, Set.of()).items().stream()
        .flatMap(item ->
            item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
                ? Stream.of(TaskKind.of(call))
                : Stream.empty());
  }

  /** Returns a handler that may drain a host before its restart, and that no undo repeats. */
  public static Optional<TaskInstance> undeclaredAmong(List<TaskInstance> handlers, HostRun host) {
    return handlers.reversed().stream()
        .dropWhile(each -> !mayRestart(each, host))
        .filter(each -> mayReachBalancer(each) && !isDeclared(each))
        .filter(each ->
            kinds(each, host)
                .noneMatch(kind -> kind == TaskKind.REPEATABLE || kind == TaskKind.READ_ONLY))
        .findFirst();
  }

  /** Returns the delegated steps among some that a host has missed since it was taken out. */
  public List<TaskInstance> missed(HostRun host, List<TaskInstance> steps) {
    return steps.stream()
        .filter(each -> out.containsKey(host) && mayReachBalancer(each))
        .filter(each -> !reached.getOrDefault(host, Set.of()).contains(each))
        .toList();
  }

  /** Returns whether a host may have been taken out, and forgets it. */
  public boolean forget(HostRun host) {
    return out.remove(host) != null;
  }

  /** Returns whether a step may run for an undone host, although the run has not reached it. */
  public static boolean isDeclared(@Nullable TaskInstance step) {
    return step != null && TaskKind.declared(step).equals(Optional.of(TaskKind.REPEATABLE));
  }

  /** A task that runs once for all hosts takes none of them out. */
  private static boolean mayReachBalancer(TaskInstance instance) {
    Task task = instance.task();
    return isDelegated(task)
        && (!instance.runsOnce() || isDeclared(instance))
        && Stream.of(
                ModuleTrait.PRINTS_MESSAGE, ModuleTrait.SETS_VARIABLES, ModuleTrait.CONTROLS_PLAY)
            .noneMatch(task::has)
        && TaskKind.declared(instance).filter(kind -> kind != TaskKind.REPEATABLE).isEmpty();
  }

  private static boolean isDelegated(Task task) {
    return task.inherited().options().delegateTo().isPresent();
  }
}
