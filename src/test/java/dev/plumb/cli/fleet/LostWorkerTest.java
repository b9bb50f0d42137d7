package dev.plumb.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(180)
@Tag("long")
class LostWorkerTest {

  @ParameterizedTest
  @CsvSource({"never, 6, one two", "safe, 0, one two two three"})
  void repeatsARunningCommandOnlyIfThatIsSafe(
      String retry, int status, String audit, @TempDir Path folder) throws Exception {
    TestFleet fleet = new TestFleet(folder);
    try {
      fleet.write(
          "site.yml",
          """
          - hosts: h1
            gather_facts: false
            retry: %s
            tasks:
              - shell: "echo one >>${base}/audit"
              - shell: "cd ${base}; echo two >>audit; touch begun; until [ -e killed ]; do sleep 0.1; done"
              - shell: "echo three >>${base}/audit"
          """
              .formatted(retry));
      Process worker = fleet.startWorkerProcess(6);
      CompletableFuture<TestFleet.Result> run = fleet.applyUntil("begun");

      worker.destroyForcibly().waitFor();
      Files.createFile(fleet.base.resolve("killed"));
      fleet.startWorker();

      assertThat(run.get().status()).as(run.get().output()).isEqualTo(status);
      assertThat(String.join(" ", Files.readAllLines(fleet.base.resolve("audit"))))
          .isEqualTo(audit);
    } finally {
      fleet.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"'validate: \"sh -c ''WAIT'' %s\"', 0", "'mode: \"0644\"', 6"})
  void continuesASafeRunOverAnotherWorker(String argument, int status, @TempDir Path folder)
      throws Exception {
    String wait = "touch ${base}/begun; until [ -e ${base}/killed ]; do sleep 0.1; done";
    TestFleet fleet = new TestFleet(folder);
    try {
      Files.writeString(fleet.base.resolve("first"), "old");
      Files.writeString(fleet.base.resolve("second"), "old");
      fleet.write(
          "site.yml",
          """
          - hosts: h1
            gather_facts: false
            handlers:
              - {name: note, command: "touch ${base}/handled"}
            tasks:
              - copy: {dest: "${base}/first", content: new, %s}
                when: "!ansible_check_mode"
              - {copy: {dest: "${base}/second", content: new}, notify: note}
              - shell: "%s"
          """
              .formatted(argument.replace("WAIT", wait), wait));
      Process worker = fleet.startWorkerProcess(6);
      CompletableFuture<TestFleet.Result> run = fleet.applyUntil("begun", "--safe");

      worker.destroyForcibly().waitFor();
      Files.createFile(fleet.base.resolve("killed"));
      fleet.startWorker();

      assertThat(run.get().status()).as(run.get().output()).isEqualTo(status);
      assertThat(run.get().output()).contains("Worker lost");
      assertThat(fleet.base.resolve("second")).hasContent("new");
      assertThat(Files.exists(fleet.base.resolve("handled"))).isEqualTo(status == 0);
    } finally {
      fleet.close();
    }
  }
}
