package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The statuses 0 and 2 are results of a check, so only plumb itself may exit with them. */
class LauncherFailuresTest {

  private static final String PATH = "/usr/bin:/bin";

  @TempDir private Path home;

  @BeforeEach
  void unpack() throws Exception {
    Files.copy(Path.of("plumb"), home.resolve("plumb"));
    Files.writeString(home.resolve("plumb-1.jar"), "jar");
    Files.writeString(home.resolve("plumb.aot.for"), "runtime 3\n");
    installJava("#!/bin/sh\nexit 2\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash"})
  void passesTheStatusOfPlumbOnButFailsWithoutItsPrograms(String shell) throws Exception {
    assertThat(status(shell, PATH)).isEqualTo(2);
    installJava("#!/bin/sh\nexit 3\n");
    assertThat(status(shell, "/nonexistent")).isNotIn(0, 2);
  }

  @Test
  void failsWithAnEmptyRuntime() throws Exception {
    installJava("");

    assertThat(status("sh", PATH)).isEqualTo(5);
  }

  @Test
  void failsIfItIsCutOff() throws Exception {
    List<String> lines = Files.readAllLines(Path.of("plumb"));
    for (int end = lines.size() - 1; end > 40; end -= 7) {
      Files.write(home.resolve("plumb"), lines.subList(0, end));

      assertThat(status("sh", PATH)).as("after line %d", end).isEqualTo(1);
    }
  }

  private void installJava(String text) throws Exception {
    Path java = Files.createDirectories(home.resolve("runtime/bin")).resolve("java");
    Files.setPosixFilePermissions(
        Files.writeString(java, text), PosixFilePermissions.fromString("rwx------"));
  }

  private int status(String shell, String path) throws Exception {
    ProcessBuilder launcher =
        new ProcessBuilder(shell, home + "/plumb", "check")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    launcher.environment().put("PATH", path);
    return launcher.start().waitFor();
  }
}
