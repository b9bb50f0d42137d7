package dev.plumb.module.internal;

import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import java.util.Map;
import java.util.Optional;

/**
 * The step of a difference that only a person can remove. A check reports the difference, and an
 * apply fails at this step with its message.
 */
public final class RefusingStep {

  /** An environment variable, like a command's other marks. Saved plans have its digest. */
  private static final String MARK = "PLUMB_REFUSES";

  private RefusingStep() {}

  public static Step of(String message) {
    return new Step.Run(
        Command.of("false")
            .withInput(Bytes.utf8(message.strip()))
            .withEnvironment(Map.of(MARK, "yes"))
            .withTitle("refuse"));
  }

  /** Returns the message if the step is one of these. */
  public static Optional<String> message(Step step) {
    return step instanceof Step.Run(Command command) && command.environment().containsKey(MARK)
        ? Optional.of(command.input().utf8())
        : Optional.empty();
  }
}
