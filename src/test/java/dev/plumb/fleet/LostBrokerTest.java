package dev.plumb.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.fleet.files.ProjectFiles;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.fleet.key.RunKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("process")
class LostBrokerTest {

  @TempDir private Path folder;

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  private Process start(int port) throws Exception {
    assumeTrue(
        Arrays.stream(System.getenv("PATH").split(":"))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "nats-server"))),
        "nats-server is not installed");
    Process broker =
        new ProcessBuilder(
                "nats-server", "-js", "-a", "127.0.0.1", "-p", "" + port, "-sd", folder + "/store")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    while (broker.isAlive()) {
      try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
        break;
      } catch (IOException _) {
        Thread.sleep(100);
      }
    }
    return broker;
  }

  @ParameterizedTest
  @CsvSource({"run.1, false, false", "run.1, true, true", "worker.default.1, false, true"})
  @Timeout(120)
  void restoresOnlyTheVanishedSignOfLifeOfARunWithoutSuccessor(
      String key, boolean isTaken, boolean isLost) throws Exception {
    int port = freePort();
    Process broker = start(port);
    FleetMember member = new FleetMember("nats://127.0.0.1:" + port, Map.of(), "worker", "1.0");
    try (Bus bus = Broker.initialize(member, Duration.ofSeconds(20));
        SignOfLife sign = new SignOfLife(bus, key, member, Map.of())) {
      if (isTaken) {
        bus.alive().put(key, "successor");
      } else {
        bus.connection().jetStreamManagement().purgeStream("KV_" + Bus.ALIVE);
      }

      while (!sign.isLost() && bus.find(bus.alive(), key).flatMap(SignOfLife::read).isEmpty()) {
        Thread.sleep(100);
      }

      assertThat(sign.isLost()).isEqualTo(isLost);
    } finally {
      broker.destroyForcibly();
    }
  }

  /** Otherwise a task would fail because its end could not be recorded. */
  @Test
  @Timeout(60)
  void aWorkerThatGaveUpARequestReportsNothingMore() throws Exception {
    int port = freePort();
    Process broker = start(port);
    FleetMember member = new FleetMember("nats://127.0.0.1:" + port, Map.of(), "worker", "1.0");
    try (Bus bus = Broker.initialize(member, Duration.ofSeconds(3))) {
      EventOutput events =
          new EventOutput(bus, "plumb.event.1.1.1", RunKey.create(), new ProjectFiles(folder));
      broker.destroyForcibly().waitFor();
      assertThatThrownBy(() -> bus.isSupervised("1")).isInstanceOf(BrokerLostException.class);
      broker = start(port);
      assertThat(bus.isSupervised("1")).isFalse();

      events.write("failed\n".getBytes(StandardCharsets.UTF_8), 0, 7);
      events.close();

      assertThat(events.isComplete()).isFalse();
    } finally {
      broker.destroyForcibly();
    }
  }
}
