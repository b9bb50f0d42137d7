package dev.plumb.builtin.cluster.mesos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.cluster.mesos.MesosAgentModule.AgentState;
import dev.plumb.host.files.TextFile;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.module.ClusterHarness;
import dev.plumb.module.Edits;
import dev.plumb.value.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MesosAgentModuleTest {

  private static final String WAIT =
      "wait until Mesos is healthy and its metric is 1: 192.0.2.%d:5051"
          + " \"slave/registered\":1[^0-9]";

  private final ClusterHarness<MesosAgentSpec, AgentState> agents =
      ClusterHarness.of(new MesosAgentModule());

  private static String args(int ip, String more) {
    return "{master: 'zk://192.0.2.9:2181/mesos', ip: 192.0.2.%d%s}".formatted(ip, more);
  }

  /** Returns an agent that was started with these arguments. */
  private AgentState runs(String args) {
    return runs(args, "1.9.0");
  }

  private AgentState runs(String args, String version) {
    MesosAgentSpec spec = agents.read(args);
    return new AgentState(
        daemon("active", spec),
        Optional.of(spec.desiredFlags().values()),
        true,
        version,
        true,
        false,
        false);
  }

  private AgentState stopped(String args, boolean saidIncompatible) {
    return new AgentState(
        daemon("inactive", agents.read(args)),
        Optional.empty(),
        false,
        "",
        true,
        saidIncompatible,
        false);
  }

  private static ServiceState daemon(String active, MesosAgentSpec spec) {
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
    assertThat(
            Edits.notSeen(
                agents.module(),
                new AgentState(
                    new ServiceState(true, "inactive", false, false, Optional.empty(), Map.of()),
                    Optional.empty(),
                    false,
                    "",
                    false,
                    false,
                    false)))
        .isEmpty();
  }

  @Nested
  class Planning {

    @Test
    void restartsAnAgentThatListensAtItsFormerAddress() {
      String name = ", hostname: agent.example";
      ServiceState daemon = daemon("active", agents.read(args(3, name)));
      agents
          .scenario()
          .host(
              "a",
              args(1, name),
              new AgentState(daemon, Optional.empty(), false, "", true, false, false))
          .plan()
          .describes("ip: 192.0.2.3 -> 192.0.2.1");
    }

    @Test
    void startsAnAgentAndWaitsUntilItIsRegistered() {
      agents
          .scenario()
          .host("a", args(1, ""), stopped(args(1, ""), false))
          .host("b", args(2, ""), runs(args(2, "")))
          .plan()
          .leadsTo(
              """
              a: running: no -> yes
                run systemctl start -- mesos-agent.service
              a: serving: no -> yes
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(1)));
    }

    @Test
    void restartsOneAgentPerRound() {
      String more = ", flags: {executor_registration_timeout: 5mins}";
      agents
          .scenario()
          .host("a", args(1, more), runs(args(1, "")))
          .host("b", args(2, more), runs(args(2, "")))
          .plan()
          .describes(
              "/etc/mesos/agent.env: differs in MESOS_EXECUTOR_REGISTRATION_TIMEOUT -> written")
          .leadsTo(
              """
              a: /etc/mesos/agent.env: differs -> as declared
                write /etc/mesos/agent.env
                  |# Written by plumb.
                  |MESOS_CONTAINERIZERS=docker,mesos
                  |MESOS_EXECUTOR_REGISTRATION_TIMEOUT=5mins
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_MASTER=zk://192.0.2.9:2181/mesos
                  |MESOS_PORT=5051
                  |MESOS_WORK_DIR=/var/lib/mesos/agent
              a: executor_registration_timeout: not set -> 5mins
                run systemctl restart -- mesos-agent.service
                %s
              then
              b: /etc/mesos/agent.env: differs -> as declared
                write /etc/mesos/agent.env
                  |# Written by plumb.
                  |MESOS_CONTAINERIZERS=docker,mesos
                  |MESOS_EXECUTOR_REGISTRATION_TIMEOUT=5mins
                  |MESOS_HOSTNAME=192.0.2.2
                  |MESOS_IP=192.0.2.2
                  |MESOS_MASTER=zk://192.0.2.9:2181/mesos
                  |MESOS_PORT=5051
                  |MESOS_WORK_DIR=/var/lib/mesos/agent
              b: executor_registration_timeout: not set -> 5mins
                run systemctl restart -- mesos-agent.service
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(1), WAIT.formatted(2)));
    }

    @Test
    void refusesANewIdUnlessAllowed() {
      agents
          .scenario()
          .host("a", args(1, ", attributes: {rack: '2'}"), runs(args(1, ", attributes: {rack: 1}")))
          .plan()
          .isRefused("Agent would need a new id")
          .withDetail(
              """
              The Mesos agent on a would not start with its current id: attributes is rack:1, but rack:2 is \
              declared. With a new id, all its tasks are lost, and frameworks relaunch them, perhaps \
              elsewhere. Revert the change, or drain the agent and set once:
                  allow_agent_id_change: true (in the cluster's playbooks: -e mesos_allow_agent_id_change=true)
              Since Mesos 1.5, changes that only add something need no new id with:
                  flags: {reconfiguration_policy: additive}\
              """);
    }

    @Test
    void removesTheIdBetweenStopAndStartWhenAllowed() {
      agents
          .scenario()
          .host(
              "a",
              args(1, ", attributes: {rack: '2'}, allow_agent_id_change: true"),
              runs(args(1, ", attributes: {rack: '1'}")))
          .plan()
          .leadsTo(
              """
              a: /etc/mesos/agent.env: differs -> as declared
                write /etc/mesos/agent.env
                  |# Written by plumb.
                  |MESOS_ATTRIBUTES=rack:2
                  |MESOS_CONTAINERIZERS=docker,mesos
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_MASTER=zk://192.0.2.9:2181/mesos
                  |MESOS_PORT=5051
                  |MESOS_WORK_DIR=/var/lib/mesos/agent
              a: attributes: rack:1 -> rack:2
                run systemctl stop -- mesos-agent.service
                run rm -f /var/lib/mesos/agent/meta/slaves/latest
                run systemctl start -- mesos-agent.service
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(1)));
    }

    @Test
    void keepsTheIdForAdditionsWithTheAdditivePolicy() {
      String before = ", resources: 'cpus:2;mem:100', flags: {reconfiguration_policy: additive}";
      String after =
          ", resources: 'mem:200;cpus:2', attributes: {rack: '1'}, flags: {reconfiguration_policy:"
              + " additive}";
      agents
          .scenario()
          .host("a", args(1, after), runs(args(1, before)))
          .plan()
          .needs(
              """
              a: /etc/mesos/agent.env: differs -> as declared
                write /etc/mesos/agent.env
                  |# Written by plumb.
                  |MESOS_ATTRIBUTES=rack:1
                  |MESOS_CONTAINERIZERS=docker,mesos
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_MASTER=zk://192.0.2.9:2181/mesos
                  |MESOS_PORT=5051
                  |MESOS_RECONFIGURATION_POLICY=additive
                  |MESOS_RESOURCES="mem:200;cpus:2"
                  |MESOS_WORK_DIR=/var/lib/mesos/agent
              a: attributes: not set -> rack:1
                run systemctl restart -- mesos-agent.service
                %s
              """
                  .formatted(WAIT.formatted(1)));
      agents
          .scenario()
          .host("a", args(1, after), runs(args(1, before), "1.4.1"))
          .plan()
          .isRefused("Agent would need a new id");
      agents
          .scenario()
          .host("a", args(1, before), runs(args(1, after)))
          .plan()
          .isRefused("Agent would need a new id");
    }

    @Test
    void detectsAnAgentThatExitedAsIncompatible() {
      String args = args(1, ", attributes: {rack: '2'}");
      agents
          .scenario()
          .host("a", args, stopped(args, true))
          .plan()
          .isRefused("Agent would need a new id");
    }

    @Test
    void startsAnAgentWhoseFileWasChangedByHand() {
      agents
          .scenario()
          .host(
              "a",
              args(1, ", attributes: {rack: '1'}"),
              stopped(args(1, ", attributes: {rack: '9'}"), true))
          .plan()
          .needs(
              """
              a: /etc/mesos/agent.env: differs -> as declared
                write /etc/mesos/agent.env
                  |# Written by plumb.
                  |MESOS_ATTRIBUTES=rack:1
                  |MESOS_CONTAINERIZERS=docker,mesos
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_MASTER=zk://192.0.2.9:2181/mesos
                  |MESOS_PORT=5051
                  |MESOS_WORK_DIR=/var/lib/mesos/agent
              a: running: no -> yes
                run systemctl start -- mesos-agent.service
              a: serving: no -> yes
                wait until Mesos is healthy and its metric is 1: 192.0.2.1:5051 "slave/registered":1[^0-9]
              """);
    }

    @Test
    void restartsAnAgentThatExitsAgainAndAgainInTheRoundThatRepairsItsFile() {
      MesosAgentSpec edited = agents.read(args(1, ", attributes: {rack: '9'}"));
      AgentState found =
          new AgentState(daemon("active", edited), Optional.empty(), false, "", true, true, false);
      agents
          .scenario()
          .host("a", args(1, ", attributes: {rack: '1'}"), found)
          .plan()
          .needs(
              """
              a: /etc/mesos/agent.env: differs -> as declared
                write /etc/mesos/agent.env
                  |# Written by plumb.
                  |MESOS_ATTRIBUTES=rack:1
                  |MESOS_CONTAINERIZERS=docker,mesos
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_MASTER=zk://192.0.2.9:2181/mesos
                  |MESOS_PORT=5051
                  |MESOS_WORK_DIR=/var/lib/mesos/agent
              a: the agent: different -> as declared
                run systemctl stop -- mesos-agent.service
                run systemctl start -- mesos-agent.service
              a: serving: no -> yes
                wait until Mesos is healthy and its metric is 1: 192.0.2.1:5051 "slave/registered":1[^0-9]
              """);
    }

    @Test
    void removesTheIdOfAnAgentThatExitsAgainAndAgain() {
      String args = args(1, ", attributes: {rack: '2'}, allow_agent_id_change: true");
      AgentState found =
          new AgentState(
              daemon("active", agents.read(args)), Optional.empty(), false, "", true, true, false);
      agents
          .scenario()
          .host("a", args, found)
          .plan()
          .leadsTo(
              """
              a: the agent: different -> as declared
                run systemctl stop -- mesos-agent.service
                run rm -f /var/lib/mesos/agent/meta/slaves/latest
                run systemctl start -- mesos-agent.service
              a: serving: no -> yes
                %s
              then
              in sync
              """
                  .formatted(WAIT.formatted(1)));
    }

    @Test
    void comparesAttributesByValue() {
      AgentState found = runs(args(1, ", attributes: {rack: '2.0', zone: a}"));
      agents
          .scenario()
          .host("a", args(1, ", attributes: {rack: '2', zone: a}"), found)
          .plan()
          .needs(
              """
              a: /etc/mesos/agent.env: differs -> as declared
                write /etc/mesos/agent.env
                  |# Written by plumb.
                  |MESOS_ATTRIBUTES="rack:2;zone:a"
                  |MESOS_CONTAINERIZERS=docker,mesos
                  |MESOS_HOSTNAME=192.0.2.1
                  |MESOS_IP=192.0.2.1
                  |MESOS_MASTER=zk://192.0.2.9:2181/mesos
                  |MESOS_PORT=5051
                  |MESOS_WORK_DIR=/var/lib/mesos/agent
              """);
    }

    @Test
    void ignoresTheOrderOfAttributes() {
      AgentState found = runs(args(1, ", attributes: {b: '2', a: '1'}"));
      agents.scenario().host("a", args(1, ", attributes: {a: 1, b: 2}"), found).plan().isInSync();
    }
  }

  /** Mesos prints both agents in between, and how to erase all containers after it. */
  @ParameterizedTest
  @CsvSource({
    "Incompatible agent info detected. , 0",
    "Configuration change not permitted under `additive` policy: Port changed from 1 to 2, 0",
    "Registered with master master@192.0.2.1:5050; given agent ID x-S1, 1"
  })
  void findsTheReasonOfTheLastStart(String last, int status, @TempDir Path folder)
      throws Exception {
    Path journal = folder.resolve("journalctl");
    String said =
        "Failed to perform recovery: Incompatible agent info detected.\n"
            + "Re-registered with master master@192.0.2.1:5050\n"
            + last
            + "\n  scalar {".repeat(100);
    Files.writeString(journal, "#!/bin/sh\ncat <<'END'\n" + said + "\nEND\n");
    Files.setPosixFilePermissions(journal, PosixFilePermissions.fromString("rwxr-xr-x"));
    ProcessBuilder probe =
        new ProcessBuilder("sh", "-c", MesosAgentModule.INCOMPATIBLE, "sh", "mesos-agent");
    probe.environment().merge("PATH", folder + ":", (path, first) -> first + path);

    assertThat(probe.start().waitFor()).isEqualTo(status);
  }

  @Test
  void rejectsInvalidAttributes() {
    agents.rejects(
        args(1, ", attributes: {rack: 'a b'}"),
        "Invalid arguments: The module mesos_agent must have \"attributes\" of letters, digits and"
            + " _ / . -, or ranges such as [1-9], but one was \"rack:a b\".");
  }
}
