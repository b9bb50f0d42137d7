package dev.plumb.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementFunctionsTest {

  /** Places the file a, and returns what is printed. */
  private static String place(Path folder, String functions, int id)
      throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder(
                "sh",
                "-c",
                ShellScript.of(PlacementFunctions.class, "enter.sh").text()
                    + ShellScript.of(PlacementFunctions.class, "place.sh").text()
                    + "fill() { echo new; }\nreceived() { :; }\n%s\n".formatted(functions)
                    + "old_digest= has_validation= into_mount_point=\nplace \"$1/a\" 644 '' '' '' '' "
                    + id,
                "sh",
                folder.toString())
            .redirectErrorStream(true);

    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }

  @BeforeEach
  void requireRoot() {
    Needs.root();
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }

  @ParameterizedTest
  @CsvSource({"0700, received", "0777, received", "0777, staged"})
  void removesWhatAKilledProcessLeft(int mode, String moment, @TempDir Path folder)
      throws Exception {
    Files.setAttribute(folder, "unix:mode", mode);
    place(folder, moment + "() { kill -9 $$; }", 1);
    assertThat(entries(folder)).singleElement().asString().contains(".plumb-");

    assertThat(place(folder, ":", 2)).isEmpty();

    assertThat(entries(folder)).containsExactly(folder.resolve("a"));
  }

  @Test
  void removesALeftoverWhoseInodeNumberChanged(@TempDir Path folder) throws Exception {
    Files.setAttribute(folder, "unix:mode", 0777);
    place(folder, "received() { kill -9 $$; }", 1);
    Path leftover = entries(folder).getFirst();
    String copy = "cp -a $0 copy && rm -r $0 && mv copy $0";
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", copy, leftover.toString());
    assertThat(shell.directory(folder.toFile()).start().waitFor()).isZero();

    assertThat(place(folder, ":", 2)).isEmpty();

    assertThat(entries(folder)).containsExactly(folder.resolve("a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "scratch; : >file; cd ..; swap \"$stage_dir\"",
        "mkdir() { command mkdir \"$@\"; for x; do :; done; case $x in ./.plumb-*) swap \"$x\" ;; esac; }; scratch"
      })
  void keepsADirectoryThatTookTheNameOfTheScratchDirectory(String script, @TempDir Path folder)
      throws Exception {
    Path backups = Files.createDirectory(folder.resolve("backups"));
    Files.writeString(backups.resolve("data"), "kept");
    Files.setAttribute(backups, "unix:mode", 0700);
    String swap = "swap() { mv \"$1\" moved; mv backups \"$1\"; }\n";

    place(folder, swap + "visit \"$1\"; " + script + "; exit", 1);
    place(folder, ":", 2);

    Path renamed =
        entries(folder).stream()
            .filter(one -> one.toString().contains(".plumb-"))
            .findAny()
            .orElseThrow();
    assertThat(renamed.resolve("data")).hasContent("kept");
  }

  @Test
  void keepsADirectoryThatTookTheNameOfALeftover(@TempDir Path folder) throws Exception {
    Files.setAttribute(folder, "unix:mode", 0777);
    place(folder, "received() { kill -9 $$; }", 1);
    Path leftover = entries(folder).getFirst();
    Files.move(leftover, folder.resolve("moved"));
    Files.writeString(Files.createDirectory(leftover).resolve("data"), "kept");
    Files.setAttribute(leftover, "unix:mode", 0700);

    assertThat(place(folder, ":", 2)).isEmpty();

    assertThat(leftover.resolve("data")).hasContent("kept");
  }
}
