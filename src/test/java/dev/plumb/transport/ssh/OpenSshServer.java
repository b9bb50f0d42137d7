package dev.plumb.transport.ssh;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.Needs;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** OpenSSH's sshd on the loopback interface. Only the user who runs the tests can log in. */
public final class OpenSshServer implements AutoCloseable {

  private static final Path SSHD = Path.of("/usr/sbin/sshd");

  private final Process process;
  private final Path folder;
  private final int port;

  private OpenSshServer(Process process, Path folder, int port) {
    this.process = process;
    this.folder = folder;
    this.port = port;
  }

  /**
   * Starts a server.
   *
   * @param folder an empty directory for its keys and settings
   * @param settings lines of sshd_config that precede the default ones
   */
  public static OpenSshServer start(Path folder, String... settings) throws Exception {
    assumeTrue(Files.isExecutable(SSHD), "openssh-server is not installed");
    keygen(folder, "host", "-t", "ed25519", "-N", "");
    Files.createFile(folder.resolve("authorized_keys"));
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Path config = folder.resolve("sshd_config");
    // HOME: the tests do not depend on the .bashrc of their user.
    Files.writeString(
        config,
        """
        %s
        ListenAddress 127.0.0.1:%d
        HostKey %3$s/host
        AuthorizedKeysFile %3$s/authorized_keys
        PidFile none
        StrictModes no
        UsePAM no
        PasswordAuthentication no
        SetEnv HOME=%3$s
        """
            .formatted(String.join("\n", settings), port, folder));
    if (Files.isWritable(Path.of("/run"))) {
      // As root, sshd requires this directory, which Debian's service unit creates.
      Files.createDirectories(Path.of("/run/sshd"));
    }
    Process process =
        new ProcessBuilder(SSHD.toString(), "-D", "-e", "-f", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    OpenSshServer server = new OpenSshServer(process, folder, port);
    server.awaitStart();
    return server;
  }

  private void awaitStart() throws Exception {
    for (int i = 0; ; i++) {
      try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return;
      } catch (IOException e) {
        if (i == 100 || !process.isAlive()) {
          throw new IOException("sshd did not start: " + log(), e);
        }
        Thread.sleep(100);
      }
    }
  }

  /** Creates a key pair and returns the private key. */
  public static Path keygen(Path folder, String name, String... options) throws Exception {
    Needs.programs("ssh-keygen");
    Path key = folder.resolve(name);
    run(List.of("ssh-keygen", "-q", "-C", name, "-f", key.toString()), options);
    return key;
  }

  /** Runs a program and returns its output. */
  static String run(List<String> words, String... more) throws Exception {
    ProcessBuilder program = new ProcessBuilder(new java.util.ArrayList<>(words));
    program.command().addAll(List.of(more));
    Process process = program.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThatZero(process.waitFor(), output);
    return output;
  }

  private static void assertThatZero(int status, String output) throws IOException {
    if (status != 0) {
      throw new IOException(output);
    }
  }

  /** Allows a public key, and no other, to log in. */
  public void authorize(String line) throws IOException {
    Files.writeString(folder.resolve("authorized_keys"), line + "\n");
  }

  public int port() {
    return port;
  }

  String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  /** Returns the server as a target, whose host key is not verified. */
  Target target(Optional<Secret> passphrase, Path... keys) {
    return target(port, passphrase, keys);
  }

  /** Returns a target for a server behind another port. */
  static Target target(int port, Optional<Secret> passphrase, Path... keys) {
    return new Target(
        new HostName("loopback"),
        Target.Kind.SSH,
        "127.0.0.1",
        new LoginOptions(
            Optional.of(port),
            Optional.empty(),
            List.of(keys).stream().map(Path::toString).toList(),
            passphrase,
            Optional.empty(),
            Optional.empty(),
            Optional.of(LoginOptions.HostKeys.OFF),
            Optional.of(Duration.ofSeconds(20)),
            List.of()),
        BecomeOptions.SUDO);
  }

  @Override
  public void close() {
    process.destroy();
  }
}
