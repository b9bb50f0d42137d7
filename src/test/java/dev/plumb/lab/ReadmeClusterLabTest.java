package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The README's first command on new hosts, whose inventory sets no protection: what others can
 * reach, the round trips of a check of that cluster, and its repair.
 */
@OnTheLab(withDefaults = true)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReadmeClusterLabTest {

  private static final int ROUND_TRIPS = 36;

  @BeforeAll
  static void bringUp() {
    plumb("up", "--lab").endedWith(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node0", "node1", "node2"})
  void servesTheNotebookThroughEachProxy(String host) {
    String request =
        "sed 's/^/Authorization: token /' /etc/plumb-cluster/jupyter-token | curl -fsS --noproxy '*' --cacert /etc/http-proxy/ca.crt -H @- https://%s:8888/tree"
            .formatted(LabHosts.address(host));

    assertThat(LabHosts.output("node0", request)).contains("<title>Home");
  }

  /** This machine is none of the cluster's hosts. */
  @ParameterizedTest
  @ValueSource(strings = {"node0", "node1", "node2"})
  void opensOnlySshAndTheProxyToOthers(String host) {
    assertThat(openPorts(host)).containsExactly("tcp/22", "tcp/8888");
    assertThat(statusOf("https://" + LabHosts.address(host) + ":8888/api/contents"))
        .isEqualTo("403");
  }

  @Test
  void requiresCredentialsBehindTheFilterToo() {
    String curl = "curl -sk --noproxy '*' -m 20 -o /dev/null -w '%{http_code} ' ";
    String address = LabHosts.address("node1");
    String requests =
        Stream.of(
                "http://%s:2379/v2/keys",
                "https://%s:2379/v2/keys", "http://%s:5050/flags", "http://%s:5051/state")
            .map(url -> curl + url.formatted(address))
            .collect(Collectors.joining("; "));

    assertThat(LabHosts.output("node0", requests)).matches("(000|400) 000 401 401");
  }

  @Test
  void hasEtcdctlAndCalicoctlInALoginShell() {
    assertThat(LabHosts.output("node2", "bash -lc 'etcdctl member list && calicoctl get ippool'"))
        .contains(", started, node0,", "192.0.2.0/24");
  }

  @Test
  void hasMadeABackup() {
    LabHosts.output("node0", "systemctl is-active plumb-backup.timer");
    assertThat(LabHosts.output("node0", "ls /var/backups/plumb-cluster/generations"))
        .contains(".gpg");
  }

  @Test
  void plansADeclaredFilterAndADeclaredLink() {
    String settings = "{firewall_refuse: [198.51.100.116], links_bridge: br7}";

    assertThat(plumb("up", "--lab", "-C", "-D", "-l", "node1", "-e", settings).endedWith(2).out())
        .contains("198.51.100.116", "create the bridge");
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  void appliesTheFiltersToAPortThatDockerPublishes() {
    LabHosts.output(
        "node2",
        """
        docker network create -o com.docker.network.bridge.name=app0 app &&
          docker run -d --name published --network app -p 8080:22 -p 80:22 -p 2375:22 ssh &&
          timeout 120 sh -c 'until docker logs published 2>&1 | grep -q listening; do sleep 0.2; done'\
        """);
    try {
      assertThat(openPorts("node2")).containsExactly("tcp/22", "tcp/80", "tcp/8080", "tcp/8888");
      filter("{firewall_http_only: true}");
      assertThat(openPorts("node2")).containsExactly("tcp/22", "tcp/80", "tcp/8888");
      assertThat(greeting("node0", "node2", 8080))
          .as("for a host of the cluster")
          .startsWith("SSH");
      filter("{firewall_refuse: [%s]}".formatted(LabHosts.address("node0")));
      assertThat(greeting("node0", "node2", 8080)).isEmpty();
      assertThat(greeting("node1", "node2", 8080)).startsWith("SSH");
    } finally {
      filter("{}");
      LabHosts.output("node2", "docker rm --force published && docker network rm app");
    }
  }

  /** The socket stands for dockerd's, whose restart would take a minute. */
  @Test
  @Order(Integer.MAX_VALUE - 2)
  void closesDockersApiOnAnyPort() {
    String dropIns = "/etc/systemd/system/docker.socket.d";
    LabHosts.output(
        "node2",
        """
        mkdir %1$s && printf '[Socket]\\nListenStream=4243\\n' >%1$s/remote.conf && systemctl daemon-reload
        systemd-run -q --unit=api --socket-property=ListenStream={2375,4243} sleep 1d\
        """
            .formatted(dropIns));
    try {
      assertThat(openPorts("node2")).containsExactly("tcp/22", "tcp/4243", "tcp/8888");
      assertThat(LabHosts.plumb("check", "playbooks/ports.yml", "-D").endedWith(2).out())
          .contains("4243");
      LabHosts.plumb("apply", "playbooks/ports.yml").endedWith(0);
      assertThat(openPorts("node2")).containsExactly("tcp/22", "tcp/8888");
    } finally {
      LabHosts.output(
          "node2", "systemctl stop api.socket api; rm -r " + dropIns + "; systemctl daemon-reload");
      LabHosts.plumb("apply", "playbooks/ports.yml").endedWith(0);
    }
  }

  @Test
  @Order(Integer.MAX_VALUE - 3)
  void namesAPageThatAnswersOnlyOnLoopback() {
    String rule = " INPUT -i host0 -p tcp --dport 8888 -j DROP";
    LabHosts.output("node1", "iptables -A" + rule);
    try {
      assertThat(LabHosts.plumb("check", "playbooks/verify.yml", "-l", "node1").endedWith(2).out())
          .contains("request port 8888 from another host");
    } finally {
      LabHosts.output("node1", "iptables -D" + rule);
    }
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
        "bash -lc 'calicoctl delete ipPool 192.0.2.0/24' && docker rm --force calico-node");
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
          https://127.0.0.1:2379/v2/keys/calico/v1/ipam/v4/pool/192.0.2.0-24\
        """);
    List.of("node0", "node1", "node2").forEach(this::servesTheNotebookThroughEachProxy);
  }

  private static LabHosts.Ran plumb(String... words) {
    return LabHosts.launch(Path.of("."), words);
  }

  private static void filter(String settings) {
    LabHosts.plumb("apply", "playbooks/firewall.yml", "-l", "node2", "-e", settings).endedWith(0);
  }

  private static String[] openPorts(String host) {
    ProcessBuilder scan = new ProcessBuilder("system-tests/lib/open-ports", LabHosts.NAME, host);
    return LabHosts.run(scan).endedWith(0).out().strip().split("\\s+");
  }

  private static String greeting(String from, String host, int port) {
    return LabHosts.output(
        from,
        "timeout 5 bash -c 'head -n 1 </dev/tcp/%s/%d' 2>/dev/null || true"
            .formatted(LabHosts.address(host), port));
  }

  private static String statusOf(String url) {
    return LabHosts.run(
            new ProcessBuilder(
                "curl", "-sk", "--noproxy", "*", "-o", "/dev/null", "-w", "%{http_code}", url))
        .out();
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
