package dev.plumb.transport.ssh.internal;

import dev.plumb.transport.WaitingThread;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.PacketDecoder;
import net.schmizz.sshj.transport.Reader;
import net.schmizz.sshj.transport.TransportException;
import org.jspecify.annotations.Nullable;

/**
 * An SSH client that takes little memory while its connection is idle. sshj reads each connection
 * in a platform thread with a buffer of 256 KB; this client ends that thread and reads itself.
 */
public final class SmallClient extends SSHClient {

  private static final int BUFFER_SIZE = 8 * 1024;

  /** Sends packets. */
  @FunctionalInterface
  interface Sender {
    void send() throws IOException;
  }

  private record Following(Thread thread, Sender sender) {}

  private final int aliveInterval;
  private final AtomicInteger reads = new AtomicInteger();
  private volatile boolean readsItself;
  private volatile boolean ended;
  private volatile @Nullable RekeyingService rekeying;
  private volatile @Nullable Following following;

  /**
   * @param aliveInterval after how many seconds to send another keepalive
   */
  public SmallClient(Config config, int aliveInterval) {
    super(config);
    // A host that watches its way in takes silence for a lost run.
    this.aliveInterval = aliveInterval > 0 && aliveInterval < 5 ? aliveInterval : 5;
  }

  @Override
  protected void onConnect() throws IOException {
    super.onConnect();
    WaitingThread.start("plumb-keepalive", this::keepAlive);
  }

  /** sshj's keepalive ends with its reader. */
  private void keepAlive() {
    try {
      while (isConnected()) {
        Thread.sleep(Duration.ofSeconds(aliveInterval));
        trans.write(new SSHPacket(Message.IGNORE).putString(""));
      }
    } catch (IOException _) {
      // The connection is lost, which its reader reports.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the input to connect with. */
  public InputStream input(InputStream socket) {
    return new FilterInputStream(counted(socket)) {
      @Override
      public int read(byte[] into, int from, int most) throws IOException {
        if (Thread.currentThread() instanceof Reader sshjReader) {
          readsItself = true;
          WaitingThread.start("plumb-ssh", () -> readPackets(in));
          // An interrupted reader ends without closing the connection.
          sshjReader.interrupt();
          throw new InterruptedIOException();
        }
        return in.read(into, from, most);
      }
    };
  }

  /** Returns the input to connect with if sshj is to read it. */
  public InputStream counted(InputStream socket) {
    return new FilterInputStream(socket) {
      @Override
      public int read(byte[] into, int from, int most) throws IOException {
        return count(in.read(into, from, most));
      }

      @Override
      public int read() throws IOException {
        return count(in.read());
      }
    };
  }

  /**
   * Changes the algorithms if much is transferred from now on. Called after the login.
   *
   * @param mayCompress whether compression may begin later, which only OpenSSH is known to support
   */
  public void expectLargeData(boolean mayCompress) {
    rekeying = RekeyingService.install(trans, mayCompress && isOpenSsh());
  }

  public boolean isOpenSsh() {
    return trans.getServerVersion().startsWith("OpenSSH_");
  }

  /** Returns the output to connect with. */
  public OutputStream output(OutputStream socket) {
    return new FilterOutputStream(socket) {
      @Override
      public void write(byte[] from, int start, int size) throws IOException {
        long began = System.nanoTime();
        out.write(from, start, size);
        RekeyingService counting = rekeying;
        if (counting != null) {
          counting.sent(size, System.nanoTime() - began);
        }
        Following next = following;
        if (next != null && next.thread() == Thread.currentThread()) {
          following = null;
          next.sender().send();
        }
      }
    };
  }

  /**
   * Sends more directly behind the next packet of this thread. sshj waits for the answer to some
   * packets before it returns.
   */
  void behindNextPacket(Sender sender) {
    following = new Following(Thread.currentThread(), sender);
  }

  private int count(int result) {
    reads.incrementAndGet();
    return result;
  }

  /** Returns a watchdog that ends the connection when nothing is received. */
  public Watchdog watchdog(Runnable closeSocket) {
    return new Watchdog(
        () -> {
          closeSocket.run();
          // sshj forgets a request that is made while the connection ends.
          ((Service) conn).notifyError(new TransportException("Socket closed"));
        },
        reads::get);
  }

  private void readPackets(InputStream in) {
    int needed = 1;
    try {
      while (true) {
        // An idle connection needs only the length of the next packet.
        byte[] buffer = new byte[Math.min(needed, BUFFER_SIZE)];
        int count = in.read(buffer);
        if (count < 0) {
          throw new TransportException("EOF: the host closed the connection");
        }
        needed = PacketDecoder.decode(trans, buffer, count);
      }
    } catch (IOException | RuntimeException e) {
      ended = true;
      trans.die(e);
    }
  }

  /**
   * Returns why a call failed. If the connection ended just before the call, sshj's exception does
   * not contain the reason.
   */
  public Exception reason(Exception failure) {
    if (!(failure instanceof IllegalStateException)) {
      return failure;
    }
    try {
      trans.join(1, TimeUnit.SECONDS);
    } catch (TransportException e) {
      return e;
    }
    return failure;
  }

  @Override
  public boolean isConnected() {
    // In this order: sshj's reader only ends after readsItself is set.
    boolean isRead = super.isConnected();
    return readsItself ? !ended : isRead;
  }
}
