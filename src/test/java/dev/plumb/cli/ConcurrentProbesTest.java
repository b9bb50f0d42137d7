package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which probes of a module run in a second shell. */
class ConcurrentProbesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | name: plain      | --diff         | 2
          false | name: plain      | --diff         | 1
          true  | name: plain      | --no-lookahead | 1
          true  | lookahead: false | --diff         | 1
          true  | timeout: 300     | --diff         | 1
          """)
  void usesAHelperOnlyIfModuleTaskAndRunAllowIt(
      boolean concurrent, String keyword, String option, int shells, @TempDir Path folder)
      throws IOException {
    assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");
    Project project = new Project(folder);
    project.write(
        "modules/two.yml",
        """
        doc: Notes the shells of its probes, and waits for the expected number.
        vars:
          line: echo $PPID$PLUMB_CONCURRENT >>"$0"; sleep 0.3; until [ $(sort -u "$0" | wc -l) -ge SHELLS ]; do sleep 0.1; done
        probes:
          first: {command: [sh, -c, "${line}", "LOG", first], concurrent: FLAG}
          second: {command: [sh, -c, "${line}", "LOG", second], concurrent: FLAG}
        properties:
          same: {now: first, wanted: second, steps: [{run: ["false"]}]}
        footprint: []
        """
            .replace("SHELLS", "" + shells)
            .replace("FLAG", "" + concurrent)
            .replace("LOG", project.path("log")));

    assertThat(project.run("check", "- {two: {}, " + keyword + "}", option))
        .as(project::output)
        .isZero();

    List<String> parents = Files.readAllLines(project.file("log"));
    assertThat(parents).hasSize(2).allMatch(line -> line.matches("\\d+"));
    assertThat(parents.stream().distinct()).hasSize(shells);
  }
}
