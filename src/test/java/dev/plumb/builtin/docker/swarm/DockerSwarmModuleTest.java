package dev.plumb.builtin.docker.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.Recordings;
import dev.plumb.builtin.docker.swarm.SwarmNode.Vote;
import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.builtin.docker.swarm.SwarmState.Member;
import dev.plumb.builtin.docker.swarm.SwarmState.Outside;
import dev.plumb.change.ClusterPlan;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.ClusterHarness;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class DockerSwarmModuleTest {

  private static final String MANAGER = "{role: manager}";
  private static final String WORKER = "{role: worker}";
  private static final String ABSENT = "{state: absent}";
  private static final SwarmState OUTSIDE = new Outside();

  private final ClusterHarness<SwarmSpec, SwarmState> swarm =
      ClusterHarness.of(new DockerSwarmModule());

  private static SwarmNode node(int i, NodeRole role, String status, Vote vote) {
    String address = "10.0.0." + i;
    return new SwarmNode(
        "id" + i,
        "h" + i,
        "node" + i,
        address,
        role,
        status,
        vote,
        vote == Vote.NONE ? "" : address + ":2377");
  }

  private static SwarmNode manager(int i) {
    return node(i, NodeRole.MANAGER, "ready", Vote.REACHABLE);
  }

  private static SwarmNode lost(int i) {
    return node(i, NodeRole.MANAGER, "down", Vote.UNREACHABLE);
  }

  private static SwarmNode worker(int i) {
    return node(i, NodeRole.WORKER, "ready", Vote.NONE);
  }

  /** Returns what the host of one of these nodes shows. */
  private static SwarmState on(int i, SwarmNode... nodes) {
    List<String> managers =
        Stream.of(nodes).filter(node -> node.vote() != Vote.NONE).map(SwarmNode::id).toList();
    boolean manages = managers.contains("id" + i);
    return new Member("id" + i, "s", manages, managers, "", manages ? List.of(nodes) : List.of());
  }

  private static SwarmState leaderless(int i, String... managers) {
    return new Member("id" + i, "", true, List.of(managers), "no leader", List.of());
  }

  private ClusterHarness<SwarmSpec, SwarmState>.Scenario all(String yaml, SwarmState... states) {
    var scenario = swarm.scenario();
    for (int i = 0; i < states.length; i++) {
      scenario.host("node" + i, yaml, states[i]);
    }
    return scenario;
  }

  /** Returns a scenario in which the first nodes are those of hosts with these arguments. */
  private ClusterHarness<SwarmSpec, SwarmState>.Scenario running(
      List<String> yaml, SwarmNode... nodes) {
    var scenario = swarm.scenario();
    for (int i = 0; i < yaml.size(); i++) {
      scenario.host("node" + i, yaml.get(i), on(i, nodes));
    }
    return scenario;
  }

  /** Returns the changes of all rounds, without their steps. */
  private static List<String> changes(ClusterHarness<SwarmSpec, SwarmState>.Scenario scenario) {
    return scenario.plan().rounds().stream()
        .flatMap(round ->
            round instanceof ClusterPlan.Needed<SwarmState> needed
                ? needed.changes().stream()
                : Stream.empty())
        .map(one -> one.host() + ": " + one.change().describe())
        .toList();
  }

  @Nested
  class Settings {

    private static final SwarmState SET =
        ((Member) on(0, manager(0)))
            .with(
                new SwarmState.Swarm(
                    JsonView.parseObject(
                            "{\"Version\":{\"Index\":7},\"Spec\":{\"Name\":\"default\",\"Raft\":{\"SnapshotInterval\":10000,\"ElectionTick\":10}}}")
                        .orElseThrow(),
                    Map.of()));

    @Test
    void sendsTheSettingsThatTheTaskDoesNotNameToo() {
      var planned = all("{snapshot_interval: 500, keep_old_snapshots: 0}", SET).plan();

      planned.needs(
          "node0: snapshot_interval: 10000 -> 500\n  run docker API: POST /swarm/update?version=7");
      var needed = (ClusterPlan.Needed<SwarmState>) planned.rounds().getFirst();
      assertThat(
              ((Step.Run) needed.changes().getFirst().change().steps().getFirst())
                  .command()
                  .input()
                  .utf8())
          .isEqualTo(
              "{\"Name\":\"default\",\"Raft\":{\"SnapshotInterval\":500,\"ElectionTick\":10,\"KeepOldSnapshots\":0}}");
    }

    @Test
    void setsThemAfterFounding() {
      assertThat(changes(all("{task_history_retention_limit: 2}", OUTSIDE)))
          .last()
          .isEqualTo("node0: task_history_retention_limit: default -> 2");
    }

    @Test
    void isBlockedByHostsWithOtherSettings() {
      all("{snapshot_interval: 1}", SET)
          .host("node1", "{snapshot_interval: 2}", OUTSIDE)
          .plan()
          .isBlocked("Hosts declare different swarms");
    }
  }

  @Nested
  class Founding {

    @Test
    void foundsOnTheFirstManagerAndJoinsOneAtATime() {
      assertThat(changes(all(MANAGER, OUTSIDE, OUTSIDE, OUTSIDE).host("node0", WORKER, OUTSIDE)))
          .containsExactly(
              "node1: swarm: none -> founded",
              "node1: label plumb.host of node1: absent -> node1",
              "node0: swarm: none -> worker",
              "node1: label plumb.host of node0: absent -> node0",
              "node2: swarm: none -> manager",
              "node1: label plumb.host of node2: absent -> node2");
    }

    @Test
    void streamsTheTokenFromTheManager() {
      all(MANAGER, on(0, manager(0)), OUTSIDE)
          .plan()
          .needs(
              """
              node1: swarm: none -> manager
                run docker swarm join {"RemoteAddrs":["10.0.0.0:2377"],"ListenAddr":"0.0.0.0:2377"} on what docker swarm join-token --quiet manager prints on node0
              """);
    }

    @Test
    void passesAGivenTokenOnStandardInput() {
      all("{state: join, remote_addrs: [m], join_token: SWMTKN-1-x}", OUTSIDE)
          .plan()
          .needs("node0: swarm: none -> joined\n  run docker API: POST /swarm/join");
    }

    @Test
    void refusesBesideAnUnreachableHost() {
      all(MANAGER, OUTSIDE, OUTSIDE)
          .unreachable("node2", MANAGER)
          .plan()
          .isRefused("A swarm may exist");
    }

    @Test
    void refusesBesideAHostThatALimitLeftOut() {
      all("{members: [node0, node1]}", OUTSIDE).plan().isRefused("A swarm may exist");
    }

    @Test
    void refusesBesideTheWorkersOfLostManagers() {
      all(MANAGER, OUTSIDE)
          .host("node1", WORKER, on(1, manager(0), worker(1)))
          .plan()
          .isRefused("No manager was reached");
    }

    @Test
    void doesNotTakeAStoppedDockerForAWipedOne() {
      all(MANAGER, OUTSIDE, new SwarmState.Unavailable(new DockerInspection.Stopped(), true))
          .plan()
          .isBlocked("dockerd is not running");
    }

    @Test
    void refusesTwoSwarms() {
      all(MANAGER, on(0, manager(0)), on(1, manager(1)))
          .plan()
          .isRefused("Hosts are in different swarms");
    }
  }

  @Nested
  class Repairing {

    private final SwarmNode[] oneLost = {manager(0), manager(1), lost(2)};

    @Test
    void removesTheOldNodeOfAWipedManagerBeforeItJoins() {
      assertThat(changes(all(MANAGER, on(0, oneLost), on(1, oneLost), OUTSIDE)))
          .containsExactly(
              "node0: old node of node2: down -> removed",
              "node2: swarm: none -> manager",
              "node0: label plumb.host of node2: absent -> node2");
    }

    @Test
    void waitsUntilTheOldNodeIsDown() {
      SwarmNode[] nodes = {manager(0), manager(1), manager(2)};
      all(MANAGER, on(0, nodes), on(1, nodes), OUTSIDE)
          .plan()
          .waits("node0: wait until docker node inspect shows id2 down/(none|unreachable)");
    }

    @Test
    void keepsTheNodeOfAnUnreachableHost() {
      String yaml = "{members: [node0, node1, node2], prune: true}";
      running(List.of(yaml, yaml), oneLost).unreachable("node2", yaml).plan().isInSync();
    }

    @Test
    void prunesOnlyOnRequest() {
      running(List.of(MANAGER, MANAGER), oneLost).plan().isInSync();
      String yaml = "{members: [node0, node1], prune: true}";
      assertThat(changes(running(List.of(yaml, yaml), oneLost)))
          .containsExactly("node0: old node of node2: down -> removed");
    }

    @Test
    void refusesWithoutAQuorum() {
      all(MANAGER, leaderless(0, "id0", "id1", "id2"), OUTSIDE, OUTSIDE)
          .plan()
          .leadsTo(
              """
              refused: Swarm has no quorum: The swarm has 3 managers and needs 2 of them, but has no leader:
                  node0: a manager without a leader
                  node1: in no swarm
                  node2: in no swarm
              Its containers keep running. plumb does not found a second swarm beside it. The ways out:
                - Bring the missing managers back with their /var/lib/docker/swarm, and run again.
                - If their data is lost, continue from one manager's data, for one run: "recover_from: node0" (in the cluster's playbooks: -e swarm_recover_from=node0). Changes that only the lost managers had are lost.
                - Dissolve the swarm with its services: "state: absent" and "force: true" on all hosts.
              """);
    }

    @Test
    void waitsForAnElectionInsteadOfRecovering() {
      all(
              "{recover_from: node0}",
              leaderless(0, "id0", "id1", "id2"),
              leaderless(1, "id0", "id1", "id2"),
              OUTSIDE)
          .plan()
          .waits("node0: wait until docker node ls --quiet");
    }

    @Test
    void recoversAndRejoinsTheOtherSurvivor() {
      String[] five = {"id0", "id1", "id2", "id3", "id4"};
      assertThat(
              changes(
                  all("{recover_from: node1}", leaderless(0, five), leaderless(1, five), OUTSIDE)))
          .startsWith(
              "node1: quorum: lost -> restored from node1",
              "node0: swarm: manager -> left",
              "node0: swarm: none -> manager");
    }

    @Test
    void removesTheManagersThatARecoveryLeftWithoutDemotingThem() {
      all(MANAGER, on(0, manager(0), node(1, NodeRole.MANAGER, "down", Vote.NONE)), OUTSIDE)
          .plan()
          .needs("node0: old node of node1: down -> removed\n  run docker node rm id1");
    }

    @Test
    void doesNotRecoverBesideUnreachableHosts() {
      String yaml = "{recover_from: node0}";
      all(yaml, leaderless(0, "id0", "id1", "id2"), OUTSIDE)
          .unreachable("node2", yaml)
          .plan()
          .isRefused("Other managers may still run");
    }

    @Test
    void doesNotRecoverFromAWipedHost() {
      all("{recover_from: node1}", leaderless(0, "id0", "id1", "id2"), OUTSIDE, OUTSIDE)
          .plan()
          .isRefused("Cannot recover from this host");
    }
  }

  @Nested
  class Roles {

    @Test
    void promotesBeforeItDemotes() {
      assertThat(changes(running(List.of(WORKER, MANAGER), manager(0), worker(1))))
          .containsExactly(
              "node0: role of node1: worker -> manager",
              "node1: swarm: worker -> manager",
              "node1: role of node0: manager -> worker",
              "node0: swarm: manager -> worker");
    }

    @Test
    void keepsARoleThatIsNotDeclared() {
      running(List.of("{}", "{}"), manager(0), worker(1)).plan().isInSync();
    }

    @Test
    void refusesADemotionThatLosesTheQuorum() {
      running(List.of(MANAGER, WORKER), manager(0), manager(1), lost(2))
          .unreachable("node2", MANAGER)
          .plan()
          .isRefused("Swarm would lose its quorum");
    }

    @Test
    void demotesAManagerBeforeItLeaves() {
      assertThat(changes(running(List.of(ABSENT, MANAGER), manager(0), manager(1))))
          .containsExactly(
              "node1: role of node0: manager -> worker",
              "node0: swarm: manager -> worker",
              "node0: swarm: worker -> left");
    }

    @Test
    void dissolvesOnlyByForce() {
      running(List.of(ABSENT, ABSENT), manager(0), worker(1))
          .plan()
          .isRefused("Swarm would have no manager");
      String force = "{state: absent, force: true}";
      assertThat(changes(running(List.of(force, force), manager(0), worker(1))))
          .containsExactly("node0: swarm: manager -> left", "node1: swarm: worker -> left");
    }
  }

  @Nested
  class Probing {

    private static SwarmState read(String recording) {
      return Recordings.read(SwarmState.probe(), recording);
    }

    @Test
    void readsAManager() {
      Member member = (Member) read("swarm-manager-26");

      assertThat(member.manager()).isTrue();
      assertThat(member.managerIds()).hasSize(2).contains(member.nodeId());
      assertThat(member.nodes()).allMatch(SwarmNode::isSettled);
      assertThat(member.nodes().stream().map(SwarmNode::owner))
          .containsExactlyInAnyOrder("node0", "node1", "node2");
    }

    @Test
    void readsTheLossOfTheQuorum() {
      all(MANAGER, read("swarm-no-quorum-26"), OUTSIDE, OUTSIDE)
          .plan()
          .isRefused("Swarm has no quorum");
    }

    @Test
    void readsAHostOutsideAnySwarm() {
      assertThat(read("swarm-outside-26")).isEqualTo(OUTSIDE);
    }
  }

  @Test
  void checksOneTickAgainstTheOtherOfTheSwarm() {
    JsonView found =
        new JsonView(Value.object("Raft", Value.object("HeartbeatTick", 4, "ElectionTick", 20)));

    assertThat(swarm.read("{election_tick: 5}").settings().fitTicks(found)).isTrue();
    assertThat(swarm.read("{election_tick: 4}").settings().fitTicks(found)).isFalse();
    assertThat(swarm.read("{heartbeat_tick: 20}").settings().fitTicks(found)).isFalse();
  }

  @Test
  void returnsAnsiblesActionsInAnsibleContent() {
    SwarmSpec spec = ClusterHarness.of(swarm.module()).inAnsibleContent().read("{name: default}");

    assertThat(swarm.module().result(new HostName("node0"), spec, on(0, manager(0)), List.of()))
        .containsEntry("actions", Value.texts(List.of("No modification")));
  }

  private ClusterPlan<SwarmState> actions(String yaml, SwarmNode... nodes) {
    HostName host = new HostName("node0");
    return swarm.module().planActions(Map.of(host, swarm.read(yaml)), Map.of(host, on(0, nodes)));
  }

  @Test
  void renewsOnlyASwarmOfOneManager() {
    running(List.of("{force: true}"), manager(0)).plan().isInSync();
    assertThat(actions("{force: true}", manager(0), worker(1)).toString())
        .contains("--force-new-cluster");
    assertThat(actions("{force: true}", manager(0), manager(1), lost(2)))
        .isInstanceOf(ClusterPlan.Refused.class);
  }

  @Test
  void rotatesOnlyTheNamedToken() {
    assertThat(actions("{rotate_worker_token: true}", manager(0)).toString())
        .contains("worker token")
        .doesNotContain("manager token");
    assertThat(actions(MANAGER, manager(0))).isInstanceOf(ClusterPlan.InSync.class);
  }

  @Test
  void changesSettingsBeforeItWaitsForANode() {
    assertThat(
            changes(
                running(
                    List.of("{dispatcher_heartbeat_period: 5000000000}"),
                    node(0, NodeRole.MANAGER, "down", Vote.REACHABLE))))
        .containsExactly("node0: dispatcher_heartbeat_period: default -> 5000000000");
  }

  @Test
  void namesThePoolForASubnetSize() {
    assertThat(SwarmSteps.found(swarm.read("subnet_size: 26")).toString())
        .contains("--default-addr-pool 10.0.0.0/8");
  }

  @Test
  void replacesTheCaOnce() {
    assertThat(
            changes(
                running(
                    List.of("{signing_ca_cert: certificate, signing_ca_key: private-key}"),
                    manager(0))))
        .containsExactly("node0: signing_ca_cert: different -> as declared");
  }

  @Test
  void foundsNoSwarmOverData() {
    all(MANAGER, OUTSIDE, new Outside(true)).plan().isRefused("Host has the data of a swarm");
  }

  @Test
  void renewsNoSwarmWithAutolock() {
    JsonView locked =
        JsonView.parseObject("{\"Spec\":{\"EncryptionConfig\":{\"AutoLockManagers\":true}}}")
            .orElseThrow();

    all("{force: true}", ((Member) on(0, manager(0))).with(new SwarmState.Swarm(locked, Map.of())))
        .plan()
        .isRefused("Swarm has autolock");
  }

  @Test
  void distrustsALeaderWhoseMajorityIsWiped() {
    SwarmState stale = on(0, manager(0), manager(1), manager(2));

    all(MANAGER, stale, OUTSIDE, OUTSIDE).plan().isRefused("Swarm has no quorum");
    all("{wiped: [node1, node2]}", stale).plan().isRefused("Swarm has no quorum");
  }

  @Test
  void foundsASwarmOnEachHostInAnsibleContent() {
    var ansible = ClusterHarness.of(swarm.module()).inAnsibleContent();

    assertThat(
            changes(ansible.scenario().host("node0", "{}", OUTSIDE).host("node1", "{}", OUTSIDE)))
        .contains("node0: swarm: none -> founded", "node1: swarm: none -> founded");
    ansible
        .scenario()
        .host("node0", "{}", on(0, manager(0), manager(1)))
        .host("node1", "{}", on(1, manager(0), manager(1)))
        .host("node2", "{}", OUTSIDE)
        .plan()
        .isRefused("Swarm is ambiguous");
  }

  @Test
  void takesHalfOfTheManagersForNoMajority() {
    all(MANAGER, on(0, manager(0), manager(1)), OUTSIDE).plan().isRefused("Swarm has no quorum");
    all(MANAGER, leaderless(0, "id0", "id1"), OUTSIDE).plan().isRefused("Swarm has no quorum");
  }

  @Test
  void takesTheManagerOfAnotherSwarmOutOnlyByForce() {
    all(MANAGER, on(0, manager(0)))
        .host("node1", ABSENT, on(1, manager(1)))
        .plan()
        .isRefused("Hosts are in different swarms");
    all(MANAGER, on(0, manager(0)))
        .host("node1", WORKER, on(1, manager(2), worker(1)))
        .plan()
        .isRefused("Hosts are in different swarms");
  }

  @Test
  void dissolvesNoSwarmThatAnotherManagerKeeps() {
    String force = "{state: absent, force: true}";

    assertThat(changes(running(List.of(force), manager(0), manager(1))))
        .startsWith("node0: role of node0: manager -> worker");
    running(List.of(ABSENT, force), manager(0), worker(1))
        .plan()
        .isRefused("Swarm would have no manager");
  }

  @Test
  void prunesNoNodeThatRunsOrMayBelongToAnUnreachableHost() {
    String yaml = "{members: [node0, node1], prune: true}";
    SwarmNode unlabelled =
        new SwarmNode("id1", "h1", "", "10.0.0.1", NodeRole.WORKER, "down", Vote.NONE, "");

    running(List.of(yaml), manager(0), unlabelled, worker(2))
        .unreachable("node1", yaml)
        .plan()
        .isInSync();
  }

  @Test
  void changesNoRoleWhileANodeIsNotReady() {
    for (SwarmNode unsettled :
        List.of(
            node(2, NodeRole.WORKER, "down", Vote.NONE),
            node(2, NodeRole.MANAGER, "ready", Vote.UNREACHABLE))) {
      assertThat(
              running(List.of(MANAGER, MANAGER, "{}"), manager(0), worker(1), unsettled)
                  .plan()
                  .rounds())
          .first()
          .isInstanceOf(ClusterPlan.Waiting.class);
    }
  }

  @Test
  void recoversNeitherFromALeavingHostNorBesideALeader() {
    String yaml = "{recover_from: node0}";

    all(yaml, OUTSIDE, OUTSIDE)
        .host("node0", "{recover_from: node0, state: absent}", leaderless(0, "id0", "id1"))
        .plan()
        .isRefused("Cannot recover from this host");
    assertThat(all(yaml, on(0, manager(0), manager(1)), OUTSIDE).plan().rounds())
        .first()
        .isInstanceOf(ClusterPlan.Waiting.class);
  }
}
