package dev.plumb.engine.event;

import dev.plumb.value.HostName;

/** Follows what a run sends to its hosts. Unlike events, this is not recorded. Thread-safe. */
public interface RunTrace {

  /** Returns whether it shows commands and their output, which are expensive to mask. */
  boolean needsText();

  void ended(RoundTrip trip);

  /** Describes a step towards a shell on a host. */
  default void connecting(HostName host, String step) {}

  /** Returns whether it needs {@link #printed}, which costs the host some processes. */
  default boolean followsOutput() {
    return false;
  }

  /** Reports a masked line that a command of a task has printed. */
  default void printed(HostName host, String line) {}
}
