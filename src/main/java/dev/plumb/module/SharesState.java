package dev.plumb.module;

import java.util.Optional;

/**
 * A {@link TaskModule} whose tasks read and change one state, such as a table of rules. The changes
 * of consecutive tasks are then made in one request.
 */
public interface SharesState<S extends Record, T> {

  /**
   * Returns what a task will find after the changes of another one; empty if that is not certain.
   *
   * @param found what its probe found before these changes
   * @param expected the state that the plan of the other task expects
   */
  Optional<T> after(S spec, T found, S other, T expected);
}
