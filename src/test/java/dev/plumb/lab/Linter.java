package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.plumb.Needs;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Finds the files that are written in a script language, and runs a linter on them. */
final class Linter {

  /** Files that are older than the linters. A moved file keeps its line; a new file gets none. */
  static final Path EXEMPT = Path.of("src/test/resources/not-linted.txt");

  private static final List<String> PLACES =
      List.of(
          ".ci",
          "bench",
          "docs",
          "examples",
          "inventory",
          "lab",
          "playbooks",
          "plumb",
          "src",
          "system-tests",
          "templates");

  private static final String MYPY_PATH =
      "lab/stand-ins/lib:system-tests/lib:bench/projects:system-tests/engine/laws";

  private Linter() {}

  /**
   * Returns the files of a language that are not exempt.
   *
   * @param interpreter a regular expression for the program in the {@code #!} line
   */
  static List<Path> files(String extension, String interpreter) throws IOException {
    List<String> exempt = Files.readAllLines(EXEMPT);
    return withExempt(extension, interpreter).stream()
        .filter(file -> !exempt.contains(file.toString()))
        .toList();
  }

  static List<Path> withExempt(String extension, String interpreter) throws IOException {
    List<Path> found = new ArrayList<>();
    for (String place : PLACES) {
      try (Stream<Path> files = Files.walk(Path.of(place))) {
        files
            .filter(file -> Files.isRegularFile(file) && !Files.isSymbolicLink(file))
            .filter(file -> !isBuilt(file))
            .filter(file ->
                file.toString().endsWith(extension)
                    || (!isTemplate(file)
                        && firstLine(file).matches("#!.*(" + interpreter + ").*")))
            .sorted()
            .forEach(found::add);
      }
    }
    return found;
  }

  private static boolean isBuilt(Path file) {
    return file.toString().contains("/target/");
  }

  private static boolean isTemplate(Path file) {
    return file.toString().matches(".*\\.(ftl|j2)");
  }

  static String firstLine(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(80), StandardCharsets.ISO_8859_1).split("\n", 2)[0];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs a test's check, unless it has passed in any checkout with the same linter and inputs.
   *
   * @param inputs all files that the linter may read, also those that others include
   */
  static void unlessPassed(Class<?> test, String linter, List<Path> inputs, Executable check)
      throws Throwable {
    Needs.programs(linter);
    String version = LabHosts.run(new ProcessBuilder(linter, "--version")).endedWith(0).out();
    List<Path> files = new ArrayList<>(inputs);
    files.addAll(List.of(EXEMPT, source(test), source(Linter.class)));
    Path mark = mark(version, files);
    if (!Files.exists(mark)) {
      check.execute();
      // A file may have been edited during the check.
      if (mark.equals(mark(version, files))) {
        Files.createDirectories(mark.getParent());
        Files.writeString(mark, version);
      }
    }
  }

  private static Path source(Class<?> type) {
    return Path.of("src/test/java", type.getName().replace('.', '/') + ".java");
  }

  private static Path mark(String version, List<Path> files) throws IOException {
    StringBuilder all = new StringBuilder(version);
    for (Path file : files) {
      all.append("\0" + file + "\0").append(Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    String cache =
        System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    return Path.of(cache, "plumb-ci/passed", Bytes.utf8(all.toString()).sha256().hex());
  }

  /** Fails with the output of the linter if it objects; skips the test if it is not installed. */
  static void findsNothing(List<String> linter, List<Path> files) throws Exception {
    assertThat(files).isNotEmpty();
    List<String> command = new ArrayList<>(linter);
    files.forEach(file -> command.add(file.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("MYPYPATH", MYPY_PATH);
    Process process;
    try {
      process = builder.start();
    } catch (IOException _) {
      abort(linter.getFirst() + " is not installed");
      return;
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
  }
}
