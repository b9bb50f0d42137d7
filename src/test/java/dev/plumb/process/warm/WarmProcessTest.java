package dev.plumb.process.warm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.process.UnpackedPlumb;
import dev.plumb.transport.ssh.OpenSshServer;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher with a warm process. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("process")
class WarmProcessTest {

  private static final String PLAIN = "exec \"$@\"";

  /** Replaces the test's server with one that has the terminal of the script. */
  private static final String SERVE =
      """
      rm $ADDRESS; "$1" warm serve 5m </dev/null >/dev/null 2>&1 &
      until [ -e $ADDRESS ]; do sleep 0.1; done
      """;

  @TempDir private Path folder;
  @TempDir private Path home;
  private UnpackedPlumb plumb;
  private Path address;
  private OpenSshServer sshd;
  private Process server;
  private List<String> options = List.of();

  @BeforeEach
  void start() throws Exception {
    plumb = UnpackedPlumb.in(home);
    sshd = OpenSshServer.start(Files.createDirectory(folder.resolve("sshd")));
    Path key = OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "");
    sshd.authorize(Files.readString(folder.resolve("key.pub")).strip());
    options =
        List.of(
            "-i",
            "127.0.0.1,",
            "--host-keys",
            "off",
            "--private-key",
            key.toString(),
            "-e",
            "ansible_port=" + sshd.port());
    address = Path.of(home + "/plumb-warm" + folder, "address");
    server = shell(PLAIN, List.of("warm", "serve", "5m")).start();
    await(address);
  }

  @AfterEach
  void stop() throws IOException {
    server.destroyForcibly();
    sshd.close();
    Files.delete(home.resolve("runtime"));
  }

  private static void await(Path file) throws InterruptedException {
    while (!Files.exists(file)) {
      Thread.sleep(50);
    }
  }

  private ProcessBuilder shell(String script, List<String> args) {
    ProcessBuilder builder = plumb.inShell(script, folder, args);
    // Without the terminal of the person who runs the tests.
    builder.command().addFirst("setsid");
    builder.environment().put("XDG_RUNTIME_DIR", home.toString());
    builder.environment().remove("PLUMB_WARM");
    // If the launcher changed one of them, no command would have the server's variables.
    List.of("server", "context", "size", "line")
        .forEach(name -> builder.environment().put(name, "the user's"));
    return builder;
  }

  private ProcessBuilder client(String script, String... args) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(options);
    return shell(script, all);
  }

  private static String output(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static void readUntil(String text, Process process) throws IOException {
    StringBuilder read = new StringBuilder();
    while (read.indexOf(text) < 0) {
      int next = process.getInputStream().read();
      assertThat(next).as("%s", read).isNotNegative();
      read.append((char) next);
    }
  }

  private void playbook(String task) throws IOException {
    Files.writeString(folder.resolve("site.yml"), "- hosts: all\n  tasks:\n    - " + task + "\n");
  }

  /** Returns whether the launcher starts a JVM for a check, which prints its ancestors. */
  private boolean runsCold(String script, String... more) throws Exception {
    Files.writeString(
        folder.resolve("local.yml"),
        """
        - hosts: localhost
          connection: local
          tasks:
            - shell: 'p=$$; while [ $p -gt 1 ]; do p=$(sed -n "s/^PPid:.//p" /proc/$p/status); echo "<$p>"; done'
              changed_when: false
              check_mode: false
              register: parents
            - debug: {var: parents.stdout}
        """);
    List<String> args = new ArrayList<>(List.of("check", "local.yml", "-i", "localhost,"));
    args.addAll(List.of(more));
    Process run = shell(script, args).start();
    String text = output(run);
    assertThat(run.waitFor()).as(text).isZero();
    assertThat(text).containsAnyOf("<" + run.pid() + ">", "<" + server.pid() + ">");
    return !text.contains("<" + server.pid() + ">");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash --posix", "busybox sh"})
  void runsCommandsWithOneLoginAndLeavesNoPipes(String shell) throws Exception {
    assumeTrue(
        shell(shell + " -c :", List.of()).start().waitFor() == 0, shell + " is not installed");
    Thread.sleep(KeptHostsTest.SETTLING);
    playbook("{debug: {msg: '${word}'}}\n    - {file: {path: /, state: directory}}");

    for (int i = 0; i < 2; i++) {
      Process run =
          client("exec " + shell + " \"$@\"", "check", "site.yml", "-e", "word='%s $x'").start();

      assertThat(output(run)).contains("1 host in sync", "%s $x");
      assertThat(run.waitFor()).isZero();
    }

    assertThat(Files.readString(folder.resolve("sshd/log")).split("Accepted publickey")).hasSize(2);
    try (Stream<Path> files = Files.list(home.resolve("plumb-warm"))) {
      assertThat(files.map(Path::toString)).noneMatch(name -> name.matches(".*[.]\\d+[.]\\w+"));
    }
  }

  @Test
  void keepsTheStreamsApartWritesBehindEarlierOutputAndReportsTheStatus() throws Exception {
    playbook("{file: {path: /no/such, state: file}}");

    Process run =
        client("{ echo before; \"$@\"; echo after $?; } >out 2>err", "apply", "site.yml").start();

    assertThat(output(run)).isEmpty();
    assertThat(Files.readString(folder.resolve("out")))
        .startsWith("before\n")
        .contains("/no/such")
        .endsWith("\nafter 3\n");
    assertThat(folder.resolve("err")).content().contains("Warning").doesNotContain("/no/such");
    assertThat(runsCold(PLAIN)).isFalse();
  }

  /** Starts a run whose command and lock last as long as the file {@code started}. */
  private Process startLongCommand() throws Exception {
    playbook(
        "{shell: 'touch started; while [ -e started ]; do sleep 0.1; done', args: {chdir: %s}}\n    - {file: {path: %s/later, state: touch}}"
            .formatted(folder, folder));
    // Through cat: Java closes its pipe when the process ends.
    String script = "{ sh -c 'echo $$ >pid; exec \"$@\"' sh \"$@\"; echo status $?; } 2>&1 | cat";
    Process run = client(script, "apply", "site.yml").start();
    await(folder.resolve("started"));
    return run;
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "KILL"})
  void passesAnInterruptionOn(String signal) throws Exception {
    Process run = startLongCommand();

    assertThat(shell("kill -s " + signal + " $(cat pid)", List.of()).start().waitFor()).isZero();

    readUntil("Interrupted: no further steps are started", run);
    Files.delete(folder.resolve("started"));
    String rest = output(run);
    if (signal.equals("TERM")) {
      assertThat(rest).endsWith("status 130\n");
    }
    assertThat(folder.resolve("later")).doesNotExist();
  }

  @Tag("long")
  @Test
  void reportsAServerThatIsKilledDuringTheRun() throws Exception {
    Process run = startLongCommand();

    server.destroyForcibly().waitFor();

    assertThat(output(run)).contains("the warm process was killed").endsWith("status 1\n");
    Files.delete(folder.resolve("started"));
    assertThat(address).doesNotExist();
  }

  @Tag("long")
  @Test
  void runsASecondCommandWithoutTheServer() throws Exception {
    Process first = startLongCommand();

    assertThat(runsCold(PLAIN)).isTrue();

    Files.delete(folder.resolve("started"));
    assertThat(output(first)).contains("1 host changed");
    assertThat(runsCold(PLAIN)).isFalse();
  }

  @Tag("long")
  @Test
  void runsWithoutTheServerIfItNeedsFilesOfItsCaller() throws Exception {
    Files.createSymbolicLink(folder.resolve("link"), Path.of("/dev/stderr"));
    Path program = Files.writeString(folder.resolve("password"), "#!/bin/sh\necho secret\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));

    for (String option :
        List.of("-e=file=/dev/stdin", "-e=file=link", "--vault-password-file=password")) {
      assertThat(runsCold(PLAIN, option)).as(option).isTrue();
    }
    assertThat(runsCold(PLAIN)).isFalse();
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "umask 0077",
        "ulimit -f 1000000",
        "export OTHER=1",
        "d=$PWD; mv $d $d.old; mkdir $d; mv $d.old/* $d; rmdir $d.old; cd $d"
      })
  void endsIfACommandInheritsSomethingElse(String change) throws Exception {
    assertThat(runsCold(change + "; " + PLAIN)).isTrue();

    assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void runsWithoutAServerThatHasEnded() throws Exception {
    server.destroyForcibly().waitFor();

    assertThat(runsCold(PLAIN)).isTrue();
    assertThat(address).doesNotExist();
  }

  /** Runs a script on a new terminal, where each command is a job of its own. */
  private Process inTerminal(String script, String... args) throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script is not installed");
    Files.writeString(folder.resolve("session"), "set -m\nADDRESS=" + address + "\n" + script);
    return client("exec script -qec \"bash session $*\" /dev/null", args)
        .redirectInput(Redirect.PIPE)
        .start();
  }

  private static void type(String text, Process terminal) throws IOException {
    terminal.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    terminal.getOutputStream().flush();
  }

  /** Writes a program that asks on the terminal, and logs the answer and its own ancestors. */
  private Path askingProgram(String then) throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("ask"),
            """
            #!/bin/sh
            printf 'Unlock: ' >/dev/tty
            read -r answer </dev/tty
            p=$$ kind=cold
            while [ $p -gt 1 ]; do
              ! grep -qa warm.serve /proc/$p/cmdline || kind=warm
              p=$(sed -n 's/^PPid:.//p' /proc/$p/status)
            done
            echo "$kind $answer" >>%s/answers
            %s
            """
                .formatted(folder, then));
    return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{debug: {msg: \"${pipe('%s')}\"}}",
        "{command: %s, delegate_to: localhost, changed_when: false}"
      })
  void letsTheProgramsOfEachRunReadTheTerminal(String task) throws Exception {
    playbook(task.formatted(askingProgram("echo value")));
    Process run =
        inTerminal(SERVE + "\"$@\" && \"$@\"; echo status $?; kill $!", "apply", "site.yml");

    for (String answer : List.of("one\n", "two\n")) {
      readUntil("Unlock: ", run);
      type(answer, run);
    }

    assertThat(output(run)).contains("status 0");
    assertThat(folder.resolve("answers")).hasContent("warm one\nwarm two");
  }

  @Test
  void letsAnInventoryProgramAndAProxyCommandReadTheTerminal() throws Exception {
    String relay = "exec 3<>/dev/tcp/127.0.0.1/" + sshd.port() + "; cat <&3 & exec cat >&3";
    Path program = askingProgram("[ -z \"$1\" ] || exec echo {}; exec bash -c '" + relay + "'");
    Files.writeString(
        folder.resolve("site.yml"),
        "- {hosts: all, vars: {ansible_ssh_common_args: -o ProxyCommand=%s}, tasks: [ping: {}]}"
            .formatted(program));
    Process run =
        inTerminal(SERVE + "\"$@\"; echo status $?; kill $!", "check", "site.yml", "-i", "ask");

    for (String answer : List.of("inventory\n", "proxy\n")) {
      readUntil("Unlock: ", run);
      type(answer, run);
    }

    assertThat(output(run)).contains("status 0");
    assertThat(folder.resolve("answers")).hasContent("warm inventory\nwarm proxy");
  }

  @Tag("long")
  @Test
  void showsTheQuestionOfAPasswordProgram() throws Exception {
    playbook("ping:");
    askingProgram("printf 'Second factor' >&2; echo password");
    Process run =
        inTerminal(
            SERVE + "\"$@\"; kill $!", "check", "site.yml", "--become-password-file", "./ask");

    readUntil("Unlock: ", run);
    type("one\n", run);

    assertThat(output(run)).contains("Second factor");
    assertThat(folder.resolve("answers")).hasContent("warm one");
  }

  @Tag("long")
  @Test
  void endsIfACommandHasAnotherTerminal() throws Exception {
    playbook("{command: %s, delegate_to: localhost}".formatted(askingProgram("")));
    Process run = inTerminal("\"$@\"; echo status $?", "apply", "site.yml");

    readUntil("Unlock: ", run);
    type("one\n", run);

    assertThat(output(run)).contains("status 0");
    assertThat(folder.resolve("answers")).hasContent("cold one");
    assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
  }

  @Tag("long")
  @Test
  void countsACtrlCOnceAndIsNotStoppedByCtrlZ() throws Exception {
    playbook(
        "{shell: 'touch started; while [ -e started ]; do sleep 0.1; done', args: {chdir: %s}}\n    - ping:"
            .formatted(folder));
    // The server is job 1 of this shell, and can stop after the launcher.
    String script =
        """
        warm=$!; trap : INT
        "$@"
        "$1" check other.yml -i localhost, -c local; echo second $?
        fg %2; echo status $?; kill $warm && echo still warm
        """;
    Files.writeString(folder.resolve("other.yml"), "- hosts: all");
    Process run = inTerminal(SERVE + script, "apply", "site.yml");
    await(folder.resolve("started"));

    type("\003", run);
    readUntil("Interrupted: no further steps are started", run);
    type("\032", run);
    readUntil("second 0", run);
    Files.delete(folder.resolve("started"));

    assertThat(output(run))
        .contains("status 130", "still warm")
        .doesNotContain("Interrupted again");
  }

  @Test
  void asksOnTheTerminalOfItsCallerWithoutShowingASecret() throws Exception {
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          vars_prompt: [{name: hidden, prompt: First}, {name: shown, prompt: Second, private: false}]
          tasks: [{copy: {dest: %s/typed, content: "${hidden}|${shown}"}}]
        """
            .formatted(folder));
    Process run = inTerminal(SERVE + "\"$@\"; kill $! && echo still warm", "apply", "site.yml");
    try (OutputStream keys = run.getOutputStream()) {
      readUntil("First", run);
      keys.write(" a\\b %s\n".getBytes(StandardCharsets.UTF_8));
      keys.flush();
      assertThat(run.getInputStream().readNBytes(10)).asString().doesNotContain("a\\b");
      keys.write("visible\n".getBytes(StandardCharsets.UTF_8));
      keys.flush();
      readUntil("visible", run);
      assertThat(output(run)).contains("1 host changed", "still warm");
    }

    assertThat(folder.resolve("typed")).hasContent(" a\\b %s|visible");
  }

  @Test
  void endsWhenTheUserStopsIt() throws Exception {
    assertThat(shell(PLAIN, List.of("warm", "stop")).start().waitFor()).isZero();

    assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(address).doesNotExist();
  }
}
