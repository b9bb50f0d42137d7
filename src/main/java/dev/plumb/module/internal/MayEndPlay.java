package dev.plumb.module.internal;

import dev.plumb.module.ModuleRegistry;
import dev.plumb.value.Value;

/** A module whose purpose can be to end the play on a host, by a request or by failing. */
public interface MayEndPlay {

  /** Returns whether a task with these arguments, which are not rendered, may do so. */
  default boolean mayEndPlay(Value args) {
    return true;
  }

  /** Asks the module of a name, without loading a plugin. */
  static boolean isTrueOf(String module, Value args, ModuleRegistry modules) {
    return modules.names().contains(module)
        && modules.find(module).orElseThrow().module() instanceof MayEndPlay own
        && own.mayEndPlay(args);
  }
}
