package dev.plumb.lab;

import static dev.plumb.lab.MesosPrograms.SCHEDULER;
import static dev.plumb.lab.MesosPrograms.awaitBody;
import static dev.plumb.lab.MesosPrograms.freePort;
import static dev.plumb.lab.MesosPrograms.get;
import static dev.plumb.lab.MesosPrograms.post;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The framework that keeps services running, when agents and masters fail. */
@Tag("long")
class MesosFrameworkTest {

  private static final String[] SHORT_PATIENCE = {
    "--agent_ping_timeout=1secs", "--max_agent_ping_timeouts=5"
  };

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

  /** Declares one service with a fixed address. */
  private Path declare(int master, String user) throws IOException {
    return Files.writeString(
        folder.resolve("services.json"),
        """
        {"masters": ["127.0.0.1:%d"], "framework": {"name": "test", "user": "%s"}, "state": "%s/state.json",
         "services": [{"name": "web", "image": "web:1", "network": "calico", "ip": "192.0.2.100"}]}
        """
            .formatted(master, user, folder));
  }

  /** Starts a scheduler without a part of its FrameworkInfo. */
  private void startWithout(String part, Path config) throws IOException {
    String program = Files.readString(Path.of(SCHEDULER));
    assertThat(program).contains(part);
    mesos.start(
        mesos.program("scheduler.py", program.replace(part, "")), "run", "--config=" + config);
  }

  private static void signal(Process process, String name) throws Exception {
    new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).start().waitFor();
  }

  @Test
  void keepsAServiceWhoseAgentIsFrozen() throws Exception {
    int port = mesos.startMaster(SHORT_PATIENCE);
    Process agent = mesos.startAgent(port, freePort(), "rack:1");
    Path config = declare(port, "root");
    mesos.start(SCHEDULER, "run", "--config=" + config);
    mesos.assertServicesRun(config);

    signal(agent, "STOP");
    awaitBody(port, "/slaves", "\"slaves\":[]");
    assertThat(mesos.run(SCHEDULER, "wait", "--seconds=3", "--config=" + config))
        .isEqualTo(
            "1: web: the Mesos agent on here does not answer the master. The container may still"
                + " run and hold 192.0.2.100, so it is launched elsewhere only when the host itself"
                + " no longer answers\n");
    signal(agent, "CONT");

    mesos.assertServicesRun(config);
    assertThat(mesos.dockerCalls()).containsOnlyOnce("run --sig");
  }

  @Test
  void losesTasksOfAReturningAgentUnlessItIsPartitionAware() throws Exception {
    int port = mesos.startMaster(SHORT_PATIENCE);
    Process agent = mesos.startAgent(port, freePort(), "rack:1");
    Path config = declare(port, "root");
    startWithout("{\"type\": \"PARTITION_AWARE\"}", config);
    mesos.assertServicesRun(config);

    signal(agent, "STOP");
    awaitBody(port, "/slaves", "\"slaves\":[]");
    signal(agent, "CONT");

    mesos.awaitDocker("stop --time 5 mesos-");
  }

  @Test
  void keepsTasksWhenAnAgentRestarts() throws Exception {
    int port = mesos.startMaster();
    int agentPort = freePort();
    Process agent = mesos.startAgent(port, agentPort, "rack:1");
    Path config = declare(port, "root");
    mesos.start(SCHEDULER, "run", "--config=" + config);
    mesos.assertServicesRun(config);

    agent.destroy();
    agent.waitFor();
    mesos.startAgent(port, agentPort, "rack:1");

    awaitBody(agentPort, "/state", "TASK_RUNNING");
    mesos.assertServicesRun(config);
    assertThat(mesos.dockerCalls()).containsOnlyOnce("run --sig").doesNotContain("stop");
  }

  @Test
  void losesTasksWithTheAgentWithoutCheckpointing() throws Exception {
    int port = mesos.startMaster();
    Process agent = mesos.startAgent(port, freePort(), "rack:1");
    Path config = declare(port, "root");
    startWithout("\"checkpoint\": True, ", config);
    mesos.assertServicesRun(config);

    agent.destroy();

    mesos.awaitDocker("stop --time 5 mesos-");
  }

  @Test
  void registersAgainForAnotherUser() throws Exception {
    int port = mesos.startMaster();
    mesos.startAgent(port, freePort(), "rack:1");
    Path config = declare(port, "root");
    mesos.start(SCHEDULER, "run", "--config=" + config);
    mesos.assertServicesRun(config);
    String before = get(port, "/frameworks").body().replaceAll(".*?\"id\":\"([^\"]+).*", "$1");

    declare(port, "nobody");

    awaitBody(port, "/state", "\"completed_frameworks\":[{\"id\":\"" + before);
    mesos.awaitDocker("stop --time 5 mesos-");
    awaitBody(port, "/frameworks", "\"active\":true");
    assertThat(get(port, "/frameworks").body()).doesNotContain(before);
  }

  @Test
  void launchesAFixedAddressElsewhereOnlyWhenItsHostIsLost() throws Exception {
    assertThat(
            mesos.run(
                "python3", "src/test/resources/mesos/lost_host.py", SCHEDULER, folder.toString()))
        .isEqualTo("0: ");
  }

  @Test
  void triesTheOtherHostsBeforeOneWhereTheServiceFailed() throws Exception {
    String driver = "src/test/resources/mesos/failed_host.py";

    assertThat(mesos.run("python3", driver, SCHEDULER, folder.toString(), "a", "b", "c"))
        .endsWith("\na b c a b c\n");
    assertThat(mesos.run("python3", driver, SCHEDULER, folder.toString(), "a"))
        .endsWith("\na a a a a a\n");
  }

  @Test
  void reportsTheReasonFromTheSandbox() throws Exception {
    mesos.program("docker", "#!/bin/sh\necho 'no space for /?token=abc' >&2\nexit 125\n");
    int port = mesos.startMaster();
    mesos.startAgent(port, freePort(), "rack:1");
    Path config = declare(port, "root");

    mesos.start(SCHEDULER, "run", "--config=" + config);

    MesosPrograms.await("an end", () -> status(config).contains("last end"));
    assertThat(status(config))
        .endsWith(
            "TASK_FAILED on here: Container exited with status 125; stderr: no space for /?token=...\n");
  }

  @Test
  void takesOverATaskWhoseAgentIsUnreachable() throws Exception {
    int port = mesos.startMaster(SHORT_PATIENCE);
    Process agent = mesos.startAgent(port, freePort(), "rack:1");
    Path config = declare(port, "root");
    Process first = mesos.start(SCHEDULER, "run", "--config=" + config);
    mesos.assertServicesRun(config);
    signal(agent, "STOP");
    awaitBody(port, "/slaves", "\"slaves\":[]");
    first.destroyForcibly().waitFor();
    Files.delete(folder.resolve("state.json"));

    mesos.start(SCHEDULER, "run", "--config=" + config);

    MesosPrograms.await("the task", () -> status(config).contains("may still hold 192.0.2.100"));
    signal(agent, "CONT");
    mesos.assertServicesRun(config);
    assertThat(mesos.dockerCalls()).containsOnlyOnce("run --sig").doesNotContain("stop");
  }

  private String status(Path config) throws Exception {
    return mesos.run(SCHEDULER, "status", "--config=" + config);
  }

  /** Runs a service, loses and finds its agent, and removes the service and the framework. */
  @Test
  void exchangesMessagesThatMesosAccepts() throws Exception {
    int port = mesos.startMaster(SHORT_PATIENCE);
    Process agent = mesos.startAgent(port, freePort(), "rack:1;zone:a;racks:[1-3,7-9]");
    try (MesosRecorder recorder = new MesosRecorder(port)) {
      Path config = declare(recorder.port(), "root");
      mesos.start(SCHEDULER, "run", "--config=" + config);
      mesos.assertServicesRun(config);
      signal(agent, "STOP");
      awaitBody(port, "/slaves", "\"slaves\":[]");
      signal(agent, "CONT");
      mesos.assertServicesRun(config);
      Files.writeString(config, Files.readString(config).replaceAll("\\{\"name\": \"web.*}", "]}"));
      mesos.awaitDocker("stop --time 5 mesos-");
      mesos.assertServicesRun(config);
      declare(recorder.port(), "root");
      MesosPrograms.await(
          "REVIVE", () -> recorder.messages.stream().anyMatch(text -> text.contains("REVIVE")));
      String id = get(port, "/frameworks").body().replaceAll(".*?\"id\":\"([^\"]+).*", "$1");
      String known = "{\"user\":\"other\",\"name\":\"test\",\"id\":{\"value\":\"" + id + "\"}}";
      assertThat(
              post(
                  recorder.port(),
                  "{\"type\":\"SUBSCRIBE\",\"subscribe\":{\"framework_info\":" + known + "}}"))
          .isEqualTo(200);

      List<String> messages = List.copyOf(recorder.messages);
      assertThat(
              messages.stream()
                  .map(text -> text.replaceAll("^(\\w+).*?\"type\": ?\"([A-Z]+)\".*", "$1 $2")))
          .contains(
              "call SUBSCRIBE", "call RECONCILE", "call ACCEPT", "call DECLINE", "call REVIVE")
          .contains("call KILL", "call ACKNOWLEDGE")
          .contains("event SUBSCRIBED", "event HEARTBEAT", "event OFFERS", "event UPDATE")
          .contains("event ERROR");
      assertThat(parse(messages)).isEmpty();
      assertThat(parse(List.of("call {\"type\": \"REVIVE\", \"colour\": 1}")))
          .startsWith("unknown field colour");
    }
  }

  /** Returns what Mesos' own protobufs object to. Maven keeps them beside the other libraries. */
  private static String parse(List<String> messages) throws Exception {
    Path repository =
        Path.of(Assertions.class.getProtectionDomain().getCodeSource().getLocation().toURI())
            .resolve("../../../../..")
            .normalize();
    String classPath =
        String.join(
            File.pathSeparator,
            repository.resolve("org/apache/mesos/mesos/1.9.0/mesos-1.9.0.jar").toString(),
            repository
                .resolve("com/google/protobuf/protobuf-java/3.5.0/protobuf-java-3.5.0.jar")
                .toString(),
            System.getProperty("java.class.path"));
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--sun-misc-unsafe-memory-access=allow",
                "--class-path",
                classPath,
                "src/build/mesos/ParseMesosMessages.java")
            .redirectErrorStream(true)
            .start();
    try (OutputStream in = program.getOutputStream()) {
      in.write(String.join("\n", messages).getBytes(StandardCharsets.UTF_8));
    }
    return new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
