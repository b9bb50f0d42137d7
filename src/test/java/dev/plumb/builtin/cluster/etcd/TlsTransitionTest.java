package dev.plumb.builtin.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.cluster.etcd.HostState.Member;
import dev.plumb.builtin.cluster.etcd.SimulatedHosts.Host;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** Turning TLS on and off. The simulation fails as soon as a step costs the quorum. */
@NullUnmarked // its maps have all keys
class TlsTransitionTest {

  private static final String FILES =
      """
      cert_file: /tls/member.crt
      key_file: /tls/member.key
      trusted_ca_file: /tls/ca.crt
      peer_cert_file: /tls/member.crt
      peer_key_file: /tls/member.key
      peer_trusted_ca_file: /tls/ca.crt
      """;

  private static final int NEVER = Integer.MAX_VALUE;

  private final EtcdMemberModule module = new EtcdMemberModule();
  private final List<EtcdSpec> plain =
      IntStream.rangeClosed(1, 3).mapToObj(n -> Specs.spec(n, "")).toList();
  private final List<EtcdSpec> secure =
      IntStream.rangeClosed(1, 3)
          .mapToObj(n -> Specs.read(Specs.yaml(n).replace("http:", "https:") + FILES))
          .toList();

  @Test
  void turnsTlsOnWhereverARunIsInterrupted() {
    finishesAfterEachStep(plain, secure);
  }

  @Test
  void turnsTlsOffWhereverARunIsInterrupted() {
    finishesAfterEachStep(secure, plain);
  }

  @Test
  void turnsTlsOnForAStoppedCluster() {
    SimulatedHosts hosts = cluster(plain, secure);
    hosts.hosts.keySet().forEach(hosts::stop);

    assertThat(run(hosts, NEVER)).isInstanceOf(ClusterPlan.InSync.class);
    assertRunsAs(hosts, secure);
  }

  @Test
  void turnsTlsOnAndReplacesAWipedMember() {
    SimulatedHosts hosts = cluster(plain, secure);
    hosts.hosts.get(new HostName("node1")).isGone();
    hosts.elect();

    assertThat(run(hosts, NEVER)).isInstanceOf(ClusterPlan.InSync.class);
    assertRunsAs(hosts, secure);
  }

  @Test
  void predictsBothPasses() {
    SimulatedHosts hosts = cluster(plain, secure);
    ClusterPlan<HostState> plan = module.plan(hosts.specs, hosts.look());
    int rounds = 0;
    while (plan instanceof ClusterPlan.Needed<HostState> needed && rounds++ < module.rounds(3)) {
      plan = module.plan(hosts.specs, needed.expected());
    }

    assertThat(plan).isInstanceOf(ClusterPlan.InSync.class);
    assertThat(rounds).as("two for each member, and one for the peer lists").isEqualTo(7);
  }

  @Test
  void changesNoPeerUrlWhileAMemberIsNotProbed() {
    SimulatedHosts hosts = cluster(plain, secure);
    hosts.hosts.get(new HostName("node3")).seen = false;

    assertThat(run(hosts, NEVER))
        .isInstanceOfSatisfying(
            ClusterPlan.Refused.class,
            refused ->
                assertThat(refused.reason().summary())
                    .isEqualTo("Change of TLS needs all members"));
    assertThat(hosts.members.values()).allMatch(m -> m.peerUrls().getFirst().startsWith("http:"));
  }

  @Test
  void keepsTlsOnWhileAHostHasNoCertificateToJoinWith() {
    SimulatedHosts hosts = cluster(secure, plain);
    Host replaced = hosts.hosts.get(new HostName("node3"));
    replaced.isGone();
    replaced.settings = "";

    assertThat(run(hosts, NEVER))
        .isInstanceOfSatisfying(
            ClusterPlan.Refused.class,
            refused ->
                assertThat(refused.reason().summary()).isEqualTo("Member cannot join without TLS"));
  }

  private void finishesAfterEachStep(List<EtcdSpec> before, List<EtcdSpec> after) {
    for (int steps = 0; run(cluster(before, after), steps) == null; steps++) {
      SimulatedHosts hosts = cluster(before, after);
      Map<String, Long> ids = hosts.ids();
      run(hosts, steps);

      assertThat(run(hosts, NEVER))
          .as("after %d steps", steps)
          .isInstanceOf(ClusterPlan.InSync.class);
      assertRunsAs(hosts, after);
      assertThat(hosts.ids()).isEqualTo(ids);
    }
  }

  private static void assertRunsAs(SimulatedHosts hosts, List<EtcdSpec> specs) {
    for (EtcdSpec spec : specs) {
      Map<String, String> running = hosts.hosts.get(new HostName(spec.name())).runsWith;
      assertThat(running)
          .containsEntry("ETCD_LISTEN_PEER_URLS", spec.peerUrls().getFirst().value())
          .containsEntry("ETCD_ADVERTISE_CLIENT_URLS", spec.endpoint().value());
      assertThat(running.containsKey("ETCD_PEER_CERT_FILE")).isEqualTo(spec.certFile().isPresent());
      if (spec.certFile().isPresent()) {
        assertThat(running)
            .containsEntry("ETCD_CLIENT_CERT_AUTH", "true")
            .containsEntry("ETCD_PEER_CLIENT_CERT_AUTH", "true");
      }
    }
    assertThat(hosts.members.values()).hasSize(specs.size()).allMatch(hosts::works);
  }

  private static SimulatedHosts cluster(List<EtcdSpec> before, List<EtcdSpec> after) {
    SimulatedHosts hosts = new SimulatedHosts();
    after.forEach(hosts::host);
    Map<String, List<String>> peers = new TreeMap<>();
    before.forEach(spec -> peers.put(spec.name(), MemberConfig.urls(spec.peerUrls())));
    for (EtcdSpec spec : before) {
      hosts.runs(new HostName(spec.name()), spec, hosts.hasMember(spec, true, false), peers);
    }
    hosts.elect();
    return hosts;
  }

  /** Returns the last plan, or null if the run was interrupted after this many steps. */
  private ClusterPlan<HostState> run(SimulatedHosts hosts, int steps) {
    int left = steps;
    for (int round = 0; round <= module.rounds(3); round++) {
      ClusterPlan<HostState> plan = module.plan(hosts.specs, hosts.look());
      if (!(plan instanceof ClusterPlan.Needed<HostState> needed)) {
        return plan;
      }
      for (HostChange change : needed.changes()) {
        for (Step step : change.change().steps()) {
          if (left-- == 0) {
            return null;
          }
          assertReachesItsMember(hosts.hosts.get(change.host()), step);
          assertThat(hosts.carryOut(change, step)).as(step.toString()).isTrue();
          assertPeersCanConnect(hosts);
        }
      }
    }
    throw new AssertionError("did not end: " + String.join("\n", hosts.log));
  }

  private static void assertReachesItsMember(Host host, Step step) {
    if (step.toString().contains("--endpoints=")) {
      String url = host.runsWith.get("ETCD_ADVERTISE_CLIENT_URLS");
      assertThat(step.toString()).contains("--endpoints=" + url);
      assertThat(url.startsWith("http:") || step.toString().contains("--cert=")).isTrue();
    }
  }

  private static void assertPeersCanConnect(SimulatedHosts hosts) {
    if (hosts.members.values().stream()
        .map(Member::peerUrls)
        .anyMatch(urls -> urls.getFirst().startsWith("https:"))) {
      assertThat(hosts.hosts.values())
          .as(() -> String.join("\n", hosts.log))
          .allMatch(host -> !host.runs() || host.runsWith.containsKey("ETCD_PEER_CERT_FILE"));
    }
  }

  private boolean isReversible(SimulatedHosts hosts) {
    return module.daemon(new HostName("node1"), hosts.specs, hosts.look()).reversible();
  }

  @Test
  void returnsToFormerFilesOnlyWithAQuorumAndTheSamePeerUrls() {
    SimulatedHosts hosts = cluster(plain, plain);
    assertThat(isReversible(hosts)).isTrue();
    hosts.stop(new HostName("node1"));
    assertThat(isReversible(hosts)).as("stopped").isTrue();
    hosts.stop(new HostName("node2"));
    assertThat(isReversible(hosts)).as("without a quorum").isFalse();
    assertThat(isReversible(cluster(plain, secure))).as("with new URLs").isFalse();
  }
}
