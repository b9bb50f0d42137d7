package dev.plumb.module.internal;

import dev.plumb.remote.Command;

/** The spec of a task that chooses a docker daemon. */
public interface UsesDocker {

  /** Returns a command whose program docker asks that daemon. */
  Command forDaemon(Command command);
}
