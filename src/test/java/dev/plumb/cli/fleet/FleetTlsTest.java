package dev.plumb.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.fleet.key.Certificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker that accepts only clients with its certificates, each for its part. */
@Timeout(120)
@Tag("process")
class FleetTlsTest {

  @TempDir private Path folder;
  private TestFleet fleet;

  @BeforeEach
  void start() throws Exception {
    Path made = folder.resolve("tls");
    Certificates.create(made, "127.0.0.1");
    Path settings = made.resolve("broker/nats.conf");
    Files.writeString(
        settings,
        Files.readString(settings)
            .replaceAll("port: 4222|jetstream .*", "")
            .replaceAll("\"(broker|ca)\\.", "\"" + made + "/broker/$1."));
    fleet = new TestFleet(folder, "-c", settings.toString());
    fleet.write("site.yml", "- {hosts: all, gather_facts: false, tasks: [{command: id}]}");
  }

  @AfterEach
  void close() throws Exception {
    fleet.close();
  }

  private TestFleet.Result as(String user, String... words) {
    fleet.variables.put("PLUMB_FLEET_TLS", folder.resolve("tls/" + user + ".pem").toString());
    return words.length == 0 ? fleet.apply("--fleet", fleet.url) : fleet.plumb(List.of(words));
  }

  private void startWorker(String user) {
    fleet.startWorker(
        folder.resolve("home/.config/plumb/fleet.key.pub"),
        Map.of(
            "HOME",
            folder + "/home",
            "PLUMB_FLEET_TLS",
            folder.resolve("tls/" + user + ".pem").toString()));
  }

  @Test
  @Tag("long")
  void eachCertificateAllowsItsPart() {
    startWorker("work");

    assertThat(as("submit")).extracting(TestFleet.Result::status).isEqualTo(0);
    assertThat(fleet.apply("--fleet", fleet.url, "--relay").status()).isZero();
    assertThat(as("watch", "fleet", "status", "--fleet", fleet.url).output())
        .isEqualTo("default  worker  unpackaged  idle\n");
    assertThat(as("watch").status()).isEqualTo(5);
    assertThat(as("work").status()).isEqualTo(5);
  }

  @Test
  void requiresACertificateOfTheSameAuthority() {
    assertThatThrownBy(fleet::startWorker).hasMessageContaining("Broker not reachable");
    Certificates.create(folder.resolve("other"), "127.0.0.1");

    assertThatThrownBy(() -> startWorker("../other/work"))
        .hasMessageContaining("Broker not reachable");
  }
}
