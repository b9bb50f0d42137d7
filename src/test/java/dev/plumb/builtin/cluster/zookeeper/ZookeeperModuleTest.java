package dev.plumb.builtin.cluster.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.cluster.zookeeper.ZookeeperModule.Mode;
import dev.plumb.builtin.cluster.zookeeper.ZookeeperModule.ServerState;
import dev.plumb.change.ClusterPlan;
import dev.plumb.host.files.TextFile;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.systemd.UnitJournal;
import dev.plumb.module.ClusterHarness;
import dev.plumb.module.Edits;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZookeeperModuleTest {

  private final ClusterHarness<ZookeeperSpec, ServerState> zookeeper =
      ClusterHarness.of(new ZookeeperModule());

  private static String args(int id, String more) {
    return "{id: %d, servers: ['1=192.0.2.1', '2=192.0.2.2', '3=192.0.2.3']%s}".formatted(id, more);
  }

  private static String args(int id) {
    return args(id, "");
  }

  /** Returns a serving server with the declared configuration. */
  private ServerState good(int id, Mode mode) {
    return new ServerState(daemon("active", zookeeper.read(args(id)).files()), mode, true);
  }

  private static ServiceState daemon(String active, Map<RemotePath, String> texts) {
    Map<RemotePath, TextFile> files = new HashMap<>();
    texts.forEach((path, text) -> files.put(path, new TextFile.Present(Bytes.utf8(text))));
    return new ServiceState(true, active, true, false, Optional.empty(), files);
  }

  private static ServerState fresh() {
    return new ServerState(
        new ServiceState(true, "inactive", false, false, Optional.empty(), Map.of()),
        Mode.NOT_SERVING,
        false);
  }

  private ServerState stopped(int id) {
    return new ServerState(
        daemon("inactive", zookeeper.read(args(id)).files()), Mode.NOT_SERVING, true);
  }

  private ServerState older(int id, Mode mode, String than) {
    ServiceState daemon = good(id, mode).daemon();
    return new ServerState(
        new ServiceState(
            true, "active", true, false, Optional.of(RemotePath.of(than)), daemon.files()),
        mode,
        true);
  }

  private ServerState withText(int id, String config, String text) {
    Map<RemotePath, String> texts = new HashMap<>(zookeeper.read(args(id)).files());
    texts.put(RemotePath.of(config), text);
    return new ServerState(daemon("active", texts), Mode.FOLLOWER, true);
  }

  @Test
  void seesEachEditOrSaysSo() {
    assertThat(Edits.notSeen(zookeeper.module(), fresh()))
        .containsExactly(
            "id: Membership of a server with data would change",
            "servers: Membership of a server with data would change",
            "peer_port: Membership of a server with data would change",
            "election_port: Membership of a server with data would change");
  }

  @Nested
  class Planning {

    @Test
    void startsAllServersBeforeItWaitsForAny() {
      zookeeper
          .scenario()
          .host("a", args(1), fresh())
          .host("b", args(2), stopped(2))
          .host("c", args(3), stopped(3))
          .plan()
          .leadsTo(
              """
              a: /etc/zookeeper/conf/zoo.cfg: absent -> as declared
                write /etc/zookeeper/conf/zoo.cfg
                  |# Written by plumb.
                  |tickTime=2000
                  |initLimit=10
                  |syncLimit=5
                  |dataDir=/var/lib/zookeeper
                  |clientPort=2181
                  |admin.enableServer=false
                  |4lw.commands.whitelist=srvr, mntr, ruok, conf
                  |server.1=192.0.2.1:2888:3888
                  |server.2=192.0.2.2:2888:3888
                  |server.3=192.0.2.3:2888:3888
              a: /var/lib/zookeeper/myid: absent -> as declared
                write /var/lib/zookeeper/myid
                  |1
              a: enabled: no -> yes
                run systemctl enable -- zookeeper.service
              a: running: no -> yes
                run systemctl start -- zookeeper.service
              b: running: no -> yes
                run systemctl start -- zookeeper.service
              c: running: no -> yes
                run systemctl start -- zookeeper.service
              a: serving: no -> yes
                wait until ZooKeeper serves at port 2181
              b: serving: no -> yes
                run wait for the daemon of zookeeper.service /var/lib/zookeeper/version-2 60
              c: serving: no -> yes
                run wait for the daemon of zookeeper.service /var/lib/zookeeper/version-2 60
              then
              in sync
              """);
    }

    @Test
    void restartsOneServerPerRoundTheLeaderLast() {
      String unit = "/etc/systemd/system/zookeeper.service";
      zookeeper
          .scenario()
          .host("a", args(1), older(1, Mode.LEADER, unit))
          .host("b", args(2), older(2, Mode.FOLLOWER, unit))
          .host("c", args(3), good(3, Mode.FOLLOWER))
          .plan()
          .leadsTo(
              """
              b: up to date: started before /etc/systemd/system/zookeeper.service changed -> yes
                run systemctl restart -- zookeeper.service
                wait until ZooKeeper serves at port 2181
              then
              a: up to date: started before /etc/systemd/system/zookeeper.service changed -> yes
                run systemctl restart -- zookeeper.service
                wait until ZooKeeper serves at port 2181
              then
              in sync
              """);
    }

    @Test
    void refusesARestartThatWouldEndTheService() {
      zookeeper
          .scenario()
          .host("a", args(1, ", settings: {maxClientCnxns: 9}"), good(1, Mode.LEADER))
          .host("b", args(2), good(2, Mode.FOLLOWER))
          .unreachable("c", args(3))
          .plan()
          .isRefused("Restart would end the service")
          .withDetail(
              "The ZooKeeper server on a must be restarted (process: started with other settings -> restarted),"
                  + " and only 1 of the others serve; 2 are required. Repair the others first, or"
                  + " run with all hosts: one that --limit omits is not counted.");
    }

    @Test
    void startsAStoppedServerWhileAHostIsUnreachable() {
      zookeeper
          .scenario()
          .host("a", args(1), good(1, Mode.LEADER))
          .host("b", args(2), stopped(2))
          .unreachable("c", args(3))
          .plan()
          .needs(
              """
              b: running: no -> yes
                run systemctl start -- zookeeper.service
              b: serving: no -> yes
                run wait for the daemon of zookeeper.service /var/lib/zookeeper/version-2 60
              """);
    }

    @Test
    void waitsForARunningServerWithoutAQuorum() {
      zookeeper
          .scenario()
          .host("a", args(1), good(1, Mode.NOT_SERVING))
          .plan()
          .waits("a: wait until ZooKeeper serves at port 2181");
    }

    @Test
    void isInSyncForAHealthyEnsemble() {
      zookeeper
          .scenario()
          .host("a", args(1), good(1, Mode.FOLLOWER))
          .host("b", args(2), good(2, Mode.LEADER))
          .host("c", args(3), good(3, Mode.FOLLOWER))
          .plan()
          .isInSync();
    }

    @Test
    void refusesNewMembersOrIdForAServerWithData() {
      ServerState two =
          withText(1, "/etc/zookeeper/conf/zoo.cfg", "server.1=192.0.2.1:2888:3888\n");
      zookeeper
          .scenario()
          .host("a", args(1), two)
          .plan()
          .isRefused("Membership of a server with data would change")
          .withDetail(
              """
              The ZooKeeper server on a has data and the members {server.1=192.0.2.1:2888:3888}; \
              declared: {server.1=192.0.2.1:2888:3888, server.2=192.0.2.2:2888:3888, \
              server.3=192.0.2.3:2888:3888}. Servers that disagree on their members can lose data. If the \
              change is intended, make it on one server at a time with:
                  allow_membership_change: true (in the cluster's playbooks: -e zookeeper_allow_membership_change=true)\
              """);
      zookeeper
          .scenario()
          .host("a", args(1), withText(1, "/var/lib/zookeeper/myid", "7\n"))
          .plan()
          .isRefused("Membership of a server with data would change");
    }

    @Test
    void isBlockedWithoutItsUnit() {
      ServerState none =
          new ServerState(
              new ServiceState(false, "inactive", false, false, Optional.empty(), Map.of()),
              Mode.NOT_SERVING,
              false);
      zookeeper
          .scenario()
          .host("a", args(1), none)
          .plan()
          .isBlocked("Unit not found")
          .fixableByEarlierTask();
    }
  }

  @Test
  void rejectsInvalidEnsembles() {
    zookeeper.rejects(
        "{id: 1, servers: ['1=a', '2=b']}",
        "Invalid arguments: The module zookeeper must have an odd number of \"servers\": 2 tolerate"
            + " no more failures than 1.");
    zookeeper.rejects(
        "{id: 4, servers: ['1=a']}",
        "Invalid arguments: The module zookeeper must have its \"id\" 4 among \"servers\", and each"
            + " id only once, but they are [1=a].");
    zookeeper.rejects(
        "{id: 1, servers: ['1=a', '300=b', '3=c']}",
        "Invalid argument: The argument \"servers\" must be servers as ID=ADDRESS with ids from 1"
            + " to 255, such as \"1=192.0.2.1\", but one was \"300=b\".");
  }

  @ParameterizedTest
  @CsvSource({
    "'Zookeeper version: 3.8.0\nMode: leader\nNode count: 5\n', LEADER",
    "'Zookeeper version: 3.8.0\nMode: standalone\n', STANDALONE",
    "'This ZooKeeper instance is not currently serving requests\n', NOT_SERVING",
    "'', NOT_SERVING",
  })
  void readsTheMode(String said, Mode mode) {
    assertThat(ZookeeperModule.readMode(Exec.Exited.of(0, said, ""))).isEqualTo(Reading.of(mode));
  }

  private String planForDamage(ServerState second) {
    ServerState damaged =
        new ServerState(
            good(3, Mode.FOLLOWER).daemon(),
            Mode.NOT_SERVING,
            true,
            new UnitJournal.LastLines(true, "no epoch"));
    return zookeeper
        .scenario()
        .host("a", args(1), good(1, Mode.LEADER))
        .host("b", args(2), second)
        .host("c", args(3), damaged)
        .plan()
        .rounds()
        .toString();
  }

  @Test
  void setsDamagedDataAsideOnlyWhileAMajorityServes() {
    assertThat(planForDamage(good(2, Mode.FOLLOWER))).contains("moved aside");
    assertThat(planForDamage(good(2, Mode.NOT_SERVING))).doesNotContain("moved aside");
  }

  private boolean isReversible(String args, ServerState found) {
    HostName host = new HostName("a");
    return new ZookeeperModule()
        .daemon(host, Map.of(host, zookeeper.read(args)), Map.of(host, found))
        .reversible();
  }

  @Test
  void returnsAStoppedServerToFormerFilesOnlyWithTheSameMembers() {
    assertThat(isReversible(args(1), stopped(1))).isTrue();
    assertThat(isReversible(args(1, ", peer_port: 2889"), stopped(1))).isFalse();
    assertThat(isReversible(args(1, ", peer_port: 2889"), good(1, Mode.FOLLOWER))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"NOT_SERVING", "STANDALONE"})
  void countsNoServerOutsideTheEnsembleForARestart(Mode mode) {
    zookeeper
        .scenario()
        .host("a", args(1), older(1, Mode.LEADER, "/etc/a"))
        .host("b", args(2), good(2, Mode.FOLLOWER))
        .host("c", args(3), good(3, mode))
        .plan()
        .isRefused("Restart would end the service");
  }

  @ParameterizedTest
  @CsvSource({"OBSERVER", "STANDALONE"})
  void countsOnlyVotersAsHoldersOfTheData(Mode mode) {
    assertThat(planForDamage(good(2, mode))).doesNotContain("moved aside");
  }

  @Test
  void stopsAServerBeforeItMovesItsData() {
    assertThat(planForDamage(good(2, Mode.FOLLOWER)))
        .containsSubsequence("systemctl stop", "move aside");
  }

  @Test
  void restartsAHangingServerBeforeAnyOther() {
    var rounds =
        zookeeper
            .scenario()
            .host("a", args(1), older(1, Mode.FOLLOWER, "/etc/a"))
            .host("b", args(2), good(2, Mode.LEADER))
            .host("c", args(3), good(3, Mode.HANGING))
            .plan()
            .rounds();

    assertThat(((ClusterPlan.Needed<ServerState>) rounds.getFirst()).changes())
        .extracting(change -> change.host().value())
        .containsOnly("c");
  }

  @Test
  void takesNoFailedQueryForAStoppedServer() {
    assertThat(ZookeeperModule.readMode(Exec.Exited.of(127, "", "bash: not found")))
        .isInstanceOf(Reading.Unreadable.class);
    assertThat(ZookeeperModule.readMode(Exec.Exited.of(124, "", "")))
        .isEqualTo(Reading.of(Mode.HANGING));
    assertThat(ZookeeperModule.readMode(Exec.Exited.of(1, "", "Connection refused")))
        .isEqualTo(Reading.of(Mode.NOT_SERVING));
  }

  @Test
  void blamesNoNewFileForDamagedData() {
    assertThat(
            isReversible(
                args(1),
                new ServerState(
                    stopped(1).daemon(),
                    Mode.NOT_SERVING,
                    true,
                    new UnitJournal.LastLines(true, ""))))
        .isFalse();
  }

  /** Plans for the first servers of an ensemble. Only the first one has a problem. */
  private String firstRound(int size, int others, boolean isDamaged) {
    List<String> servers =
        IntStream.rangeClosed(1, size).mapToObj(id -> id + "=192.0.2." + id).toList();
    var scenario = zookeeper.scenario();
    for (int id = 1; id <= others + 1; id++) {
      String args = "id: %d, servers: %s, allow_even: true".formatted(id, servers);
      ServiceState daemon = daemon("active", zookeeper.read("{" + args + "}").files());
      scenario.host(
          "node" + id,
          "{" + args + (id == 1 && !isDamaged ? ", settings: {maxClientCnxns: 9}}" : "}"),
          id == 1 && isDamaged
              ? new ServerState(
                  daemon, Mode.NOT_SERVING, true, new UnitJournal.LastLines(true, "no epoch"))
              : new ServerState(daemon, id == 2 ? Mode.LEADER : Mode.FOLLOWER, true));
    }
    return scenario.plan().rounds().getFirst().toString();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "3, 2", "4, 3", "5, 3", "6, 4", "7, 4"})
  void restartsAServerOnlyBesideEnoughOthers(int size, int needed) {
    assertThat(firstRound(size, needed, false)).contains("systemctl restart");
    assertThat(firstRound(size, needed - 1, false)).contains("Restart would end the service");
  }

  @ParameterizedTest
  @CsvSource({"2, 1, false", "4, 2, false", "4, 3, true", "5, 2, false", "5, 3, true"})
  void takesHalfOfTheServersForTooFewCopiesOfTheData(int size, int others, boolean moves) {
    assertThat(firstRound(size, others, true).contains("moved aside")).isEqualTo(moves);
  }
}
