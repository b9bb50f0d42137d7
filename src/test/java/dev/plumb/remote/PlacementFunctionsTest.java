package dev.plumb.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlacementFunctionsTest {

  private static final String FILL = "fill() { echo new; }\nreceived() { :; }\n";

  /** Places the file a, and returns what is printed. */
  private static String place(Path folder, String check, int id)
      throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder(
                "sh",
                "-c",
                PlacementFunctions.ENTER
                    + PlacementFunctions.PLACE
                    + FILL
                    + check
                    + "q= v=yes n=\nplace \"$1/a\" 644 '' '' '' '' "
                    + id,
                "sh",
                folder.toString())
            .redirectErrorStream(true);
    shell.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }

  @Test
  void removesLaterWhatCannotBeRemoved(@TempDir Path folder) throws Exception {
    String output = place(folder, "check() { rm() { return 1; }; return 1; }\n", 1);
    assertThat(output).contains("its validation exited with status 1");
    assertThat(folder.resolve(".plumb-1.a")).exists();

    assertThat(place(folder, "check() { :; }\n", 2)).isEmpty();

    assertThat(folder.resolve("a")).hasContent("new");
    assertThat(folder.resolve(".plumb-1.a")).doesNotExist();
  }

  @Test
  void keepsAFileThatTookTheNameOfALeftover(@TempDir Path folder) throws Exception {
    place(folder, "check() { rm() { return 1; }; return 1; }\n", 1);
    Files.move(folder.resolve(".plumb-1.a"), folder.resolve("moved"));
    Files.writeString(folder.resolve(".plumb-1.a"), "other");

    assertThat(place(folder, "check() { :; }\n", 2)).isEmpty();

    assertThat(folder.resolve(".plumb-1.a")).hasContent("other");
  }
}
