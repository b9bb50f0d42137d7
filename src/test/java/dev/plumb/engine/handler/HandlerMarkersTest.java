package dev.plumb.engine.handler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.remote.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandlerMarkersTest {

  /** A user who can write markers can run handlers as root. */
  @Test
  void letsNobodyElseWriteMarkersWhateverTheUmask(@TempDir Path home) throws Exception {
    Needs.root();
    Files.setAttribute(home, "unix:uid", 65534);
    Files.setAttribute(home, "unix:mode", 0755);
    Step.Run write = (Step.Run) HandlerMarkers.write(List.of("restart.0123456789ab"));
    List<String> words =
        new ArrayList<>(
            List.of(
                "setpriv",
                "--reuid=65534",
                "--regid=65534",
                "--clear-groups",
                "/bin/sh",
                "-c",
                "umask 000; exec \"$@\"",
                "sh"));
    words.addAll(write.command().words());
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("HOME", home.toString());
    builder.environment().remove("XDG_STATE_HOME");

    assertThat(builder.start().waitFor()).isZero();

    Path folder = home.resolve(".local/state/plumb/handlers");
    for (Path path : List.of(folder, folder.getParent(), folder.resolve("restart.0123456789ab"))) {
      assertThat((int) Files.getAttribute(path, "unix:mode") & 0022).as("%s", path).isZero();
    }
  }
}
