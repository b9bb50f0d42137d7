package dev.plumb.restore;

import java.util.Optional;

/** A module that states what an undo of its changes must restore. All methods are pure. */
public interface Undoable<S extends Record, T> {
  /** Returns the sentences for its page on what an undo and a prune do. */
  default String reversal() {
    return "An undo restores what it changed. A prune removes what it made.";
  }

  /**
   * Returns what an undo must restore; empty if the footprint shows that.
   *
   * @param after the expected or the found state; for an action, the same as before
   */
  default Optional<UndoScope> undoScope(S spec, T before, T after) {
    return Optional.empty();
  }
}
