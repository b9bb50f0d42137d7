package dev.plumb.lab;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks Python files with ruff and mypy, where they are installed; CI installs them. */
@Tag("process")
class PythonLintTest {

  @Test
  void findsNothingWithRuff() throws Exception {
    Linter.findsNothing(List.of("ruff", "check", "--isolated", "--no-cache"), checkedFiles());
  }

  @Test
  void findsNothingWithMypy() throws Throwable {
    Linter.unlessPassed(
        getClass(), "mypy", Linter.withExempt(".py", "python"), PythonLintTest::runMypy);
  }

  private static void runMypy() throws Exception {
    List<Path> sources = checkedFiles().stream().filter(f -> !f.startsWith("src/test")).toList();
    // Files of different directories may have the same module name.
    for (List<Path> files : sources.stream().collect(groupingBy(Path::getParent)).values()) {
      Linter.findsNothing(
          List.of(
              "mypy",
              "--disallow-untyped-defs",
              "--scripts-are-modules",
              "--follow-imports=silent",
              "--cache-dir=target/mypy"),
          files);
    }
  }

  @Test
  void exemptsOnlyFilesThatExist() throws IOException {
    assertThat(Files.readAllLines(Linter.EXEMPT))
        .allMatch(file -> file.startsWith("#") || Files.exists(Path.of(file)));
  }

  private static List<Path> checkedFiles() throws IOException {
    return Linter.files(".py", "python");
  }
}
