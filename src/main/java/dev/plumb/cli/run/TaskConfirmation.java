package dev.plumb.cli.run;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.Prompter;
import java.util.Locale;
import java.util.function.Predicate;

/** {@code --step}: the user confirms each task. Not thread-safe. */
public final class TaskConfirmation implements Predicate<String> {

  private final Prompter prompter;
  private final Runnable beforePrompt;
  private boolean confirmedAll;

  /**
   * Creates a filter.
   *
   * @param beforePrompt prints the results of earlier tasks
   */
  TaskConfirmation(Prompter prompter, Runnable beforePrompt) {
    this.prompter = prompter;
    this.beforePrompt = beforePrompt;
  }

  @Override
  public boolean test(String task) {
    if (confirmedAll) {
      return true;
    }
    beforePrompt.run();
    String answer =
        prompter
            .prompt("Perform task: " + task + " (N)o/(y)es/(c)ontinue: ", false)
            .orElse("")
            .strip()
            .toLowerCase(Locale.ROOT);
    confirmedAll = answer.equals("c") || answer.equals("continue");
    return confirmedAll || answer.equals("y") || answer.equals("yes");
  }

  /**
   * Checks that there is a terminal to ask on.
   *
   * @throws BadInputException if the terminal is missing
   */
  public static void requireTerminal(Prompter prompter) {
    if (!prompter.isInteractive()) {
      throw new BadInputException(
          "No terminal to ask on",
          "The option --step asks before each task, but there is no terminal to answer on.");
    }
  }
}
