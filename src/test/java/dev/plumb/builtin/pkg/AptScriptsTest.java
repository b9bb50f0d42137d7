package dev.plumb.builtin.pkg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.cli.InProcess;
import dev.plumb.remote.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts of the modules for apt that can run on this machine. */
class AptScriptsTest {

  @TempDir Path folder;

  private String run(List<String> words) throws IOException {
    Process process =
        new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.onExit().join().exitValue()).as(out).isZero();
    return out;
  }

  @ParameterizedTest
  @ValueSource(strings = {"another", "/usr/bin/python3"})
  void waitsForTheLockOfDpkg(String holder) throws IOException {
    String lockedOnce =
        """
        [ ! -e tried ] || exec echo held
        touch tried
        echo "dpkg: error: dpkg frontend lock was locked by $1 process with pid 7" >&2
        exit 2
        """;

    assertThat(run(AptSteps.whenUnlocked(Command.shell(lockedOnce, holder)).words()))
        .isEqualTo("held\n");
  }

  @Test
  void renewsAKeyWhoseSubkeyForSigningHasExpired() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/gpg")), "gpg is not installed");
    Path given = Path.of("src/test/resources/apt-keys").toAbsolutePath();
    String id = "B14AA4B17DF92EFD76E0C0CA6554B7F94FB17057";

    for (String step : List.of("old changed", "old ok", "new changed", "new ok", "old ok")) {
      Path key = given.resolve(step.substring(0, 3) + "-subkey.asc");
      Files.writeString(
          folder.resolve("site.yml"),
          "- {hosts: all, tasks: [{name: key, apt_key: {id: %s, file: '%s', keyring: '%s'}}]}"
              .formatted(id, key, folder.resolve("vendor.gpg")));
      assertThat(InProcess.taskStatuses(folder, "apply"))
          .as(step)
          .containsEntry("key", step.substring(4));
    }
  }
}
