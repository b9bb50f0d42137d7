package dev.plumb.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.transport.shell.ShellLoop;
import dev.plumb.value.Content;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lock of a user who is not root, on the shells that may be a host's {@code /bin/sh}. */
class LockTest {

  private static final String WITHOUT_FLOCK = "/bin/dash without flock";

  @TempDir private Path folder;
  private final List<ShellHost> hosts = new ArrayList<>();

  @BeforeEach
  void openFolder() throws IOException {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path bin = Files.createDirectory(folder.resolve("bin"));
    for (String name : List.of("sh", "head", "mktemp", "mkdir", "rmdir", "rm", "cat", "sleep")) {
      Files.copy(Path.of("/usr/bin", name), bin.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  @AfterEach
  void close() {
    hosts.forEach(ShellHost::close);
  }

  private ShellHost host(String shell) {
    List<String> words = List.of(shell.split(" without "));
    Needs.programs(words.getFirst().split(" ")[0]);
    String path = words.size() > 1 ? " PATH=" + folder + "/bin " : " ";
    String user =
        System.getProperty("user.name").equals("root")
            ? "/usr/bin/setpriv --reuid=65534 --regid=65534 --clear-groups "
            : "";
    ShellHost host =
        EveryShellTest.host(
            "/usr/bin/env XDG_STATE_HOME=" + folder + path + user + words.getFirst());
    hosts.add(host);
    return host;
  }

  private static int take(ShellHost host, String run, Step... more) {
    List<Step> steps = new ArrayList<>(List.of(new Step.Lock(run, "the run " + run)));
    steps.addAll(List.of(more));
    Exec taken = host.send(new Request(RunAs.LOGIN, steps, List.of())).steps().getFirst();
    assertThat(taken).isInstanceOf(Exec.Exited.class);
    Exec.Exited exited = (Exec.Exited) taken;
    assertThat(exited.out()).isEqualTo(exited.status() == Step.Lock.BUSY ? "a the run a\n" : "");
    return exited.status();
  }

  private static void probe(ShellHost host) {
    assertThat(host.send(Request.ask(RunAs.LOGIN, List.of(Command.of("true")))).answers())
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/bin/dash", "/bin/bash --posix", "/bin/busybox sh", WITHOUT_FLOCK})
  void admitsOneRunAtATime(String shell) {
    ShellHost first = host(shell);
    ShellHost second = host(shell);
    probe(first);
    probe(second);

    assertThat(take(first, "a")).isZero();
    assertThat(take(first, "a")).isZero();
    assertThat(take(second, "b")).isEqualTo(Step.Lock.BUSY);
    first.close();

    assertThat(takeWhenFree(second, "b")).isEqualTo(Step.Lock.OUTDATED);
    assertThat(take(second, "b")).isZero();
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void refusesARunWithAnEarlierLease(String shell) {
    ShellHost late = host(shell);
    ShellHost next = host(shell);
    probe(late);
    probe(next);

    assertThat(takeFenced(next, "b", "node", 1_798_080_002)).isZero();
    next.close();

    int status = takeFenced(late, "a", "node", 1_798_080_001);
    while (status == Step.Lock.BUSY) {
      status = takeFenced(late, "a", "node", 1_798_080_001);
    }
    assertThat(status).isEqualTo(Step.Lock.FENCED);
    // Another name of the same machine has separate leases.
    assertThat(takeFenced(late, "a", "alias", 1)).isIn(0, Step.Lock.OUTDATED);
  }

  private static int takeFenced(ShellHost host, String run, String name, int fence) {
    Step lock =
        new Step.Lock(run, "the run", Optional.of(new Step.Lock.Fence(new HostName(name), fence)));
    Request request = new Request(RunAs.LOGIN, List.of(lock), List.of());
    return ((Exec.Exited) host.send(request).steps().getFirst()).status();
  }

  /** The shell of a closed connection exits a moment later. */
  private static int takeWhenFree(ShellHost host, String run) {
    int status = take(host, run);
    while (status == Step.Lock.BUSY) {
      status = take(host, run);
    }
    return status;
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void sharesTheLockAmongTheShellsOfARun(String shell) {
    ShellHost first = host(shell);
    ShellHost second = host(shell);
    ShellHost other = host(shell);
    probe(first);
    probe(second);
    probe(other);

    assertThat(take(first, "a")).isZero();
    assertThat(take(second, "a")).isZero();
    assertThat(holder(other)).isEqualTo("the run a\n");
    first.close();

    assertThat(take(other, "b")).isEqualTo(Step.Lock.BUSY);
    assertThat(holder(other)).isEqualTo("the run a\n");
    second.close();
    takeWhenFree(other, "b");
    assertThat(holder(other)).isEqualTo("the run b\n");
  }

  private static String holder(ShellHost host) {
    Command question = Command.of("/bin/sh", "-c", ShellLoop.LOCK_HOLDER);
    return ((Exec.Exited)
            host.send(Request.ask(RunAs.LOGIN, List.of(question))).answers().getFirst())
        .out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/bin/dash", "/bin/bash --posix", "/bin/busybox sh", WITHOUT_FLOCK})
  void reportsARunThatWasActiveWhenTheHostWasProbed(String shell) {
    ShellHost first = host(shell);
    assertThat(take(first, "a")).isZero();
    ShellHost second = host(shell);
    probe(second);
    first.close();

    assertThat(takeWhenFree(second, "b")).isEqualTo(Step.Lock.OUTDATED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/bin/dash", "/bin/bash --posix", "/bin/busybox sh", WITHOUT_FLOCK})
  void changesNothingWithoutTheLock(String shell) {
    ShellHost first = host(shell);
    ShellHost second = host(shell);
    assertThat(take(first, "a")).isZero();
    Path file = folder.resolve("file");

    Step write =
        Step.Write.of(
            RemotePath.of(file.toString()), Content.utf8("x".repeat(5000)), Optional.empty());
    assertThat(take(second, "b", write)).isEqualTo(Step.Lock.BUSY);

    assertThat(file).doesNotExist();
    probe(second);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/bin/dash", "/bin/bash --posix", "/bin/busybox sh", WITHOUT_FLOCK})
  void leavesNoLockToDaemons(String shell) {
    ShellHost first = host(shell);
    Step daemon =
        Step.run("/bin/sh", "-c", "sleep 20 >/dev/null 2>&1 & echo $! >\"$0\"", folder + "/pid");
    assertThat(take(first, "a", daemon)).isZero();
    first.close();

    ShellHost second = host(shell);
    takeWhenFree(second, "b");

    assertThat(take(second, "b", Step.run("sh", "-c", "kill $(cat " + folder + "/pid)"))).isZero();
  }
}
