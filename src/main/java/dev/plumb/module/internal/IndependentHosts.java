package dev.plumb.module.internal;

import dev.plumb.diagnostic.Language;
import dev.plumb.module.PlumbModule;
import dev.plumb.value.Value;

/** A cluster module that can plan for any selection of hosts, because they form no quorum. */
public interface IndependentHosts {

  /** Returns whether that holds for a task with these arguments, as they are written. */
  default boolean hasIndependentHosts(Language language, Value arguments) {
    return true;
  }

  static boolean of(PlumbModule<?, ?> module, Language language, Value arguments) {
    return module instanceof IndependentHosts own && own.hasIndependentHosts(language, arguments);
  }
}
