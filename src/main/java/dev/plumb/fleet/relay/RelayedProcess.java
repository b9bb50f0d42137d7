package dev.plumb.fleet.relay;

import dev.plumb.transport.RemoteProcess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A process of a relayed connection. Its output is requested piece by piece, so a host cannot fill
 * the memory of the broker or the submitter.
 */
final class RelayedProcess implements RemoteProcess {

  private final RelayChannel channel;
  private final RelayMessage process;
  private final OutputStream input = new RelayedInput();
  private final InputStream output = new RelayedOutput();

  /**
   * @param process the reply to its start, which identifies it
   */
  RelayedProcess(RelayChannel channel, RelayMessage process) {
    this.channel = channel;
    this.process = process;
  }

  @Override
  public OutputStream input() {
    return input;
  }

  @Override
  public InputStream output() {
    return output;
  }

  @Override
  public String errors() throws IOException {
    return channel.call(RelayOperation.READ_ERRORS, process).text("errors");
  }

  @Override
  public void close() {
    Thread.startVirtualThread(() -> channel.callToClose(RelayOperation.CLOSE_PROCESS, process));
  }

  /** Unlike a buffered stream, it keeps no buffer while the process is idle. */
  private final class RelayedInput extends OutputStream {
    private ByteArrayOutputStream unsent = new ByteArrayOutputStream();

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) throws IOException {
      for (int done = 0; done < length; ) {
        int piece = Math.min(length - done, RelayMessage.MAX_DATA - unsent.size());
        unsent.write(bytes, from + done, piece);
        done += piece;
        if (unsent.size() == RelayMessage.MAX_DATA) {
          flush();
        }
      }
    }

    @Override
    public synchronized void flush() throws IOException {
      byte[] bytes = unsent.toByteArray();
      unsent = new ByteArrayOutputStream();
      if (bytes.length > 0) {
        channel.call(RelayOperation.WRITE, process.withData(bytes));
      }
    }

    @Override
    public void close() throws IOException {
      flush();
      channel.call(RelayOperation.CLOSE_INPUT, process);
    }
  }

  private final class RelayedOutput extends InputStream {
    private InputStream unread = InputStream.nullInputStream();

    @Override
    public int read() throws IOException {
      return piece().read();
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
      return piece().read(into, from, most);
    }

    /** Returns an empty piece at the end of the output. */
    private InputStream piece() throws IOException {
      if (unread.available() == 0) {
        unread =
            new ByteArrayInputStream(channel.call(RelayOperation.READ, process).data().toArray());
      }
      return unread;
    }
  }
}
