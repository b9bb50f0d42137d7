package dev.plumb.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.fleet.key.FleetMember;
import io.nats.client.api.KeyValueEntry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("long")
@Timeout(300)
class ReplicasTest {
  @TempDir private Path folder;
  private final Map<String, Process> brokers = new HashMap<>();

  @AfterEach
  void stop() throws InterruptedException {
    for (Process broker : brokers.values()) {
      broker.destroyForcibly().waitFor();
    }
  }

  private static String freeAddress() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "nats://127.0.0.1:" + free.getLocalPort();
    }
  }

  private FleetMember startCluster() throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "nats-server"))),
        "nats-server is not installed");
    List<String> routes = List.of(freeAddress(), freeAddress(), freeAddress());
    List<String> urls = new ArrayList<>();
    for (String route : routes) {
      String name = "b" + urls.size();
      Path log = folder.resolve(name + ".log");
      urls.add(freeAddress());
      String command =
          "nats-server -js -a 127.0.0.1 -p %s -sd %s -n %s --cluster_name test --cluster %s --routes %s"
              .formatted(
                  urls.getLast().replaceFirst(".*:", ""),
                  name,
                  name,
                  route,
                  String.join(",", routes));
      Process broker =
          new ProcessBuilder(command.split(" "))
              .directory(folder.toFile())
              .redirectError(log.toFile())
              .start();
      brokers.put(name, broker);
      while (broker.isAlive() && !Files.readString(log).contains("Server is ready")) {
        Thread.sleep(100);
      }
    }
    return new FleetMember(String.join(",", urls), Map.of(), "worker", "1.0");
  }

  /** NATS 2.9 calls a new replica current some seconds before it has the earlier messages. */
  private void awaitCopiesOfActions() throws InterruptedException {
    for (String broker : brokers.keySet()) {
      while (folder
              .resolve(broker + "/jetstream/$G/streams/KV_plumb-actions/msgs/1.blk")
              .toFile()
              .length()
          == 0) {
        Thread.sleep(100);
      }
    }
  }

  @Test
  void keepsTheEntriesOfASingleReplicaWhenItsBrokerIsLost() throws Exception {
    try (Bus bus = Broker.initialize(startCluster(), Duration.ofSeconds(60))) {
      bus.ask(() -> bus.actions().put("command", "done"));
      Replicas before =
          Replicas.all(bus).stream()
              .filter(each -> each.stream().endsWith("actions"))
              .findFirst()
              .orElseThrow();
      assertThat(before.risk().orElseThrow()).contains("has a single replica");

      assertThat(Replicas.raise(bus)).isEmpty();
      assertThat(Replicas.all(bus)).hasSize(7).allMatch(each -> each.configured() == 3);
      awaitCopiesOfActions();
      Objects.requireNonNull(brokers.get(before.leader())).destroyForcibly().waitFor();

      assertThat(bus.find(bus.actions(), "command").map(KeyValueEntry::getValueAsString))
          .contains("done");
      assertThat(bus.find(bus.actions(), "other")).isEmpty();
    }
  }
}
