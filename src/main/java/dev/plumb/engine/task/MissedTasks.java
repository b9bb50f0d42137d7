package dev.plumb.engine.task;

import dev.plumb.engine.handler.HostHandlers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PassedTasks;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.Moment;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PlayAction;
import dev.plumb.module.TaskModule;
import dev.plumb.project.playbook.Task;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tasks that a failure has kept a host from running. The variables that they would have set are
 * unknown, and must not decide whether the host belongs to a cluster.
 */
public final class MissedTasks {
  private static final Effect FLUSH = new Effect.ControlPlay(PlayAction.FLUSH_HANDLERS);

  /** Which variables count as unknown. */
  public enum Unknown {
    /** Those that the missed tasks name. */
    NAMED,
    /** Also those that they may affect but usually do not, such as all groups after a group_by. */
    POSSIBLE
  }

  private final HostVars vars;
  private final HostHandlers notifications;
  private final Preparer preparer;
  private final List<TaskInstance> tasks = new ArrayList<>();
  private List<TaskInstance> handlers = List.of();

  MissedTasks(HostVars vars, HostHandlers notifications, Preparer preparer) {
    this.vars = vars;
    this.notifications = notifications;
    this.preparer = preparer;
  }

  void add(TaskInstance task) {
    tasks.add(task);
  }

  void add(TaskInstance task, List<TaskInstance> handlersOfPlay) {
    add(task);
    handlers = handlersOfPlay;
  }

  void clear() {
    tasks.clear();
  }

  public boolean isEmpty() {
    return tasks.isEmpty();
  }

  /** Returns the words in the arguments of the missed tasks, as far as these are known. */
  public Set<String> words() {
    return Stream.concat(tasks.stream(), handlers.stream().filter(notifications::isNotified))
        .distinct()
        .flatMap(task -> new UnknownVariables(task, Unknown.NAMED).speculate(task).items().stream())
        .flatMap(item ->
            item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
                ? Stream.of(Canonical.text(call.spec()).split("[^\\w@.-]+"))
                : Stream.of())
        .collect(Collectors.toSet());
  }

  /**
   * Prepares a task; an item that depends on a missed task before it is deferred, unless the task
   * would be skipped anyway.
   */
  public PreparedTask prepare(TaskInstance task, Unknown which) {
    UnknownVariables unknown = new UnknownVariables(task, which);
    tasks.forEach(unknown::add);
    PreparedTask expected = unknown.speculate(task);
    return expected.items().stream().allMatch(PreparedTask.Item.Skipped.class::isInstance)
        ? expected
        : preparer.prepare(task, vars, Moment.EARLY.withNotYetSet(unknown::contains));
  }

  /** Returns whether the includes around a task might have brought it, had the host not failed. */
  public boolean mayInclude(TaskInstance task, Unknown which) {
    return task.includes().allMatch(include -> mayInclude(include, task, which));
  }

  private boolean mayInclude(TaskInstance include, TaskInstance task, Unknown which) {
    return prepare(include, which).items().stream()
        .anyMatch(item ->
            item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
                ? include.included(call).stream()
                    .flatMap(List::stream)
                    .flatMap(TaskInstance::withIncluded)
                    .anyMatch(task::equals)
                : !(item instanceof PreparedTask.Item.Skipped));
  }

  /** What missed tasks may set, up to one task. */
  private final class UnknownVariables {
    private final TaskInstance end;
    private final Unknown which;
    private final PassedTasks passed = new PassedTasks();
    private final Map<String, Value> certain = new HashMap<>();
    private boolean hasEnded;

    UnknownVariables(TaskInstance end, Unknown which) {
      this.which = which;
      this.end = end;
    }

    /** Prepares a task with the values that are certain, and runs no lookup. */
    PreparedTask speculate(TaskInstance task) {
      Map<String, Value> known = passed.maySetAny() ? Map.of() : certain;
      return preparer.prepare(
          task,
          vars,
          Moment.speculative(Set.of(), known)
              .withNotYetSet(name -> contains(name) && !known.containsKey(name)));
    }

    private void addName(String name) {
      passed.addVariable(name);
      certain.remove(name);
    }

    /** A handler, or a task of another block, might not have run before the end. */
    private <S extends Record, T> void addValues(ModuleCall<S, T> call) {
      Task task = call.instance().task();
      if (task.has(ModuleTrait.SETS_VARIABLES)
          && !call.instance().isHandler()
          && task.loop().isEmpty()
          && call.delegate().isEmpty()
          && end.task().location().blocks().containsAll(task.location().blocks())
          && !call.hasQuestions()
          && call.module() instanceof TaskModule<S, T> module
          && call.probe().read(List.of()) instanceof Reading.Observed<T>(T state)) {
        certain.putAll(module.facts(call.spec(), state));
      }
    }

    private boolean contains(String name) {
      if (which == Unknown.NAMED) {
        return passed.variables().contains(name) && !RunVars.MAGIC_VARIABLES.contains(name);
      }
      // hostvars would show the former value of a variable that is set again.
      return passed.variables().contains(name)
          || (name.equals("hostvars")
              ? passed.maySetAny() || passed.variables().stream().anyMatch(vars::isSet)
              : passed.maySetAny() && !RunVars.MAGIC_VARIABLES.contains(name));
    }

    void add(TaskInstance task) {
      hasEnded |= task.equals(end);
      // Failed hosts get the variables of run_once too.
      if (hasEnded || (task.runsOnce() && task.task().include().isEmpty())) {
        return;
      }
      for (PreparedTask.Item item : speculate(task).items()) {
        if (!hasEnded && !(item instanceof PreparedTask.Item.Skipped)) {
          add(task, item);
        }
      }
      // A skipped task registers too.
      task.register(vars).ifPresent(_ -> task.task().registeredNames().forEach(this::addName));
    }

    private void add(TaskInstance task, PreparedTask.Item item) {
      ModuleCall<?, ?> call = item instanceof PreparedTask.Item.Ready ready ? ready.call() : null;
      passed.add(task.potential());
      task.potential().variables().forEach(certain::remove);
      if (call != null) {
        addValues(call);
      }
      if (task.potential().includes()) {
        List<List<TaskInstance>> included = call == null ? List.of() : task.included(call);
        if (included.isEmpty()) {
          passed.addUnknown();
          // What other hosts have included.
          task.withIncluded()
              .forEach(each -> each.potential().variables().forEach(passed::addVariable));
        }
        included.forEach(each -> each.forEach(this::add));
      } else if (task.task().has(ModuleTrait.CONTROLS_PLAY)
          && !task.isHandler()
          && (call == null || call.effects().contains(FLUSH))) {
        for (TaskInstance handler : handlers) {
          if (passed.mayNotify() || notifications.isNotified(handler)) {
            add(handler);
          }
        }
      }
    }
  }
}
