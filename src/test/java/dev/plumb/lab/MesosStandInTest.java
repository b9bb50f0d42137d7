package dev.plumb.lab;

import static dev.plumb.lab.MesosPrograms.AGENT;
import static dev.plumb.lab.MesosPrograms.MASTER;
import static dev.plumb.lab.MesosPrograms.SCHEDULER;
import static dev.plumb.lab.MesosPrograms.awaitStatus;
import static dev.plumb.lab.MesosPrograms.freePort;
import static dev.plumb.lab.MesosPrograms.get;
import static dev.plumb.lab.MesosPrograms.post;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stand-ins for Mesos against what is known of the real ones; docker is a script here. */
@Tag("process")
@Tag("long")
class MesosStandInTest {

  @TempDir private Path folder;
  private MesosPrograms mesos;

  @BeforeEach
  void setUp() throws Exception {
    mesos = new MesosPrograms(folder);
  }

  @AfterEach
  void endPrograms() {
    mesos.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lab/stand-ins/mesos-master", "lab/stand-ins/mesos-agent"})
  void identifiesItselfAndStaysSmall(String program) throws Exception {
    assertThat(mesos.run(program, "--version"))
        .isEqualTo("0: mesos 1.9.0 (stand-in for the lab: not Apache Mesos)\n");
    assertThat(Files.readAllLines(Path.of(program))).hasSizeLessThan(500);
  }

  @Test
  void answersAsTheRecordedClusterd() throws Exception {
    assertThat(mesos.run("src/test/resources/mesos/replay.py"))
        .isEqualTo("0: 46 answers, 0 differences\n");
  }

  @Test
  void readsFlagsAsMesosDoes() throws Exception {
    assertThat(mesos.run(MASTER, "--work_dir=/x", "--work_dir=/y"))
        .startsWith("1: Flag 'work_dir' is already loaded via name 'work_dir'");
    assertThat(mesos.run(MASTER, "--work_dir=/x", "--zk=zk://h:1/mesos"))
        .startsWith(
            "1: Need to specify --quorum for replicated log based registry when using ZooKeeper");
    assertThat(mesos.run(MASTER, "--colour=red"))
        .startsWith("1: Failed to load unknown flag 'colour'");
    assertThat(mesos.run(AGENT, "--work_dir=/x"))
        .startsWith("1: Flag 'master' is required, but it was not provided");
  }

  @Test
  void answersAsAMasterThatLeads() throws Exception {
    int port = mesos.startMaster();
    assertThat(get(port, "/health").statusCode()).isEqualTo(200);
    assertThat(get(port, "/redirect").statusCode()).isEqualTo(307);
    assertThat(get(port, "/master/redirect").headers().firstValue("Location"))
        .contains("//127.0.0.1:" + port);
    assertThat(get(port, "/metrics/snapshot").body())
        .contains(
            "\"master/elected\":1.0",
            "\"registrar/log/recovered\":1.0",
            "\"registrar/log/ensemble_size\":1.0");
    // The command line wins over the environment.
    assertThat(get(port, "/flags").body())
        .contains("\"port\":\"" + port + "\"", "\"cluster\":\"of the environment\"");
    assertThat(get(port, "/state").body()).contains("\"activated_slaves\":0");
    assertThat(post(port, "{\"type\":\"REVIVE\",\"framework_id\":{\"value\":\"x\"}}"))
        .isEqualTo(400);
    assertThat(post(port, "no json")).isEqualTo(400);
  }

  @Test
  void reportsNoLeaderWithoutZookeeper() throws Exception {
    int port = freePort();
    mesos.start(
        MASTER,
        "--ip=127.0.0.1",
        "--port=" + port,
        "--zk=zk://127.0.0.1:1/mesos",
        "--quorum=2",
        "--work_dir=" + folder);
    awaitStatus(port, "/health", 200);
    HttpResponse<String> redirect = get(port, "/redirect");
    assertThat(redirect.statusCode() + " " + redirect.body()).isEqualTo("503 No leader elected");
    assertThat(get(port, "/state").statusCode()).isEqualTo(503);
    assertThat(folder.resolve("replicated_log")).isDirectory();
  }

  @Test
  void runsWhatASchedulerDeclaresThroughDocker() throws Exception {
    int port = mesos.startMaster();
    int agentPort = freePort();
    mesos.startAgent(port, agentPort, "rack:1");
    Path config = folder.resolve("services.json");
    String services =
        """
        {"masters": ["127.0.0.1:%d"], "framework": {"name": "test", "user": "root"}, "relaunch_delay": 0,
         "state": "%s/state.json", "services": [%s]}
        """;
    String web =
        """
        {"name": "web", "image": "web:1", "network": "calico", "ip": "192.0.2.100", "env": {"A": "b c"},
         "attributes": {"rack": "1"}, "mem": 64}\
        """;
    String elsewhere = ", {\"name\": \"no\", \"image\": \"i\", \"hosts\": [\"elsewhere\"]}";
    Files.writeString(config, services.formatted(port, folder, web + elsewhere));
    mesos.start(SCHEDULER, "run", "--config=" + config);
    awaitStatus(agentPort, "/health", 200);

    assertThat(mesos.run(SCHEDULER, "wait", "--seconds=2", "--config=" + config))
        .isEqualTo("1: no: not running\n");
    Files.writeString(config, services.formatted(port, folder, web));
    assertThat(mesos.run(SCHEDULER, "wait", "--seconds=20", "--config=" + config))
        .isEqualTo("0: all services run\n");
    assertThat(mesos.dockerCalls())
        .matches(
            "run --sig-proxy=false --cpu-shares 102 --memory 67108864 --name mesos-\\S+ -e A=b c -e"
                + " MESOS_CONTAINER_NAME=\\S+ -e MESOS_TASK_ID=web\\.\\S+ --net calico"
                + " --ip=192\\.0\\.2\\.100 web:1\nwait mesos-\\S+\n");
    assertThat(get(agentPort, "/state").body()).contains("\"state\":\"TASK_RUNNING\"");

    Files.writeString(config, services.formatted(port, folder, ""));
    assertThat(mesos.run(SCHEDULER, "wait", "--seconds=20", "--config=" + config))
        .isEqualTo("0: all services run\n");
    assertThat(mesos.dockerCalls()).contains("\nstop --time 5 mesos-");
  }

  @Test
  void printsFlagsInTheUnitsOfMesos() throws Exception {
    int port =
        mesos.startMaster(
            "--zk_session_timeout=60secs",
            "--agent_ping_timeout=1500ms",
            "--agent_reregister_timeout=24hrs",
            "--max_agents=1024MB");
    assertThat(get(port, "/flags").body())
        .contains(
            "\"zk_session_timeout\":\"1mins\"",
            "\"agent_ping_timeout\":\"1500ms\"",
            "\"agent_reregister_timeout\":\"1days\"",
            "\"max_agents\":\"1GB\"");
  }

  @Test
  void doesNotComeBackAsAnotherAgent() throws Exception {
    int port = mesos.startMaster();
    Process agent = mesos.startAgent(port, freePort(), "rack:1");
    agent.destroyForcibly().waitFor();

    String said = mesos.run(mesos.agentWords(port, freePort(), "rack:2"));
    assertThat(said)
        .startsWith("1: ")
        .contains(
            "Failed to perform recovery: Incompatible agent info detected. ",
            "To restart this agent with a new agent id instead, do as follows:\nrm -f "
                + folder
                + "/meta/slaves/latest");
  }
}
