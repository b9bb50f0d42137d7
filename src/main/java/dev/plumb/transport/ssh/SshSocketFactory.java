package dev.plumb.transport.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.net.SocketFactory;

/** Creates the sockets that sshj needs. */
final class SshSocketFactory extends SocketFactory {

  /** Creates one socket. */
  @FunctionalInterface
  interface Source {
    Socket create() throws IOException;
  }

  private final Source source;

  SshSocketFactory(Source source) {
    this.source = source;
  }

  /**
   * Creates sockets without delay, and reports them so that they can be closed.
   *
   * @param input wraps the input of each socket
   * @param output wraps the output of each socket
   */
  static SshSocketFactory direct(
      Consumer<Socket> onCreate,
      UnaryOperator<InputStream> input,
      UnaryOperator<OutputStream> output) {
    return new SshSocketFactory(() -> {
      Socket socket =
          new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
              return input.apply(super.getInputStream());
            }

            @Override
            public OutputStream getOutputStream() throws IOException {
              return output.apply(super.getOutputStream());
            }
          };
      socket.setTcpNoDelay(true);
      socket.setKeepAlive(true);
      onCreate.accept(socket);
      return socket;
    });
  }

  @Override
  public Socket createSocket() throws IOException {
    return source.create();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw new IOException("sshj makes its sockets unconnected. This is a bug in plumb.");
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return createSocket(host.getHostName(), port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return createSocket(host, port);
  }
}
