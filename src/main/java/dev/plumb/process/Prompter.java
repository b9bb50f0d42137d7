package dev.plumb.process;

import dev.plumb.value.Secret;
import java.util.List;
import java.util.Optional;

/** Asks the user for an answer on the terminal. */
@FunctionalInterface
public interface Prompter {

  /** For a process without a terminal. */
  Prompter NONE =
      new Prompter() {
        @Override
        public Optional<String> prompt(String text, boolean hidden) {
          return Optional.empty();
        }

        @Override
        public boolean isInteractive() {
          return false;
        }
      };

  /**
   * Returns the answer, or nothing if there is no terminal.
   *
   * @param hidden whether the answer is not echoed
   */
  Optional<String> prompt(String text, boolean hidden);

  /** What was typed when plumb asked for something. */
  record Answer(String prompt, Secret typed) {}

  /** Returns all answers so far, in order. */
  default List<Answer> answers() {
    return List.of();
  }

  /** Whether there is a terminal to answer on. */
  default boolean isInteractive() {
    return true;
  }
}
