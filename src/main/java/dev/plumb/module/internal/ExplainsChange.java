package dev.plumb.module.internal;

import dev.plumb.module.TaskModule;
import java.util.Optional;

/** A module whose changes are only counts, and that can describe them for a reviewer. */
public interface ExplainsChange<S extends Record, T> {

  /** Returns a line that begins with the property that it explains, and a colon; or nothing. */
  String explain(S spec, T found, T expected);

  /** Returns the explanation of any module. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  static <S extends Record, T> Optional<String> of(
      TaskModule<S, T> module, S spec, T found, T expected) {
    return module instanceof ExplainsChange<?, ?> explains
        ? Optional.of(((ExplainsChange<S, T>) explains).explain(spec, found, expected))
            .filter(text -> !text.isEmpty())
        : Optional.empty();
  }
}
