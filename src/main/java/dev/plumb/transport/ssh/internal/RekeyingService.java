package dev.plumb.transport.ssh.internal;

import dev.plumb.transport.WaitingThread;
import dev.plumb.transport.ssh.algorithm.Algorithms;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;

/**
 * Passes packets to a connection. Changes to a faster cipher once much was transferred, and to
 * compression once the network delays a file ({@code docs/adr/0098-fewer-bytes.md}).
 *
 * <p>For a change, both sides exchange keys while the connection is in use. Until they have, sshj
 * blocks each thread that sends something else. The thread that receives packets must not be one of
 * them, so packets wait here.
 */
final class RekeyingService implements Service {

  /** Linking the functions of a faster cipher takes as long as encrypting this many bytes. */
  private static final long SLOW_BYTES = 8L << 20;

  /** Only files are sent in packets of this size. */
  private static final int LARGE_PACKET = 16 * 1024;

  /** 5 MB/s. zlib is several times as fast, even with data that it cannot compress. */
  private static final long SLOW_NANOS_PER_BYTE = 200;

  private static final long MIN_SENDING_NANOS = 500_000_000;

  private final Service connection;
  private final Transport transport;
  private final Queue<Received> waiting = new ArrayDeque<>();
  private final AtomicLong bytes = new AtomicLong();
  private final Object oneExchange = new Object();
  private boolean exchanging;

  // sshj lets one thread send at a time.
  private boolean mayCompress;
  private long sentBytes;
  private long sendingNanos;

  private record Received(Message type, SSHPacket packet) {}

  private RekeyingService(Transport transport, boolean mayCompress) {
    this.connection = transport.getService();
    this.mayCompress = mayCompress;
    this.transport = transport;
  }

  /** Puts itself between the transport and the connection, after the login. */
  static RekeyingService install(Transport transport, boolean mayCompress) {
    RekeyingService service = new RekeyingService(transport, mayCompress);
    transport.setService(service);
    return service;
  }

  /**
   * Counts a packet that was sent. Never waits: its callers hold locks of sshj.
   *
   * @param size in bytes
   * @param nanos how long the network took to accept it
   */
  void sent(int size, long nanos) {
    count(size);
    if (mayCompress && size >= LARGE_PACKET) {
      sentBytes += size;
      sendingNanos += nanos;
      if (sendingNanos > Math.max(MIN_SENDING_NANOS, sentBytes * SLOW_NANOS_PER_BYTE)) {
        mayCompress = false;
        WaitingThread.start("plumb-rekey", () -> exchangeKeys(Algorithms::preferCompression));
      }
    }
  }

  private void count(int size) {
    long before = bytes.getAndAdd(size);
    if (before <= SLOW_BYTES && before + size > SLOW_BYTES) {
      WaitingThread.start("plumb-rekey", () -> exchangeKeys(Algorithms::preferFast));
    }
  }

  /**
   * @param change changes the algorithms, or returns false
   */
  private void exchangeKeys(Predicate<Config> change) {
    synchronized (oneExchange) {
      try {
        if (change.test(transport.getConfig())) {
          synchronized (this) {
            exchanging = true;
          }
          transport.doKex();
          passWaiting();
        }
      } catch (SSHException e) {
        transport.die(e);
      }
    }
  }

  private synchronized void passWaiting() throws SSHException {
    exchanging = false;
    for (Received next = waiting.poll(); next != null; next = waiting.poll()) {
      connection.handle(next.type(), next.packet());
    }
  }

  @Override
  public synchronized void handle(Message type, SSHPacket packet) throws SSHException {
    count(packet.available());
    if (exchanging) {
      waiting.add(new Received(type, new SSHPacket(packet)));
    } else {
      connection.handle(type, packet);
    }
  }

  @Override
  public String getName() {
    return connection.getName();
  }

  @Override
  public void notifyError(SSHException error) {
    connection.notifyError(error);
  }

  @Override
  public void notifyUnimplemented(long sequenceNumber) throws SSHException {
    connection.notifyUnimplemented(sequenceNumber);
  }

  @Override
  public void request() throws TransportException {
    connection.request();
  }
}
