package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The README's first command on new hosts, the round trips of a check of that cluster, and its
 * repair.
 */
@OnTheLab
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReadmeClusterLabTest {

  private static final int ROUND_TRIPS = 30;

  @BeforeAll
  static void bringUp() {
    plumb("up", "--lab").endedWith(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node0", "node1", "node2"})
  void servesTheNotebookThroughEachProxy(String host) {
    String request =
        "sed 's/^/Authorization: token /' /etc/plumb-cluster/jupyter-token | curl -fsS --noproxy '*' -H @- http://%s:8888/tree"
            .formatted(LabHosts.address(host));

    assertThat(LabHosts.output("node0", request)).contains("<title>Home");
  }

  @Test
  void installsThreeTimesAndStartsDockerdOnce() {
    assertThat(
            LabHosts.output(
                "node1", "grep -c '^Commandline: .* install --' /var/log/apt/history.log"))
        .as("etcd, docker and the rest")
        .isEqualTo("3");
    assertThat(LabHosts.output("node1", "journalctl -u docker.service | grep -c 'Starting docker'"))
        .isEqualTo("1");
  }

  @Test
  void hasACleanCheckThatCostsNoMoreThanRecorded() {
    assertThat(plumb("up", "--lab", "-C").endedWith(0).out()).doesNotContain("Cluster at risk");
    // That check has filled the cache of questions.
    List<String> trace = plumb("up", "--lab", "-C", "-vv").endedWith(0).out().lines().toList();

    assertAll(
        () -> assertNear("round trips", count(trace, "] round trip"), ROUND_TRIPS),
        () -> assertThat(count(trace, "jupyter-token true")).as("openings of pages").isOne(),
        () -> assertThat(count(trace, "jupyter-token false")).as("other proxies").isEqualTo(2));
  }

  @Test
  void keepsWhatTheManualFetchesPrivate(@TempDir Path home) throws IOException {
    String commands =
        Files.readAllLines(Path.of("docs/reference/cluster-reference.md")).stream()
            .filter(line -> line.matches("    .*plumb run node0 -m fetch .*"))
            .collect(Collectors.joining(" && "))
            .replace("~", home.toString());
    String start =
        "umask 022; plumb() { ./plumb \"$@\" -i '%s'; }; ".formatted(LabHosts.inventory());

    LabHosts.run(new ProcessBuilder("sh", "-c", start + commands)).endedWith(0);

    for (String name : List.of("cluster.gpg", "backup-password")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(name))))
          .isEqualTo("rw-------");
    }
  }

  /** Last, because the other tests need a cluster that nothing has disturbed. */
  @Test
  @Order(Integer.MAX_VALUE)
  void namesFiveFaultsInOneCheckAndRepairsThemInOneApply() {
    LabHosts.output("node1", "systemctl stop etcd");
    LabHosts.output(
        "node2", "sed -i '0,/{/s//{\"max-concurrent-downloads\": 7,/' /etc/docker/daemon.json");
    LabHosts.output(
        "node0",
        """
        export ETCD_ENDPOINTS=https://127.0.0.1:2379 ETCD_CA_CERT_FILE=/etc/etcd/tls/ca.crt
        export ETCD_CERT_FILE=/etc/etcd/tls/client.crt ETCD_KEY_FILE=/etc/etcd/tls/client.key
        calicoctl delete ipPool 192.0.2.0/24 && docker rm --force calico-node""");
    LabHosts.output("node2", "systemctl stop http-proxy");

    String check = plumb("up", "--lab", "-C").endedWith(2).out();

    assertThat(check)
        .containsPattern(drift("node1", "configure the cluster members", "running: no -> yes"))
        .containsPattern(drift("node2", "configure and run dockerd", "max-concurrent-downloads: 7"))
        .containsPattern(drift("node0", "run the Calico node", "absent"))
        .containsPattern(drift("node0", "create the IP pool", "pool 192.0.2.0/24: absent"))
        .containsPattern(drift("node2", "run the proxy", "serving: no -> yes"));

    plumb("up", "--lab").endedWith(0);

    LabHosts.output("node1", "systemctl is-active etcd");
    LabHosts.output("node2", "! grep max-concurrent-downloads /etc/docker/daemon.json");
    LabHosts.output("node0", "docker top calico-node");
    LabHosts.output(
        "node0",
        """
        cd /etc/etcd/tls && curl -fsS --noproxy '*' --cacert ca.crt --cert client.crt --key client.key \\
          https://127.0.0.1:2379/v2/keys/calico/v1/ipam/v4/pool/192.0.2.0-24""");
    List.of("node0", "node1", "node2").forEach(this::servesTheNotebookThroughEachProxy);
  }

  private static LabHosts.Ran plumb(String... words) {
    return LabHosts.launch(Path.of("."), words);
  }

  /** Returns a pattern for a line among the changes of a task. */
  private static String drift(String host, String task, String change) {
    return "would change +%s +%s\n(?: .*\n)*? .*%s.*\\(drift\\)".formatted(host, task, change);
  }

  private static long count(List<String> lines, String part) {
    return lines.stream().filter(line -> line.contains(part)).count();
  }

  /** A count far below its limit is a broken measurement, or a limit to lower. */
  private static void assertNear(String what, long count, int recorded) {
    assertThat(count).as(what).isBetween(recorded / 2L, (long) (recorded * 1.1));
  }
}
