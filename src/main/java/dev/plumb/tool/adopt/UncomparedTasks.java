package dev.plumb.tool.adopt;

import dev.plumb.change.Change;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the results that may hide a hot fix. */
final class UncomparedTasks {

  final List<TaskResult> results = new ArrayList<>();

  /**
   * @param declaration empty if the arguments are unknown; an empty list for the sum of a loop
   */
  void ended(
      EngineRun run,
      TaskInstance instance,
      TaskResult result,
      List<Change> changes,
      Optional<List<Object>> declaration) {
    if (declaration.filter(List::isEmpty).isPresent()) {
      return;
    }
    boolean hidesDrift =
        switch (result.status()) {
          // A file with a preview has a verdict, and so has a difference behind the check mode.
          case UNKNOWN ->
              changes.isEmpty()
                  ? declaration.isEmpty() || placesFiles(result) || isBlocked(result)
                  : !result.hasCause(ResultCause.Kind.CHECK_MODE)
                      && !(placesFiles(result)
                          && changes.stream().allMatch(change -> change.file().isPresent()));
          // changed_when hides the changes.
          case OK ->
              changes.stream()
                  .map(run.shared().tasks().applied()::origin)
                  .anyMatch(origin -> origin == Origin.DRIFT || origin == Origin.BOTH);
          // changed_when: false makes a task with unknown arguments count as skipped.
          case SKIPPED -> result.hasCause(ResultCause.Kind.NOT_RUN) && placesFiles(result);
          case FAILED -> true;
          case CHANGED, REFUSED, UNREACHABLE, LOCKED -> false;
        };
    if (hidesDrift && keepsState(run, instance)) {
      results.add(result);
    }
  }

  static boolean placesFiles(TaskResult result) {
    return result.module().matches("(.*\\.)?(copy|template)");
  }

  private static boolean isBlocked(TaskResult result) {
    return result.hasCause(ResultCause.Kind.BLOCKED)
        || result.hasCause(ResultCause.Kind.CHECK_MODE);
  }

  private static boolean keepsState(EngineRun run, TaskInstance instance) {
    Task task = instance.task();
    return !instance.isHandler()
        && task.inherited().options().delegateTo().isEmpty()
        && Stream.of(
                ModuleTrait.TAKES_COMMAND_LINE,
                ModuleTrait.SETS_VARIABLES,
                ModuleTrait.PRINTS_MESSAGE,
                ModuleTrait.INCLUDES_VARS,
                ModuleTrait.CHANGES_INVENTORY,
                ModuleTrait.STOPS_HOST)
            .noneMatch(task::has)
        && (task.include().isPresent()
            || !run.shared().tasks().preparer().changesNothing(instance));
  }
}
