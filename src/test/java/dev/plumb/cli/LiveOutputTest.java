package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class LiveOutputTest {
  private final Project project;

  LiveOutputTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  @Test
  @Timeout(300)
  void printsLinesWhileTheCommandRunsAndMasksASecretInPieces() throws InterruptedException {
    String task =
        "- shell: printf 'first\\nis hunter'; until [ -e %s ]; do sleep 0.1; done; printf '2hunter2\\n\\033[2Jlast' # \n  environment: {A: '${db_password}'}"
            .formatted(project.path("go"));
    CompletableFuture<Integer> status =
        CompletableFuture.supplyAsync(
            () -> project.run("apply", task, "--live", "-e", "db_password=hunter2hunter2"));
    while (!status.isDone() && !project.output().contains("localhost | first")) {
      Thread.sleep(20);
    }
    project.write("go", "");

    assertThat(status.join()).as(project.output()).isZero();
    assertThat(project.output().lines().filter(line -> line.startsWith("localhost | ")))
        .containsExactly(
            "localhost | first", "localhost | is ********", "localhost | \\u001b[2Jlast");
  }

  @Test
  void showsNothingOfNoLog() {
    assertThat(project.run("apply", "- {command: echo private, no_log: true}", "--live")).isZero();
    assertThat(project.output()).doesNotContain("private");
  }
}
