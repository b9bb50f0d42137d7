package dev.plumb.lab;

import static dev.plumb.lab.MesosPrograms.MASTER;
import static dev.plumb.lab.MesosPrograms.SCHEDULER;
import static dev.plumb.lab.MesosPrograms.await;
import static dev.plumb.lab.MesosPrograms.awaitBody;
import static dev.plumb.lab.MesosPrograms.awaitStatus;
import static dev.plumb.lab.MesosPrograms.freePort;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scheduler with masters that require credentials. */
@Tag("process")
@Tag("long")
class MesosAuthenticationTest {

  private static final String CREDENTIAL = "{\"principal\": \"plumb\", \"secret\": \"right\"}";

  @TempDir private Path folder;
  private MesosPrograms mesos;
  private int port;
  private int agentPort;
  private Path config;

  @BeforeEach
  void setUp() throws Exception {
    mesos = new MesosPrograms(folder);
    port = freePort();
    agentPort = freePort();
    Files.writeString(folder.resolve("accepted.json"), "{\"credentials\": [" + CREDENTIAL + "]}");
    config =
        Files.writeString(
            folder.resolve("services.json"),
            """
            {"masters": ["127.0.0.1:%d"], "framework": {"name": "test", "user": "root"}, "state": "%s/state.json",
             "services": [{"name": "web", "image": "web:1", "volumes": ["/a:/run/a:ro", "/b:/b"]}]}
            """
                .formatted(port, folder));
  }

  @AfterEach
  void endPrograms() {
    mesos.close();
  }

  private static String[] words(String[] first, String... more) {
    return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
  }

  private String[] openMaster() {
    return new String[] {MASTER, "--ip=127.0.0.1", "--port=" + port, "--registry=in_memory"};
  }

  private void startClosedMaster() throws Exception {
    mesos.start(
        words(
            openMaster(),
            "--credentials=" + folder.resolve("accepted.json"),
            "--authenticate_agents",
            "--authenticate_http_readwrite",
            "--authenticate_http_frameworks",
            "--http_framework_authenticators=basic"));
    awaitStatus(port, "/health", 200);
  }

  private String[] agentWith(String credential) throws IOException {
    return words(
        mesos.agentWords(port, agentPort, "rack:1"),
        "--credential=" + Files.writeString(folder.resolve("own.json"), credential));
  }

  /** Runs the service without authentication, then stops everything but its container. */
  private void runOpenAndStop() throws Exception {
    Process master = mesos.start(openMaster());
    Process agent = mesos.startAgent(port, agentPort, "rack:1");
    Process scheduler = mesos.start(SCHEDULER, "run", "--config=" + config);
    mesos.assertServicesRun(config);
    for (Process process : new Process[] {scheduler, agent, master}) {
      process.destroyForcibly().waitFor();
    }
    Files.writeString(folder.resolve("credential.json"), CREDENTIAL);
  }

  private void startScheduler() throws Exception {
    mesos.start(SCHEDULER, "run", "--config=" + config);
    assertThat(mesos.run(SCHEDULER, "subscribed", "--config=" + config))
        .isEqualTo("0: subscribed\n");
  }

  @Test
  void keepsTasksIfTheSchedulerLogsInBeforeTheAgents() throws Exception {
    runOpenAndStop();
    startClosedMaster();
    startScheduler();
    mesos.start(agentWith(CREDENTIAL));

    awaitBody(port, "/tasks", "TASK_RUNNING");
    mesos.assertServicesRun(config);
    assertThat(mesos.dockerCalls())
        .containsOnlyOnce("run --sig")
        .contains(" --volume=/a:/run/a:ro --volume=/b:/b web:1")
        .doesNotContain("stop ");
  }

  @Test
  void replacesTheFrameworkIfAnAgentHasReportedItsOldPrincipal() throws Exception {
    runOpenAndStop();
    startClosedMaster();
    mesos.start(agentWith(CREDENTIAL));
    awaitBody(port, "/tasks", "TASK_RUNNING");
    startScheduler();

    mesos.awaitDocker("stop --time 5 mesos-");
  }

  @Test
  void reportsAWrongSecretWithoutShowingIt() throws Exception {
    String wrong = CREDENTIAL.replace("right", "wrong");
    startClosedMaster();
    Files.writeString(folder.resolve("credential.json"), wrong);
    mesos.start(SCHEDULER, "run", "--config=" + config);
    await("the state file", () -> Files.exists(folder.resolve("state.json")));

    assertThat(mesos.run(SCHEDULER, "status", "--config=" + config))
        .isEqualTo(
            """
            1: web: not running
            the framework is not subscribed: 127.0.0.1:%d requires other credentials (status 401): \
            set the same mesos_authentication and mesos_secret for all hosts
            """
                .formatted(port));
    assertThat(mesos.run(agentWith(wrong))).startsWith("1: ").contains("refused authentication");
  }
}
