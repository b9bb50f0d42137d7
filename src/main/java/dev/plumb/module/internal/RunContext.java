package dev.plumb.module.internal;

import dev.plumb.module.ArgContext;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/** What only a run knows when it reads the arguments of a built-in module. */
public interface RunContext extends ArgContext {

  /** Returns the first bytes of an archive that {@link #source} has returned, without its gzip. */
  Bytes beginning(Content archive);

  /**
   * Returns the rendered value that the task has written, which a spec cannot tell from a default.
   */
  Optional<Value> written(String argument);

  /** Returns the value that this run has first given a key on the call's host: this or another. */
  String firstValue(List<String> key, String value);
}
