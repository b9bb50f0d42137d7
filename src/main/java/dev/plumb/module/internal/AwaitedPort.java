package dev.plumb.module.internal;

import java.util.Optional;

/** The arguments of a task that waits until a port accepts connections. */
public interface AwaitedPort {

  /** Returns the address at which it waits, if it waits for that port. */
  Optional<String> addressOf(int port);
}
