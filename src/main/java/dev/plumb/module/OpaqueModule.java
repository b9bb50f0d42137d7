package dev.plumb.module;

import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;

/**
 * A module that runs a foreign program, which decides on the host what to change and reports it.
 * Its probe is a dry run of that program. An apply does not rely on it: the program always runs.
 */
public interface OpaqueModule<S extends Record, T> extends TaskModule<S, T> {

  /** Returns the state without a dry run. Its plan is a {@link Plan.Action}. */
  T unprobed();

  /** Reads what the steps of the action reported, as a state whose plan is what they did. */
  Reading<T> reported(List<Exec> ran);

  /** Returns how reports mark its tasks. */
  String mark();
}
