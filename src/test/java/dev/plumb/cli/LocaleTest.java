package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher gives the JVM a locale in which it decodes arguments and variables as UTF-8. */
@Tag("process")
class LocaleTest {

  private static final String PRINT_BYTES =
      """
      void main(String[] args) {
        IO.print(HexFormat.of().formatHex((args[0] + System.getenv("U")).getBytes()));
      }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {"", "LANG=xx_XX.UTF-8", "LC_CTYPE=UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8"})
  void keepsTheEncodingWithALocaleThatIsNotInstalled(String locale)
      throws IOException, InterruptedException {
    String launcher = Files.readString(Path.of("plumb"));
    int from = launcher.indexOf("# File names and arguments are UTF-8");
    String part = launcher.substring(from, launcher.indexOf("\n\n", from));
    Path program = Files.writeString(folder.resolve("Print.java"), PRINT_BYTES);
    String script =
        "export U=\"$(printf '\\303\\274')\" %s\n%s\nexec \"$0\" \"$1\" \"$U\""
            .formatted(locale, part);
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh", "-c", script, System.getProperty("java.home") + "/bin/java", program.toString());
    shell.environment().keySet().removeIf(name -> name.matches("LANG|LC_.*"));

    Process process = shell.start();

    assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).isEqualTo("c3bcc3bc");
    assertThat(process.waitFor()).isZero();
  }
}
