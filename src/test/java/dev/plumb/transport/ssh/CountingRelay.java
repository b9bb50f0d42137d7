package dev.plumb.transport.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards connections to a server with a delay, and counts how many answers a client has waited
 * for. A client that sends at once what it can send counts the same on any machine; a slow one may
 * count more, but never less.
 */
final class CountingRelay implements AutoCloseable {

  private static final int DELAY_MILLIS = 150;

  private final int target;
  private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  private final ScheduledExecutorService later =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  /** The last round trip whose answer the client of the last connection has. */
  private volatile AtomicInteger answered = new AtomicInteger();

  CountingRelay(int target) throws IOException {
    this.target = target;
    Thread.ofPlatform().daemon().start(this::acceptConnections);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Returns the round trips of the last connection, with that of TCP. */
  int roundTrips() {
    return answered.get();
  }

  private void acceptConnections() {
    try {
      while (true) {
        Socket client = listener.accept();
        // TCP takes one. Server and client then introduce themselves without waiting.
        // The end of the connection before may still be on its way, so it has other counters.
        answered = new AtomicInteger(1);
        AtomicInteger requested = new AtomicInteger(2);
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        forward(client, server, answered, 1, requested);
        forward(server, client, requested, 0, answered);
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private void forward(
      Socket from, Socket to, AtomicInteger last, int more, AtomicInteger arrived) {
    Thread.ofPlatform().daemon().start(() -> read(from, to, last, more, arrived));
  }

  private void read(Socket from, Socket to, AtomicInteger last, int more, AtomicInteger arrived) {
    byte[] buffer = new byte[65_536];
    int count = 0;
    while (count >= 0) {
      try {
        count = from.getInputStream().read(buffer);
      } catch (IOException _) {
        count = -1;
      }
      byte[] piece = Arrays.copyOf(buffer, Math.max(0, count));
      int trip = last.get() + more;
      Future<?> _ =
          later.schedule(
              () -> write(piece, to, trip, arrived), DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private static void write(byte[] piece, Socket to, int trip, AtomicInteger arrived) {
    try {
      if (piece.length == 0) {
        to.close();
      } else {
        arrived.accumulateAndGet(trip, Math::max);
        to.getOutputStream().write(piece);
      }
    } catch (IOException _) {
      // The other side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    later.shutdownNow();
  }
}
