package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ShellHost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import net.schmizz.sshj.common.Buffer;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.core.CoreModuleProperties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How often plumb waits for a distant host. docs/reference/performance.md lists the round trips.
 */
@Tag("process")
class RoundTripsTest {

  /** TCP, the algorithms, the key exchange, and all the rest. */
  private static final int CONNECT_AND_ASK = 4;

  private static final int ATTEMPTS = 3;

  /** Connects through the relay and does something. */
  @FunctionalInterface
  private interface Work {
    void run() throws Exception;
  }

  @TempDir private Path temp;
  private Path home;
  private OpenSshServer server;
  private CountingRelay relay;

  @BeforeEach
  void start() throws Exception {
    home = temp.resolve("home");
    Files.createDirectories(home.resolve(".ssh"));
    server = OpenSshServer.start(Files.createDirectory(temp.resolve("server")));
    relay = new CountingRelay(server.port());
  }

  @AfterEach
  void stop() throws IOException {
    if (server != null) {
      relay.close();
      server.close();
    }
  }

  private Path key(String name) throws Exception {
    return OpenSshServer.keygen(home.resolve(".ssh"), name, "-t", "ed25519", "-N", "");
  }

  private void authorize(Path key) throws IOException {
    server.authorize(Files.readString(Path.of(key + ".pub")).strip());
  }

  private ShellHost host() {
    return new SshHosts(
            new ControlMachine(
                System.getProperty("user.name"), home, home, Map.of(), _ -> Optional.empty()),
            new OutputMemory(),
            _ -> {})
        .to(OpenSshServer.target(relay.port(), Optional.empty()));
  }

  private static void ask(ShellHost host) {
    assertThat(host.send(Request.ask(RunAs.LOGIN, List.of(Command.of("echo", "x")))).answers())
        .containsExactly(Exec.Exited.of(0, "x\n", ""));
  }

  /** Returns the least count: a machine that stops for a moment counts more. */
  private int roundTrips(Work work, int expected) throws Exception {
    int least = Integer.MAX_VALUE;
    for (int i = 0; i < ATTEMPTS && least > expected; i++) {
      work.run();
      least = Math.min(least, relay.roundTrips());
    }
    return least;
  }

  private void connectAndAsk() {
    try (ShellHost host = host()) {
      ask(host);
    }
  }

  @Test
  void countsThoseOfAConnectionAndItsFirstRequest() throws Exception {
    authorize(key("id_ed25519"));

    assertThat(roundTrips(this::connectAndAsk, CONNECT_AND_ASK)).isEqualTo(CONNECT_AND_ASK);
  }

  @Test
  void countsOneForEachFurtherRequest() throws Exception {
    authorize(key("id_ed25519"));
    Work work =
        () -> {
          try (ShellHost host = host()) {
            ask(host);
            ask(host);
            ask(host);
          }
        };

    assertThat(roundTrips(work, CONNECT_AND_ASK + 2)).isEqualTo(CONNECT_AND_ASK + 2);
  }

  /** What followed the rejected key is requested again behind the next one. */
  @Test
  void countsOneForARejectedKey() throws Exception {
    key("id_ed25519");
    authorize(key("id_rsa"));

    assertThat(roundTrips(this::connectAndAsk, CONNECT_AND_ASK + 1)).isEqualTo(CONNECT_AND_ASK + 1);
  }

  @Test
  void countsNoMoreForARunWithoutChanges() throws Exception {
    Path key = key("id_ed25519");
    authorize(key);
    Path folder = Files.createDirectory(temp.resolve("data"));
    Files.writeString(folder.resolve("name"), "far\n");
    Files.writeString(
        temp.resolve("hosts.yml"),
        """
        all:
          hosts: {far: {ansible_host: 127.0.0.1, ansible_port: %d}}
          vars: {ansible_ssh_private_key_file: %s}
        """
            .formatted(relay.port(), key));
    Files.writeString(
        temp.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          tasks:
            - file: {path: %1$s, state: directory}
            - copy: {dest: %1$s/name, content: "far\\n"}
            - lineinfile: {path: %1$s/name, line: far}
            - command: "true"
              changed_when: false
              check_mode: false
        - hosts: all
          gather_facts: false
          tasks:
            - file: {path: %1$s/name, mode: '%2$s'}
        """
            .formatted(folder, "0644"));
    for (String command : new String[] {"check", "apply"}) {
      assertThat(roundTrips(() -> run(command), CONNECT_AND_ASK))
          .as(command)
          .isEqualTo(CONNECT_AND_ASK);
    }
  }

  private void run(String command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status =
        InProcess.run(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            command,
            temp.resolve("site.yml").toString(),
            "-i",
            temp.resolve("hosts.yml").toString(),
            "--host-keys",
            "off",
            command.equals("apply") ? "--no-safe" : "--no-validate");
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("ok=5 changed=0");
    assertThat(status).isZero();
  }

  /** It does not know the requests behind a login that it rejects, and ends the connection. */
  @Test
  void connectsAgainToAServerThatRefusesEarlyRequests() throws Exception {
    key("id_ed25519");
    byte[] accepted = KeyFile.readPublicKey(Path.of(key("id_rsa") + ".pub"));
    AtomicInteger connections = new AtomicInteger();
    try (LoopbackSshServer other =
            new LoopbackSshServer(sshd -> {
              CoreModuleProperties.SERVER_IDENTIFICATION.set(sshd, "OpenSSH_9.2p1");
              sshd.setPasswordAuthenticator((_, _, _) -> false);
              sshd.setPublickeyAuthenticator((_, key, _) -> Arrays.equals(accepted, blob(key)));
              sshd.addSessionListener(
                  new SessionListener() {
                    @Override
                    public void sessionCreated(Session session) {
                      connections.incrementAndGet();
                    }
                  });
            });
        ShellHost host =
            new SshHosts(
                    new ControlMachine("me", home, home, Map.of(), _ -> Optional.empty()),
                    new OutputMemory(),
                    _ -> {})
                .to(other.target())) {
      ask(host);
      assertThat(connections).hasValue(2);
    }
  }

  private static byte[] blob(PublicKey key) {
    return new Buffer.PlainBuffer().putPublicKey(key).getCompactData();
  }
}
