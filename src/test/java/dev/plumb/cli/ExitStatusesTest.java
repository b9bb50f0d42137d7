package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exit statuses of the README, by whole runs on this machine. */
class ExitStatusesTest {

  @TempDir Path folder;

  @BeforeEach
  void writeInventory() throws IOException {
    write(
        "hosts.yml",
        """
        all:
          hosts:
            here: {ansible_connection: local}
            gone: {ansible_host: 127.0.0.1, ansible_port: 1}
        """);
  }

  @Test
  void areThoseOfTheReadme() throws IOException {
    String file = "- {copy: {content: a, dest: %s/file}}".formatted(folder);
    String fails = "- {command: \"false\"}";
    assertThat(plumb("check", "here", file)).isEqualTo(2);
    assertThat(plumb("apply", "here", file)).isZero();
    assertThat(plumb("check", "here", file)).isZero();
    assertThat(plumb("apply", "here", fails)).isEqualTo(3);
    assertThat(plumb("apply", "gone", file)).isEqualTo(4);
    assertThat(plumb("check", "all", file.replace("/file", "/other"))).isEqualTo(4);
    assertThat(plumb("apply", "all", fails)).isEqualTo(3);
    assertThat(plumb("check", "here", "- {no_such_module: {}}")).isEqualTo(5);
  }

  @Test
  void is7WhileAnotherRunChangesTheHost() throws IOException {
    Path started = folder.resolve("started");
    String waits =
        "- {shell: \"touch %s; while [ ! -e %s/go ]; do sleep 0.1; done\"}"
            .formatted(started, folder);
    CompletableFuture<Integer> other =
        CompletableFuture.supplyAsync(() -> plumb("apply", "here", waits));
    while (!Files.exists(started) && !other.isDone()) {
      LockSupport.parkNanos(50_000_000);
    }
    assertThat(plumb("apply", "here", "- {command: \"true\"}")).isEqualTo(7);
    write("go", "");
    assertThat(other.join()).isZero();
  }

  private int plumb(String command, String hosts, String task) {
    try {
      Path playbook = Files.createTempFile(folder, "site", ".yml");
      Files.writeString(playbook, "- hosts: " + hosts + "\n  tasks:\n    " + task + "\n");
      return new Cli(TestEnvironments.silent(folder))
          .run(command, playbook.toString(), "-i", folder.resolve("hosts.yml").toString());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }
}
