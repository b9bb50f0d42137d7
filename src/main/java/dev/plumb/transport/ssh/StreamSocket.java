package dev.plumb.transport.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/** A connected socket over other streams: those of a command, or of a channel of a jump host. */
final class StreamSocket extends Socket {

  /** Ends what the streams belong to. */
  @FunctionalInterface
  interface End {
    void run() throws IOException;
  }

  private final InputStream input;
  private final OutputStream output;
  private final int port;
  private final End onClose;
  private volatile boolean closed;

  StreamSocket(InputStream input, OutputStream output, int port, End onClose) {
    this.input = input;
    this.output = output;
    this.port = port;
    this.onClose = onClose;
  }

  @Override
  public InputStream getInputStream() {
    return input;
  }

  @Override
  public OutputStream getOutputStream() {
    return output;
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public int getPort() {
    return port;
  }

  @Override
  public void setSoTimeout(int timeout) {
    // The login has its own limit.
  }

  @Override
  public synchronized void close() throws IOException {
    if (!closed) {
      closed = true;
      onClose.run();
    }
  }
}
