package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mistakes of a provider's network or of the sources, each of which must stop a first run before
 * any change, and correct uses that must not. All sources are in the lab's network. The table raw
 * stands for the provider's filter: preflight does not read it.
 */
@OnTheLab
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
class PreflightLabTest {

  private static final List<String> HOSTS = List.of("node0", "node1", "node2");
  private static final String SWARM = "stack: swarm";

  private final Map<String, String> addresses = new TreeMap<>();
  private LabSources sources;
  private LabSources proxy;
  private Path inventory;
  private Path folder;

  @BeforeAll
  void useTheLabsSources(@TempDir Path temporary) throws IOException {
    folder = temporary;
    sources = new LabSources();
    proxy = new LabSources();
    inventory = LabHosts.inventory();
    HOSTS.forEach(host -> addresses.put(host, LabHosts.address(host)));
    LabHosts.plumb("run", "all", "-m", "apt", "-a", "name=iptables update_cache=true").endedWith(0);
    onEach("echo 'deb [trusted=yes] %s/apt ./' >/etc/apt/sources.list".formatted(sources.url()));
  }

  @AfterEach
  void removeTheMistake() {
    onEach(
        """
        iptables -t raw -F; iptables -t mangle -F; iptables -t mangle -X; iptables -F
        ip link delete private; ip address flush dev host0 label host0:p
        rm -rf /etc/docker /etc/systemd/system/docker.service.d /etc/apt/apt.conf.d/99proxy /root/.docker\
        """);
  }

  @AfterAll
  void closeTheSources() {
    sources.close();
    proxy.close();
  }

  @Test
  void namesAPortThatTheProviderDrops() throws IOException {
    drop("node1", "-p tcp --dport 2380");

    assertThat(stops("stack: mesos"))
        .containsExactly(
            "node0, node2: TCP port 2380 of node1 (%s) cannot be reached: no answer."
                .formatted(addresses.get("node1")));
  }

  @Test
  void namesAProviderThatPassesOnlyTcp() throws IOException {
    drop("node2", "-p udp");

    assertThat(stops(SWARM))
        .containsExactly(
            "node2: its UDP port 4789 got only 0 of 40 datagrams from node0, node1.",
            "node2: its UDP port 7946 got only 0 of 40 datagrams from node0, node1.");
  }

  @Test
  void namesAHostThatIsNotAttachedToThePrivateNetwork() throws IOException {
    usePrivateNetwork();
    LabHosts.output(
        "node2",
        """
        ip address flush dev host0 label host0:p && ip link add private type veth peer name nowhere &&
        ip link set nowhere up && ip link set private up && ip address add 10.0.0.3/24 dev private\
        """);

    assertThat(stops(SWARM, privateAddresses()))
        .allMatch(line -> line.contains("node2") && line.contains("TCP ports 2377, 7946, 22000"))
        .anyMatch(line -> line.contains("of node2 (10.0.0.3) cannot be reached"));
  }

  @Test
  void namesARegistryThatOneHostCannotReach() throws IOException {
    drop("node1", "-p tcp --sport " + proxy.port());

    assertThat(stops(SWARM, "base_image: " + proxy.authority() + "/library/debian:12"))
        .singleElement()
        .asString()
        .startsWith(
            "node1: the image %s/library/debian:12 is needed but cannot be pulled: curl: (28)"
                .formatted(proxy.authority()));
  }

  @Test
  void namesATagThatDoesNotExist() throws IOException {
    assertThat(stops(SWARM, "base_image: " + sources.authority() + "/library/debian:21"))
        .containsExactly(
            "node0, node1, node2: the image %s/library/debian:21 is needed but cannot be pulled: %s does not have it."
                .formatted(sources.authority(), sources.url()));
  }

  @Test
  void namesAMirrorOfAptThatDoesNotAnswer() throws IOException {
    LabHosts.output(
        "node2",
        "echo 'Acquire::http::Proxy \"http://%s:9\";' >/etc/apt/apt.conf.d/99proxy"
            .formatted(addresses.get("node0")));

    assertThat(stops(SWARM))
        .singleElement()
        .asString()
        .startsWith("node2: packages are needed, but \"apt-get update\" fails: Failed to fetch")
        .contains("Connection refused");
  }

  @Test
  void namesAFilterThatRejects() throws IOException {
    LabHosts.output("node0", "iptables -A INPUT -p tcp --dport 2377 -j REJECT");

    assertThat(stops(SWARM))
        .containsExactly(
            "node1, node2: TCP port 2377 of node0 (%s) cannot be reached: a filter rejects it."
                .formatted(addresses.get("node0")));
  }

  @Test
  void namesWhatTheCreationOfImagesLacks() throws IOException {
    assertThat(stops(SWARM, "base_image_source: import", "base_image: b:1", "base_image_path: /no"))
        .containsExactly(
            "node0, node1, node2: the image b:1 needs /no, which cannot be read: it does not exist.");
  }

  @Test
  void namesAPoolWithTheHostsAddresses() throws IOException {
    assertThat(stops("calico_pools: [{cidr: 192.168.0.0/16, network: jobs}]"))
        .containsExactly(
            "calico_pools (192.168.0.0/16) contains the addresses of node0, node1, node2, so containers"
                + " cannot reach these hosts and can get their addresses.");
  }

  @Test
  void onlyWarnsInAClusterThatExists() throws IOException {
    LabHosts.output("node0", "mkdir /etc/docker && touch /etc/docker/plumb-swarm");
    drop("node1", "-p tcp --dport 2377");

    assertThat(check(SWARM, "container_cidr: 192.168.0.0/16").endedWith(0).out())
        .contains("Cluster at risk", "TCP port 2377 of node1", "container_cidr (192.168.0.0/16)");
  }

  @Test
  void leavesNothingOnTheHosts() throws IOException {
    LabHosts.output("node1", "touch /run/before");

    passes("stack: mesos");
    passes(SWARM);

    // The cached packages are hard links that all labs share.
    assertThat(
            LabHosts.output(
                "node1",
                "find /etc /var/lib /var/cache /tmp /root -mindepth 1 -cnewer /run/before ! -name '*.deb'"))
        .isEmpty();
  }

  @Test
  void acceptsAProviderThatDropsIcmpAndOpensOnlyWhatIsNeeded() throws IOException {
    HOSTS.forEach(host -> drop(host, "-p icmp"));
    drop("node1", "-p tcp --dport 2377");
    drop("node2", "-p tcp --dport 2377");

    passes(SWARM, "swarm_managers: [node0]");
  }

  @Test
  void acceptsAHostThatTheClustersOwnFilterAdmitsLater() throws IOException {
    LabHosts.plumbOn(
            inventory,
            "apply",
            "playbooks/ports.yml",
            "--limit",
            "node0,node1",
            "-e",
            "{stack: swarm, cluster_hosts: [node0, node1]}")
        .endedWith(0);

    passes(SWARM);
  }

  @Test
  void leavesOutAHostThatIsDownOrOutsideTheLimit() throws IOException {
    drop("node2", "-s " + addresses.get("node0"));
    String down = "ansible_port: '${(inventory_hostname == \"node2\")?then(9, 22)}'";

    assertThat(
            run(List.of("check", "playbooks/preflight.yml", "--limit", "node0,node1"), SWARM)
                .endedWith(0)
                .out())
        .doesNotContain("Warning");
    assertThat(check(SWARM, down).endedWith(4).out()).doesNotContain("not ready", "at risk");
  }

  @Test
  void acceptsAMirrorOfDockerHub() throws IOException {
    passes(
        SWARM,
        "base_image: debian:12",
        "docker_settings: {registry-mirrors: ['%s/']}".formatted(sources.url()));
  }

  @Test
  void acceptsTheProxiesOfAptAndDockerd() throws IOException {
    drop("node1", "-p tcp --sport " + sources.port());
    LabHosts.output(
        "node1",
        """
        echo 'Acquire::http::Proxy "%s";' >/etc/apt/apt.conf.d/99proxy
        mkdir /etc/systemd/system/docker.service.d
        printf '[Service]\\nEnvironment="HTTP_PROXY=%1$s" "NO_PROXY=localhost"\\n' >/etc/systemd/system/docker.service.d/proxy.conf\
        """
            .formatted(proxy.url()));

    passes(SWARM, "http_proxy_registry: " + proxy.url() + "/npm/", "jupyter_from: debian");
  }

  @Test
  void acceptsAPrivateImageOnlyWithALogin() throws IOException {
    String images = "container_images: [{name: '%s/team/app:1'}]".formatted(sources.authority());
    for (String host : List.of("node0", "node1")) {
      LabHosts.output(
          host, "mkdir .docker && echo '{\"credsStore\": \"pass\"}' >.docker/config.json");
    }

    assertThat(stops(SWARM, images))
        .singleElement()
        .asString()
        .startsWith("node2: the image")
        .endsWith("does not have it, or requires a login.");
  }

  @Test
  void onlyWarnsOfHostsInDockersDefaultPool() throws IOException {
    usePrivateNetwork();

    assertThat(check(SWARM, privateAddresses()).endedWith(0).out())
        .contains("swarm_address_pool (10.0.0.0/24) overlaps the network 10.0.0.0/24 of host0");
    passes(SWARM, privateAddresses(), "swarm_address_pool: 172.28.0.0/16");
  }

  @Test
  void canBeTurnedOff() throws IOException {
    drop("node1", "-p tcp --dport 2377");

    passes(
        SWARM,
        "base_image: " + sources.authority() + "/none",
        "preflight_network: false",
        "preflight_sources: false");
  }

  private void usePrivateNetwork() {
    for (int i = 0; i < HOSTS.size(); i++) {
      LabHosts.output(
          HOSTS.get(i), "ip address add 10.0.0.%d/24 dev host0 label host0:p".formatted(i + 1));
    }
  }

  private static String privateAddresses() {
    return "cluster_address: 10.0.0.${inventory_hostname[4..]?number + 1}";
  }

  private static void drop(String host, String match) {
    LabHosts.output(host, "iptables -t raw -A PREROUTING " + match + " -j DROP");
  }

  private static void onEach(String line) {
    HOSTS.forEach(host -> LabHosts.output(host, line));
  }

  /** Returns the problems of a bring-up that changes nothing, each without its remedy. */
  private List<String> stops(String... settings) throws IOException {
    LabHosts.Ran ran = run(List.of("apply", "playbooks/cluster.yml"), settings).endedWith(3);
    assertThat(ran.count("changed")).as(ran.out()).isZero();
    return ran.out()
        .substring(ran.out().indexOf("Fix these problems first"))
        .lines()
        .skip(1)
        .map(String::strip)
        .takeWhile(line -> line.startsWith("- "))
        .map(line -> line.substring(2).replaceFirst("(?<=[.]) (Let|Correct|Choose) .*", ""))
        .toList();
  }

  private void passes(String... settings) throws IOException {
    assertThat(check(settings).endedWith(0).out()).doesNotContain("Warning");
  }

  private LabHosts.Ran check(String... settings) throws IOException {
    return run(List.of("check", "playbooks/preflight.yml"), settings);
  }

  private LabHosts.Ran run(List<String> command, String... settings) throws IOException {
    Path defaults =
        Files.writeString(
            folder.resolve("sources.yml"),
            """
            base_image: %s/library/debian:12
            base_image_source: pull
            docker_settings: {insecure-registries: ['%1$s', '%s']}
            jupyter_from: pip
            preflight_pip_url: %s/simple/jupyter/
            preflight_debian_url: %3$s/apt/Release
            http_proxy_registry: %3$s/npm/
            """
                .formatted(sources.authority(), proxy.authority(), sources.url()));
    Path own = Files.writeString(folder.resolve("settings.yml"), String.join("\n", settings));
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of("-e", "@" + defaults, "-e", "@" + own));
    return LabHosts.plumbOn(inventory, words.toArray(String[]::new));
  }
}
