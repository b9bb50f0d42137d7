package dev.plumb.cli.fleet;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.cli.Cli;
import dev.plumb.cli.Main;
import dev.plumb.cli.run.Wiring;
import dev.plumb.fleet.Worker;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.process.PlumbProcess;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.transport.ssh.OpenSshServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A real broker, an SSH server as the hosts h1, h2 and h3, a project, and workers in this process.
 */
final class TestFleet {

  final Path folder;
  final Path project;

  /** What the hosts of the project may change: a directory for each. */
  final Path base;

  final String url;

  /** The environment variables of all processes. */
  final Map<String, String> variables = new HashMap<>();

  /** The zone of the next worker. */
  String zone = "default";

  /** Answers what plumb asks. */
  Prompter prompter = Prompter.NONE;

  private final Process broker;
  private final List<AutoCloseable> open = new ArrayList<>();

  /**
   * @param broker further arguments of nats-server
   */
  TestFleet(Path folder, String... broker) throws Exception {
    assumeTrue(
        Arrays.stream(System.getenv("PATH").split(":"))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "nats-server"))),
        "nats-server is not installed");
    this.folder = folder;
    variables.put("HOME", folder + "/home");
    OpenSshServer sshd = OpenSshServer.start(Files.createDirectory(folder.resolve("sshd")));
    open.add(sshd);
    Path key = OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "");
    sshd.authorize(Files.readString(folder.resolve("key.pub")).strip());
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    url = "nats://127.0.0.1:" + port;
    List<String> command = new ArrayList<>(List.of("nats-server", "-js", "-a", "127.0.0.1"));
    command.addAll(List.of("-p", "" + port, "-sd", folder + "/broker", "-DV"));
    command.addAll(List.of(broker));
    this.broker =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("broker.log").toFile())
            .start();
    await(port);
    base = Files.createDirectory(folder.resolve("base"));
    project = Files.createDirectory(folder.resolve("project"));
    Files.writeString(
        project.resolve("hosts.yml"),
        """
        all:
          hosts: {h1: , h2: , h3: }
          vars:
            ansible_host: 127.0.0.1
            ansible_port: %d
            ansible_ssh_private_key_file: %s
            base: %s
        """
            .formatted(sshd.port(), key, base));
  }

  private static void await(int port) throws Exception {
    for (int i = 0; i < 1200; i++) {
      try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return;
      } catch (IOException _) {
        Thread.sleep(100);
      }
    }
  }

  /** Adds a file to the project. */
  void write(String path, String text) throws IOException {
    Path file = project.resolve(path);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text);
  }

  /** Writes a playbook for the host h1. */
  void writeTasks(String tasks) throws IOException {
    write("site.yml", "- {hosts: h1, gather_facts: false, tasks: [" + tasks + "]}");
  }

  /** Starts a run on the fleet, and returns when it has created a file in {@link #base}. */
  CompletableFuture<Result> applyUntil(String file, String... more) throws InterruptedException {
    List<String> words = applyWords(more);
    words.addAll(List.of("--fleet", url));
    CompletableFuture<Result> run =
        CompletableFuture.supplyAsync(() -> plumb(words), Thread.ofPlatform()::start);
    while (!run.isDone() && !Files.exists(base.resolve(file))) {
      Thread.sleep(50);
    }
    return run;
  }

  /** Starts a worker that can be killed, whose output is in the file process.log. */
  Process startWorkerProcess(int patience) throws IOException, InterruptedException {
    String allowed = folder + "/home/.config/plumb/fleet.key.pub";
    Process worker =
        startPlumb(
            List.of("worker", "--fleet", url, "--allow", allowed, "--patience", "" + patience));
    while (!Files.readString(folder.resolve("process.log")).contains("working for zone")) {
      Thread.sleep(100);
    }
    return worker;
  }

  /** Starts a worker that accepts the runs of {@link #plumb}. */
  Thread startWorker() {
    return startWorker(folder.resolve("home/.config/plumb/fleet.key.pub"), variables);
  }

  Thread startWorker(Path allowed, Map<String, String> environment) {
    return startWorker(
        allowed, environment, new UnitEngine(environment(new ByteArrayOutputStream())));
  }

  /** Starts a worker that runs units in its own way. */
  Thread startWorker(Worker.UnitRunner runner) {
    return startWorker(folder.resolve("home/.config/plumb/fleet.key.pub"), variables, runner);
  }

  private Thread startWorker(
      Path allowed, Map<String, String> environment, Worker.UnitRunner runner) {
    Worker worker =
        new Worker(
            new Worker.Settings(
                new FleetMember(url, environment, "worker", "unpackaged"),
                zone,
                allowed,
                folder.resolve("bundles"),
                Duration.ofSeconds(6)),
            Wiring.relayedConnections(environment(new ByteArrayOutputStream())),
            _ -> {});
    Thread thread = Thread.ofPlatform().start(() -> worker.run(runner));
    open.add(() -> {
      worker.stop();
      thread.join();
      worker.close();
    });
    return thread;
  }

  private ProcessEnvironment environment(ByteArrayOutputStream out) {
    return ProcessEnvironment.of(
        out,
        out,
        ProcessEnvironment.Terminals.NONE,
        Map.copyOf(variables),
        project,
        Optional.empty(),
        prompter);
  }

  /** How a command ended. */
  record Result(int status, String output) {}

  List<String> applyWords(String... more) {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("apply", project + "/site.yml", "-i", project + "/hosts.yml"));
    words.addAll(List.of("--host-keys", "off"));
    words.addAll(List.of(more));
    if (!words.contains("--safe")) {
      // A safe apply is relayed.
      words.add("--no-safe");
    }
    return words;
  }

  /** Applies the project's playbook, site.yml. */
  Result apply(String... more) {
    return plumb(applyWords(more));
  }

  /** Does the same in a separate process, whose output is in the file process.log. */
  Process startApply(String... more) throws IOException {
    return startPlumb(applyWords(more));
  }

  Process startPlumb(List<String> words) throws IOException {
    return startPlumb(List.of(), words);
  }

  /**
   * @param options of the JVM
   */
  Process startPlumb(List<String> options, List<String> words) throws IOException {
    ProcessBuilder builder =
        PlumbProcess.of(Main.class, project, options, words.toArray(String[]::new))
            .redirectOutput(folder.resolve("process.log").toFile());
    builder.environment().putAll(variables);
    Process process = builder.start();
    open.add(() -> process.destroyForcibly().waitFor());
    return process;
  }

  void killBroker() throws InterruptedException {
    broker.destroyForcibly().waitFor();
  }

  Result plumb(List<String> words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status = new Cli(environment(out)).run(words.toArray(String[]::new));
    return new Result(status, out.toString(StandardCharsets.UTF_8));
  }

  void close() throws Exception {
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
    broker.destroyForcibly();
  }
}
