package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import dev.plumb.json.JsonReader;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Plumb as a person runs it on the lab, and a shell on each of its hosts. The tests have a separate
 * lab, one for each checkout, so that they leave the user's alone and several builds can run at
 * once. {@code PLUMB_TEST_LAB} names another; one that is up already stays up. The lab is closed:
 * its hosts reach only the package sources. {@code -Dplumb.release=13} selects the Debian release.
 */
public final class LabHosts {

  static final String NAME = name();

  /** An undo reads the history in its working directory, which must not have other tests' runs. */
  private static final Path WORKING_DIRECTORY = Path.of("target/projects", NAME);

  /** See {@link OnTheLab#withDefaults}. */
  static volatile boolean withDefaults;

  private LabHosts() {}

  /** Each JVM of a run has its own lab. */
  private static String name() {
    String ofCheckout = "test-%06x".formatted(Path.of("").toAbsolutePath().hashCode() & 0xff_ffff);
    String name = System.getenv().getOrDefault("PLUMB_TEST_LAB", ofCheckout);
    String fork = System.getProperty("plumb.fork", "-1");
    return fork.equals("-1") ? name : name + fork;
  }

  /** Leaves the lab with only these hosts, all new. Packages come from a kept layer. */
  static void replace(String release, List<String> hosts, List<String> packages) {
    lab("down").endedWith(0);
    run(new ProcessBuilder("rm", "-rf", WORKING_DIRECTORY.toString())).endedWith(0);
    if (!packages.isEmpty()) {
      List<String> words = new ArrayList<>(List.of("packages", "--release", release));
      hosts.forEach(host -> words.addAll(List.of("--host", host)));
      words.addAll(packages);
      if (packages.contains("docker.io") && !release.equals("12")) {
        // Since Debian 13, docker.io only recommends its client.
        words.add("docker-cli");
      }
      run(process(Path.of("lab/layer"), words.toArray(String[]::new))).endedWith(0);
    } else if (hosts.size() == 3) {
      lab("up", "--release", release).endedWith(0);
    } else {
      hosts.forEach(host -> lab("up", "--release", release, host).endedWith(0));
    }
  }

  /** The directory that holds the lab's {@code key} and {@code known_hosts}. */
  public static Path directory() {
    return Path.of(status("directory"));
  }

  public static String address(String host) {
    return hosts().stream()
        .filter(entry -> entry.get("name").orElseThrow().toString().equals(host))
        .map(entry -> entry.get("address").orElseThrow().toString())
        .findFirst()
        .orElseThrow();
  }

  public static Path inventory() {
    return Inventory.FILE;
  }

  /** Each run of plumb needs it, and the lab's status takes a tenth of a second. */
  private static final class Inventory {
    static final Path FILE = Path.of(status("inventory"));
  }

  /** The control machine's address in the lab's network. */
  static String gateway() {
    return status("gateway");
  }

  /** A property of the lab: its {@code state}, for example. */
  static String status(String property) {
    return status(NAME, property);
  }

  static String status(String lab, String property) {
    return json(lab).get(property).orElseThrow().toString();
  }

  private static List<Value.Entries> hosts() {
    return ((Value.Items) json(NAME).get("hosts").orElseThrow())
        .list().stream().map(Value.Entries.class::cast).toList();
  }

  private static Value.Entries json(String lab) {
    return (Value.Entries)
        JsonReader.read(lab("--name", lab, "status", "--json").endedWith(0).out()).orElseThrow();
  }

  /** Runs a command of {@code plumb lab}. */
  static Ran lab(String... words) {
    return run(process(Path.of("lab/lab"), words));
  }

  /** Starts a command of {@code plumb lab}, with both outputs in one stream. */
  static Process start(String... words) throws IOException {
    return process(Path.of("lab/lab"), words).redirectErrorStream(true).start();
  }

  /** Runs the launcher in a directory. */
  static Ran launch(Path directory, String... words) {
    return run(process(Path.of("plumb").toAbsolutePath(), words).directory(directory.toFile()));
  }

  /** Removes the lab that {@code plumb test --base} has made for a project. */
  static void forgetTwins(Path project) {
    String own = NAME.substring(0, Math.min(NAME.length(), 16));
    String digest = Bytes.utf8(project.toString()).sha256().hex().substring(0, 8);
    lab("--name", own + "-twins-" + digest, "down", "--forget").endedWith(0);
  }

  /** Runs a command of {@code lab/vm}. */
  static Ran vm(String command) {
    return run(process(Path.of("lab/vm"), command));
  }

  private static ProcessBuilder process(Path script, String... words) {
    List<String> command = new ArrayList<>(List.of(script.toString()));
    command.addAll(List.of(words));
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().put("PLUMB_LAB", NAME);
    process.environment().put("PLUMB_LAB_CLOSED", "yes");
    return process;
  }

  /**
   * How a program ended.
   *
   * @param out its whole output
   */
  public record Ran(int status, String out) {

    public Ran endedWith(int expected) {
      assertThat(status).as("the status; the output is:%n%s", out).isEqualTo(expected);
      return this;
    }

    boolean succeeded() {
      return status == 0;
    }

    /** A number of the recap, of all hosts together: {@code changed}. */
    int count(String what) {
      Matcher counts = Pattern.compile(" " + what + "=(\\d+)").matcher(out);
      int sum = 0;
      while (counts.find()) {
        sum += Integer.parseInt(counts.group(1));
      }
      return sum;
    }
  }

  /** Runs plumb on the lab's inventory. */
  static Ran plumb(String... arguments) {
    return plumbOn(inventory(), arguments);
  }

  static Ran plumbOn(Path inventory, String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.addAll(List.of("-i", inventory.toString()));
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    boolean needsCheckout =
        words.stream().anyMatch(word -> word.matches("(playbooks|examples|src|bench)/.*"));
    try {
      Files.writeString(
          Files.createDirectories(WORKING_DIRECTORY).resolve("plumb.yml"),
          withDefaults ? "" : "{safe: false, validate: false, keep_undo: 0, settle: 5}");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int status =
        InProcess.runIn(
            needsCheckout ? Path.of("") : WORKING_DIRECTORY,
            new PrintStream(said, true, StandardCharsets.UTF_8),
            words.toArray(String[]::new));
    return new Ran(status, said.toString(StandardCharsets.UTF_8));
  }

  /** Applies tasks, written as YAML, on one host. */
  static Ran apply(Path folder, String host, String tasks, String... more) {
    return tasks("apply", folder, host, tasks, more);
  }

  /** Checks tasks, written as YAML, on one host. */
  static Ran check(Path folder, String host, String tasks, String... more) {
    return tasks("check", folder, host, tasks, more);
  }

  private static Ran tasks(String verb, Path folder, String host, String tasks, String... more) {
    Path playbook = folder.resolve("play.yml");
    try {
      Files.writeString(
          playbook, "- hosts: " + host + "\n  gather_facts: false\n  tasks:\n" + tasks.indent(4));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> words = new ArrayList<>(List.of(verb, playbook.toString()));
    words.addAll(List.of(more));
    return plumb(words.toArray(String[]::new));
  }

  /** The number of round trips to a host, from a run's report. */
  static int roundTrips(Path report, String host) {
    try {
      Matcher found =
          Pattern.compile("\"" + host + "\"[^{}]*\\{[^{}]*\"round_trips\"\\s*:\\s*(\\d+)")
              .matcher(Files.readString(report));
      assertThat(found.find()).as("round trips of %s in %s", host, report).isTrue();
      return Integer.parseInt(found.group(1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a line of shell on a host. */
  public static Ran on(String host, String line) {
    return lab("ssh", host, line);
  }

  /** Runs a line of shell that must succeed, and returns its output. */
  static String output(String host, String line) {
    return on(host, line).endedWith(0).out().strip();
  }

  /** Reboots a host and waits until it is up again. */
  static void reboot(String host) {
    String before = output(host, "cat /proc/1/stat | cut -d' ' -f22");
    on(host, "systemctl reboot");
    for (int i = 0; i < 600; i++) {
      pause(500);
      Ran up = on(host, "cat /proc/1/stat | cut -d' ' -f22; systemctl is-system-running --wait");
      if (up.succeeded() && !up.out().startsWith(before)) {
        return;
      }
    }
    throw new AssertionError(host + " did not come back");
  }

  static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  static Ran run(ProcessBuilder program) {
    try {
      Process process =
          program.redirectErrorStream(true).redirectInput(Path.of("/dev/null").toFile()).start();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Ran(process.waitFor(), out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
