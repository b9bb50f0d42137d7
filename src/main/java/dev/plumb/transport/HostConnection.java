package dev.plumb.transport;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A connection to a host that can start processes.
 *
 * <p>Used by one thread at a time, but for {@link #abort()}, {@link #answers()} and {@link #start}.
 */
public interface HostConnection {

  /** Makes connections. */
  @FunctionalInterface
  interface Factory {
    /** Returns a connection that is not open yet. */
    HostConnection to(Target target, Consumer<Diagnostic> warnings);
  }

  /**
   * Discards a connection that was lost.
   *
   * @return whether the next {@link #start} connects; processes of an earlier connection are then
   *     gone
   */
  boolean discardLost();

  /** The user that processes run as. */
  String loginUser();

  /**
   * Starts a process. Connects if {@link #discardLost} has announced that: connection, login and
   * process take fewer round trips together than one after the other.
   *
   * @param words the program and its arguments, without quotes, backslashes and newlines in them
   * @param input the beginning of its input, which must fit into the buffers on the way. It must
   *     change nothing on the host: it may be sent again if the connection fails.
   * @throws IOException when the connection is lost
   * @throws UnreachableException if it cannot connect
   */
  RemoteProcess start(List<String> words, byte[] input) throws IOException;

  /** Returns whether the host answers; if not, the connection is aborted. Any thread may ask. */
  boolean answers();

  /** See {@link RemoteHost#hasTypedLogin}. */
  default boolean hasTypedLogin() {
    return false;
  }

  /** See {@link RemoteHost#loginKey}. */
  default Optional<String> loginKey() {
    return Optional.empty();
  }

  /** Sets who is told about the steps of connecting. */
  default void observe(TransportObserver observer) {}

  /** Closes the connection. It may be opened again. */
  void close();

  /** Aborts the connection immediately. Any thread may call it. */
  void abort();
}
