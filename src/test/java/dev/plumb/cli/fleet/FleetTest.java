package dev.plumb.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("process")
@Tag("long")
class FleetTest {

  private static final String PLAYBOOK =
      """
      - hosts: all
        gather_facts: false
        tasks:
          - {name: folder, file: {path: "${base}/${inventory_hostname}", state: directory}}
          - {name: text, template: {src: a.ftl, dest: "${base}/${inventory_hostname}/a"}}
          - {name: items, debug: {msg: "${item}"}, loop: [1, 2]}
          - {name: audit, shell: "echo run >>${base}/${inventory_hostname}/audit"}
          - {name: broken, command: "false", when: inventory_hostname == "h2"}
          - {name: last, command: "true"}
      """;

  @TempDir private Path folder;
  private TestFleet fleet;

  @BeforeEach
  void start() throws Exception {
    fleet = new TestFleet(folder);
    fleet.write("templates/a.ftl", "text of ${inventory_hostname}\n");
    fleet.write("site.yml", PLAYBOOK);
  }

  @AfterEach
  void close() throws Exception {
    fleet.close();
  }

  /** Each result with its details, but without times; then the counts of each host. */
  private List<String> report() throws IOException {
    return Files.readAllLines(folder.resolve("report")).stream()
        .filter(line -> line.contains("task_ended") || line.contains("run_ended"))
        .map(line -> line.replace(fleet.project + "/", ""))
        .map(line -> line.replaceAll("\"(time|seconds|round_trips)\":(\"[^\"]*\"|[0-9.]+),?", ""))
        // Only the second of two runs overwrites drift.
        .map(line -> line.replaceAll(",\"origin\":\"drift\",\"last_applied\":\\{[^}]*}", ""))
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--no-color", "--relay"})
  void reportsTheSameAsARunOnThisMachine(String option) throws IOException {
    fleet.startWorker();
    fleet.zone = "far";
    fleet.startWorker();
    fleet.write("host_vars/h3.yml", "plumb_zone: far");
    String report = "jsonl=" + folder.resolve("report");

    TestFleet.Result remote = fleet.apply("--fleet", fleet.url, option, "--report", report);
    assertThat(remote.output()).doesNotContain("This run is relayed");
    List<String> ofFleet = report();
    assertThat(fleet.base.resolve("h1/a")).hasContent("text of h1");
    assertThat(fleet.base.resolve("h3/audit")).hasContent("run");
    deleteHosts();
    TestFleet.Result local = fleet.apply("--report", report);

    assertThat(String.join("\n", ofFleet)).isEqualTo(String.join("\n", report()));
    assertThat(ofFleet).hasSize(21);
    assertThat(remote.status()).isEqualTo(local.status()).isEqualTo(3);
  }

  private void deleteHosts() throws IOException {
    for (String host : List.of("h1", "h2", "h3")) {
      for (String file : List.of(host + "/a", host + "/audit", host)) {
        Files.delete(fleet.base.resolve(file));
      }
    }
  }

  @Test
  void runsNothingForAnUnknownSubmitter() throws IOException {
    fleet.startWorker(folder.resolve("nobody"), fleet.variables);

    TestFleet.Result run = fleet.apply("--fleet", fleet.url);

    assertThat(run.status()).isEqualTo(3);
    assertThat(run.output())
        .contains(
            "The worker worker refuses a unit. The key of the submitter is not in the file of the option --allow.");
    assertThat(fleet.base).isEmptyDirectory();
  }

  @Test
  void requiresAWorkerForEachZone() throws IOException {
    fleet.startWorker();
    fleet.write("host_vars/h2.yml", "plumb_zone: far");

    TestFleet.Result run = fleet.apply("--fleet", fleet.url);

    assertThat(run.status()).isEqualTo(5);
    assertThat(run.output()).contains("No worker is running for the zone \"far\".");
    assertThat(fleet.base).isEmptyDirectory();
  }

  @Test
  void runsLocalTasksOnTheControlMachine() {
    fleet.startWorker();

    TestFleet.Result run = fleet.apply("--fleet", fleet.url, "-e", "ansible_connection=local");

    assertThat(run.status()).isEqualTo(3);
    assertThat(run.output()).contains("This run is relayed");
    assertThat(fleet.base.resolve("h1/a")).hasContent("text of h1");
  }

  @Test
  void sendsNothingToAnUnknownWorker() {
    fleet.startWorker(folder.resolve("nobody"), Map.of("HOME", folder + "/other"));

    TestFleet.Result run = fleet.apply("--fleet", fleet.url);

    assertThat(run.status()).isEqualTo(5);
    assertThat(run.output())
        .contains(
            "The worker worker would get the files and passwords of the run, but its key is not in the file "
                + folder.resolve("home/.config/plumb/fleet.workers"));
  }

  @Test
  void showsAndCancelsRuns() throws Exception {
    fleet.write(
        "site.yml",
        "- {hosts: h1, gather_facts: false, tasks: [{shell: 'touch ${base}/begun; sleep 5'}]}");
    fleet.startWorker();
    CompletableFuture<TestFleet.Result> run = fleet.applyUntil("begun");
    List<String> status = List.of("fleet", "status", "--fleet", fleet.url);
    while (!fleet.plumb(status).output().endsWith(": all\n")) {
      Thread.sleep(200);
    }
    String runs;
    do {
      runs = fleet.plumb(List.of("fleet", "runs", "--fleet", fleet.url)).output();
    } while (runs.endsWith(" 0 hosts\n"));

    String id = runs.split(" ")[0];
    assertThat(runs).endsWith("  apply site.yml  part 1 of 1: 0 of 1 hosts\n");
    assertThat(fleet.plumb(List.of("fleet", "cancel", id, "--fleet", fleet.url)).status()).isZero();

    assertThat(run.get().status()).isEqualTo(130);
    assertThat(run.get().output()).contains("Warning: Run cancelled").contains("changed=1");
    assertThat(fleet.plumb(List.of("fleet", "cancel", id, "--fleet", fleet.url)).output())
        .contains("No submitter of the run " + id + " answers.");
    assertThat(
            fleet
                .plumb(List.of("fleet", "runs", "--fleet", fleet.url, "--format", "json"))
                .output())
        .isEqualTo("[]\n");
  }

  @Test
  void aDrainedWorkerEndsAfterItsUnit() throws Exception {
    fleet.write(
        "site.yml",
        """
        - hosts: h1
          gather_facts: false
          tasks: [{shell: 'touch ${base}/begun; sleep 2'}, {shell: 'touch ${base}/ended'}]
        """);
    Thread worker = fleet.startWorker();
    CompletableFuture<TestFleet.Result> run = fleet.applyUntil("begun");

    TestFleet.Result unknown = fleet.plumb(List.of("fleet", "drain", "work", "--fleet", fleet.url));
    TestFleet.Result drained =
        fleet.plumb(List.of("fleet", "drain", "worker", "--fleet", fleet.url));

    assertThat(unknown.output()).contains("No worker \"work\" answers.");
    assertThat(drained.status()).isZero();
    worker.join();

    assertThat(run.get().status()).isZero();
    assertThat(fleet.base.resolve("ended")).exists();
  }

  @Test
  void aWorkerThatConnectsAgainCanBeStopped() throws Exception {
    Process worker = fleet.startWorkerProcess(3);
    Path log = folder.resolve("process.log");
    fleet.killBroker();
    while (!Files.readString(log).contains("Connecting again")) {
      Thread.sleep(100);
    }

    worker.destroy();

    assertThat(worker.waitFor()).isZero();
  }

  @Test
  void endsTheRunAfterAPlayThatFailedOnAllHosts() throws IOException {
    fleet.write(
        "site.yml",
        """
        - {hosts: "h1,h2", gather_facts: false, tasks: [{command: "false"}]}
        - {hosts: all, gather_facts: false, tasks: [{command: "touch ${base}/later"}]}
        """);
    fleet.startWorker();

    assertThat(fleet.apply("--fleet", fleet.url).output())
        .contains("Not attempted because other hosts failed: h3");
    assertThat(fleet.base).isEmptyDirectory();
  }

  @Test
  void checksWithThePendingChangesOfEarlierPlays() throws IOException {
    fleet.write(
        "site.yml",
        """
        - {hosts: all, tasks: [{file: {path: "${base}/new", state: directory}}]}
        - {hosts: all, tasks: [{copy: {dest: "${base}/new/a", content: a}}]}
        """);
    fleet.startWorker();

    assertThat(fleet.apply("--fleet", fleet.url, "--check").status()).isEqualTo(2);
  }
}
