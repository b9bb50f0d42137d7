package dev.plumb.transport.ssh;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.shell.ProcessShellFactory;

/** An SSH server on the loopback interface, behind a proxy that can stop forwarding. */
final class LoopbackSshServer implements AutoCloseable {

  private static final int ED25519_BITS = 256;

  private final SshServer server = SshServer.setUpDefaultServer();
  private final ServerSocket proxy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean silent;
  private volatile Duration delay = Duration.ZERO;

  LoopbackSshServer(Consumer<SshServer> settings) throws Exception {
    server.setHost("127.0.0.1");
    server.setKeyPairProvider(
        KeyPairProvider.wrap(KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, ED25519_BITS)));
    server.setPasswordAuthenticator((_, _, _) -> true);
    server.setCommandFactory((channel, line) ->
        new ProcessShellFactory(line, "/bin/sh", "-c", line).createShell(channel));
    settings.accept(server);
    server.start();
    Thread.ofPlatform().daemon().start(this::acceptConnections);
  }

  int port() {
    return proxy.getLocalPort();
  }

  Target target() {
    return target(Duration.ofSeconds(20));
  }

  Target target(Duration connectTimeout) {
    return new Target(
        new HostName("loopback"),
        Target.Kind.SSH,
        "127.0.0.1",
        new LoginOptions(
            Optional.of(proxy.getLocalPort()),
            Optional.of("me"),
            List.of(),
            Optional.empty(),
            Optional.of(Secret.of("any")),
            Optional.empty(),
            Optional.of(LoginOptions.HostKeys.OFF),
            Optional.of(connectTimeout),
            List.of()),
        BecomeOptions.SUDO);
  }

  /** Delays each part of the data from now on. */
  void slowDown(Duration time) {
    delay = time;
  }

  /** Discards all data from now on, without closing a connection. */
  void becomeSilent() {
    silent = true;
  }

  private void acceptConnections() {
    try {
      while (true) {
        Socket client = proxy.accept();
        Socket host = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        forward(client, host);
        forward(host, client);
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private void forward(Socket from, Socket to) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try (from;
              to;
              InputStream in = from.getInputStream();
              OutputStream out = to.getOutputStream()) {
            byte[] piece = new byte[8192];
            for (int n = in.read(piece); n >= 0; n = in.read(piece)) {
              if (silent) {
                closed.await();
              }
              Thread.sleep(delay);
              out.write(piece, 0, n);
            }
          } catch (IOException | InterruptedException _) {
            // One side has closed the connection.
          }
        });
  }

  @Override
  public void close() throws IOException {
    closed.countDown();
    proxy.close();
    server.close(true);
  }
}
