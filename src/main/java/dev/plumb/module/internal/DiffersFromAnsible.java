package dev.plumb.module.internal;

import dev.plumb.module.DecoratedModule;
import dev.plumb.module.TaskModule;
import dev.plumb.state.Probe;
import java.util.Optional;

/** A module that can leave another host than Ansible's does. Ansible content gets a warning. */
public interface DiffersFromAnsible<S extends Record, T> {

  Probe<Optional<String>> NONE = Probe.constant(Optional.empty());

  /**
   * Returns sentences on what Ansible would do otherwise on this host, and how to get that. A
   * question costs a round trip, so ask only if the state shows that a difference is possible.
   */
  Probe<Optional<String>> difference(S spec, T state);

  /** For a difference that the state shows. */
  static Probe<Optional<String>> when(boolean differs, String sentences) {
    return differs ? Probe.constant(Optional.of(sentences)) : NONE;
  }

  /** Returns the difference of any module. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  static <S extends Record, T> Probe<Optional<String>> of(
      TaskModule<S, T> module, S spec, T state) {
    if (module instanceof DecoratedModule<?, ?, ?> decorated) {
      DecoratedModule<S, T, Object> outer = (DecoratedModule<S, T, Object>) decorated;
      return of(outer.inner(), spec, outer.innerState(state));
    }
    return module instanceof DiffersFromAnsible<?, ?> differs
        ? ((DiffersFromAnsible<S, T>) differs).difference(spec, state)
        : NONE;
  }
}
