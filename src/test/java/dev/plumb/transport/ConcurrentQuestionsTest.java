package dev.plumb.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Helpers of the loop answer slow questions. A stand-in for nproc sets the number of cores. */
@Tag("slow")
class ConcurrentQuestionsTest {
  private static final Exec DONE = Exec.Exited.of(0, "", "");

  @TempDir Path folder;

  private ShellHost host(String shell, String nproc) throws IOException {
    Path program = Files.writeString(folder.resolve("nproc"), "#!/bin/sh\n" + nproc + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return EveryShellTest.host(shell, Map.of("PATH", folder + ":/usr/bin:/bin"));
  }

  private static List<Exec> ask(ShellHost host, Command... questions) {
    return host.send(Request.ask(RunAs.LOGIN, List.of(questions))).answers();
  }

  /** Returns a question that starts, waits until another has started, and runs a line. */
  private Command meeting(String own, String other, String line) {
    return Command.shell("echo >$1; until [ -e $2 ]; do sleep 0.02; done; " + line, own, other)
        .inFolder(folder.toString());
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void answersTwoAtOnceInTheOrderOfTheRequest(String shell) throws IOException {
    try (ShellHost host = host(shell, "echo 2")) {
      for (String round : List.of("1", "2")) {
        assertThat(
                ask(
                    host,
                    meeting("a" + round, "b" + round, "echo a; exit 3").concurrent(),
                    Command.of("echo", "cheap"),
                    meeting("b" + round, "a" + round, "echo b >&2; exit 4").concurrent(),
                    Command.of("cat").withInput(Bytes.utf8("input")).concurrent()))
            .containsExactly(
                Exec.Exited.of(3, "a\n", ""),
                Exec.Exited.of(0, "cheap\n", ""),
                Exec.Exited.of(4, "", "b\n"),
                Exec.Exited.of(0, "input", ""));
      }
      assertThat(host.roundTrips()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @CsvSource({"echo 1, 1", "echo 3, 3", "echo 64, 4", "exit 127, 1"})
  void runsEachOnceAndAsManyAsTheHostHasCores(String nproc, int shells) throws IOException {
    List<Command> questions = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      // No question ends before each shell has one.
      String line =
          "echo $PPID >>log; until [ $(sort -u log | wc -l) -ge $1 ]; do sleep 0.02; done; echo $2";
      questions.add(
          Command.shell(line, "" + shells, "" + i).inFolder(folder.toString()).concurrent());
    }

    try (ShellHost host = host("/bin/dash", nproc)) {
      List<Exec> answers = ask(host, questions.toArray(Command[]::new));

      for (int i = 0; i < 12; i++) {
        assertThat(answers.get(i)).isEqualTo(Exec.Exited.of(0, i + "\n", ""));
      }
    }
    List<String> parents = Files.readAllLines(folder.resolve("log"));
    assertThat(parents).hasSize(12);
    assertThat(parents.stream().distinct()).hasSize(shells);
  }

  @Test
  void startsNoHelperBeforeTheLastCommandOfAUserHasEnded() throws IOException {
    Command log = Command.shell("sleep $2; echo $1 >>$3", "slow", "0", folder + "/log");
    try (ShellHost host = host("/bin/dash", "echo 4")) {
      ask(
          host,
          log.concurrent(),
          Command.shell(log.words().get(2), "first", "0.3", folder + "/log").unshared(),
          Command.shell(log.words().get(2), "second", "0.3", folder + "/log").unshared(),
          Command.of("true"));
    }

    assertThat(folder.resolve("log")).hasContent("first\nsecond\nslow\n");
  }

  @Test
  void endsOnlyTheQuestionOfTheLoopThatTimesOut() throws IOException {
    Duration limit = Duration.ofSeconds(1);
    try (ShellHost host = host("/bin/dash", "echo 2")) {
      assertThat(
              ask(
                  host,
                  meeting("helper", "later", "echo >>runs").concurrent(),
                  meeting("loop", "never", "").withTimeout(limit),
                  meeting("later", "helper", "")))
          .containsExactly(DONE, new Exec.TimedOut(limit), DONE);
    }
    assertThat(folder.resolve("runs")).hasSize(1);
  }

  @Test
  void endsTheQuestionOfAHelperThatTimesOut() throws IOException {
    Duration limit = Duration.ofMillis(300);
    try (ShellHost host = host("/bin/dash", "echo 2")) {
      assertThat(
              ask(
                  host,
                  meeting("helper", "never", "").withTimeout(limit).concurrent(),
                  meeting("loop", "helper", "")))
          .containsExactly(new Exec.TimedOut(limit), DONE);
      assertThat(host.roundTrips()).isEqualTo(1);
      assertThat(ask(host, Command.of("true"))).containsExactly(DONE);
    }
  }

  @Test
  void endsOnlyTheHelpersQuestionThatPrintsWithoutEnd() throws IOException {
    String flood = "trap 'echo >ended; exit 1' TERM; truncate -s 300M /dev/stdout; sleep 300";
    try (ShellHost host = host("/bin/dash", "echo 2")) {
      List<Exec> answers =
          ask(host, meeting("helper", "loop", flood).concurrent(), meeting("loop", "ended", ""));

      assertThat(answers.getFirst().exitedWithZero()).isFalse();
      assertThat(answers.getLast()).isEqualTo(DONE);
    }
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void repeatsTheQuestionOfAHelperThatIsKilled(String shell) throws IOException {
    String once = "[ -e killed ] || { echo >killed; kill -s KILL $PPID; exit; }; echo again";
    try (ShellHost host = host(shell, "echo 2")) {
      assertThat(
              ask(
                  host,
                  meeting("helper", "loop", once).concurrent(),
                  meeting("loop", "helper", "")))
          .containsExactly(Exec.Exited.of(0, "again\n", ""), DONE);
    }
  }
}
