package dev.plumb.transport.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.shell.Timeouts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Outputs that are too large, and a host that loses them. */
@Tag("slow")
class RunDirectoryTest {

  private static final String REMOVE_DIRECTORY =
      "rm -rf \"$(dirname \"$(readlink /proc/$$/fd/1)\")\"";
  private static final Timeouts LIMITS =
      new Timeouts(Duration.ofSeconds(20), Duration.ofSeconds(20), Duration.ofSeconds(5));

  private final LocalHost host =
      new LocalHost(
          LocalHostTest.target(), LIMITS, ControlMachine.local(), new OutputMemory(1 << 20));

  @AfterEach
  void close() {
    host.close();
  }

  private List<Exec> run(String... lines) {
    return send(List.of(lines), List.of()).steps();
  }

  private Reply send(List<String> steps, List<String> questions) {
    return host.send(
        new Request(
            RunAs.LOGIN,
            steps.stream().<Step>map(line -> new Step.Run(Command.shell(line))).toList(),
            questions.stream().map(Command::shell).toList()));
  }

  private static Exec exited(int status, String out, String err) {
    return Exec.Exited.of(status, out, err);
  }

  @Test
  void returnsTheOutputOfAStepThatRemovesTheDirectory() {
    assertThat(run("echo before", "echo out; echo err >&2; " + REMOVE_DIRECTORY, "echo after"))
        .containsExactly(
            exited(0, "before\n", ""), exited(0, "out\n", "err\n"), exited(0, "after\n", ""));
    assertThat(run("echo next")).containsExactly(exited(0, "next\n", ""));
  }

  @Test
  void returnsTheOutputOfQuestionsBehindAStepThatRemovesTheDirectory() {
    assertThat(send(List.of(REMOVE_DIRECTORY), List.of("echo 1", "echo 2 >&2; exit 2")))
        .isEqualTo(
            new Reply(
                List.of(exited(0, "", "")), List.of(exited(0, "1\n", ""), exited(2, "", "2\n"))));
  }

  @Test
  void asksAgainWhatAQuestionLost() {
    assertThat(
            send(List.of(), List.of("echo 1", "echo 2; " + REMOVE_DIRECTORY, "echo 3")).answers())
        .containsExactly(exited(0, "1\n", ""), exited(0, "2\n", ""), exited(0, "3\n", ""));
    assertThat(host.roundTrips()).isEqualTo(2);
  }

  @Test
  void keepsTheLastPartOfAnOutputThatIsTooLarge() {
    List<Exec> endings = run("head -c 30000000 /dev/zero; echo last; echo err >&2", "echo next");

    assertThat(endings.getFirst().exitedWithZero()).isTrue();
    assertThat(endings.getFirst())
        .isInstanceOfSatisfying(
            Exec.Unread.class,
            unread -> {
              assertThat(unread.reason())
                  .isEqualTo("it printed 28.6 MiB, which is too much to keep in memory");
              assertThat(unread.end())
                  .hasValueSatisfying(end -> {
                    Exec.Exited exited = (Exec.Exited) end;
                    assertThat(exited.out()).endsWith("\0last\n").hasSize(64 * 1024);
                    assertThat(exited.err()).isEqualTo("err\n");
                  });
            });
    assertThat(endings.get(1)).isEqualTo(exited(0, "next\n", ""));
  }

  @Test
  void answersTheNeighboursOfAQuestionThatPrintsTooMuch() {
    List<Exec> answers =
        send(List.of(), List.of("echo 1", "head -c 2000000 /dev/zero", "echo 3")).answers();

    assertThat(answers.get(0)).isEqualTo(exited(0, "1\n", ""));
    assertThat(answers.get(1)).isInstanceOf(Exec.Unread.class);
    assertThat(answers.get(2)).isEqualTo(exited(0, "3\n", ""));
    assertThat(host.roundTrips()).isEqualTo(1);
  }

  @Test
  void killsACommandThatPrintsEndlessly() {
    List<Exec> endings = run("while :; do head -c 50000000 /dev/zero; sleep 0.1; done");

    assertThat(endings.getFirst())
        .isInstanceOfSatisfying(
            Exec.Unread.class,
            unread -> assertThat(unread.end()).containsInstanceOf(Exec.Killed.class));
    assertThat(run("echo next")).containsExactly(exited(0, "next\n", ""));
  }

  @Test
  void asksTheNeighboursOfAStuckQuestionAlone() {
    Command one = merged("/etc");
    Command stuck = merged("/stuck");
    List<Exec> answers =
        host.send(Request.ask(RunAs.LOGIN, List.of(one, stuck, merged("/usr")))).answers();

    assertThat(answers)
        .containsExactly(
            exited(0, "/etc\0", ""),
            new Exec.TimedOut(Duration.ofMillis(300)),
            exited(0, "/usr\0", ""));
    assertThat(host.roundTrips()).isEqualTo(2);
  }

  /** Prints its arguments as stat does, and never ends at one of them. */
  private static Command merged(String path) {
    String line = "for f; do [ \"$f\" != /stuck ] || sleep 100; printf '%s\\0' \"$f\"; done";
    return Command.ofMergeable(List.of("/bin/sh", "-c", line, "sh"), path)
        .withTimeout(Duration.ofMillis(300));
  }
}
