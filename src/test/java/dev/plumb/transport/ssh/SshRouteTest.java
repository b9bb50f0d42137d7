package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.SshArguments;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ShellHost;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenSSH's configuration files and host keys, with OpenSSH's own server. */
@Tag("process")
class SshRouteTest {

  @TempDir private Path temp;
  private OpenSshServer server;
  private Path folder;

  @BeforeEach
  void start() throws Exception {
    folder = Files.createDirectory(temp.resolve(".ssh"));
    server = start("node");
    Path key = OpenSshServer.keygen(folder, "lab", "-t", "ed25519", "-N", "");
    server.authorize(Files.readString(Path.of(key + ".pub")).strip());
  }

  private OpenSshServer start(String name, String... settings) throws Exception {
    return OpenSshServer.start(Files.createDirectory(temp.resolve(name)), settings);
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  private void config(String text) throws IOException {
    Files.writeString(
        folder.resolve("config"),
        text + "\nHost *\n IdentityFile ~/.ssh/lab\n StrictHostKeyChecking no\n");
  }

  private ShellHost host(String arguments) {
    ControlMachine control =
        new ControlMachine(
            System.getProperty("user.name"), temp, temp, Map.of(), _ -> Optional.empty());
    LoginOptions none = LoginOptions.NONE;
    LoginOptions login =
        new LoginOptions(
            none.port(),
            none.user(),
            none.keys(),
            none.passphrase(),
            none.password(),
            none.knownHosts(),
            none.hostKeys(),
            none.connectTimeout(),
            SshArguments.parse(arguments, Place.NONE));
    return new SshHosts(control, new OutputMemory(), _ -> {})
        .to(new Target(new HostName("node"), Target.Kind.SSH, "node", login, BecomeOptions.SUDO));
  }

  private String connection(String arguments) {
    return output(arguments, Command.shell("echo $SSH_CONNECTION")).strip();
  }

  private Diagnostic refusal(String arguments) {
    return catchThrowableOfType(UnreachableException.class, () -> connection(arguments)).reason();
  }

  @Test
  void connectsToTheHostThatTheFilesName() throws Exception {
    config("Include more");
    Files.writeString(
        folder.resolve("more"),
        "Match originalhost node\n HostName 127.0.0.1\n Port " + server.port());

    assertThat(connection("")).endsWith("127.0.0.1 " + server.port());
  }

  @Test
  void ignoresKeywordsThatChangeNeitherRouteNorIdentity() throws Exception {
    config("UseKeychain yes\nRemoteCommand tmux\nHostName 127.0.0.1\nPort " + server.port());

    assertThat(connection("")).endsWith("127.0.0.1 " + server.port());
  }

  @Test
  void verifiesTheHostKeyWithKnownHostsCommand() throws Exception {
    String host =
        "StrictHostKeyChecking yes\nHostName 127.0.0.1\nPort "
            + server.port()
            + "\nKnownHostsCommand ";

    config(host + "/bin/echo %H %t %K");
    assertThat(connection("")).endsWith("127.0.0.1 " + server.port());

    config(host + "/bin/echo other %t %K");
    assertThat(refusal("").summary()).isEqualTo("Unknown host key");

    config(host + "/bin/sh -c 'echo %H %t %K; test %I = ORDER || echo @revoked %H %t %K'");
    assertThat(refusal("").summary()).isEqualTo("Host key revoked");

    config(host + "/bin/sh -c 'echo %H %t %K; exit 1'");
    assertThat(refusal("").detail()).contains("/bin/sh ended with status 1");
  }

  @Test
  void reportsTheJumpHostAndEachKeyThatItTries() throws Exception {
    try (OpenSshServer jump = start("jump")) {
      jump.authorize(Files.readString(folder.resolve("lab.pub")).strip());
      Path other = OpenSshServer.keygen(folder, "other", "-t", "ed25519", "-N", "");
      config(
          """
          Host gate node
            HostName 127.0.0.1
          Host node
            Port %d
            IdentityFile %s
            ProxyJump gate:%d\
          """
              .formatted(server.port(), other, jump.port()));
      StringBuilder steps = new StringBuilder();

      try (ShellHost host = host("")) {
        host.observe(
            new TransportObserver() {
              @Override
              public void connecting(String step) {
                steps.append(step).append('\n');
              }
            });
        host.send(Request.ask(RunAs.LOGIN, List.of(Command.of("true"))));
      }

      assertThat(steps)
          .containsSubsequence(
              "connecting to 127.0.0.1 port " + jump.port() + "\n",
              "logged in as ",
              "connecting to 127.0.0.1 port " + server.port() + " through the jump host ",
              "connected to OpenSSH",
              "not accepted for ",
              "/other",
              "logged in as ",
              "/lab\n",
              "starting a shell as the login user");
    }
  }

  @Test
  void passesTwoJumpHosts() throws Exception {
    try (OpenSshServer first = start("first");
        OpenSshServer second = start("second")) {
      String key = Files.readString(folder.resolve("lab.pub")).strip();
      first.authorize(key);
      second.authorize(key);
      config(
          """
          Host one two node
            HostName 127.0.0.1
          Host one
            Port %d
          Host node
            Port %d
            ProxyJump one,two:%d\
          """
              .formatted(first.port(), server.port(), second.port()));

      assertThat(connection("")).endsWith("127.0.0.1 " + server.port());
      assertThat(List.of(first.log(), second.log()))
          .allSatisfy(log -> assertThat(log).contains("Accepted publickey"));

      assertThat(refusal("-p 1 -J two:" + second.port()).detail())
          .startsWith(
              "the jump host two of node (127.0.0.1, port %d) did not connect to node (127.0.0.1, port 1): "
                  .formatted(second.port()));
    }
  }

  @Test
  void connectsThroughACommand() throws Exception {
    config("Host node\n HostName 127.0.0.1\n Port " + server.port());

    assertThat(
            connection("-o 'ProxyCommand=bash -c \"exec 3<>/dev/tcp/%h/%p; cat <&3 & cat >&3\"'"))
        .endsWith("127.0.0.1 " + server.port());
    assertThat(refusal("-o 'ProxyCommand=echo no way >&2; exit 1'").detail())
        .contains("ProxyCommand")
        .contains("no way");
  }

  @Test
  void verifiesTheCertificateOfAHost() throws Exception {
    Path authority = OpenSshServer.keygen(temp, "authority", "-t", "ecdsa", "-N", "");
    Path hostKey = OpenSshServer.keygen(temp, "hostkey", "-t", "ed25519", "-N", "");
    OpenSshServer.run(
        List.of("ssh-keygen", "-q", "-h", "-s", authority.toString(), "-I", "node", "-n"),
        "node.example.org",
        hostKey + ".pub");
    String[] settings = {"HostKey " + hostKey, "HostCertificate " + hostKey + "-cert.pub"};
    try (OpenSshServer certified = start("certified", settings)) {
      certified.authorize(Files.readString(folder.resolve("lab.pub")).strip());
      config("Host node\n HostName 127.0.0.1\n Port " + certified.port());
      String key = Files.readString(Path.of(authority + ".pub")).strip();
      Files.writeString(folder.resolve("known_hosts"), "@cert-authority * " + key + "\n");

      assertThat(connection("-o StrictHostKeyChecking=yes -o HostKeyAlias=node.example.org"))
          .endsWith("127.0.0.1 " + certified.port());
      assertThat(refusal("-o StrictHostKeyChecking=yes").detail())
          .contains("known_hosts:1 signed, but it is not valid: ")
          .contains("127.0.0.1");
      Files.writeString(
          folder.resolve("known_hosts"), "@revoked * " + key + "\n@cert-authority * " + key);
      assertThat(refusal("-o StrictHostKeyChecking=yes -o HostKeyAlias=node.example.org").summary())
          .isEqualTo("Host key revoked");
    }
  }

  @Test
  void addsANewHostAndRefusesItsNextKey() throws Exception {
    config("Host node\n HostName 127.0.0.1\n HashKnownHosts yes\n Port " + server.port());
    Path known = folder.resolve("known_hosts");

    connection("-o StrictHostKeyChecking=accept-new");
    connection("-o StrictHostKeyChecking=yes");

    assertThat(Files.readString(known)).startsWith("|1|").hasLineCount(1);
    try (OpenSshServer other = start("other")) {
      String alias = "-o StrictHostKeyChecking=accept-new -o HostKeyAlias=node -p ";
      connection(alias + server.port());
      Diagnostic refusal = refusal(alias + other.port());
      assertThat(refusal.summary()).isEqualTo("Host key changed");
      assertThat(refusal.detail()).contains("    " + known + ":2\n");
    }
  }

  @Test
  void takesTheKeyOfTheDefaultPortOnlyIfItsOwnPortHasNone() throws Exception {
    config("StrictHostKeyChecking yes\nHostName 127.0.0.1\nPort " + server.port());
    String own = "127.0.0.1 " + Files.readString(temp.resolve("node/host.pub"));
    String other = Files.readString(folder.resolve("lab.pub"));
    Path known = folder.resolve("known_hosts");

    Files.writeString(known, own);
    assertThat(connection("")).endsWith("127.0.0.1 " + server.port());

    Files.writeString(known, own + "[127.0.0.1]:" + server.port() + " " + other);
    assertThat(refusal("").summary()).isEqualTo("Host key changed");
  }

  @Test
  void offersTheAlgorithmsThatAreAskedFor() throws Exception {
    config("Host node\n HostName 127.0.0.1\n Port " + server.port());

    assertThat(
            connection(
                "-c aes256-ctr -m hmac-sha1 -o KexAlgorithms=ecdh* -o HostKeyAlgorithms=+ssh-rsa"))
        .endsWith("127.0.0.1 " + server.port());
    assertThat(connection("-o KexAlgorithms=sntrup*")).endsWith("127.0.0.1 " + server.port());
    assertThat(refusal("-c no-such").detail())
        .contains("must be a list with an algorithm that plumb supports, but is \"no-such\"");
  }

  private String output(String arguments, Command command) {
    try (ShellHost host = host(arguments)) {
      return ((Exec.Exited)
              host.send(Request.ask(RunAs.LOGIN, List.of(command))).answers().getFirst())
          .out();
    }
  }

  @Test
  void forwardsTheAgentByChoiceAndOnlyForSignatures() throws Exception {
    Path socket = temp.resolve("agent");
    Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString()).start();
    try {
      assertThat(agent.inputReader().readLine()).contains("SSH_AUTH_SOCK");
      OpenSshServer.run(List.of("env", "SSH_AUTH_SOCK=" + socket, "ssh-add", folder + "/lab"));
      config("HostName 127.0.0.1\nPort %d\nIdentityAgent %s".formatted(server.port(), socket));
      Command use =
          Command.shell(
              "ssh-add -D && echo removed; ssh-add -T \"$1\" && echo signed", folder + "/lab.pub");

      assertThat(output("", use)).isEmpty();
      assertThat(output("-A", use)).isEqualTo("signed\n");
      assertThat(output("-o ForwardAgent=" + socket, use)).isEqualTo("signed\n");
      assertThat(output("-a -o ForwardAgent=yes", use)).isEmpty();
    } finally {
      agent.destroy();
    }
  }

  /** So much data also changes the cipher. */
  @Test
  void compressesByChoice() throws Exception {
    try (OpenSshServer verbose = start("verbose", "LogLevel DEBUG")) {
      verbose.authorize(Files.readString(folder.resolve("lab.pub")).strip());
      config("HostName 127.0.0.1\nPort " + verbose.port());
      byte[] data = new byte[24 << 20];
      new Random(1).nextBytes(data);

      assertThat(output("-C", Command.of("sha256sum").withInput(Bytes.of(data))))
          .startsWith(Sha256.of(data).hex());
      assertThat(verbose.log()).contains("compression: zlib@openssh.com");
    }
  }

  /** The file is larger than what the host accepts while the step before it runs. */
  @ParameterizedTest
  @ValueSource(strings = {"false", "kill -9 $shell", "kill -9 $(ps -o ppid= $shell)"})
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void answersAgainAfterAFailureDuringATransfer(String failure) throws Exception {
    config("HostName 127.0.0.1\nPort " + server.port());
    Path file = temp.resolve("large");
    Content large = new Content.Inline(Bytes.of(new byte[6 << 20]));
    List<Step> steps =
        List.of(
            new Step.Run(Command.shell("shell=$PPID; sleep 0.5; " + failure + "; false")),
            Step.Write.of(RemotePath.of(file.toString()), large, Optional.empty()));
    try (ShellHost host = host("")) {
      var _ = host.send(new Request(RunAs.LOGIN, steps, List.of()));

      assertThat(host.send(Request.ask(RunAs.LOGIN, List.of(Command.of("echo", "x")))).answers())
          .containsExactly(Exec.Exited.of(0, "x\n", ""));
      assertThat(file).doesNotExist();
    }
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("plumb-transfer")) {
        thread.join();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void compressesWhenTheNetworkIsSlow(boolean allowed) throws Exception {
    Path relay = temp.resolve("relay");
    Files.writeString(
        relay,
        """
        exec 3<>/dev/tcp/127.0.0.1/$1
        cat <&3 &
        while dd bs=32k count=1 of="$0.part" status=none && [ -s "$0.part" ]; do
          tee -a "$0.sent" <"$0.part" >&3; sleep 0.02
        done
        """);
    config("ProxyCommand bash %s %d".formatted(relay, server.port()));
    Bytes text = Bytes.utf8("a line of text\n".repeat(200_000));

    assertThat(output(allowed ? "" : "-o Compression=no", Command.of("sha256sum").withInput(text)))
        .startsWith(text.sha256().hex());
    assertThat(Files.size(temp.resolve("relay.sent")) < text.size()).isEqualTo(allowed);
  }

  /** The command is a child of the shell, and does not end with its input. */
  @Test
  @Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void givesUpACommandThatPassesNothingOn() throws Exception {
    config("ConnectTimeout 1\nProxyCommand sleep 300; true");

    assertThat(refusal("").summary()).isEqualTo("Connection timed out");
  }

  @Test
  @Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void givesUpAHostThatDoesNotAnswerItsJumpHost() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    // With two connections in its queue, Linux ignores further ones.
    try (ServerSocket full = new ServerSocket(0, 1, loopback);
        Socket _ = new Socket(loopback, full.getLocalPort());
        Socket _ = new Socket(loopback, full.getLocalPort())) {
      config("Host node\nHostName 127.0.0.1\nConnectTimeout 1\nPort " + full.getLocalPort());

      assertThat(refusal("-J 127.0.0.1:" + server.port()).summary())
          .isEqualTo("Connection timed out");
    }
  }

  @Test
  void readsTheNamedFileForJumpHostsToo() throws Exception {
    try (OpenSshServer gate = start("gate")) {
      gate.authorize(Files.readString(folder.resolve("lab.pub")).strip());
      config(
          "Host gate node\n HostName 127.0.0.1\nHost gate\n Port %d\nHost node\n Port %d\n ProxyJump gate"
              .formatted(gate.port(), server.port()));
      Path named = Files.move(folder.resolve("config"), temp.resolve("ssh.cfg"));

      assertThat(connection("-F " + named)).endsWith("127.0.0.1 " + server.port());
      assertThat(gate.log()).contains("Accepted publickey");
    }
  }

  @Test
  void connectsWithAllSpellingsThatSshAccepts() throws Exception {
    String name = OpenSshServer.run(List.of("uname", "-n")).strip();
    Files.move(folder.resolve("lab"), folder.resolve(name + "-node"));
    config(
        """
        Match exec "test x=%%n = x=node"
          HostName 127.0.0.1
          Port %d
        Host *
          Compression Yes
          StrictHostKeyChecking No
          AddressFamily Any
          ServerAliveInterval 1m
          ConnectTimeout 0
          IdentityFile ~/.ssh/%%l-%%k
          RSAAuthentication yes
          Cipher blowfish
          UsePrivilegedPort no\
        """
            .formatted(server.port()));

    assertThat(connection("")).endsWith("127.0.0.1 " + server.port());
  }

  @Test
  void findsTheAuthorityOfAHostWithAnotherPort() throws Exception {
    Path authority = OpenSshServer.keygen(temp, "authority", "-t", "ed25519", "-N", "");
    Path hostKey = OpenSshServer.keygen(temp, "hostkey", "-t", "ed25519", "-N", "");
    OpenSshServer.run(
        List.of("ssh-keygen", "-q", "-h", "-s", authority.toString(), "-I", "node", "-n"),
        "127.0.0.1",
        hostKey + ".pub");
    String[] settings = {"HostKey " + hostKey, "HostCertificate " + hostKey + "-cert.pub"};
    try (OpenSshServer certified = start("certified", settings)) {
      certified.authorize(Files.readString(folder.resolve("lab.pub")).strip());
      config(
          "Host node\n HostName 127.0.0.1\n StrictHostKeyChecking yes\n Port " + certified.port());
      String line = " 127.0.0.* " + Files.readString(Path.of(authority + ".pub"));
      Files.writeString(folder.resolve("known_hosts"), "@cert-authority" + line);

      assertThat(connection("")).endsWith("127.0.0.1 " + certified.port());
      Files.writeString(
          folder.resolve("known_hosts"), "@cert-authority" + line + "@revoked" + line);
      assertThat(refusal("").summary()).isEqualTo("Host key revoked");
      String own = " * " + Files.readString(Path.of(hostKey + ".pub"));
      Files.writeString(folder.resolve("known_hosts"), "@cert-authority" + line + "@revoked" + own);
      assertThat(refusal("").summary()).isEqualTo("Host key revoked");
      Files.writeString(folder.resolve("known_hosts"), "@cert-authority" + own);
      assertThat(refusal("").summary()).isEqualTo("Unknown host key");
    }
  }

  @Test
  void needsNoMacInCommonWithACipherThatUsesNone() throws Exception {
    try (OpenSshServer umac = start("umac", "MACs umac-128-etm@openssh.com")) {
      umac.authorize(Files.readString(folder.resolve("lab.pub")).strip());
      config("Host node\n HostName 127.0.0.1\n Port " + umac.port());

      assertThat(connection("")).endsWith("127.0.0.1 " + umac.port());
      assertThat(connection("-m umac-128-etm@openssh.com")).endsWith("127.0.0.1 " + umac.port());
      assertThat(refusal("-c aes128-ctr").detail()).contains("its only MAC in common is umac-128");
    }
  }

  @Test
  void connectsAgainForMoreSessionsThanTheHostAllows() throws Exception {
    try (OpenSshServer single = start("single", "MaxSessions 1")) {
      single.authorize(Files.readString(folder.resolve("lab.pub")).strip());
      config("Host node\n HostName 127.0.0.1\n Port " + single.port());
      Command endless = Command.of("sleep", "600").withTimeout(Duration.ofSeconds(1));

      try (ShellHost host = host("")) {
        // A second shell kills the first command. Otherwise the other would have no answer.
        List<Exec> answers =
            host.send(Request.ask(RunAs.LOGIN, List.of(endless, Command.of("echo", "x"))))
                .answers();

        assertThat(answers.getFirst()).isInstanceOf(Exec.TimedOut.class);
        assertThat(answers.getLast()).isEqualTo(Exec.Exited.of(0, "x\n", ""));
        assertThat(single.log().lines().filter(line -> line.startsWith("Accepted publickey")))
            .hasSize(2);
      }
    }
  }
}
