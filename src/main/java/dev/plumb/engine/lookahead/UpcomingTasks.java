package dev.plumb.engine.lookahead;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.PreparedTasks;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The tasks that are still to run on a host. Not thread-safe. */
public final class UpcomingTasks {

  private final PreparedTasks prepared;
  private final Predicate<TaskInstance> runs;
  private final Preparer preparer;
  private boolean isAlone = true;
  private List<TaskInstance> tasks = List.of();
  private boolean runsOnceTasks = true;

  /**
   * @param runs whether a task runs on the host, given its failures so far
   */
  public UpcomingTasks(PreparedTasks prepared, Predicate<TaskInstance> runs, Preparer preparer) {
    this.preparer = preparer;
    this.prepared = prepared;
    this.runs = runs;
  }

  /**
   * Sets the tasks of the current play and the following ones.
   *
   * @param forAll whether this host runs the tasks that run once for all hosts
   * @param alone whether its batch has no other host
   */
  public void set(List<TaskInstance> instances, boolean forAll, boolean alone) {
    isAlone = alone;
    tasks = instances;
    runsOnceTasks = forAll;
  }

  /**
   * Prepares and visits the tasks that follow one.
   *
   * @param visitor given a task and its items here, none if it runs once on another host; returns
   *     whether to continue
   */
  void visitAfter(
      TaskInstance current, BiPredicate<TaskInstance, List<PreparedTask.Item>> visitor) {
    Set<String> notYetSet = new HashSet<>(current.variablesSet());
    boolean past = false;
    for (TaskInstance instance : withIncluded(tasks, notYetSet)) {
      if (past
          && runs.test(instance)
          && (isOutdated(instance) || !visitor.test(instance, items(instance, notYetSet)))) {
        return;
      }
      if (past) {
        notYetSet.addAll(instance.variablesSet());
      }
      past |= instance == current;
    }
  }

  private List<PreparedTask.Item> items(TaskInstance instance, Set<String> notYetSet) {
    return runsOnceTasks || !instance.task().inherited().options().runOnce()
        ? prepared.ahead(instance, notYetSet).items()
        : List.of();
  }

  /** Adds the tasks that are already included on this host. */
  private List<TaskInstance> withIncluded(List<TaskInstance> instances, Set<String> notYetSet) {
    if (instances.stream().allMatch(instance -> instance.task().include().isEmpty())) {
      return instances;
    }
    List<TaskInstance> all = new ArrayList<>();
    for (TaskInstance instance : instances) {
      all.add(instance);
      if (instance.task().include().isPresent()) {
        for (PreparedTask.Item item : prepared.ahead(instance, notYetSet).items()) {
          if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
            instance.included(call).forEach(more -> all.addAll(withIncluded(more, notYetSet)));
          }
        }
      }
    }
    return all;
  }

  boolean areVisible() {
    return preparer.looksAhead();
  }

  /** Returns whether no other host runs tasks between them. */
  boolean isAlone() {
    return isAlone;
  }

  private boolean isOutdated(TaskInstance instance) {
    return instance.task().location().includes().stream().anyMatch(preparer.inputs()::isOutdated);
  }
}
