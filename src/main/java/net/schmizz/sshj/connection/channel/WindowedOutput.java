package net.schmizz.sshj.connection.channel;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;

/**
 * Writes to a channel, and fails if the channel ends while the host accepts no more data.
 *
 * <p>sshj's own stream then waits for ever, and holds a lock that the thread that receives packets
 * needs to end the channel, which stops the whole connection. This stream waits without that lock,
 * and passes on only what can be sent at once. It is in this package because sshj does not publish
 * the window of a channel. For one writer at a time.
 */
public final class WindowedOutput extends FilterOutputStream {

  /** sshj notifies waiting threads when the window grows, but not when the channel ends. */
  private static final long POLL_MILLIS = 200;

  private final AbstractChannel channel;

  /**
   * @param channel must be open
   */
  public WindowedOutput(Channel channel) {
    super(channel.getOutputStream());
    this.channel = (AbstractChannel) channel;
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int start, int size) throws IOException {
    for (int sent = 0; sent < size; ) {
      int piece = (int) Math.min(size - sent, awaitWindow());
      out.write(bytes, start + sent, piece);
      out.flush();
      sent += piece;
    }
  }

  @Override
  public void close() throws IOException {
    out.close();
  }

  /** Returns how many bytes the host accepts, at least 1. */
  private long awaitWindow() throws IOException {
    Window window = channel.rwin;
    while (channel.isOpen() && !channel.closeEvent.inError()) {
      synchronized (window.lock) {
        if (window.size > 0) {
          return window.size;
        }
        try {
          window.lock.wait(POLL_MILLIS);
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException();
        }
      }
    }
    throw new IOException("the host accepts no more input");
  }
}
