package dev.plumb.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("process")
@Tag("long")
class RelayedRunTest {

  private static final String RELAYED =
      "This run is relayed: workers only connect it to the hosts. ";

  @TempDir private Path folder;
  private TestFleet fleet;

  @BeforeEach
  void start() throws Exception {
    fleet = new TestFleet(folder);
  }

  @AfterEach
  void close() throws Exception {
    fleet.close();
  }

  @Test
  void runsBatchesAndSharesVariablesAcrossZones() throws IOException {
    fleet.startWorker();
    fleet.zone = "far";
    fleet.startWorker();
    fleet.write("host_vars/h2.yml", "plumb_zone: far");
    fleet.write(
        "site.yml",
        """
        - hosts: all
          gather_facts: false
          serial: 1
          max_fail_percentage: 0
          tasks:
            - {command: "echo of ${inventory_hostname}", register: own}
            - shell: "echo ${inventory_hostname} ${hostvars.h1.own.stdout} >>${base}/order"
              delegate_to: h2
            - {command: "false", when: inventory_hostname == "h2"}
        """);

    TestFleet.Result run = fleet.apply("--fleet", fleet.url);

    assertThat(run.status()).as(run.output()).isEqualTo(3);
    assertThat(run.output()).contains(RELAYED, "they are in the zones default, far.");
    assertThat(fleet.base.resolve("order")).hasContent("h1 of h1\nh2 of h1\n");
  }

  @Test
  void copiesFilesBothWaysAndUsesTheControlMachine() throws IOException {
    byte[] content = new byte[1_500_000];
    new Random(1).nextBytes(content);
    Files.write(folder.resolve("large"), content);
    fleet.startWorker();
    fleet.write(
        "site.yml",
        """
        - hosts: h1
          gather_facts: false
          tasks:
            - copy: {src: "${base}/../large", dest: "${base}/there"}
            - fetch: {src: "${base}/there", dest: "${base}/back", flat: true}
            - {copy: {content: "${env('HOME')}", dest: "${base}/home"}, delegate_to: localhost}
        """);

    TestFleet.Result run = fleet.apply("--fleet", fleet.url);

    assertThat(run.status()).as(run.output()).isZero();
    assertThat(fleet.base.resolve("back")).hasBinaryContent(content);
    assertThat(fleet.base.resolve("home")).hasContent(folder + "/home");
  }

  @Test
  void appliesAPlanOnce() throws IOException {
    fleet.startWorker();
    fleet.writeTasks("{copy: {content: a, dest: '${base}/a'}}");
    List<String> plan = fleet.applyWords("--fleet", fleet.url, "-o", folder + "/plan");
    plan.set(0, "plan");
    List<String> apply = List.of("apply", "--plan", folder + "/plan");

    assertThat(fleet.plumb(plan).status()).isEqualTo(2);
    assertThat(fleet.plumb(apply).output()).contains(RELAYED, "1 host changed");
    assertThat(fleet.base.resolve("a")).hasContent("a");
    assertThat(fleet.plumb(apply).status()).isEqualTo(6);
  }

  @Test
  void connectsNoUnknownSubmitter() throws IOException {
    fleet.startWorker(folder.resolve("nobody"), fleet.variables);
    fleet.writeTasks("{command: 'touch ${base}/a'}");

    TestFleet.Result run = fleet.apply("--fleet", fleet.url, "--relay");

    assertThat(run.status()).isEqualTo(4);
    assertThat(run.output()).contains("Error: Relay refused");
    assertThat(fleet.base).isEmptyDirectory();
  }

  @Test
  void reportsWhyAWorkerCannotConnect() throws IOException {
    fleet.startWorker();
    fleet.writeTasks("{command: id}");

    TestFleet.Result run = fleet.apply("--fleet", fleet.url, "--relay", "-e", "ansible_port=1");

    assertThat(run.status()).isEqualTo(4);
    assertThat(run.output()).contains("h1 (127.0.0.1, port 1) refused the connection");
  }

  @Test
  void reportsHostsAsUnreachableWithoutTheBroker() throws Exception {
    fleet.startWorker();
    fleet.writeTasks("{shell: 'touch ${base}/begun; sleep 3'}, {command: 'touch ${base}/later'}");
    CompletableFuture<TestFleet.Result> run = fleet.applyUntil("begun", "--relay");

    fleet.killBroker();

    assertThat(run.get().status()).isEqualTo(4);
    assertThat(run.get().output()).contains("the broker or the relaying worker was lost");
    assertThat(fleet.base.resolve("later")).doesNotExist();
  }
}
