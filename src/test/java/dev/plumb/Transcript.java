package dev.plumb;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.shell.ShellQuote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * A file with tests of the scripts for hosts, written as a session of Bash.
 *
 * <pre>
 * runs protect/undo: gone-sources    these scripts become commands, and each must run
 * $ touch empty                     precedes each case
 * == names an empty file            begins a case
 * $ gone-sources empty; false       a command
 * empty                             its output
 * [1]                               its status, unless that is 0
 * </pre>
 *
 * <p>Empty lines and those that begin with {@code #} do not count.
 */
public record Transcript(Path file) {

  public static final Path DIRECTORY = Path.of("src/test/resources/transcripts");

  /** The limits are small, so that a case can reach them. */
  private static final Map<String, String> PLACEHOLDERS =
      Map.of(
          "MAX_BYTES", "100000",
          "MAX_ENTRIES", "4",
          "OUTPUT_LIMIT", "1000",
          "LOG_LINES", "12",
          "BUSY_SECONDS", "25",
          "QUICK", "290",
          "AGAIN", String.valueOf(Step.Reconnect.AGAIN),
          "SYSTEM_PATH", "/bin",
          "FIND_DIRECTORY", "d=/var/lib/plumb/jobs");

  private static final String RAN = "scripts that ran:";

  /** Returns the transcripts of a directory. */
  public static List<Transcript> in(String directory) throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY.resolve(directory))) {
      return files.sorted().map(Transcript::new).toList();
    }
  }

  /** Returns the resources that it runs, relative to {@code dev/plumb}. */
  List<String> scripts() {
    return read(file)
        .lines()
        .filter(line -> line.startsWith("runs "))
        .map(line -> line.split(":? ", -1))
        .flatMap(words -> Stream.of(words).skip(2).map(name -> words[1] + "/" + name + ".sh"))
        .toList();
  }

  /**
   * Starts the cases, and returns the tests that await them.
   *
   * @param shell runs its input with Bash, as root of a disposable machine
   * @param prelude runs before each case
   * @param commands further programs for the cases, by name
   */
  public Stream<DynamicTest> start(
      Executor executor, List<String> shell, String prelude, Map<String, String> commands) {
    String setup = installation(commands) + read(DIRECTORY.resolve("functions.sh")) + prelude;
    String[] parts = read(file).replaceAll("(?m)^(#|runs ).*", "").split("(?m)^== ", -1);
    List<DynamicTest> tests = new ArrayList<>();
    List<CompletableFuture<String>> outputs = new ArrayList<>();
    for (String part : List.of(parts).subList(1, parts.length)) {
      String[] titleAndText = part.split("\n", 2);
      String title = file.getFileName() + ": " + titleAndText[0];
      String expected = withoutEmptyLines(parts[0] + titleAndText[1]);
      CompletableFuture<String> output =
          CompletableFuture.supplyAsync(() -> run(shell, setup + steps(expected)), executor);
      outputs.add(output);
      tests.add(
          dynamicTest(
              title,
              () ->
                  assertThat(withoutEmptyLines(output.join().split(RAN, 2)[0]))
                      .as(title)
                      .isEqualTo(expected)));
    }
    tests.add(
        dynamicTest(
            file.getFileName() + ": runs each of its scripts",
            () ->
                assertThat(scripts())
                    .isSubsetOf(
                        outputs.stream()
                            .flatMap(
                                each -> each.join().lines().dropWhile(line -> !line.equals(RAN)))
                            .toList())));
    return tests.stream();
  }

  /** Each script notes its start on a descriptor, which outlasts a change of user or root. */
  private String installation(Map<String, String> commands) {
    Map<String, String> programs = new HashMap<>(commands);
    for (String script : scripts()) {
      String text = ShellScript.of(Transcript.class, script).text();
      for (Map.Entry<String, String> placeholder : PLACEHOLDERS.entrySet()) {
        text = text.replace(placeholder.getKey(), placeholder.getValue());
      }
      programs.put(script.replaceAll(".*/|\\.sh$", ""), "echo " + script + " >&6\n" + text);
    }
    return programs.entrySet().stream()
        .map(each ->
            ShellQuote.line(List.of("printf", "#!/bin/sh\\n%s", each.getValue()))
                + " >/opt/scripts/"
                + each.getKey())
        .collect(
            joining(
                "\n",
                "rm -rf /opt/scripts; mkdir /opt/scripts; exec 6>/opt/ran\n",
                "\nchmod -R 755 /opt/scripts\n"));
  }

  private static String steps(String session) {
    return session
        .lines()
        .filter(line -> line.startsWith("$ "))
        .map(line -> ShellQuote.line(List.of("step", line.substring(2))))
        .collect(joining("\n", "", "\necho " + RAN + "; sort -u /opt/ran\n"));
  }

  private static String run(List<String> shell, String input) {
    List<String> words = new ArrayList<>(List.of("timeout", "-s", "KILL", "300"));
    words.addAll(shell);
    try {
      Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
      try (Writer writer = process.outputWriter()) {
        writer.write(input);
      }
      return process.inputReader().readAllAsString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String withoutEmptyLines(String text) {
    return text.lines().filter(line -> !line.isEmpty()).collect(joining("\n"));
  }

  static String read(Path path) {
    try {
      return Files.readString(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
