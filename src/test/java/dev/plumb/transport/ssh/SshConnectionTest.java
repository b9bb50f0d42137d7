package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.SshConfig;
import dev.plumb.transport.ControlMachine;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshConnectionTest {

  @TempDir private Path home;

  @Test
  void retriesALoginThatTheHostCutsShort() throws IOException {
    AtomicInteger logins = new AtomicInteger();
    try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Thread.ofPlatform().daemon().start(() -> closeEach(server, logins));
      Target target =
          new Target(
              new HostName("node"),
              Target.Kind.SSH,
              "127.0.0.1",
              new LoginOptions(
                  Optional.of(server.getLocalPort()),
                  Optional.empty(),
                  List.of(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(LoginOptions.HostKeys.OFF),
                  Optional.of(Duration.ofSeconds(20)),
                  List.of()),
              BecomeOptions.SUDO);

      ControlMachine control =
          new ControlMachine("me", home, home, Map.of(), _ -> Optional.empty());
      SshConnection connection =
          new SshConnection(
              target,
              control,
              new SshConfig("me", home, home),
              new KeyFiles(control),
              _ -> {},
              Duration.ofSeconds(15));
      assertThat(connection.discardLost()).isTrue();
      assertThatThrownBy(() -> connection.start(List.of("true"), new byte[0]))
          .isInstanceOf(UnreachableException.class)
          .hasMessageContaining("Connection closed during the login")
          .hasMessageContaining("MaxStartups");
    }
    assertThat(logins).hasValue(6);
  }

  private static void closeEach(ServerSocket server, AtomicInteger logins) {
    while (!server.isClosed()) {
      try (Socket _ = server.accept()) {
        logins.incrementAndGet();
      } catch (IOException _) {
        return;
      }
    }
  }
}
