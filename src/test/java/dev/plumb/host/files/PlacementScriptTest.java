package dev.plumb.host.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.module.LocalModuleRunner;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.value.RemotePath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlacementScriptTest {

  @TempDir private Path directory;

  private static FileOptions validated(Path file) {
    return new FileOptions(
        RemotePath.of(file.toString()),
        Permissions.NONE,
        new WriteOptions(false, false),
        Optional.of(ValidationCommand.of("test -s %s")),
        false,
        false);
  }

  @Test
  void keepsAMountPointAlsoAfterAValidation() throws Exception {
    Path file = Files.writeString(directory.resolve("conf"), "old\n");
    Path mounted = Files.writeString(directory.resolve("mounted"), "old\n");
    assumeTrue(
        new ProcessBuilder("mount", "--bind", mounted.toString(), file.toString()).start().waitFor()
            == 0,
        "needs the right to mount");
    try {
      String hooks = "fill() { echo new; }\nreceived() { :; }\n";
      Command command =
          PlacementScript.withHooks("test", hooks, "", validated(file), Optional.empty());

      assertThat(((Exec.Exited) LocalModuleRunner.run(command)).err()).contains("is a mount point");
      assertThat(mounted).hasContent("old");
    } finally {
      new ProcessBuilder("umount", file.toString()).start().waitFor();
    }
  }
}
