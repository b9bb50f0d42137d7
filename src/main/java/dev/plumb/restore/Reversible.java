package dev.plumb.restore;

import java.util.List;
import java.util.Optional;

/** A module that states more about its changes than its footprint shows. All methods are pure. */
public interface Reversible<S extends Record, T> extends Undoable<S, T> {
  /** Returns what a call declares and prune can list, each as the state has it. */
  default List<Thing> things(S spec, T state) {
    return List.of();
  }

  /** Returns false if its footprint, and not {@link #things}, names what it manages. */
  default boolean statesThings() {
    return true;
  }

  /** Returns what the call would overwrite with its own thing, such as a line that matches. */
  default Optional<Thing> replaced(S spec, T state) {
    return Optional.empty();
  }
}
