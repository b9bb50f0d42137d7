package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ShellHost;
import dev.plumb.transport.shell.Timeouts;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.cipher.BuiltinCiphers;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.kex.KexProposalOption;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.ServerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("process")
class SshHostTest {

  private static final Timeouts LIMITS =
      new Timeouts(Duration.ofMinutes(5), Duration.ofMinutes(5), Duration.ofSeconds(1));

  @TempDir private Path home;

  private ShellHost host(LoopbackSshServer server) {
    return host(server.target());
  }

  private ShellHost host(Target target) {
    return new SshHosts(
            new ControlMachine("me", home, home, Map.of(), _ -> Optional.empty()),
            new OutputMemory(),
            _ -> {})
        .to(target, LIMITS);
  }

  private static Exec ask(ShellHost host, String line) {
    return host.send(Request.ask(RunAs.LOGIN, List.of(Command.shell(line)))).answers().getFirst();
  }

  @Test
  void losesAHostThatStopsAnswering() throws Exception {
    try (LoopbackSshServer server = new LoopbackSshServer(_ -> {});
        ShellHost host = host(server)) {
      assertThat(ask(host, "echo x")).isEqualTo(Exec.Exited.of(0, "x\n", ""));
      server.becomeSilent();
      assertThat(ask(host, "echo x")).isEqualTo(new Exec.Lost("the host stopped answering"));
    }
  }

  /** OpenSSL then does the arithmetic, if it is installed. */
  @Test
  void logsInAndVerifiesTheHostAfterManyLogins() throws Exception {
    SshHosts hosts =
        new SshHosts(
            new ControlMachine("me", home, home, Map.of(), _ -> Optional.empty()),
            new OutputMemory(),
            _ -> {});
    KeyPair shown = KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
    KeyPair signing = KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
    KeyPairProvider forged =
        KeyPairProvider.wrap(new KeyPair(shown.getPublic(), signing.getPrivate()));
    try (LoopbackSshServer impostor =
            new LoopbackSshServer(sshd -> sshd.setKeyPairProvider(forged));
        LoopbackSshServer server = new LoopbackSshServer(_ -> {})) {
      for (int i = 0; i < 45; i++) {
        try (ShellHost host = hosts.to(impostor.target(), LIMITS)) {
          assertThat(catchThrowableOfType(UnreachableException.class, () -> ask(host, "true")))
              .satisfies(refused -> assertThat(refused.reason().detail()).contains("signature"));
        }
      }
      try (ShellHost host = hosts.to(server.target(), LIMITS)) {
        assertThat(ask(host, "echo x")).isEqualTo(Exec.Exited.of(0, "x\n", ""));
      }
    }
  }

  @Test
  void waitsForALoginThatProgresses() throws Exception {
    try (LoopbackSshServer server = new LoopbackSshServer(_ -> {});
        ShellHost host = host(server.target(Duration.ofSeconds(1)))) {
      server.slowDown(Duration.ofMillis(300));
      assertThat(ask(host, "echo x")).isEqualTo(Exec.Exited.of(0, "x\n", ""));
    }
  }

  @Test
  void waitsForAShellThatStartsSlowly() throws Exception {
    try (LoopbackSshServer server =
            new LoopbackSshServer(sshd -> {
              var commands = sshd.getCommandFactory();
              sshd.setCommandFactory(
                  (channel, line) -> commands.createCommand(channel, "sleep 2; " + line));
            });
        ShellHost host = host(server)) {
      assertThat(ask(host, "echo x")).isEqualTo(Exec.Exited.of(0, "x\n", ""));
    }
  }

  @Test
  void reportsATimeoutDuringTheLogin() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    try (LoopbackSshServer server =
            new LoopbackSshServer(sshd ->
                sshd.setPasswordAuthenticator((_, _, _) -> {
                  await(end);
                  return true;
                }));
        ShellHost host = host(server.target(Duration.ofSeconds(1)))) {
      UnreachableException unreachable =
          catchThrowableOfType(UnreachableException.class, () -> ask(host, "true"));

      assertThat(unreachable.reason().summary()).isEqualTo("Connection timed out");
    } finally {
      end.countDown();
    }
  }

  /** Virtual threads then read the connection. */
  @Test
  void answersWhenThereAreManyThreads() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    for (int i = 0; i < 200; i++) {
      Thread.ofPlatform().daemon().start(() -> await(end));
    }
    try (LoopbackSshServer server = new LoopbackSshServer(_ -> {});
        ShellHost host = host(server)) {
      assertThat(ask(host, "head -c 1000000 /dev/zero"))
          .isEqualTo(Exec.Exited.of(0, "\0".repeat(1_000_000), ""));
      assertThat(namesOfPlatformThreads()).doesNotContain("plumb-ssh", "plumb-pump");
      server.becomeSilent();
      assertThat(ask(host, "echo x")).isEqualTo(new Exec.Lost("the host stopped answering"));
    } finally {
      end.countDown();
    }
  }

  private static void await(CountDownLatch end) {
    try {
      end.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<String> namesOfPlatformThreads() {
    return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
  }

  @Test
  void waitsForALongCommandOfAHostThatAnswers() throws Exception {
    try (LoopbackSshServer server = new LoopbackSshServer(_ -> {});
        ShellHost host = host(server)) {
      assertThat(ask(host, "sleep 3; echo x")).isEqualTo(Exec.Exited.of(0, "x\n", ""));
    }
  }

  @Test
  void connectsToAServerWithChachaOnly() throws Exception {
    try (LoopbackSshServer server =
            new LoopbackSshServer(
                sshd -> sshd.setCipherFactories(List.of(BuiltinCiphers.cc20p1305_openssh)));
        ShellHost host = host(server)) {
      assertThat(ask(host, "echo x; head -c 100000 /dev/zero >&2"))
          .isEqualTo(Exec.Exited.of(0, "x\n", "\0".repeat(100_000)));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"mlkem768x25519", "sntrup761x25519", "sntrup761x25519_openssh"})
  void connectsToAServerThatInsistsOnResistanceToQuantumComputers(BuiltinDHFactories exchange)
      throws Exception {
    try (LoopbackSshServer server =
            new LoopbackSshServer(sshd ->
                sshd.setKeyExchangeFactories(
                    NamedFactory.setUpTransformedFactories(
                        false, List.of(exchange), ServerBuilder.DH2KEX)));
        ShellHost host = host(server)) {
      assertThat(ask(host, "echo x")).isEqualTo(Exec.Exited.of(0, "x\n", ""));
    }
  }

  @Test
  void namesTheAlgorithmsOfAServerWithoutACommonOne() throws Exception {
    try (LoopbackSshServer server =
            new LoopbackSshServer(sshd ->
                sshd.setKeyExchangeFactories(
                    NamedFactory.setUpTransformedFactories(
                        false, List.of(BuiltinDHFactories.curve448), ServerBuilder.DH2KEX)));
        ShellHost host = host(server)) {
      UnreachableException refused =
          catchThrowableOfType(UnreachableException.class, () -> ask(host, "true"));

      assertThat(refused.reason().summary()).isEqualTo("No algorithm in common");
      assertThat(refused.reason().detail())
          .contains("curve448-sha512")
          .contains("curve25519-sha256");
    }
  }

  @Test
  void prefersMlKemAlsoOnceOpenSslDoesTheCurves() throws Exception {
    List<String> exchanges = new CopyOnWriteArrayList<>();
    try (LoopbackSshServer server =
        new LoopbackSshServer(sshd ->
            sshd.setPasswordAuthenticator((_, _, session) ->
                exchanges.add(session.getNegotiatedKexParameter(KexProposalOption.ALGORITHMS))))) {
      SshHosts hosts =
          new SshHosts(
              new ControlMachine("me", home, home, Map.of(), _ -> Optional.empty()),
              new OutputMemory(),
              _ -> {});
      for (int i = 0; i < 42; i++) {
        try (ShellHost host = hosts.to(server.target())) {
          assertThat(ask(host, "echo x")).isEqualTo(Exec.Exited.of(0, "x\n", ""));
        }
      }
    }
    assertThat(exchanges).hasSize(42).containsOnly("mlkem768x25519-sha256");
  }
}
