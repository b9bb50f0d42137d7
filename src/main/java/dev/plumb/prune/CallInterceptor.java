package dev.plumb.prune;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.task.Outcome;
import java.util.function.Supplier;

/** Surrounds the calls of one host. */
interface CallInterceptor {

  /**
   * Returns the outcome of a call.
   *
   * @param attempt makes the call with its retries, each time that it is asked
   */
  Outcome around(ModuleCall<?, ?> call, Supplier<Outcome> attempt);
}
