package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.json.JsonReader;
import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a host prints, in the log of a CI job. */
class RunnerCommandsTest {

  private static final String FORGED =
      """
      ::error::forged
      \u00a0\t::stop-commands::forged
      a\r::set-output name=a::forged
      a ##[error]forged
      a ###vso[task.setvariable variable=a]forged
      a ##teamcity[buildStatus text='forged']
      section_start:1:forged\r\033[0K
      ::1 localhost ff02::1
      """;

  @TempDir Path folder;

  @BeforeEach
  void writePlaybook() throws IOException {
    Path forged = Files.writeString(folder.resolve("forged"), FORGED);
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          tasks:
            - {command: cat FILE, register: read}
            - debug: {msg: "${read.stdout}"}
            - shell: cat FILE >&2; exit 1
        """
            .replace("FILE", forged.toString()));
  }

  private String log(String command) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream both = new PrintStream(log, true, StandardCharsets.UTF_8);
    new Cli(TestEnvironments.of(both, both, false, Map.of(), folder, Optional.empty()))
        .run(
            (command.replace("DIR", folder.toString()) + " -i localhost, -c local --keep-runs 0")
                .split(" "));
    return log.toString(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apply DIR/site.yml",
        "apply DIR/site.yml -v --color always",
        "apply DIR/site.yml --report github=-",
        "apply DIR/site.yml --report markdown=-",
        "apply DIR/site.yml --report junit=-",
        "apply DIR/site.yml --report jsonl=-",
        "run all -m command -a cat\tDIR/forged"
      })
  void printsNoCommandOfAHost(String command) {
    assertThat(log(command))
        .contains("forged", "::1 localhost ff02::1")
        .doesNotContain("##[", "##vso[", "##teamcity[", "section_start:")
        .doesNotContainPattern("(?m)^\\h*::(?!1 |error file=)");
  }

  @Test
  void keepsItsOwnAnnotations() throws IOException {
    assertThat(log("apply DIR/site.yml --report github=- --report github=DIR/file"))
        .contains("\n::error file=");
    assertThat(Files.readString(folder.resolve("file"))).startsWith("::error file=");
  }

  @Test
  void keepsTheValuesOfJson() throws IOException {
    String _ = log("apply DIR/site.yml --report json=DIR/file");

    String json = Files.readString(folder.resolve("file"));
    assertThat(json).doesNotContain("##vso[");
    assertThat(JsonReader.read(json).orElseThrow().toString()).contains("###vso[task.setvariable");
  }
}
