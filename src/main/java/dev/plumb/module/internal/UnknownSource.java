package dev.plumb.module.internal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.state.Probe;
import java.util.List;
import java.util.Optional;

/**
 * A file that exists, but nothing on the host shows from where. It counts as the declared one
 * unless the record shows that its task was edited.
 *
 * @param harmless former values of arguments, whose edit leaves the content as it is
 * @param doubt finds why the file may not be the declared one
 */
public record UnknownSource(List<Creation.Argument> harmless, Probe<Optional<Diagnostic>> doubt) {

  /** A module that can find such a file. */
  public interface Finder<S extends Record, T> {
    Optional<UnknownSource> unknownSource(S spec, T state);
  }

  /** Returns that of any module. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  public static <S extends Record, T> Optional<UnknownSource> of(
      PlumbModule<S, T> module, S spec, T state) {
    if (module instanceof DecoratedModule<?, ?, ?> decorated) {
      DecoratedModule<S, T, Object> outer = (DecoratedModule<S, T, Object>) decorated;
      return of(outer.inner(), spec, outer.innerState(state));
    }
    return module instanceof Finder<?, ?> finder
        ? ((Finder<S, T>) finder).unknownSource(spec, state)
        : Optional.empty();
  }
}
