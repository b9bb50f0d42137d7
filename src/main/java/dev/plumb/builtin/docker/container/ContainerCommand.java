package dev.plumb.builtin.docker.container;

import dev.plumb.host.text.QuotedWords;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/** A command in a playbook: a list of words, or a line that is split like a shell command. */
final class ContainerCommand {

  private ContainerCommand() {}

  /**
   * Returns the words, or nothing if no command is given.
   *
   * @throws IllegalArgumentException if it is neither a list nor a line
   */
  static Optional<List<String>> of(Optional<Value> given) {
    return given.map(value ->
        switch (value) {
          case Value.Items items -> items.list().stream().map(Value::toString).toList();
          case Value.Text text -> QuotedWords.split(text.text());
          case Value.Num _, Value.Bool _, Value.Null _, Value.Entries _, Value.Unknown _ ->
              throw new IllegalArgumentException(
                  "must have a list of words or a line as a command, but was given "
                      + value.kind());
        });
  }

  /** Returns a list as the line that its items make, and nothing for an empty one. */
  static Optional<Value> joined(Value given) {
    return given instanceof Value.Items items
        ? items.list().stream()
            .map(Value::toString)
            .reduce((line, word) -> line + " " + word)
            .map(Value::text)
        : Optional.of(given);
  }
}
