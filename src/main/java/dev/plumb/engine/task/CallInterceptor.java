package dev.plumb.engine.task;

import dev.plumb.engine.prepare.ModuleCall;
import java.util.function.Supplier;

/**
 * Work of the run itself around the calls of one host, where no change is then made before its
 * turn.
 */
public interface CallInterceptor {

  /**
   * Returns the outcome of a call.
   *
   * @param attempt makes the call with its retries, each time that it is asked
   */
  Outcome around(ModuleCall<?, ?> call, Supplier<Outcome> attempt);
}
