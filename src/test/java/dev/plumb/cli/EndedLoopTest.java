package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndedLoopTest {
  @ParameterizedTest
  @CsvSource({"false, 3, 1", "true, 0, 0"})
  void reportsAFailureBetweenItemsUnlessItIsIgnored(
      boolean ignored, int status, int failures, @TempDir Path folder) {
    Project project = new Project(folder);
    String task =
        "- {command: 'true', loop: [1, 2], register: r, until: item == 1 or missing.x, retries: 1, delay: 0, ignore_errors: %s}"
            .formatted(ignored);

    assertThat(
            project.run(
                "apply", task, "--ansible", "--report", "junit=" + project.path("junit.xml")))
        .isEqualTo(status);
    assertThat(project.file("junit.xml"))
        .content()
        .contains("failures=\"" + failures)
        .doesNotContain("failures=\"" + (1 - failures));
  }
}
