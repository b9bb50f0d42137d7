package dev.plumb.builtin.cluster.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ClusterHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessChecksTest {

  private static final String UDP = "serves: [{port: 4789, protocol: udp, clients: [docker]}]";

  private final Map<HostName, PreflightSpec> specs = new TreeMap<>();
  private final Map<HostName, ObservedHost> found = new TreeMap<>();
  private final List<String> asked = new ArrayList<>();
  private boolean strict = true;

  /** Adds a host with the address 10.0.0.N, which prints these further lines. */
  private void host(int number, String args, String... lines) {
    HostName name = new HostName("node" + number);
    specs.put(
        name,
        ClusterHarness.of(new PreflightModule())
            .read(
                "address: 10.0.0.%d\ngroups: [docker]\nstrict: %s\n%s"
                    .formatted(number, strict, args)));
    String output =
        "clock 1\naddress 10.0.0.%d\nlink eth0 10.0.0.%1$d/16\n%s"
            .formatted(number, String.join("\n", lines));
    found.put(name, observed(PreflightProbe.read(Exec.Exited.of(0, output, ""))));
  }

  private static ObservedHost observed(Reading<ObservedHost> reading) {
    assertThat(reading).isInstanceOf(Reading.Observed.class);
    return ((Reading.Observed<ObservedHost>) reading).state();
  }

  /** Runs all rounds; the function gives the output of a question on a host. */
  private AccessChecks run(BiFunction<ObservedHost, String, String> output) {
    for (Map<HostName, Probe<ObservedHost>> probes = AccessChecks.probes(specs, found);
        !probes.isEmpty();
        probes = AccessChecks.probes(specs, found)) {
      probes.forEach((host, probe) -> {
        List<Exec> answers = new ArrayList<>();
        for (Command question : probe.questions()) {
          asked.add(host + ": " + question);
          answers.add(Exec.Exited.of(0, output.apply(found.get(host), question.toString()), ""));
        }
        found.put(host, observed(probe.read(answers)));
      });
    }
    return AccessChecks.of(specs, found);
  }

  private AccessChecks run() {
    return run((_, _) -> "");
  }

  @Test
  void asksNothingMoreWithoutTheArguments() {
    host(1, "");
    host(2, "");

    run();

    assertThat(asked).isEmpty();
  }

  @Test
  void sendsNothingToAnAddressThatItsHostLacks() {
    host(1, "serves: [{port: 2380, clients: [docker]}]");
    host(2, "serves: [{port: 2380, clients: [docker], address: 10.9.9.9}]");

    run();

    assertThat(asked).singleElement().asString().startsWith("node2").contains("10.0.0.1 2380");
  }

  @Test
  void leavesBgpAndUdpOfARunningClusterAlone() {
    String args =
        "serves: [{port: 179, clients: [docker]}, {port: 4789, protocol: udp, clients: [docker]}]";
    host(1, args, "marked yes", "listens tcp/179");
    host(2, args, "marked yes", "listens tcp/179");

    run();

    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"100, 1", "114, 1", "115, 0", "900, 0", "3, 0", "unknown, 0"})
  void namesAUdpPortOnlyIfManyDatagramsAreMissing(String after, int problems) {
    host(1, UDP);
    host(2, "");

    AccessChecks checks = run((is, _) -> is.trials().rounds() == 0 ? "100" : after);

    assertThat(checks.problems().lines()).hasSize(problems);
  }

  @Test
  void onlyWarnsUnlessItIsStrict() {
    strict = false;
    String args =
        """
        serves: [{port: 22000, clients: [docker]}]
        pulls: ['redis:7']
        ranges: [{name: calico_pools, cidr: 10.0.0.0/8}]\
        """;
    host(1, args, "missing image redis:7");
    host(2, args);

    AccessChecks checks =
        run((_, question) ->
            question.contains("redis:7") ? "image redis:7\tno" : "closed 10.0.0.2 22000 no answer");

    assertThat(checks.problems().lines()).isEmpty();
    assertThat(checks.warnings().lines()).hasSize(3);
  }

  @Test
  void warnsOfLargePacketsThatGetLostOnTheWayToANewHost() {
    String args = "serves: [{port: 2380, clients: [docker]}]";
    host(1, args, "marked yes");
    host(2, args, "marked yes");
    host(3, args);

    AccessChecks checks = run((is, _) -> is.has("10.0.0.2") ? "lost 10.0.0.3 1500" : "");

    assertThat(asked).filteredOn(question -> question.contains("size 10.0.0.")).hasSize(2);
    assertThat(checks.warnings().lines())
        .containsExactly(
            "node2: packets of 1500 bytes get lost between it and node3 (10.0.0.3), but small ones pass, so"
                + " transfers can hang. Give the hosts' interfaces the MTU of the provider's network.");
  }

  @Test
  void comparesTheChecksumOfADownloadOnOneHostThatLacksIt() {
    String args =
        "checksums: true\ndownloads: [{url: 'file:///tool', dest: /tool, checksum: 'sha1:AB'}]";
    host(1, args);
    host(2, args, "missing download file:///tool");
    host(3, args, "missing download file:///tool");

    run();

    assertThat(asked)
        .singleElement()
        .asString()
        .startsWith("node2")
        .contains("file:///tool", "sha1:ab");
  }

  @Test
  void ignoresThePoolOfASwarmThatExists() {
    String args = "ranges: [{name: swarm_address_pool, cidr: 10.0.0.0/24, swarm_pool: true}]";

    host(1, args);
    assertThat(run().warnings().lines()).hasSize(1);

    host(1, args, "marked yes");
    assertThat(run().warnings().lines()).isEmpty();
  }

  @Test
  void namesAHostBehindARouter() {
    host(1, "without_router: docker");
    host(2, "");

    assertThat(run((_, _) -> "routed 10.0.0.2\n").problems().lines())
        .singleElement()
        .asString()
        .startsWith("node1: it reaches 10.0.0.2 through a router");
  }

  @Test
  void needsNoInputOfAnImageThatOneHostHas() {
    String args = "creates: [{image: 'base:1', input: /srv/base}]";
    host(1, args, "missing image base:1");
    host(2, args);

    run();

    assertThat(asked).isEmpty();
  }

  @Test
  void needsTheInputOfAnImageOnlyOnTheFirstHost() {
    String args = "creates: [{image: 'base:1', input: /srv/base}]";
    host(1, args, "missing image base:1");
    host(2, args, "missing image base:1");

    AccessChecks checks =
        run((is, _) ->
            is.has("10.0.0.1") ? "" : "input /srv/base\tcannot be read: it does not exist");

    assertThat(asked).hasSize(2);
    assertThat(checks.problems().lines()).isEmpty();
  }

  @Test
  void namesAPoolWithTheHostsAddresses() {
    String args = "ranges: [{name: calico_pools, cidr: 10.0.0.0/8}]";
    String text =
        "calico_pools (10.0.0.0/8) contains the addresses of node1, so containers cannot reach these"
            + " hosts and can get their addresses. Choose a range that the hosts do not use.";

    host(1, args);
    assertThat(run().problems().lines()).containsExactly(text);

    host(1, args, "marked yes");
    assertThat(run().problems().lines()).isEmpty();
    assertThat(run().warnings().lines()).containsExactly(text);
  }

  @Test
  void onlyWarnsOfAPoolWithinAWideNetwork() {
    host(1, "ranges: [{name: container_cidr, cidr: 10.0.9.0/24}]", "link tunl0 10.0.9.1/32");

    assertThat(run().problems().lines()).isEmpty();
    assertThat(run().warnings().lines())
        .containsExactly(
            "node1: container_cidr (10.0.9.0/24) overlaps the network 10.0.0.0/16 of eth0, so"
                + " containers cannot reach the machines at the shared addresses. Choose another range.");
  }

  @ParameterizedTest
  @CsvSource({"10.5.0.0/25, 1", "10.4.0.0/15, 1", "10.5.1.0/24, 0", "nonsense, 0"})
  void keepsARangeApartFromTheIngressNetwork(String cidr, int problems) {
    host(
        1,
        "ranges: [{name: a, cidr: %s}, {name: b, cidr: 10.5.0.0/16, swarm_pool: true}]"
            .formatted(cidr));

    assertThat(run().problems().lines()).hasSize(problems);
  }

  @ParameterizedTest
  @CsvSource({
    "debian, registry-1.docker.io library/debian latest",
    "docker.io/debian:12.12, registry-1.docker.io library/debian 12.12",
    "team/app:1, registry-1.docker.io team/app 1",
    "quay.io/calico/node:v1.1.3, quay.io calico/node v1.1.3",
    "localhost/app, localhost app latest",
    "store:5000/app, store:5000 app latest",
    "redis:7@sha256:00, registry-1.docker.io library/redis sha256:00"
  })
  void findsTheRegistryOfAnImage(String image, String location) {
    assertThat(String.join(" ", SourceChecks.location(image))).isEqualTo(location);
  }
}
