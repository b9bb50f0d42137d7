package dev.plumb.engine.hook;

import dev.plumb.value.Sha256;

/** Follows which files of the control machine a run reads. Thread-safe. */
@FunctionalInterface
public interface InputObserver {

  InputObserver NONE = (_, _) -> {};

  /** Called once for each file and template that tasks use. */
  void read(String file, Sha256 content);

  /** Returns whether {@link #read} also needs the files of tasks whose arguments are unknown. */
  default boolean needsAllFiles() {
    return false;
  }
}
