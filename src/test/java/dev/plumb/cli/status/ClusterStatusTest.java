package dev.plumb.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.host.text.JsonView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {

  private final ClusterStatus status = new ClusterStatus();

  private void reports(String host, String json) {
    status.add(host, JsonView.parseObject(json).orElseThrow());
  }

  @Test
  void showsTheNewestBackupAndTheEarliestEndOfACertificate() {
    reports(
        "a",
        """
        {"time": 900000, "roles": {"docker": "ok", "swarm": "leader"}, "members": {"swarm": ["a", "b"]},
         "runs_notebook": false, "url": "https://a:8888", "last_backup": {"time": 1, "file": "/old"},
         "files": {"role": "standby", "copied": 899988.5, "snapshot": null, "set_aside": ["x"]},
         "disks": [{"free": 4294967296}, {"free": 2147483648}], "certificates": [{"name": "proxy", "ends": 9000000}]}
        """);
    reports(
        "b",
        """
        {"time": 900000, "roles": {"docker": "ok", "swarm": "worker"}, "runs_notebook": true, "url": null,
         "files": {"role": "writer", "snapshot": 899700}, "last_backup": {"time": 600000, "file": "/new"},
         "certificates": [{"name": "proxy", "ends": 2678400}]}
        """);

    assertThat(String.join("\n", StatusText.of(status.json())))
        .isEqualTo(
            """
            host  state  docker  swarm   free disk
            a     up     ok      leader  2.0 GiB
            b     up     ok      worker  -

            Notebook      runs on b
                          https://a:8888
            Files         a: copy of 12 s ago
                          b: live; snapshot of 5 min ago
            Set aside     x
            Last backup   3 days ago, /new
            Members       swarm: a, b
            Certificates  proxy: until 1970-02-01
            Problems      none\
            """);
  }

  @Test
  void findsProblemsThatNoSingleHostSees() {
    String report =
        """
        {"roles": {"docker": "ok", "mesos": "follower"}, "runs_notebook": true}
        """;
    reports("a", report);
    reports("b", report);

    assertThat(status.problems())
        .containsExactly(
            "no host that answered runs the leader of mesos",
            "several hosts run the notebook: a, b");
  }

  @Test
  void reportsAMissingOrOldBackupIfTheInventorySetsALimit() {
    String report = "{\"time\": 900000, \"backup_max_age\": %s, \"last_backup\": %s}";

    reports("a", report.formatted(null, null));
    assertThat(status.problems()).isEmpty();
    reports("a", report.formatted(7200, null));
    assertThat(status.problems())
        .singleElement()
        .asString()
        .startsWith("no host that answered knows of a backup");
    reports("a", report.formatted(7200, "{\"time\": 889200}"));
    assertThat(status.problems())
        .singleElement()
        .asString()
        .startsWith("the last backup is 3 hours old");
    reports("b", report.formatted(7200, "{\"time\": 899000}"));
    assertThat(status.problems()).isEmpty();
    assertThat(StatusText.of(status.json())).anyMatch(line -> line.endsWith("run: plumb up"));
  }

  @Test
  void triesEachAddressAndFindsAProblemOnlyInAPublicOne() throws IOException {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/api", request -> request.sendResponseHeaders(200, -1));
    proxy.start();
    String report = "{\"url\": \"http://127.0.0.1:%d\", \"url_is_public\": %s}";
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      reports("open", report.formatted(proxy.getAddress().getPort(), true));
      reports("private", report.formatted(closed.getLocalPort(), false));
      reports("public", report.formatted(closed.getLocalPort(), true));

      status.tryAddresses();
    } finally {
      proxy.stop(0);
    }

    assertThat(status.problems())
        .singleElement()
        .asString()
        .startsWith("public: http://127.0.0.1:")
        .contains("not from this machine");
    assertThat(StatusText.of(status.json()))
        .filteredOn(line -> line.contains(" does not answer from here: "))
        .hasSize(2);
  }

  @Test
  void countsRecentCrashes() {
    reports("a", "{\"crashes\": {\"the service worker\": 3}}");

    assertThat(StatusText.of(status.json()))
        .contains("Crashes       a: the service worker, 3 in the last hour");
  }

  @Test
  void doesNotTakeAnEmptyInventoryForAHealthyCluster() {
    assertThat(status.problems()).singleElement().asString().startsWith("no host has reported");
  }

  @Test
  void namesOtherContainersWithoutAProblem() {
    reports("a", "{\"other_containers\": [\"one\", \"two\"]}");

    assertThat(StatusText.of(status.json()))
        .contains("Also running  a: one, two", "Problems      none");
  }
}
