package dev.plumb.module.internal;

import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A step that merges a tree, and learns only on the host which entries it replaces. A run that can
 * be undone adds {@code save-replaced.sh} to its script as it is sent: saved plans have a digest of
 * the script that the module plans.
 */
public final class SavingStep {

  /** The scripts of unarchive and of a copy within the host merge after these lines. */
  private static final String STAGED = "\nexec 4<.\ncd -P /proc/self/fd/6 || exit\n";

  private static final List<String> TITLES = List.of("# unpack", "# copy a directory");

  private SavingStep() {}

  public static boolean isMarked(Step step) {
    return (step instanceof Step.Run run && script(run.command()) >= 0)
        || (step instanceof Step.Pipe pipe && script(pipe.command()) >= 0);
  }

  private static int script(Command command) {
    for (int i = 0; i < command.words().size(); i++) {
      String word = command.words().get(i);
      if (word.contains(STAGED) && TITLES.stream().anyMatch(word::startsWith)) {
        return i;
      }
    }
    return -1;
  }

  /** Lets such a step run a script before its merge. Any other step stays as it is. */
  public static Step with(Step step, String script, Map<String, String> environment) {
    return switch (step) {
      case Step.Run(Command command) when isMarked(step) ->
          new Step.Run(with(command, script).withEnvironment(environment));
      case Step.Pipe(Command command, var source) when isMarked(step) ->
          new Step.Pipe(with(command, script).withEnvironment(environment), source);
      default -> step;
    };
  }

  private static Command with(Command command, String script) {
    List<String> words = new ArrayList<>(command.words());
    words.set(script(command), words.get(script(command)).replace(STAGED, STAGED + script));
    return new Command(
        words, false, command.environment(), command.folder(), command.input(), command.timeout());
  }
}
