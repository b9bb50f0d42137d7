package dev.plumb.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.fleet.files.ProjectFiles;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.fleet.key.RunKey;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real broker with other limits than the default ones. */
@Tag("process")
class BrokerLimitsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path folder;
  private final List<Process> brokers = new ArrayList<>();

  private FleetMember start(String settings) throws Exception {
    assumeTrue(
        Arrays.stream(System.getenv("PATH").split(":"))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "nats-server"))),
        "nats-server is not installed");
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Files.writeString(folder.resolve("conf"), "listen: 127.0.0.1:" + port + "\n" + settings + "\n");
    Process broker =
        new ProcessBuilder("nats-server", "-c", "conf")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    brokers.add(broker);
    while (broker.isAlive()) {
      try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
        break;
      } catch (IOException _) {
        Thread.sleep(100);
      }
    }
    return new FleetMember("nats://127.0.0.1:" + port, Map.of(), "worker", "1.0");
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Process broker : brokers) {
      broker.destroyForcibly().waitFor();
    }
  }

  private EventOutput sendLargeOutput(Bus bus) {
    EventOutput events =
        new EventOutput(bus, "plumb.event.1.1.1", RunKey.create(), new ProjectFiles(folder));
    byte[] line = ("x".repeat(400_000) + "\n").getBytes(StandardCharsets.UTF_8);
    events.write(line, 0, line.length);
    events.close();
    return events;
  }

  @Test
  void sendsPiecesThatTheBrokerAccepts() throws Exception {
    try (Bus bus =
        Broker.initialize(start("jetstream { store_dir: data }\nmax_payload: 64KB"), PATIENCE)) {
      assertThat(sendLargeOutput(bus).isComplete()).isTrue();
    }
  }

  @Test
  void reportsAnAccountWithoutRoom() throws Exception {
    FleetMember member =
        start(
            """
            jetstream { store_dir: data }
            accounts { A { jetstream { max_file: 300KB }, users: [{user: a, password: a}] } }
            no_auth_user: a\
            """);
    try (Bus bus = Broker.initialize(member, PATIENCE)) {
      EventOutput events = sendLargeOutput(bus);

      assertThat(events.isComplete()).isFalse();
      assertThat(events.refusal().orElseThrow()).contains("resource limits exceeded", "max_file");
    }
  }

  @Test
  void distinguishesAUnitThatWasSentFromOneThatIsTooLarge() throws Exception {
    try (Bus bus =
        Broker.initialize(start("jetstream { store_dir: data }\nmax_payload: 64KB"), PATIENCE)) {
      bus.publishNew("plumb.unit.z.1.1", new Headers(), new byte[1], "first");

      assertThat(refusal(bus, "plumb.unit.z.1.1", 1).isConflict()).isTrue();
      assertThat(refusal(bus, "plumb.unit.z.1.2", 100_000).isConflict()).isFalse();
    }
  }

  private static Bus.RefusedRequestException refusal(Bus bus, String subject, int size) {
    return catchThrowableOfType(
        Bus.RefusedRequestException.class,
        () -> bus.publishNew(subject, new Headers(), new byte[size], "again " + subject));
  }

  @Test
  void reportsABrokerWithoutJetStream() throws Exception {
    FleetMember member = start("");

    assertThatThrownBy(() -> Broker.initialize(member, PATIENCE))
        .hasMessageContaining("must have JetStream");
    assertThatThrownBy(() -> Broker.connect(member)).hasMessageContaining("must have JetStream");
  }
}
