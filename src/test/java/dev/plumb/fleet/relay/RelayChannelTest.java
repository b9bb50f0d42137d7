package dev.plumb.fleet.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Place;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.remote.ssh.SshDirective;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.HostConnection;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.RemoteProcess;
import dev.plumb.transport.shell.Timeouts;
import dev.plumb.transport.ssh.OpenSshServer;
import dev.plumb.transport.ssh.SshHosts;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A submitter and a worker with a real sshd, and between them a broker that cannot be trusted. */
@Timeout(120)
@Tag("process")
class RelayChannelTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir private Path folder;
  private OpenSshServer sshd;
  private FleetKey submitter;
  private FleetKey worker;
  private Target target;

  @BeforeEach
  void start() throws Exception {
    sshd = OpenSshServer.start(Files.createDirectory(folder.resolve("sshd")));
    Path key = OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "phrase");
    sshd.authorize(Files.readString(folder.resolve("key.pub")).strip());
    submitter = FleetKey.at(folder.resolve("submitter"), FleetKey.SIGNS, "ann");
    worker = FleetKey.at(folder.resolve("worker"), FleetKey.DECRYPTS, "bob");
    LoginOptions login =
        new LoginOptions(
            Optional.of(sshd.port()),
            Optional.empty(),
            List.of(key.toString()),
            Optional.of(Secret.of("phrase")),
            Optional.empty(),
            Optional.of(folder + "/known_hosts"),
            Optional.of(LoginOptions.HostKeys.ACCEPT_NEW),
            Optional.of(PATIENCE),
            List.of(SshDirective.parse("IdentitiesOnly yes", Place.NONE)));
    target = new Target(new HostName("h"), Target.Kind.SSH, "127.0.0.1", login, BecomeOptions.SUDO);
  }

  @AfterEach
  void stop() throws Exception {
    sshd.close();
  }

  private RelayServer server(Duration patience) {
    SshHosts hosts = new SshHosts(ControlMachine.local(), new OutputMemory(), _ -> {});
    return new RelayServer(
        worker,
        folder.resolve("submitter.pub"),
        (to, _) -> hosts.connection(to, Timeouts.DEFAULT),
        patience);
  }

  private RelayedConnection connect(RelayChannel.Requester broker) {
    RelayedConnection connection =
        new RelayedConnection(
            target,
            _ -> false,
            () -> RelayChannel.open(broker, worker.publicKey(), submitter, PATIENCE).orElseThrow(),
            _ -> {});
    connection.discardLost();
    return connection;
  }

  /** Appends two lines to the file audit. */
  private void append(RelayedConnection connection) throws IOException {
    RemoteProcess tee =
        connection.start(List.of("tee", "-a", folder + "/audit"), Bytes.utf8("one\n").toArray());
    tee.withInput(Bytes.utf8("two\n").toArray()).input().close();
    assertThat(tee.output()).hasContent("one\ntwo\n");
  }

  @Test
  void sendsAllOptionsOfALogin() {
    assertThat(RelayMessage.decode(TargetMessage.of(target).encode()).map(TargetMessage::read))
        .contains(target);
  }

  @Test
  void executesARequestOnceIfItsReplyIsLost() throws IOException {
    Set<String> seen = new HashSet<>(Set.of(RelayChannel.OPEN));
    try (RelayServer server = server(PATIENCE)) {
      append(
          connect((name, body, _) ->
              Optional.of(server.reply(name, body)).filter(_ -> !seen.add(name))));
    }
    assertThat(folder.resolve("audit")).hasContent("one\ntwo\n");
  }

  @Test
  void rejectsRecordedRequests() throws IOException {
    Map<String, byte[]> recorded = new LinkedHashMap<>();
    try (RelayServer server = server(PATIENCE)) {
      RelayedConnection connection =
          connect((name, body, _) ->
              Optional.of(server.reply(name, recorded.computeIfAbsent(name, _ -> body))));
      append(connection);
      Map<String, byte[]> executed = new LinkedHashMap<>(recorded);
      assertThat(connection.answers()).isTrue();
      byte[] open = Objects.requireNonNull(executed.remove(RelayChannel.OPEN));
      String second =
          RelayMessage.decode(server.reply(RelayChannel.OPEN, open)).orElseThrow().text("channel");

      executed.forEach((name, body) -> {
        assertThat(server.reply(name, body)).isEmpty();
        assertThat(server.reply(name.replaceFirst("[^.]+", second), body)).isEmpty();
      });
    }
    assertThat(folder.resolve("audit")).hasContent("one\ntwo\n");
  }

  @Test
  void closesTheConnectionOfASilentSubmitter() throws Exception {
    try (RelayServer server = server(Duration.ofSeconds(3))) {
      RelayedConnection connection =
          connect((name, body, _) -> Optional.of(server.reply(name, body)));
      connection.start(List.of("sh", "-c", "cat; touch " + folder + "/ended"), new byte[0]);

      while (!Files.exists(folder.resolve("ended"))) {
        Thread.sleep(100);
      }

      assertThat(connection.answers()).isFalse();
    }
  }

  @Test
  void sendsOnlyTheFilesOfALoginThatTheWorkerLacksAndEachOnce() throws IOException {
    Path known = folder.resolve("known_hosts");
    String content = "# a host key\n".repeat(30_000);
    List<LoginOptions> logins = new CopyOnWriteArrayList<>();
    List<Integer> sizes = new ArrayList<>();
    SshHosts hosts = new SshHosts(ControlMachine.local(), new OutputMemory(), _ -> {});
    HostConnection.Factory connections =
        (to, _) -> {
          logins.add(to.login());
          return hosts.connection(to, Timeouts.DEFAULT);
        };
    try (RelayServer server =
        new RelayServer(worker, folder.resolve("submitter.pub"), connections, PATIENCE)) {
      // The worker does not see the submitter's host keys.
      RelayChannel.Requester broker =
          (name, body, _) -> {
            sizes.add(body.length);
            File hidden = folder.resolve("hidden").toFile();
            assertThat(known.toFile().renameTo(hidden)).isTrue();
            byte[] reply = server.reply(name, body);
            assertThat(hidden.renameTo(known.toFile())).isTrue();
            return Optional.of(reply);
          };
      Files.writeString(known, content);
      Files.writeString(folder.resolve("key"), "\n".repeat(100_000), StandardOpenOption.APPEND);
      for (int i = 0; i < 2; i++) {
        new RelayedConnection(
                target,
                _ -> true,
                () ->
                    RelayChannel.open(broker, worker.publicKey(), submitter, PATIENCE)
                        .orElseThrow(),
                _ -> {})
            .loginUser();
      }

      assertThat(logins.getLast()).isEqualTo(logins.getFirst());
      assertThat(logins.getLast().keys()).isEqualTo(target.login().keys());
      assertThat(Path.of(logins.getLast().knownHosts().orElseThrow())).hasContent(content);
      assertThat(sizes.stream().mapToInt(size -> size).sum()).isLessThan(content.length() + 20_000);
    }
    assertThat(Path.of(logins.getLast().knownHosts().orElseThrow())).doesNotExist();
  }
}
