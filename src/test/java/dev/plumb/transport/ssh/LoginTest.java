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
import dev.plumb.value.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins to OpenSSH's own server. */
@Tag("process")
class LoginTest {

  private static final Optional<Secret> NO_PASSPHRASE = Optional.empty();

  @TempDir private Path temp;
  private final List<String> questions = new ArrayList<>();
  private final Deque<String> answers = new ArrayDeque<>();
  private OpenSshServer server;
  private Path home;
  private @Nullable Process agent;

  @BeforeEach
  void start() throws Exception {
    home = temp.resolve("home");
    Files.createDirectories(home.resolve(".ssh"));
    server = OpenSshServer.start(Files.createDirectory(temp.resolve("server")));
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  private SshHosts hosts(Map<String, String> variables) {
    return new SshHosts(
        new ControlMachine(
            System.getProperty("user.name"),
            home,
            home,
            variables,
            text -> {
              questions.add(text);
              return Optional.ofNullable(answers.poll()).map(Secret::of);
            }),
        new OutputMemory(),
        _ -> {});
  }

  private static void assertLogin(SshHosts hosts, Target target) {
    try (ShellHost host = hosts.to(target)) {
      assertThat(host.send(Request.ask(RunAs.LOGIN, List.of(Command.of("echo", "x")))).answers())
          .containsExactly(Exec.Exited.of(0, "x\n", ""));
    }
  }

  private static String refusal(SshHosts hosts, Target target) {
    try (ShellHost host = hosts.to(target)) {
      Request request = Request.ask(RunAs.LOGIN, List.of(Command.of("true")));
      return catchThrowableOfType(UnreachableException.class, () -> host.send(request))
          .reason()
          .detail();
    }
  }

  private void authorize(Path key) throws Exception {
    server.authorize(Files.readString(Path.of(key + ".pub")).strip());
  }

  private String startAgent(Path... keys) throws Exception {
    String socket = temp.resolve("agent").toString();
    agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket).start();
    while (!Files.exists(Path.of(socket))) {
      Thread.sleep(20);
    }
    for (Path key : keys) {
      OpenSshServer.run(List.of("env", "SSH_AUTH_SOCK=" + socket, "ssh-add", "-q", key.toString()));
    }
    return socket;
  }

  @AfterEach
  void stopAgent() {
    if (agent != null) {
      agent.destroy();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ed25519, RFC4716",
    "ecdsa, RFC4716",
    "rsa, RFC4716",
    "ecdsa, PEM",
    "rsa, PEM",
    "ecdsa, PKCS8",
    "rsa, PKCS8"
  })
  void logsInWithAProtectedKeyOfEachFormat(String type, String format) throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", type, "-m", format, "-N", "pass word");
    authorize(key);
    SshHosts hosts = hosts(Map.of());
    answers.addAll(List.of("wrong", "pass word"));

    assertLogin(hosts, server.target(NO_PASSPHRASE, key));
    assertLogin(hosts, server.target(NO_PASSPHRASE, key));

    assertThat(questions)
        .containsExactly(
            "Passphrase of the key " + key + ": ", "Passphrase of the key " + key + ": ");
  }

  @Test
  void takesThePassphraseFromTheVariable() throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", "ed25519", "-N", "pass word");
    authorize(key);

    assertLogin(hosts(Map.of()), server.target(Optional.of(Secret.of("pass word")), key));

    assertThat(questions).isEmpty();
  }

  @Test
  void asksForNoPassphraseOfAKeyThatTheHostRejects() throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", "ed25519", "-N", "pass word");

    assertThat(refusal(hosts(Map.of()), server.target(NO_PASSPHRASE, key)))
        .contains("    key " + key + "\n");
    assertThat(questions).isEmpty();
  }

  @Test
  void asksOnceForAPassphraseThatTheUserDoesNotHave() throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", "ed25519", "-N", "pass word");
    authorize(key);
    SshHosts hosts = hosts(Map.of());

    for (int i = 0; i < 2; i++) {
      assertThat(refusal(hosts, server.target(NO_PASSPHRASE, key)))
          .contains(
              "    key "
                  + key
                  + ": is protected by a passphrase. Add the key to ssh-agent with ssh-add, set"
                  + " ansible_ssh_private_key_passphrase, or run plumb on a terminal\n");
    }
    assertThat(questions).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"ed25519", "ecdsa", "rsa"})
  void logsInWithAKeyOfTheAgent(String type) throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", type, "-N", "");
    authorize(key);
    Map<String, String> variables = Map.of("SSH_AUTH_SOCK", startAgent(key));
    Files.delete(key);

    assertLogin(hosts(variables), server.target(NO_PASSPHRASE));
    // As with ssh -i: the public key selects the one of the agent.
    assertLogin(hosts(variables), server.target(NO_PASSPHRASE, Path.of(key + ".pub")));
  }

  @Test
  void offersTheKeysOfTheAgentFirstAfterTooManyRejectedFiles() throws Exception {
    Path[] wrong = new Path[7];
    for (int i = 0; i < wrong.length; i++) {
      wrong[i] = OpenSshServer.keygen(temp, "wrong" + i, "-t", "ed25519", "-N", "");
    }
    Path right = OpenSshServer.keygen(temp, "right", "-t", "ed25519", "-N", "");
    authorize(right);
    Target target = server.target(NO_PASSPHRASE, wrong);

    assertLogin(hosts(Map.of("SSH_AUTH_SOCK", startAgent(right))), target);
    assertThat(refusal(hosts(Map.of()), target)).contains("MaxAuthTries", "--private-key");
  }

  @Test
  void letsTheAgentSignForAProtectedKey() throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", "ed25519", "-N", "");
    authorize(key);
    String socket = startAgent(key);
    OpenSshServer.run(
        List.of("ssh-keygen", "-q", "-p", "-P", "", "-N", "pass word", "-f", key.toString()));

    assertLogin(hosts(Map.of("SSH_AUTH_SOCK", socket)), server.target(NO_PASSPHRASE, key));

    assertThat(questions).isEmpty();
  }

  @Test
  void reportsAnAgentThatDoesNotAnswer() {
    assertThat(
            refusal(hosts(Map.of("SSH_AUTH_SOCK", temp + "/none")), server.target(NO_PASSPHRASE)))
        .contains("    those of ssh-agent at " + temp + "/none: ");
  }

  @ParameterizedTest
  @CsvSource({"ed25519", "ecdsa", "rsa"})
  void logsInWithTheCertificateBesideAKey(String type) throws Exception {
    Path authority = OpenSshServer.keygen(temp, "authority", "-t", "ed25519", "-N", "");
    Path key = OpenSshServer.keygen(temp, "key", "-t", type, "-N", "");
    OpenSshServer.run(
        List.of("ssh-keygen", "-q", "-s", authority.toString(), "-I", "me", "-n"),
        System.getProperty("user.name"),
        key + ".pub");
    server.authorize("cert-authority " + Files.readString(Path.of(authority + ".pub")).strip());

    assertLogin(hosts(Map.of()), server.target(NO_PASSPHRASE, key));
  }

  @Test
  void usesTheDefaultKeys() throws Exception {
    authorize(OpenSshServer.keygen(home.resolve(".ssh"), "id_rsa", "-t", "rsa", "-N", ""));

    assertLogin(hosts(Map.of()), server.target(NO_PASSPHRASE));
  }

  @ParameterizedTest
  @CsvSource({"rsa-sha2-256, false", "rsa-sha2-512, false", "rsa-sha2-256, true"})
  void signsWithTheRsaAlgorithmThatTheHostHas(String algorithm, boolean inAgent) throws Exception {
    server.close();
    server =
        OpenSshServer.start(
            Files.createDirectory(temp.resolve("rsa")), "PubkeyAcceptedAlgorithms " + algorithm);
    Path key = OpenSshServer.keygen(temp, "key", "-t", "rsa", "-b", "2048", "-N", "");
    authorize(key);

    if (inAgent) {
      assertLogin(hosts(Map.of("SSH_AUTH_SOCK", startAgent(key))), server.target(NO_PASSPHRASE));
    } else {
      assertLogin(hosts(Map.of()), server.target(NO_PASSPHRASE, key));
    }
  }

  @Test
  void logsInWithAKeyThatTheAgentLimitsToTheHost() throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", "ed25519", "-N", "");
    authorize(key);
    Path known =
        Files.writeString(
            temp.resolve("known"), "node " + Files.readString(temp.resolve("server/host.pub")));
    String socket = startAgent();
    OpenSshServer.run(
        List.of(
            "env",
            "SSH_AUTH_SOCK=" + socket,
            "ssh-add",
            "-q",
            "-H",
            known.toString(),
            "-h",
            "node"),
        key.toString());

    assertLogin(hosts(Map.of("SSH_AUTH_SOCK", socket)), server.target(NO_PASSPHRASE));
  }

  /** Since OpenSSH 9.8, four logins that end unfinished block the address. */
  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void leavesAtMostOneLoginUnfinishedForAPassphrase(boolean inVariable, long unfinished)
      throws Exception {
    Path key = OpenSshServer.keygen(temp, "key", "-t", "ed25519", "-a", "1", "-N", "pass word");
    authorize(key);
    answers.add("pass word");
    SshHosts hosts = hosts(Map.of());
    Target target =
        server.target(inVariable ? Optional.of(Secret.of("pass word")) : NO_PASSPHRASE, key);

    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> logins = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        logins.add(threads.submit(() -> assertLogin(hosts, target)));
      }
      for (Future<?> login : logins) {
        login.get();
      }
    }

    assertThat(server.log().lines().filter(line -> line.contains("authenticating user")).count())
        .isLessThanOrEqualTo(unfinished);
  }
}
