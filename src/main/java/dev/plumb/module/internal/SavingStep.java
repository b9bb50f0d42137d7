package dev.plumb.module.internal;

import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import java.util.Map;

/**
 * Marks a step that writes a tree, and has the entries that it replaces saved by {@code
 * save-replaced.sh}. An undo then needs no copy of the whole tree.
 */
public final class SavingStep {
  private static final String SAVE = "PLUMB_SAVE";

  private SavingStep() {}

  public static Command marked(Command command) {
    return command.withEnvironment(Map.of(SAVE, ""));
  }

  public static boolean isMarked(Step step) {
    return (step instanceof Step.Run run && run.command().environment().containsKey(SAVE))
        || (step instanceof Step.Pipe pipe && pipe.command().environment().containsKey(SAVE));
  }

  /**
   * Gives a marked step the means to save. Any other step stays as it is.
   *
   * @param line a command line that takes further paths
   * @param flags precede the flags of each path
   */
  public static Step savingBy(Step step, String line, String flags) {
    Map<String, String> means = Map.of(SAVE, line, "PLUMB_SAVE_FLAGS", flags);
    return switch (step) {
      case Step.Run(Command command) when isMarked(step) ->
          new Step.Run(command.withEnvironment(means));
      case Step.Pipe(Command command, var source) when isMarked(step) ->
          new Step.Pipe(command.withEnvironment(means), source);
      default -> step;
    };
  }
}
