package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tests of limits with the real launcher: a refusal gets 400 MB, and each command 60 s of CPU
 * time. That ends work that grows faster than its input, and leaves room for a busy machine. It
 * needs the packaged jar, GNU time and nats-server, but no lab host.
 */
@Tag("process")
@Tag("long")
class CappedLimitsLabTest extends LimitsTest {

  private static final String PLUMB = Path.of("plumb").toAbsolutePath().toString();
  private static final String PEAK = ".peak-memory";

  @Override
  List<String> launcher(Path directory) {
    String peak = directory.resolve(PEAK).toString();
    return List.of("/usr/bin/time", "-f", "%M", "-o", peak, "prlimit", "--cpu=60", PLUMB);
  }

  @Override
  void assertRefusalWasCheap(Path directory) {
    try {
      long kilobytes = Long.parseLong(Files.readAllLines(directory.resolve(PEAK)).getLast());
      assertThat(kilobytes / 1024).as("peak memory in MB").isLessThan(400);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** It needs the launcher's heap. */
  @Test
  @LimitRows("content of a vault")
  void limitsTheContentOfAVault() throws IOException {
    String password = project.write("password", "secret");
    String[] encrypt = {"vault", "encrypt", "data", "--vault-password-file", password};

    assertWorks(withSize("data", 100 << 20, encrypt));
    assertWorks(project.plumb("vault", "decrypt", "data", "--vault-password-file", password));
    assertRefused(withSize("data", (100 << 20) + 1, encrypt), "100 MiB");
  }

  @Test
  @LimitRows("value of `vault encrypt-string`")
  void limitsAnEncryptedValue() {
    String password = project.write("password", "secret");
    String[] encrypt = {
      "vault", "encrypt-string", "--name", "v", "--vault-password-file", password
    };
    project.launcher.addAll(0, List.of("sh", "-c", "exec \"$@\" <data", "sh"));
    project.write("data", "x".repeat(6 << 20));

    assertWorks(project.plumb(encrypt));
    project.write("vars.yml", project.printed());
    assertWorks(
        project.run(
            "check",
            "- assert: {that: 'v?length == 6291456'}",
            "-e",
            "@vars.yml",
            "--vault-password-file",
            password));
    project.write("data", "x".repeat((6 << 20) + 1));
    assertRefused(project.plumb(encrypt), "6 MiB");
  }

  @Test
  @LimitRows("saved plan")
  void writesAndReadsTheLargestPlan() throws IOException {
    String plan = project.path("site.plan");
    String task = "- {debug: {msg: '${text}'}, loop: '${1..100}'}";
    project.write("vars.yml", "text: " + "x".repeat(1_040_000));

    assertWorks(project.run("plan", task, "-e", "@vars.yml", "-o", plan));
    assertThat(Files.size(Path.of(plan))).isBetween(99L << 20, 100L << 20);
    assertWorks(project.plumb("plan", "show", plan));
  }

  @Test
  @LimitRows("project of a [fleet]")
  void limitsTheProjectOfAFleet() throws IOException, InterruptedException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String url = "nats://127.0.0.1:" + port;
    // Workers get no hidden files.
    project.variables.put("XDG_CONFIG_HOME", project.path(".config"));
    project.variables.put("XDG_CACHE_HOME", project.path(".cache"));
    String site =
        project.write(
            "site.yml", "- {hosts: all, gather_facts: false, tasks: [debug: {msg: done}]}");
    byte[] incompressible = new byte[(64 << 20) - 1024];
    new Random(1).nextBytes(incompressible);
    project.write("data", incompressible);
    List<Process> started = new ArrayList<>();
    try {
      start(
          started,
          "Server is ready",
          "nats-server",
          "-js",
          "-sd",
          ".broker",
          "-a",
          "127.0.0.1",
          "-p",
          "" + port);
      start(
          started,
          "working for zone",
          "prlimit",
          "--cpu=60",
          PLUMB,
          "worker",
          "--fleet",
          url,
          "--allow",
          project.path(".config/plumb/fleet.key.pub"));

      assertWorks(project.plumb("check", site, "-i", "h1,", "--fleet", url));
      assertThat(project.output()).contains("done").doesNotContain("relayed");
      project.write("more", new byte[1024]);
      assertWorks(project.plumb("check", site, "-i", "h1,", "--fleet", url));
      assertThat(project.output()).contains("This run is relayed", "more than 64 MiB");
      assertRefusalWasCheap(project.file(""));
    } finally {
      for (Process process : started.reversed()) {
        process.destroyForcibly().waitFor();
      }
    }
  }

  /** Starts a server, and waits until it prints a text. */
  private void start(List<Process> started, String ready, String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(project.file("").toFile());
    builder.environment().putAll(project.variables);
    started.add(builder.redirectErrorStream(true).start());
    assertThat(started.getLast().inputReader().lines().anyMatch(line -> line.contains(ready)))
        .as("%s is ready", List.of(command))
        .isTrue();
  }
}
