package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page of limits and their tests name the same limits. */
class LimitsPageTest {

  @Test
  void hasATestForEachRow() throws IOException {
    List<String> rows =
        Files.readAllLines(Path.of("docs/reference/limits.md")).stream()
            .filter(
                line -> line.startsWith("| ") && !line.matches("\\| (input|---) .*|.*\\| none:.*"))
            .map(line -> line.substring(2))
            .toList();
    List<String> tested =
        Stream.of(LimitsTest.class, CappedLimitsLabTest.class)
            .flatMap(tests -> Stream.of(tests.getDeclaredMethods()))
            .map(test -> test.getAnnotation(LimitRows.class))
            .filter(Objects::nonNull)
            .flatMap(named -> Stream.of(named.value()))
            .toList();

    assertThat(rows).isNotEmpty().allMatch(row -> tested.stream().anyMatch(row::startsWith));
    assertThat(tested)
        .allMatch(name -> rows.stream().filter(row -> row.startsWith(name)).count() == 1);
  }
}
