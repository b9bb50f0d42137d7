package dev.plumb.builtin.cluster.mesos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.cluster.mesos.MesosMasterModule.MasterState;
import dev.plumb.change.ClusterPlan;
import dev.plumb.host.files.TextFile;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.ClusterHarness;
import dev.plumb.module.Edits;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MesosMasterModuleTest {

  private static final String WAIT =
      "wait until Mesos is healthy and its metric is 1: 192.0.2.%d:5050"
          + " \"registrar/log/recovered\":1[^0-9]";

  private final ClusterHarness<MesosMasterSpec, MasterState> masters =
      ClusterHarness.of(new MesosMasterModule());

  private static String args(int ip, int count, String more) {
    String all = "192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4, 192.0.2.5";
    return "{zk: 'zk://192.0.2.1:2181/mesos', ip: 192.0.2.%d, masters: [%s]%s}"
        .formatted(ip, all.substring(0, count * 11 - 2), more);
  }

  private static String args(int ip) {
    return args(ip, 3, "");
  }

  /** A master that runs with what these arguments ask for. */
  private MasterState runs(String args, boolean elected, int ensemble) {
    MesosMasterSpec spec = masters.read(args);
    return new MasterState(
        daemon("active", spec),
        Optional.of(spec.desiredFlags().values()),
        Map.of(
            "master/elected",
            elected ? BigDecimal.ONE : BigDecimal.ZERO,
            "registrar/log/recovered",
            BigDecimal.ONE,
            "registrar/log/ensemble_size",
            BigDecimal.valueOf(ensemble)),
        true,
        false);
  }

  private MasterState stopped(String args) {
    return new MasterState(
        daemon("inactive", masters.read(args)), Optional.empty(), Map.of(), true, false);
  }

  private static MasterState fresh() {
    return new MasterState(
        new ServiceState(true, "inactive", false, false, Optional.empty(), Map.of()),
        Optional.empty(),
        Map.of(),
        false,
        false);
  }

  private static ServiceState daemon(String active, MesosMasterSpec spec) {
    return new ServiceState(
        true,
        active,
        true,
        false,
        Optional.empty(),
        Map.of(spec.settingsFile(), new TextFile.Present(Bytes.utf8(spec.desiredFlags().text()))));
  }

  @Test
  void seesEachEdit() {
    assertThat(Edits.notSeen(masters.module(), fresh())).isEmpty();
  }

  @Nested
  class Planning {

    @Test
    void startsAStoppedMaster() {
      masters
          .scenario()
          .host("a", args(1), stopped(args(1)))
          .host("b", args(2), runs(args(2), true, 2))
          .host("c", args(3), runs(args(3), false, 2))
          .plan()
          .leadsTo(
              """
              a: running: no -> yes
                run systemctl start -- mesos-master.service
              a: serving: no -> yes
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(1)));
    }

    @Test
    void restartsForAChangedFlagTheLeaderLast() {
      String other = ", flags: {agent_ping_timeout: 20secs}";
      masters
          .scenario()
          .host("a", args(1, 3, other), runs(args(1), true, 3))
          .host("b", args(2, 3, other), runs(args(2), false, 3))
          .host("c", args(3, 3, other), runs(args(3, 3, other), false, 3))
          .plan()
          .leadsTo(
              """
              b: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_AGENT_PING_TIMEOUT=20secs
                  |MESOS_HOSTNAME=192.0.2.2
                  |MESOS_IP=192.0.2.2
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=2
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              b: agent_ping_timeout: not set -> 20secs
                run systemctl restart -- mesos-master.service
                %s
              then
              a: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_AGENT_PING_TIMEOUT=20secs
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=2
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              a: agent_ping_timeout: not set -> 20secs
                run systemctl restart -- mesos-master.service
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(2), WAIT.formatted(1)));
    }

    @Test
    void doesNotRestartWhenOnlyTheFileDrifted() {
      MasterState edited = runs(args(1), false, 3);
      MesosMasterSpec spec = masters.read(args(1));
      Map<RemotePath, TextFile> files = new HashMap<>();
      files.put(spec.settingsFile(), new TextFile.Present(Bytes.utf8("MESOS_QUORUM=1\n")));
      masters
          .scenario()
          .host(
              "a",
              args(1),
              new MasterState(
                  new ServiceState(true, "active", true, false, Optional.empty(), files),
                  edited.flags(),
                  edited.metrics(),
                  true,
                  false))
          .plan()
          .leadsTo(
              """
              a: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=2
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              then
              in sync
              """);
    }

    @Test
    void acceptsFlagsInTheFormThatMesosPrints() {
      String flags =
          ", flags: {agent_ping_timeout: 60secs, agent_reregister_timeout: 24hrs,"
              + " zk_session_timeout: 90061secs, acls: '{\"permissive\": false}'}";
      MasterState found = runs(args(1, 3, flags), false, 3);
      Map<String, String> printed = new HashMap<>(found.flags().orElseThrow());
      printed.put("agent_ping_timeout", "1mins");
      printed.put("agent_reregister_timeout", "1days");
      printed.put("zk_session_timeout", "1.04237268518519days");
      printed.put("acls", "{\"permissive\":false,\"register_frameworks\":[]}");
      masters.scenario().host("a", args(1, 3, flags), withFlags(found, printed)).plan().isInSync();

      String one = args(1, 1, ", flags: {agent_ping_timeout: 60secs}");
      String other = args(1, 1, ", flags: {agent_ping_timeout: 1.5mins}");
      masters
          .scenario()
          .host(
              "a", one, withFlags(runs(one, true, 1), masters.read(other).desiredFlags().values()))
          .plan()
          .needs(
              """
              a: agent_ping_timeout: 1.5mins -> 60secs
                run systemctl restart -- mesos-master.service
                %s
              """
                  .formatted(WAIT.formatted(1)));
    }

    @Test
    void restartsAMasterThatHangs() {
      MasterState found = runs(args(1), false, 3);
      masters
          .scenario()
          .host(
              "a", args(1), new MasterState(found.daemon(), Optional.empty(), Map.of(), true, true))
          .plan()
          .leadsTo(
              """
              a: answering: no -> yes
                run systemctl stop -- mesos-master.service
                run systemctl start -- mesos-master.service
              a: serving: no -> yes
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(1)));
    }

    @Test
    void refusesTheFirstStartOfAnEvenNumber() {
      String even = ", allow_even: true";
      masters
          .scenario()
          .host("a", args(1, 2, even), fresh())
          .host("b", args(2, 2, even), fresh())
          .plan()
          .isRefused("An even number of masters cannot create the log")
          .withDetail(
              "With quorum 2, Mesos creates its replicated log only while 3 masters run, but 2 are declared."
                  + " Declare 1 or 3 masters. Once three have a log, you can change to two or four.");
      masters
          .scenario()
          .host("a", args(1, 4, even), fresh())
          .host("b", args(2, 4, even), fresh())
          .host("c", args(3, 4, even), fresh())
          .host("d", args(4, 4, even), fresh())
          .plan()
          .isRefused("An even number of masters cannot create the log");
    }

    @Test
    void keepsTheLogOfASingleMasterThatWouldBecomeOneOfTwo() {
      String even = ", allow_even: true, allow_registry_loss: true";
      masters
          .scenario()
          .host("a", args(1, 2, even), runs(args(1, 1, ""), true, 1))
          .host("b", args(2, 2, even), fresh())
          .plan()
          .isRefused("An even number of masters cannot create the log");
    }

    @Test
    void refusesToReplaceOneOfTwo() {
      String even = ", allow_even: true";
      masters
          .scenario()
          .host("a", args(1, 2, even), runs(args(1, 2, even), true, 1))
          .host("b", args(2, 2, even), fresh())
          .plan()
          .isRefused("One of two masters has no log");
    }

    @Test
    void refusesTheFirstStartWithoutAllMasters() {
      masters
          .scenario()
          .host("a", args(1), fresh())
          .host("b", args(2), fresh())
          .unreachable("c", args(3))
          .plan()
          .isRefused("Masters are missing for the first start")
          .withDetail(
              "Mesos creates its replicated log only while all 3 masters run, and this run reaches"
                  + " only [a, b]. Later, 2 of them are enough. Repair the other hosts, or run"
                  + " without --limit.");
    }

    private MasterState withFlags(MasterState found, Map<String, String> flags) {
      return new MasterState(found.daemon(), Optional.of(flags), found.metrics(), true, false);
    }

    /** A master that runs with these arguments, and answers nobody at its declared address. */
    private MasterState silent(String args) {
      return new MasterState(
          daemon("active", masters.read(args)), Optional.empty(), Map.of(), true, false);
    }

    @Test
    void repairsAMasterAtItsFormerAddressBeforeItRestartsTheOthers() {
      String other = ", cluster: x";
      masters
          .scenario()
          .host("a", args(1, 3, other), runs(args(1), false, 2))
          .host("b", args(2, 3, other), silent(args(3)))
          .host("c", args(3, 3, other), runs(args(3, 3, other), true, 2))
          .plan()
          .leadsTo(
              """
              b: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_CLUSTER=x
                  |MESOS_HOSTNAME=192.0.2.2
                  |MESOS_IP=192.0.2.2
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=2
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              b: cluster: not set -> x
                run systemctl stop -- mesos-master.service
                run systemctl start -- mesos-master.service
              b: serving: no -> yes
                wait until Mesos is healthy and its metric is 1: 192.0.2.2:5050 "registrar/log/recovered":1[^0-9]
              then
              a: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_CLUSTER=x
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=2
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              a: cluster: not set -> x
                run systemctl restart -- mesos-master.service
                wait until Mesos is healthy and its metric is 1: 192.0.2.1:5050 "registrar/log/recovered":1[^0-9]
              then
              in sync
              """);
    }

    @Test
    void restartsAMasterAtItsFormerAddressWhileTheOthersAreInSync() {
      masters
          .scenario()
          .host("a", args(1), runs(args(1), false, 2))
          .host("b", args(2), silent(args(3)))
          .host("c", args(3), runs(args(3), true, 2))
          .plan()
          .describes("hostname: 192.0.2.3 -> 192.0.2.2");
    }

    @Test
    void doesNotStopAllMastersAtOnceForAnAddressAtWhichNoneAnswers() {
      String port = ", port: 5060";
      var first =
          masters
              .scenario()
              .host("a", args(1, 3, port), silent(args(1)))
              .host("b", args(2, 3, port), silent(args(2)))
              .host("c", args(3, 3, port), silent(args(3)))
              .plan()
              .rounds()
              .getFirst();

      assertThat(((ClusterPlan.Needed<MasterState>) first).changes())
          .extracting(each -> each.change().property())
          .containsOnly("/etc/mesos/master.env");
    }

    private MasterState runsSince(int seconds, String args, int ensemble) {
      MasterState found = runs(args, false, ensemble);
      Map<String, BigDecimal> metrics = new HashMap<>(found.metrics());
      metrics.put("master/uptime_secs", BigDecimal.valueOf(seconds));
      return new MasterState(found.daemon(), found.flags(), metrics, true, false);
    }

    @Test
    void waitsWhileTheFormerAddressOfAMasterCanStillBeRegistered() {
      masters
          .scenario()
          .host("a", args(1), runsSince(500, args(1), 4))
          .host("b", args(2), runsSince(29, args(2), 4))
          .host("c", args(3), runsSince(500, args(3), 4))
          .plan()
          .waits(
              "b: wait until the master has run for 30 s: 192.0.2.2:5050"
                  + " \"master/uptime_secs\":([3-9]|[0-9]{2,})[0-9][^0-9]");
    }

    @Test
    void refusesAnotherMasterThatIsStillThereAfterThat() {
      masters
          .scenario()
          .host("a", args(1), runsSince(500, args(1), 4))
          .host("b", args(2), runsSince(30, args(2), 4))
          .plan()
          .isRefused("More masters run than are declared");
    }

    @Test
    void doesNotWaitForANewMasterWhenAllAreDeclared() {
      masters
          .scenario()
          .host("a", args(1), runsSince(1, args(1), 3))
          .host("b", args(2), runsSince(1, args(2), 3))
          .host("c", args(3), runsSince(1, args(3), 3))
          .plan()
          .isInSync();
    }

    @Test
    void refusesARestartWhileAMasterWithItsDeclaredFileDoesNotServe() {
      masters
          .scenario()
          .host("a", args(1, 3, ", cluster: x"), runs(args(1), false, 2))
          .host("b", args(2), silent(args(2)))
          .host("c", args(3), runs(args(3), true, 2))
          .plan()
          .isRefused("Restart would end the service");
    }

    @Test
    void refusesARestartWhileAnotherMasterIsDown() {
      masters
          .scenario()
          .host("a", args(1, 3, ", cluster: x"), runs(args(1), false, 2))
          .host("b", args(2), runs(args(2), true, 2))
          .unreachable("c", args(3))
          .plan()
          .isRefused("Restart would end the service")
          .withDetail(
              "The Mesos master on a must be restarted (cluster: not set -> x), and only 1 of the"
                  + " others serve; 2 are required. Repair the others first, or run with all hosts:"
                  + " one that --limit omits is not counted.");
    }

    @Test
    void refusesToGrowFromOneToThreeUnlessAllowed() {
      masters
          .scenario()
          .host("a", args(1), runs(args(1, 1, ""), true, 1))
          .host("b", args(2), fresh())
          .host("c", args(3), fresh())
          .plan()
          .isRefused("Registry would be lost")
          .withDetail(
              """
              The Mesos master on a has its own log (quorum 1), and must become one of 3 with quorum 2. Its \
              log cannot be migrated: it would be removed, and with it the registry of agents. Agents \
              register again, and tasks keep running. If this is intended, set once:
                  allow_registry_loss: true (in the cluster's playbooks: -e mesos_allow_registry_loss=true)\
              """);
    }

    @Test
    void growsFromOneToThreeWithoutTheOldLogWhenAllowed() {
      String leave = ", allow_registry_loss: true";
      masters
          .scenario()
          .host("a", args(1, 3, leave), runs(args(1, 1, ""), true, 1))
          .host("b", args(2, 3, leave), stopped(args(2)))
          .host("c", args(3, 3, leave), stopped(args(3)))
          .plan()
          .leadsTo(
              """
              a: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=2
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              a: quorum: 1 -> 2
                run systemctl stop -- mesos-master.service
                run rm -rf /var/lib/mesos/master/replicated_log
                run systemctl start -- mesos-master.service
              b: running: no -> yes
                run systemctl start -- mesos-master.service
              c: running: no -> yes
                run systemctl start -- mesos-master.service
              a: serving: no -> yes
                %s
              b: serving: no -> yes
                %s
              c: serving: no -> yes
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(1), WAIT.formatted(2), WAIT.formatted(3)));
    }

    @Test
    void raisesTheQuorumBeforeMoreMastersStart() {
      masters
          .scenario()
          .host("a", args(1, 5, ""), runs(args(1), true, 3))
          .host("b", args(2, 5, ""), runs(args(2), false, 3))
          .host("c", args(3, 5, ""), runs(args(3), false, 3))
          .host("d", args(4, 5, ""), stopped(args(4, 5, "")))
          .host("e", args(5, 5, ""), stopped(args(5, 5, "")))
          .plan()
          .leadsTo(
              """
              b: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_HOSTNAME=192.0.2.2
                  |MESOS_IP=192.0.2.2
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=3
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              b: quorum: 2 -> 3
                run systemctl restart -- mesos-master.service
                %s
              then
              c: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_HOSTNAME=192.0.2.3
                  |MESOS_IP=192.0.2.3
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=3
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              c: quorum: 2 -> 3
                run systemctl restart -- mesos-master.service
                %s
              then
              a: /etc/mesos/master.env: differs -> as declared
                write /etc/mesos/master.env
                  |# Written by plumb.
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_PORT=5050
                  |MESOS_QUORUM=3
                  |MESOS_WORK_DIR=/var/lib/mesos/master
                  |MESOS_ZK=zk://192.0.2.1:2181/mesos
              a: quorum: 2 -> 3
                run systemctl restart -- mesos-master.service
                %s
              then
              d: running: no -> yes
                run systemctl start -- mesos-master.service
              e: running: no -> yes
                run systemctl start -- mesos-master.service
              d: serving: no -> yes
                %s
              e: serving: no -> yes
                %s
              then
              in sync
              """
                  .formatted(
                      WAIT.formatted(2),
                      WAIT.formatted(3),
                      WAIT.formatted(1),
                      WAIT.formatted(4),
                      WAIT.formatted(5)));
    }

    @Test
    void refusesFewerMastersThanRun() {
      masters
          .scenario()
          .host("a", args(1), runs(args(1, 5, ""), true, 5))
          .plan()
          .isRefused("More masters run than are declared")
          .withDetail(
              "The Mesos master on a sees 5 masters, but 3 are declared. With quorum 2, two groups"
                  + " of masters could make conflicting decisions and corrupt the log. Stop the"
                  + " other masters permanently, or declare them.");
    }
  }

  @Test
  void rejectsAnInvalidQuorum() {
    masters.rejects(
        args(1, 3, ", quorum: 1"),
        "Invalid arguments: The module mesos_master must have \"quorum\" 2 with 3 masters: a"
            + " smaller one could corrupt the log, a larger one tolerates fewer failures.");
    masters.rejects(
        args(1, 2, ""),
        "Invalid arguments: The module mesos_master must have 1, 3 or 5 \"masters\", but has 2.");
  }

  @Test
  void writesAndParsesFlags() {
    MesosFlags flags = new MesosFlags(Map.of("quorum", "2", "resources", "cpus:4;mem:$1 \"x\""));
    assertThat(flags.text())
        .isEqualTo(
            """
            # Written by plumb.
            MESOS_QUORUM=2
            MESOS_RESOURCES="cpus:4;mem:\\$1 \\"x\\""
            """);
    assertThat(MesosFlags.parse(flags.text())).isEqualTo(flags.values());
  }

  @Test
  void takesARefusedLoginForNoAnswerOnlyWithALoginFile() {
    Exec.Exited refused =
        Exec.Exited.of(22, "", "curl: (22) The requested URL returned error: 401\n");
    Exec.Exited starting =
        Exec.Exited.of(22, "", "curl: (22) The requested URL returned error: 503\n");
    MesosApi with = new MesosApi("h:5050", Optional.of(RemotePath.of("/run/login")));
    assertThat(with.readHanging(refused)).isEqualTo(Reading.of(true));
    assertThat(with.readHanging(starting)).isEqualTo(Reading.of(false));
    assertThat(new MesosApi("h:5050", Optional.empty()).readHanging(refused))
        .isEqualTo(
            Reading.unreadable("Mesos at h:5050 requires a login. Set the argument login_file."));
  }

  @Test
  void readsEscapedSlashes() {
    assertThat(MesosApi.read(Exec.Exited.of(0, "{\"registrar\\/log\\/recovered\":1.0}", "")))
        .isEqualTo(
            Reading.of(
                Optional.of(
                    new JsonView(Value.map(Map.of("registrar/log/recovered", Value.number(1)))))));
    assertThat(MesosApi.read(Exec.Exited.of(7, "", "curl: (7) Failed to connect")))
        .isEqualTo(Reading.of(Optional.empty()));
    assertThat(MesosApi.read(Exec.Exited.of(2, "", "curl: Permission denied")))
        .isEqualTo(Reading.unreadable("curl ended with status 2: curl: Permission denied"));
  }

  @ParameterizedTest
  @CsvSource({"3, true", "5, false"})
  void returnsToFormerFilesOnlyWithTheSameQuorum(int declared, boolean reversible) {
    HostName host = new HostName("a");

    assertThat(
            new MesosMasterModule()
                .daemon(
                    host,
                    Map.of(host, masters.read(args(1, declared, ""))),
                    Map.of(host, stopped(args(1))))
                .reversible())
        .isEqualTo(reversible);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
  void takesMoreThanHalfForAQuorum(int count, int quorum) {
    assertThat(masters.read(args(1, count, ", allow_even: true, quorum: " + quorum)).majority())
        .isEqualTo(quorum);
  }
}
