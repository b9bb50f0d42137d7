package dev.plumb.builtin.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WaitForModuleTest {

  private final ModuleHarness<WaitForModule.Spec, WaitForModule.State> waitFor =
      ModuleHarness.of(new WaitForModule());

  private Plan<WaitForModule.State> plan(String yaml, WaitForModule.State state) {
    return waitFor.plan(yaml, state).plan();
  }

  private Command question(String yaml) {
    return new WaitForModule().probe(waitFor.read(yaml)).questions().getFirst();
  }

  private static Step.Await awaited(Plan.Waiting<?> waits) {
    return (Step.Await) waits.condition();
  }

  @Test
  void isInSyncWhenConditionIsMet() {
    waitFor.plan("port: 2379", WaitForModule.State.MET).isInSync();
  }

  @Test
  void waitsWithRequestedTimeoutAndInterval() {
    assertThat(plan("{port: 2379, timeout: 60, sleep: 5}", WaitForModule.State.NOT_MET))
        .isInstanceOfSatisfying(
            Plan.Waiting.class,
            waits -> {
              assertThat(awaited(waits).timeout()).isEqualTo(Duration.ofMinutes(1));
              assertThat(awaited(waits).interval()).isEqualTo(Duration.ofSeconds(5));
              assertThat(waits.timeoutReason().detail())
                  .isEqualTo("Waited 60 s for port 2379 of 127.0.0.1 to accept connections.");
            });
  }

  @Test
  void probesForAbsenceWhenRequested() {
    assertThat(question("{port: 80, host: node1}").words())
        .endsWith("sh", "node1", "80", "5", "open");
    assertThat(question("{port: 80, state: stopped}").words())
        .endsWith("sh", "127.0.0.1", "80", "5", "closed");
    assertThat(question("{path: /run/x, state: absent}").words()).endsWith("sh", "/run/x", "gone");
    assertThat(question("{path: /run/x, search_regex: ^a\\d}").words())
        .endsWith("sh", "/run/x", "there", "^a\\d", "^a[0-9]");
  }

  @Test
  void probesReadOnly() {
    ModuleHarness.assertReadOnly(new WaitForModule().probe(waitFor.read("port: 80")));
    ModuleHarness.assertReadOnly(new WaitForModule().probe(waitFor.read("path: /run/x")));
    ModuleHarness.assertReadOnly(
        new WaitForModule().probe(waitFor.read("{path: /run/x, search_regex: a}")));
  }

  @Test
  void isBlockedWithoutProgramToConnectWith() {
    waitFor
        .plan("port: 80", WaitForModule.State.NO_PROGRAM)
        .isBlocked("No program to connect with")
        .fixableByEarlierTask();
  }

  @Test
  void parsesExitStatusOnly() {
    var probe = new WaitForModule().probe(waitFor.read("port: 80"));
    assertThat(probe.read(List.of(Exec.Exited.of(0, "", ""))))
        .isEqualTo(Reading.of(WaitForModule.State.MET));
    assertThat(probe.read(List.of(Exec.Exited.of(1, "", ""))))
        .isEqualTo(Reading.of(WaitForModule.State.NOT_MET));
    assertThat(probe.read(List.of(Exec.Exited.of(3, "", ""))))
        .isEqualTo(Reading.of(WaitForModule.State.NO_PROGRAM));
    assertThat(probe.read(List.of(Exec.Exited.of(2, "", "syntax"))))
        .isInstanceOf(Reading.Unreadable.class);
  }

  @Test
  void rejectsPortTogetherWithPath() {
    waitFor.rejects(
        "{port: 80, path: /x}",
        "Invalid arguments: The module wait_for must have either \"port\" or \"path\", not both.");
  }

  @Test
  void waitsForTheDelayEvenIfTheConditionHolds() {
    assertThat(plan("{port: 80, delay: 4, timeout: 8}", WaitForModule.State.MET))
        .isInstanceOfSatisfying(
            Plan.Waiting.class,
            waits -> {
              assertThat(waits.holdsNow()).isTrue();
              assertThat(awaited(waits).delay()).isEqualTo(Duration.ofSeconds(4));
            });
  }

  @Test
  void letsTimePassWithoutACondition() {
    assertThat(plan("timeout: 5", WaitForModule.State.MET))
        .isInstanceOfSatisfying(
            Plan.Waiting.class,
            waits -> assertThat(awaited(waits).delay()).isEqualTo(Duration.ofSeconds(5)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ^listen {          | true
          (?i)LISTEN         | true
          port \\d+$        | true
          (?P<n>[[]x)        | true
          {\\n  port         | true
          ^LISTEN            | false
          """)
  void searchesAFileAsPythonDoes(String regex, boolean found, @TempDir Path folder)
      throws IOException {
    Path file = Files.writeString(folder.resolve("f"), "a [x\nlisten {\n  port 80\n}\n");
    WaitForModule.Spec spec = waitFor.read("{path: '" + file + "', search_regex: '" + regex + "'}");

    assertThat(LocalModuleRunner.probe(waitFor, spec).verdict())
        .isEqualTo(found ? WaitForModule.Verdict.MET : WaitForModule.Verdict.NOT_MET);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", search_regex: a"})
  void waitsForTheTargetOfALink(String more, @TempDir Path folder) throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("target"));
    var spec = waitFor.read("{path: '" + link + "'" + more + "}");

    assertThat(LocalModuleRunner.probe(waitFor, spec)).isEqualTo(WaitForModule.State.NOT_MET);
    Files.writeString(folder.resolve("target"), "a");
    assertThat(LocalModuleRunner.probe(waitFor, spec).verdict())
        .isEqualTo(WaitForModule.Verdict.MET);
  }

  @Test
  void searchesWhatAPortSendsAndWaitsForItsConnections() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String port = "port: " + server.getLocalPort();
      Thread.ofVirtual().start(() -> greet(server));

      assertThat(
              LocalModuleRunner.probe(
                      waitFor, waitFor.read("{%s, search_regex: ^SSH-\\d}".formatted(port)))
                  .match())
          .startsWith("SSH-2.0-x");
      assertThat(
              LocalModuleRunner.probe(
                  waitFor,
                  waitFor.read("{%s, search_regex: FTP, connect_timeout: 1}".formatted(port))))
          .isEqualTo(WaitForModule.State.NOT_MET);
      try (Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
        assertThat(client.isConnected()).isTrue();
        assertThat(
                LocalModuleRunner.probe(
                    waitFor, waitFor.read("{%s, state: drained}".formatted(port))))
            .isEqualTo(WaitForModule.State.NOT_MET);
      }
    }
    assertThat(LocalModuleRunner.probe(waitFor, waitFor.read("{port: 1, state: drained}")))
        .isEqualTo(WaitForModule.State.MET);
  }

  /** Greets each client and leaves the connection open. */
  private static void greet(ServerSocket server) {
    try {
      while (true) {
        server.accept().getOutputStream().write("SSH-2.0-x\r\n".getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // The test has ended.
    }
  }
}
