package dev.plumb.lab;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks Python files with ruff and mypy, where they are installed; CI installs them. */
class PythonLintTest {

  private static final Path WITHOUT_TYPES = Path.of("src/test/resources/python-without-types.txt");
  private static final List<String> DIRECTORIES =
      List.of("bench", "examples", "lab", "playbooks", "src", "templates");

  @Test
  void findsNothingWithRuff() throws Exception {
    findsNothing(List.of("ruff", "check", "--isolated", "--no-cache"), checkedFiles());
  }

  @Test
  void findsNothingWithMypy() throws Exception {
    // Files of different directories may have the same module name.
    for (List<Path> files : checkedFiles().stream().collect(groupingBy(Path::getParent)).values()) {
      findsNothing(
          List.of(
              "mypy",
              "--disallow-untyped-defs",
              "--scripts-are-modules",
              "--follow-imports=silent",
              "--cache-dir=target/mypy"),
          files);
    }
  }

  private static void findsNothing(List<String> linter, List<Path> files) throws Exception {
    assertThat(files).isNotEmpty();
    List<String> command = new ArrayList<>(linter);
    files.forEach(file -> command.add(file.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("MYPYPATH", "lab/stand-ins/lib");
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      String why = "LEFT OUT: " + linter.getFirst() + " is not installed: " + e.getMessage();
      System.err.println(why);
      abort(why);
      return;
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
  }

  private static List<Path> checkedFiles() throws IOException {
    List<String> leftOut = Files.readAllLines(WITHOUT_TYPES);
    List<Path> checked = new ArrayList<>();
    for (String directory : DIRECTORIES) {
      try (Stream<Path> files = Files.walk(Path.of(directory))) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          if (!leftOut.contains(file.toString()) && isPython(file)) {
            checked.add(file);
          }
        }
      }
    }
    return checked;
  }

  private static boolean isPython(Path file) throws IOException {
    if (file.toString().endsWith(".py")) {
      return true;
    }
    if (!Files.isExecutable(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(64), StandardCharsets.ISO_8859_1)
          .matches("#![^\n]*python(?s:.*)");
    }
  }
}
