package dev.plumb.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.host.files.DigestAlgorithm;
import dev.plumb.host.files.FileEntry;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Cleanup;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.transport.shell.Script;
import dev.plumb.transport.shell.ShellLoop;
import dev.plumb.transport.shell.Timeouts;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The framing on each shell that may be a host's {@code /bin/sh}; those not here are passed over.
 */
@Tag("slow")
class EveryShellTest {

  /** Shells that are some system's {@code /bin/sh}, or can be made it. */
  static final List<String> SHELLS =
      List.of(
          "/bin/dash",
          "/bin/bash --posix",
          "/bin/bash",
          "/bin/busybox sh",
          "/bin/ksh",
          "/bin/mksh",
          "/bin/zsh --emulate sh");

  /** A link on which {@code /bin/sh} is another shell, with more variables. */
  private record OtherShell(List<String> shell, Map<String, String> environment)
      implements HostConnection {

    @Override
    public boolean answers() {
      return true;
    }

    @Override
    public boolean discardLost() {
      return false;
    }

    @Override
    public String loginUser() {
      return "me";
    }

    @Override
    public RemoteProcess start(List<String> words, byte[] input) throws IOException {
      List<String> others = new ArrayList<>(shell);
      others.addAll(words.subList(1, words.size()));
      ProcessBuilder builder = new ProcessBuilder(others).redirectError(Redirect.DISCARD);
      builder.environment().putAll(environment);
      Process process = builder.start();
      return new RemoteProcess() {
        @Override
        public OutputStream input() {
          return process.getOutputStream();
        }

        @Override
        public InputStream output() {
          return process.getInputStream();
        }

        @Override
        public String errors() {
          return "";
        }

        @Override
        public void close() {
          process.destroy();
        }
      }.withInput(input);
    }

    @Override
    public void close() {}

    @Override
    public void abort() {}
  }

  static ShellHost host(String shell) {
    return host(shell, Map.of());
  }

  static ShellHost host(String shell, Map<String, String> environment) {
    List<String> words = List.of(shell.split(" "));
    assumeTrue(Files.isExecutable(Path.of(words.getFirst())), shell + " is not installed");
    Target target =
        new Target(
            new HostName("here"),
            Target.Kind.LOCAL,
            "localhost",
            LoginOptions.NONE,
            BecomeOptions.SUDO);
    return new ShellHost(
        target, new OtherShell(words, environment), Timeouts.DEFAULT, new OutputMemory());
  }

  private static Bytes bytes(Random random) {
    byte[] bytes = new byte[random.nextInt(3) * random.nextInt(400)];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void returnsTheOutputOfEachCommand(String shell) {
    Random random = new Random(shell.hashCode());
    try (ShellHost host = host(shell)) {
      for (int round = 0; round < 5; round++) {
        List<Command> questions = new ArrayList<>();
        List<Exec> expected = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
          Bytes out = bytes(random);
          Bytes err = bytes(random);
          int status = random.nextInt(129);
          byte[] both = new byte[out.size() + err.size()];
          System.arraycopy(out.toArray(), 0, both, 0, out.size());
          System.arraycopy(err.toArray(), 0, both, out.size(), err.size());
          questions.add(
              Command.shell("head -c \"$1\"; cat >&2; exit \"$2\"", "" + out.size(), "" + status)
                  .withEnvironment(Map.of("i", "" + i))
                  .withInput(Bytes.of(both)));
          expected.add(new Exec.Exited(status, out, err));
        }
        questions.add(Command.shell("kill -9 $$"));
        List<Exec> answers = host.send(Request.ask(RunAs.LOGIN, questions)).answers();
        assertThat(answers.subList(0, 8)).isEqualTo(expected);
        // ksh and mksh print "Killed" where the command printed.
        assertThat(answers.get(8))
            .isInstanceOfSatisfying(
                Exec.Killed.class, killed -> assertThat(killed.signal()).isEqualTo(9));
      }
      assertThat(host.roundTrips()).isEqualTo(5);
    }
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void executesEveryKindOfStep(String shell, @TempDir Path temp) throws IOException {
    Path file = Files.writeString(temp.resolve("it's"), "old");
    Exec done = Exec.Exited.of(0, "", "");
    Request request =
        new Request(
            RunAs.LOGIN,
            List.of(
                Step.run("true"),
                Step.Write.of(
                    RemotePath.of(file.toString()),
                    Content.utf8("new\0".repeat(20_000)),
                    Optional.empty()),
                new Step.Await(
                    Command.of("test", "-s", file.toString()),
                    Duration.ofSeconds(2),
                    Duration.ofMillis(50))),
            List.of(Command.of("cat", file.toString())));
    Request failing =
        new Request(
            RunAs.LOGIN,
            List.of(
                new Step.Await(Command.of("false"), Duration.ofMillis(1), Duration.ofMillis(50)),
                Step.Write.of(RemotePath.of("/none"), Content.utf8("x"), Optional.empty())),
            List.of());
    try (ShellHost host = host(shell)) {
      assertThat(host.send(request))
          .isEqualTo(
              new Reply(
                  List.of(done, done, done),
                  List.of(Exec.Exited.of(0, "new\0".repeat(20_000), ""))));
      assertThat(host.send(failing).steps())
          .containsExactly(new Exec.TimedOut(Duration.ofMillis(1)));
      assertThat(host.send(request).steps()).containsExactly(done, done, done);
    }
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void removesTheTemporaryDirectoryOfAScriptHoweverItEnds(String shell, @TempDir Path folder) {
    for (String end : List.of("exit 3", "kill -s TERM $$; sleep 1", "kill -s KILL $$")) {
      List<String> words = new ArrayList<>(List.of(shell.split(" ")));
      words.addAll(
          List.of(
              "-c",
              Cleanup.FUNCTIONS + "temporary; echo \"$_tmp\" >\"$0\"; " + end,
              folder + "/name"));
      try (ShellHost host = host(shell)) {
        Request run = new Request(RunAs.LOGIN, List.of(new Step.Run(Command.of(words))), List.of());
        assertThat(host.send(run).steps().getFirst().exitedWithZero()).isFalse();
        Command gone =
            Command.shell("read -r d <\"$1\" && [ \"$d\" ] && [ ! -e \"$d\" ]", folder + "/name");
        try (ShellHost next = host(shell)) {
          Reply reply =
              (end.contains("KILL") ? next : host).send(Request.ask(RunAs.LOGIN, List.of(gone)));
          assertThat(reply.answers().getFirst().exitedWithZero()).as(end).isTrue();
        }
      }
    }
  }

  /** Another container may share /tmp; there, the ids of living processes mean nothing here. */
  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void removesDirectoriesOfKilledShellsOnly(String shell) throws IOException {
    String init = Files.readString(Path.of("/proc/1/stat")).replaceAll(".*\\) ", "").split(" ")[19];
    Path killed = Files.createDirectories(Path.of("/tmp/plumb.99999999." + init + "-test"));
    Path elsewhere = Files.createDirectories(Path.of("/tmp/plumb.99999999.1" + init + "-test"));
    Path beforeBoot = Files.createDirectories(Path.of("/var/tmp/plumb.1.1-00000000-0123456789"));
    try (ShellHost host = host(shell)) {
      host.send(Request.ask(RunAs.LOGIN, List.of(Command.of("true"))));
      assertThat(beforeBoot).doesNotExist();
      assertThat(killed).doesNotExist();
      assertThat(elsewhere).exists();
    } finally {
      Files.deleteIfExists(killed);
      Files.deleteIfExists(elsewhere);
    }
  }

  /**
   * A host may export variables with the names that plumb's shell uses. Its values would be in the
   * environment of each command: the nonce, with which a command can forge answers, and whole
   * scripts with their secrets.
   */
  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void exportsNoInternalVariable(String shell, @TempDir Path temp) throws IOException {
    Map<String, String> exported = new TreeMap<>();
    StringBuilder code = new StringBuilder();
    for (String script : List.of("loop.sh", "lock.sh", "write.sh")) {
      code.append(ShellScript.of(ShellLoop.class, script).text());
    }
    for (String type : List.of("Script", "StreamedScript", "WriteScript")) {
      code.append(
          Files.readString(Path.of("src/main/java/dev/plumb/transport/shell/" + type + ".java")));
    }
    Matcher names = Pattern.compile("\\b([A-Za-z_]\\w*)=|\\$\\{?#?([_a-z]\\w*)").matcher(code);
    while (names.find()) {
      exported.put(names.group(1) == null ? names.group(2) : names.group(1), "preset");
    }
    "abcdefghijklmnopqrstuvwxyzN"
        .chars()
        .forEach(c -> exported.put(Character.toString(c), "preset"));
    assertThat(exported).containsKeys("_nonce", "_dir", "_script", "_holder", "staged_file");
    exported.keySet().removeAll(List.of("PATH", "LC_ALL", "SSH_CONNECTION"));
    exported.put("SHELLOPTS", "allexport:noclobber:noglob");
    exported.put("IFS", "x");
    Path seen = temp.resolve("seen");
    Command environment = Command.shell("env | sort; exit 3");
    try (ShellHost host = host(shell, exported)) {
      Reply reply =
          host.send(
              new Request(
                  RunAs.LOGIN,
                  List.of(
                      new Step.Write(
                          RemotePath.of(temp.resolve("file").toString()),
                          Content.utf8("x"),
                          Optional.empty(),
                          Optional.empty(),
                          Optional.empty(),
                          Optional.of(Command.shell("env >\"$1\"; : %s", seen.toString())),
                          false,
                          false),
                      new Step.Run(Command.shell("env"))),
                  List.of(environment)));

      String own = Files.readString(seen) + reply.steps().getLast() + reply.answers();

      assertThat(own).contains("SHELLOPTS=").contains("\nN=preset\n");
      own.lines()
          .filter(line -> line.matches("[A-Za-z_]+=.*"))
          .filter(line -> exported.containsKey(line.substring(0, line.indexOf('='))))
          .filter(line -> !line.startsWith("SHELLOPTS=") && !line.startsWith("IFS="))
          .forEach(line -> assertThat(line).endsWith("=preset"));
    }
  }

  @Test
  void probesFilesWithoutCoreutils(@TempDir Path temp) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/bin/busybox")), "BusyBox is not installed");
    Path programs = Files.createDirectory(temp.resolve("bin"));
    for (String name : List.of("cat", "dd", "head", "md5sum", "mktemp", "rm", "stat")) {
      Path program =
          Files.writeString(
              programs.resolve(name), "#!/bin/sh\nexec /bin/busybox %s \"$@\"\n".formatted(name));
      Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Path file = Files.writeString(temp.resolve("it's"), "x");
    Path link = Files.createSymbolicLink(temp.resolve("link"), Path.of("a -> b"));
    Probe<List<String>> probe =
        Probe.all(
            List.of(
                FileEntry.probe(file.toString()).map(FileEntry::describe),
                FileEntry.probe(link.toString()).map(FileEntry::describe),
                FileEntry.probe(temp + "/none").map(FileEntry::describe),
                DigestAlgorithm.MD5
                    .probe(RemotePath.of(file.toString()))
                    .map(digest -> digest.orElse("")),
                DigestAlgorithm.MD5
                    .probe(RemotePath.of(temp + "/none"))
                    .map(digest -> digest.orElse("none"))));
    try (ShellHost host = host("/bin/busybox sh", Map.of("PATH", programs.toString()))) {
      List<Exec> answers = host.send(Request.ask(RunAs.LOGIN, probe.questions())).answers();

      assertThat(probe.read(answers))
          .isEqualTo(
              Reading.of(
                  List.of(
                      "file",
                      "link to a -> b",
                      "absent",
                      "9dd4e461268c8034f5c8564e155c67a6",
                      "none")));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sudo: sorry, you must have a tty to run sudo | add "Defaults:me !requiretty" to the policy.
          plumb: cannot start programs | (NOEXEC). Allow it with the tag EXEC.
          """)
  void explainsWhatSudoersForbids(String output, String explanation) {
    try (ShellHost host = host("/bin/sh -c echo${IFS}'" + output.replace(" ", "'${IFS}'") + "'")) {
      assertThatThrownBy(
              () -> host.send(Request.ask(RunAs.user(UserName.ROOT), List.of(Command.of("true")))))
          .isInstanceOfSatisfying(
              UnreachableException.class,
              refused -> assertThat(refused.reason().detail()).contains(explanation));
    }
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void sendsEqualContentOnce(String shell, @TempDir Path temp) {
    String equal = "new\0".repeat(20_000);
    List<String> texts = List.of(equal, "other", equal, equal, "last");
    List<Step> steps = new ArrayList<>();
    for (String text : texts) {
      RemotePath path = RemotePath.of(temp + "/" + steps.size());
      steps.add(Step.Write.of(path, Content.utf8(text), Optional.empty()));
    }
    Request request =
        new Request(RunAs.LOGIN, steps, List.of(Command.shell("cat \"$1\"/*", temp.toString())));

    assertThat(Script.of(request, "0123", Timeouts.DEFAULT).payloads()).hasSize(1);
    try (ShellHost host = host(shell)) {
      assertThat(host.send(request).answers())
          .containsExactly(Exec.Exited.of(0, String.join("", texts), ""));
    }
  }
}
