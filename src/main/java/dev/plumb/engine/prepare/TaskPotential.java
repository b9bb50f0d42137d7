package dev.plumb.engine.prepare;

import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PlayAction;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Set;

/**
 * What a task may do to the run, as far as its text and its module show. Each analysis that looks
 * past a task without running it uses this value; {@link PassedTasks} adds them up.
 *
 * @param variables all that it may set, also implicitly
 * @param namedVariables those that its text names
 * @param computesNames whether templates yield some of their names
 * @param includes whether it brings further tasks, which may do anything
 * @param controlsPlay whether it may do more to the play than run the handlers of its host
 */
public record TaskPotential(
    Set<String> variables,
    Set<String> namedVariables,
    boolean computesNames,
    boolean includes,
    boolean mayNotify,
    boolean controlsPlay,
    Ending ending) {

  /** How a task may end the play on its host on purpose. */
  public enum Ending {
    NEVER,
    BY_REQUEST,
    BY_FAILURE
  }

  public static TaskPotential of(Task task) {
    Set<String> variables = RunVars.variablesSetBy(task);
    return new TaskPotential(
        variables,
        task.variablesSet(),
        variables.stream().anyMatch(task.language()::hasInterpolation),
        task.include().isPresent(),
        !task.notifies().isEmpty(),
        task.has(ModuleTrait.CONTROLS_PLAY) && !onlyFlushes(task.args()),
        ending(task));
  }

  private static boolean onlyFlushes(Value args) {
    Value action =
        args instanceof Value.Entries entries ? entries.get("action").orElse(args) : args;
    return action.toString().strip().equalsIgnoreCase(PlayAction.FLUSH_HANDLERS.name());
  }

  private static Ending ending(Task task) {
    if (!task.has(TaskFlag.MAY_END_PLAY)) {
      return Ending.NEVER;
    }
    return task.has(ModuleTrait.CONTROLS_PLAY) ? Ending.BY_REQUEST : Ending.BY_FAILURE;
  }

  /** Returns whether it may end the play with these items. */
  public boolean mayEndPlay(List<PreparedTask.Item> items) {
    return ending != Ending.NEVER
        && items.stream()
            .anyMatch(item ->
                item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
                    ? call.endsPlay()
                    : !(item instanceof PreparedTask.Item.Skipped));
  }
}
