package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.ConflictMarkers;
import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MergeConflictTest {

  private static final String CONFLICT =
      "token=first-line\n<<<<<<< HEAD\na=1\n=======\na=2\n>>>>>>> other\n";

  @TempDir private Path folder;

  private String output = "";

  private int plumb(String words, String module, String text) {
    Project project = new Project(folder);
    project.write("source", text);
    project.write(
        "site.yml",
        "- hosts: all\n  connection: local\n  tasks:\n    - %s: {src: %s, dest: %s, mode: '0644'}\n"
            .formatted(module, folder.resolve("source"), folder.resolve("result")));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status =
        new Cli(TestEnvironments.of(out, out, false, Map.of(), folder, Optional.empty()))
            .run((words + " " + folder.resolve("site.yml") + " -i localhost,").split(" "));
    output = out.toString(StandardCharsets.UTF_8);
    return status;
  }

  @ParameterizedTest
  @CsvSource({"check, template", "check, copy", "apply, template", "apply --ansible, template"})
  void refusesWithoutShowingTheFile(String words, String module) {
    assertThat(plumb(words, module, CONFLICT)).as(output).isEqualTo(5);

    assertThat(output)
        .containsOnlyOnce("Error: Unresolved merge conflict")
        .contains("source:2:1", "Lines 2 to 6")
        .doesNotContain("first-line");
  }

  @Test
  void failsLint() {
    assertThat(plumb("lint", "template", CONFLICT)).as(output).isEqualTo(5);
    assertThat(output).contains("[conflict-markers]");
  }

  @Test
  void writesIntendedMarkersWithoutAWarning() {
    plumb("apply", "template", CONFLICT.replace("\n<", "\n${\"<\"}"));
    assertThat(output).doesNotContain("Warning");
    assertThat(folder.resolve("result")).hasContent(CONFLICT);
  }

  @Test
  void findsConflictsWithCrlfAndWithTheirBase() {
    assertThat(ConflictMarkers.in("a", CONFLICT.replace("\n", "\r\n"))).isNotEmpty();
    assertThat(ConflictMarkers.in("a", CONFLICT.replace("a=1", "a=1\n||||||| base\na=0")))
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Title\n=======\n",
        "grep '^<<<<<<< ' file\n=======\n>>>>>>> b\n",
        "An example:\n    <<<<<<< HEAD\n    =======\n    >>>>>>> other\n",
        "<<<<<<<<<< Welcome\n==========\n>>>>>>>>>> \n",
        "<<<<<<< WARNING >>>>>>>\n==============\n>>>>>>> call ops <<<<<<<\n",
        ">>>>>>> in\n=======\n<<<<<<< out\n",
        "<<<<<<< request\ntext\n>>>>>>> response\n"
      })
  void acceptsSimilarText(String text) {
    assertThat(ConflictMarkers.in("a", text)).isEmpty();
  }
}
