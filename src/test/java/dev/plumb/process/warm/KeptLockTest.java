package dev.plumb.process.warm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.local.LocalHost;
import dev.plumb.transport.shell.ShellLoop;
import dev.plumb.value.HostName;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A kept connection finds the same runs in between as a new one. Drift labels depend on that. */
class KeptLockTest {

  private static final Request PROBE = Request.ask(RunAs.LOGIN, List.of(Command.of("true")));

  private final KeptHosts hosts =
      new KeptHosts(List.of(), Optional.empty(), InstantSource.system());

  private static Target target(Target.Kind kind) {
    return new Target(
        new HostName("here"), kind, "localhost", LoginOptions.NONE, BecomeOptions.SUDO);
  }

  private static RemoteHost connect() {
    return new LocalHost(target(Target.Kind.LOCAL), new OutputMemory());
  }

  /** Begins a run. The pool keeps no host that it knows to be local. */
  private RemoteHost probed() {
    RemoteHost host = hosts.get(target(Target.Kind.SSH), KeptLockTest::connect);
    assertThat(host.send(PROBE).answers()).allMatch(Exec::exitedWithZero);
    return host;
  }

  private static int lock(RemoteHost host) {
    Step lock = new Step.Lock(UUID.randomUUID().toString(), "test");
    return ((Exec.Exited)
            host.send(new Request(RunAs.LOGIN, List.of(lock), List.of())).steps().getFirst())
        .status();
  }

  /** Closes a host, and waits for the end of its shell, which may have the lock. */
  private static void end(RemoteHost host) {
    List<ProcessHandle> shells = ProcessHandle.current().children().toList();
    Exec answer =
        host.send(
                Request.ask(
                    RunAs.LOGIN,
                    List.of(
                        Command.shell(
                            ShellScript.of(ShellLoop.class, "lock-file.sh").text()
                                + "cut -d' ' -f1 \"$_lock\""))))
            .answers()
            .getFirst();
    long holder = Long.parseLong(((Exec.Exited) answer).out().strip());
    host.close();
    shells.stream().filter(shell -> shell.pid() == holder).forEach(shell -> shell.onExit().join());
  }

  private static int lockAndEnd(RemoteHost host) {
    int status = lock(host);
    end(host);
    return status;
  }

  @AfterEach
  void close() {
    hosts.closeAll();
  }

  @Test
  void trustsProbesThatFollowAnotherRun() {
    probed().close();
    lockAndEnd(connect());

    assertThat(lockAndEnd(probed())).isZero();
  }

  @Test
  void trustsTheFirstProbesOfANewShell() {
    try (RemoteHost check = probed()) {
      check.abort();
    }

    assertThat(lockAndEnd(probed())).isZero();
  }

  @Test
  void distrustsProbesThatPrecedeAnotherRun() {
    probed().close();
    RemoteHost apply = probed();
    lockAndEnd(connect());
    assertThat(apply.send(PROBE).answers()).hasSize(1);

    assertThat(lockAndEnd(apply)).isEqualTo(Step.Lock.OUTDATED);
  }
}
