package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The classes that are in a library's package or read its private fields. */
class LibraryInternalsTest {

  private static final Path SOURCES = Path.of("src/main/java");

  private static final List<Path> TESTS =
      List.of(
          Path.of("src/test/java/dev/plumb/language/template/FreeMarkerInternalsTest.java"),
          Path.of("src/test/java/dev/plumb/transport/ssh/SshjInternalsTest.java"));

  @Test
  void hasATestForEach() throws IOException {
    StringBuilder tests = new StringBuilder();
    for (Path test : TESTS) {
      tests.append(Files.readString(test));
    }

    assertThat(classes())
        .isNotEmpty()
        .allSatisfy(name ->
            assertThat(tests.indexOf(name.substring(name.lastIndexOf('/') + 1)))
                .withFailMessage("%s needs a test for updates, like those of %s", name, TESTS)
                .isNotNegative());
  }

  @Test
  void hidesNoClassOfALibrary() throws IOException {
    for (String name : classes()) {
      assertThat(Collections.list(getClass().getClassLoader().getResources(name + ".class")))
          .as("Rename %s if a library now has this class", name)
          .hasSize(1);
    }
  }

  private static List<String> classes() throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(it -> it.toString().matches(".*/\\w+\\.java")).toList()) {
        String name = SOURCES.relativize(file).toString().replace(".java", "");
        if (!name.startsWith("dev/plumb/")
            || Files.readString(file).contains("getDeclaredField(")) {
          found.add(name);
        }
      }
    }
    return found;
  }
}
