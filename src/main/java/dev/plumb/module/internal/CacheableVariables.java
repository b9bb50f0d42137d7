package dev.plumb.module.internal;

import dev.plumb.value.Value;

/** The spec of a task whose variables can be facts as well. */
public interface CacheableVariables {
  boolean cacheable();

  /** Returns whether a task may turn out to be cacheable, before its arguments are rendered. */
  static boolean mayBeAskedBy(Value args) {
    return args instanceof Value.Entries named && named.get("cacheable").isPresent();
  }
}
