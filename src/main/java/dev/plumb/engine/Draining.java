package dev.plumb.engine;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The hosts that the delegated tasks of one batch have taken out of a balancer. */
public final class Draining {

  private static final String BALANCER = "haproxy|balancer|\\blb\\b|\\bpool\\b|rotation";

  /** A task is known by a command of HAProxy, by its module's state, or by its name. */
  private enum Step {
    LEAVE(
        "disable server |set server .* state (drain|maint)",
        "disabled|drain",
        "disable|drain|take.* out|remove .*from"),
    RETURN(
        "enable server |set server .* state ready",
        "enabled",
        "(re-?)?enable|undrain|(put|add).* back|return|rejoin");

    private final String command;
    private final String state;
    private final String verb;

    Step(String command, String state, String verb) {
      this.command = command;
      this.state = state;
      this.verb = verb;
    }

    boolean is(Task task) {
      if (!isDelegated(task)) {
        return false;
      }
      String name = task.name().toString();
      return isOrderedBy(task)
          || (!isModule(task) && has(name, BALANCER) && has(name, "\\b(" + verb + ")\\b"));
    }

    boolean isOrderedBy(Task task) {
      return has(task.args().toString(), isModule(task) ? "state\\W+(" + state + ")" : command);
    }
  }

  private final Set<HostRun> out = new HashSet<>();

  /** Whether the last order that a balancer has given itself took servers out. */
  private boolean isClosed;

  /** Notes that some hosts have had a task. */
  void after(TaskInstance instance, List<HostRun> hosts) {
    Task task = instance.task();
    if (!isDelegated(task)
        && (task.has(ModuleTrait.TAKES_COMMAND_LINE) || isModule(task))
        && hosts.stream().anyMatch(host -> host.latest() != Status.SKIPPED)) {
      isClosed = Step.LEAVE.isOrderedBy(task) || (isClosed && !Step.RETURN.isOrderedBy(task));
    }
    if (Step.RETURN.is(instance.task())) {
      hosts.forEach(out::remove);
    } else if (Step.LEAVE.is(instance.task())) {
      // A module that changes nothing has found the host outside already; a command does not know.
      boolean isCommand = instance.task().has(ModuleTrait.TAKES_COMMAND_LINE);
      hosts.stream()
          .filter(host -> !host.isFailed())
          .filter(
              host -> host.latest() == Status.CHANGED || (isCommand && host.latest() == Status.OK))
          .forEach(out::add);
    }
  }

  /** Returns whether the play has left servers out of a balancer. */
  public boolean hasClosed() {
    return isClosed || out.stream().anyMatch(host -> !host.isFailed());
  }

  /** Returns those of some hosts that are out, and forgets them. */
  public List<HostRun> take(List<HostRun> hosts) {
    return hosts.stream().filter(out::remove).toList();
  }

  /** Returns the hosts that a task is about to return. */
  List<HostRun> returnedBy(TaskInstance instance, List<HostRun> hosts) {
    return out.isEmpty() || !Step.RETURN.is(instance.task())
        ? List.of()
        : hosts.stream().filter(host -> out.contains(host) && !host.isFailed()).toList();
  }

  /** Returns the tasks that return a host, among those of a play. */
  public static List<TaskInstance> returns(List<TaskInstance> tasks) {
    return tasks.stream()
        .dropWhile(each -> !Step.LEAVE.is(each.task()))
        .filter(each -> Step.RETURN.is(each.task()))
        .toList();
  }

  /** Returns whether a host is in its final state before some tasks. */
  static boolean leaveHostAlone(List<TaskInstance> tasks) {
    return tasks.stream()
        .map(TaskInstance::task)
        .allMatch(task ->
            isDelegated(task)
                || task.has(ModuleTrait.ASKS_USER)
                || task.has(ModuleTrait.CONTROLS_PLAY)
                || task.has(ModuleTrait.PRINTS_MESSAGE));
  }

  private static boolean isModule(Task task) {
    return task.module().equals("haproxy") || task.module().endsWith(".haproxy");
  }

  private static boolean isDelegated(Task task) {
    return task.inherited().options().delegateTo().isPresent();
  }

  private static boolean has(String text, String pattern) {
    return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).matcher(text).find();
  }
}
