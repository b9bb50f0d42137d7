package dev.plumb.process;

import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;
import java.util.function.Supplier;

/** Where a run gets its connections from, if another run left some. */
@FunctionalInterface
public interface ConnectionPool {

  /** For a process that ends with its run. */
  ConnectionPool NONE = (_, connector) -> connector.get();

  /**
   * Returns a host that no other run uses.
   *
   * @param connector creates the host if there is no connection to it
   */
  RemoteHost get(Target target, Supplier<RemoteHost> connector);
}
