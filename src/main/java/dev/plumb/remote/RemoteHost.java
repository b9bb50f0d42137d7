package dev.plumb.remote;

import java.util.List;
import java.util.Optional;

/**
 * A host that answers questions and runs steps.
 *
 * <p>Used by one thread at a time. Connects on the first request. Never retries: a caller that
 * retries must know that the request is safe to send twice.
 */
public interface RemoteHost extends AutoCloseable {

  /**
   * Sends requests for different users at the same time: one round trip, however many there are.
   *
   * <p>When the connection is lost, what is not answered yet ends as {@link Exec.Lost}; this method
   * does not throw for it. The next call reconnects.
   *
   * @return one reply for each request, in order
   * @throws UnreachableException when there is no connection and none could be made
   */
  List<Reply> send(List<Request> requests);

  default Reply send(Request request) {
    return send(List.of(request)).getFirst();
  }

  /**
   * Starts a program with streamed input and output. Counts as one round trip.
   *
   * @param command must have no input: its input is streamed
   * @throws UnreachableException when there is no connection and none could be made
   */
  StreamedProcess stream(RunAs as, Command command);

  /**
   * Returns the number of {@link #send(List)} round trips and started programs. Connecting does not
   * count.
   */
  int roundTrips();

  /**
   * Aborts a {@link #send(List)} that another thread waits in; it then ends as {@link Exec.Lost}.
   * Any thread may call it.
   */
  void abort();

  /** Lets the next request of each user but the login user start with a new shell. */
  default void renewShells() {}

  /** Begins another run on this connection: no earlier answer is used, so none can be outdated. */
  default void beginRun() {}

  /**
   * Returns the public key of the last login in Base64, or an empty string if it had none. Empty if
   * that is not known.
   */
  default Optional<String> loginKey() {
    return Optional.empty();
  }

  /** Returns whether the user has typed an answer for the last login, such as a one-time code. */
  default boolean hasTypedLogin() {
    return false;
  }

  /** Sets the only observer. A host that cannot report anything ignores it. */
  default void observe(TransportObserver observer) {}

  @Override
  void close();
}
