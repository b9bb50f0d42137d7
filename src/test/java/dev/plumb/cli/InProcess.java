package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plumb as a person runs it, without a separate process: for tests that run it often. */
public final class InProcess {

  private static final Pattern ENDED =
      Pattern.compile("\"task_ended\".*\"task\":\"([^\"]*)\".*\"status\":\"([^\"]*)\"");

  private InProcess() {}

  /** The exit status. */
  public static int run(PrintStream out, String... args) {
    return runIn(Path.of(""), out, args);
  }

  /** The working directory gets the history of runs. */
  public static int runIn(Path directory, PrintStream out, String... args) {
    Optional<Path> home = Optional.of(Path.of("").toAbsolutePath());
    return new Cli(
            TestEnvironments.of(out, out, false, System.getenv(), directory.toAbsolutePath(), home))
        .run(args);
  }

  /**
   * Runs {@code site.yml} of a directory on the control machine; returns the status of each task,
   * in their order.
   */
  public static Map<String, String> taskStatuses(Path folder, String command) {
    String out = output(folder, command, "--format", "jsonl");
    Map<String, String> statuses = new LinkedHashMap<>();
    out.lines()
        .map(ENDED::matcher)
        .filter(Matcher::find)
        .forEach(ended -> statuses.put(ended.group(1), ended.group(2)));
    assertThat(statuses).as(out).isNotEmpty();
    return statuses;
  }

  /** Runs a command for {@code site.yml} of a directory on the control machine. */
  public static String output(Path folder, String... command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    String playbook = folder.resolve("site.yml").toString();
    Stream<String> local =
        Stream.of(playbook, "-i", "localhost,", "-c", "local", "--lock-timeout", "60");
    new Cli(TestEnvironments.of(stream, stream, false, Map.of(), folder, Optional.empty()))
        .run(Stream.concat(Stream.of(command), local).toArray(String[]::new));
    return out.toString(StandardCharsets.UTF_8);
  }
}
