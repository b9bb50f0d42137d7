package dev.plumb.warm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Main;
import dev.plumb.process.PlumbProcess;
import dev.plumb.transport.ssh.OpenSshServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Separate processes, as a launcher starts them. */
class WarmProcessTest {

  @TempDir private Path folder;
  private Path address;
  private OpenSshServer sshd;
  private Process server;
  private String[] options = {};

  @BeforeEach
  void start() throws Exception {
    sshd = OpenSshServer.start(Files.createDirectory(folder.resolve("sshd")));
    Path key = OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "");
    sshd.authorize(Files.readString(folder.resolve("key.pub")).strip());
    options =
        new String[] {
          "-i",
          "127.0.0.1,",
          "--host-keys",
          "off",
          "--private-key",
          key.toString(),
          "-e",
          "ansible_port=" + sshd.port()
        };
    address = Path.of(folder + "/plumb-warm" + folder, "address");
    server = process(Main.class, "warm", "serve", "1m");
    for (int i = 0; i < 600 && !Files.exists(address); i++) {
      Thread.sleep(100);
    }
  }

  @AfterEach
  void stop() {
    server.destroyForcibly();
    sshd.close();
  }

  private Process process(Class<?> main, String... args) throws IOException {
    ProcessBuilder builder = PlumbProcess.of(main, folder, List.of(), args);
    builder.environment().put("XDG_RUNTIME_DIR", folder.toString());
    return builder.start();
  }

  private Process client(String... args) throws IOException {
    List<String> all = new ArrayList<>(List.of("" + address, folder + "/launcher", "0 0 0 0"));
    all.addAll(List.of(args));
    all.addAll(List.of(options));
    return process(WarmClient.class, all.toArray(String[]::new));
  }

  private static String output(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private void playbook(String task) throws IOException {
    Files.writeString(folder.resolve("site.yml"), "- hosts: all\n  tasks:\n    - " + task + "\n");
  }

  @Test
  void runsCommandsWithOneLogin() throws Exception {
    playbook("{file: {path: /, state: directory}}");

    for (int i = 0; i < 3; i++) {
      Process run = client("check", "site.yml");

      assertThat(output(run)).contains("1 host in sync");
      assertThat(run.waitFor()).isZero();
    }

    assertThat(Files.readString(folder.resolve("sshd/log")).split("Accepted publickey")).hasSize(2);
  }

  @Test
  void reportsTheExitStatus() throws Exception {
    playbook("{file: {path: /no/such, state: file}}");

    Process run = client("apply", "site.yml");

    assertThat(output(run)).contains("/no/such");
    assertThat(run.waitFor()).isEqualTo(3);
  }

  /** Starts a run whose command waits for the file {@code end}. */
  private Process startLongCommand() throws Exception {
    playbook(
        "{shell: 'touch started; until [ -e end ]; do sleep 0.1; done', args: {chdir: "
            + folder
            + "}}");
    Process run = client("apply", "site.yml");
    for (int i = 0; i < 600 && !Files.exists(folder.resolve("started")); i++) {
      Thread.sleep(100);
    }
    return run;
  }

  @Test
  void passesAnInterruptionOn() throws Exception {
    Process run = startLongCommand();

    // Without closing its output.
    run.toHandle().destroy();

    BufferedReader lines = run.inputReader();
    String line = lines.readLine();
    while (line != null && !line.startsWith("Interrupted: no further steps are started")) {
      line = lines.readLine();
    }
    assertThat(line).isNotNull();
    Files.createFile(folder.resolve("end"));
    assertThat(run.waitFor()).isEqualTo(130);
  }

  /** Creates a launcher that only shows how it was called. */
  private void launcher() throws IOException {
    Path launcher = folder.resolve("launcher");
    Files.writeString(launcher, "#!/bin/sh\necho \"$PLUMB_WARM $1\"\nexit 2\n");
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void runsASecondCommandWithoutTheServer() throws Exception {
    launcher();
    Process first = startLongCommand();

    Process second = client("check", "site.yml");

    assertThat(output(second)).isEqualTo("no check\n");
    Files.createFile(folder.resolve("end"));
    assertThat(output(first)).contains("1 host changed");
    assertThat(address).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-e=@/dev/stdin",
        "--report=json=/dev/stdout",
        "--report=json=link",
        "--vault-password-file=launcher"
      })
  void runsWithoutTheServerIfItNeedsFilesOfItsCaller(String option) throws Exception {
    launcher();
    Files.createSymbolicLink(folder.resolve("link"), Path.of("/dev/stderr"));

    assertThat(output(client("check", "site.yml", option))).isEqualTo("no check\n");
    assertThat(address).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"umask 0137", "ulimit -f 1000000", "cd sshd"})
  void endsIfACommandInheritsSomethingElse(String change) throws Exception {
    launcher();
    ProcessBuilder client =
        PlumbProcess.of(
            WarmClient.class,
            folder,
            List.of(),
            "" + address,
            folder + "/launcher",
            "0 0 0 0",
            "check");
    client.environment().put("XDG_RUNTIME_DIR", folder.toString());
    List<String> words =
        new ArrayList<>(List.of("sh", "-c", change + "; exec env \"$@\"", "sh", "-u", "PWD"));
    // The variables must not be what differs.
    Optional.ofNullable(client.environment().get("PWD")).ifPresent(old -> words.add("PWD=" + old));
    words.addAll(client.command());

    assertThat(output(client.command(words).start())).isEqualTo("no check\n");
    assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void runsWithoutTheServerInANewDirectoryOfTheSameName(@TempDir Path other) throws Exception {
    launcher();
    Path old = Files.move(folder, other.resolve("old"));
    Files.createDirectory(folder);
    for (String name : List.of("plumb-warm", "launcher")) {
      Files.move(old.resolve(name), folder.resolve(name));
    }
    playbook("{debug: {msg: new}}");

    assertThat(output(client("check", "site.yml"))).isEqualTo("no check\n");
  }

  @Test
  void runsWithoutAServerThatHasEnded() throws Exception {
    launcher();
    server.destroyForcibly().waitFor();

    Process run = client("check", "site.yml");

    assertThat(output(run)).isEqualTo("no check\n");
    assertThat(run.waitFor()).isEqualTo(2);
    assertThat(address).doesNotExist();
  }

  @Test
  void endsWhenTheUserStopsIt() throws Exception {
    assertThat(process(Main.class, "warm", "stop").waitFor()).isZero();

    assertThat(server.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(address).doesNotExist();
  }
}
