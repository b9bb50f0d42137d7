package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A check that rightly passed with a release still passes. */
class ReleasedChecksTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "command: gzip --version, 0",
    "shell: gzip --version | head -n 1, 0",
    "command: not-installed --version, 0",
    "command: DIR/bin/deploy --version, 2",
    "command: deploy --version, 2",
    "command: DIR/own/gzip --version, 2",
    "shell: gzip --version; deploy --version, 2",
    "shell: gzip --version; touch DIR/ran, 2"
  })
  void asksOnlyProgramsOfPackagesForTheirVersion(String command, int status) throws IOException {
    Project project = new Project(folder);
    project.program(
        "bin/deploy", ("#!/bin/sh\ntouch " + project.path("ran")).getBytes(StandardCharsets.UTF_8));
    project.program("own/gzip", Files.readAllBytes(Path.of("/bin/gzip")));
    String tasks =
        """
        - %s
          environment: {PATH: "DIR/bin:/usr/bin:/bin"}
          register: found
          changed_when: false
          failed_when: false
        - copy: {dest: DIR/installed, content: x}
          when: "'gzip' not in found.stdout and found.rc != 2"
        """
            .formatted(command)
            .replace("DIR", folder.toString());

    assertThat(project.run("check", tasks, "--ansible")).as(project::output).isEqualTo(status);
    assertThat(project.file("ran")).doesNotExist();
  }

  @Test
  void distinguishesANewVersionOfADownloadFromDrift() {
    Needs.programs("curl");
    Project project = new Project(folder);
    String task =
        "- get_url: {url: 'file://%s', dest: %s, force: true}"
            .formatted(project.write("source", "one"), project.path("copy"));

    for (String version : new String[] {"two", "three"}) {
      assertThat(project.run("apply", task)).as(project::output).isZero();
      project.write("source", version);
      assertThat(project.run("check", task, "--drift-only")).as(project::output).isZero();
      assertThat(project.run("check", task)).isEqualTo(2);
    }
    project.write("copy", "edited");
    assertThat(project.run("check", task, "--drift-only")).isEqualTo(2);
  }
}
