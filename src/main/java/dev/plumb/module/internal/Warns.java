package dev.plumb.module.internal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.TaskModule;
import java.util.List;

/** A module that warns of a result that may surprise. A warning changes no status. */
public interface Warns<S extends Record, T> {

  /** Returns the warnings for a probed state; the engine adds the task's place. */
  List<Diagnostic> warnings(S spec, T state);

  /** Returns the warnings of any module. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  static <S extends Record, T> List<Diagnostic> of(TaskModule<S, T> module, S spec, T state) {
    if (module instanceof DecoratedModule<?, ?, ?> decorated) {
      DecoratedModule<S, T, Object> outer = (DecoratedModule<S, T, Object>) decorated;
      return of(outer.inner(), spec, outer.innerState(state));
    }
    return module instanceof Warns<?, ?> warns
        ? ((Warns<S, T>) warns).warnings(spec, state)
        : List.of();
  }
}
