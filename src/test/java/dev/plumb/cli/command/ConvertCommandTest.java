package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConvertCommandTest {

  @TempDir private Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private int convert(String... args) {
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Cli(TestEnvironments.of(stream, stream, false, Map.of(), folder, Optional.empty()))
        .run(args);
  }

  private String printed() {
    return out.toString(StandardCharsets.UTF_8).replace(folder + "/", "");
  }

  @Test
  void writesANewDirectoryAndReportsWhatNeedsAPerson() throws IOException {
    Files.createDirectories(folder.resolve("old/files"));
    Files.writeString(folder.resolve("old/site.yml"), "- hosts: '{{ where }}'\n  tasks: []\n");
    Files.writeString(folder.resolve("old/a.j2"), "{{ 2 ** 3 }}\n");
    Files.writeString(folder.resolve("old/files/b"), "{{ b }}");

    assertThat(convert("convert", "old", "-o", "new")).isEqualTo(2);

    assertThat(printed())
        .isEqualTo(
            """
            old/a.j2:1:1: {{ 2 ** 3 }}
                FreeMarker has no powers. Write the product.

                               exact     checked   needs you     missing
            tasks                  0           0           0           0
            expressions            1           0           1           0
            templates              0           0           1           0
            """);
    assertThat(folder.resolve("new/site.yml")).hasContent("- hosts: '${where}'\n  tasks: []");
    assertThat(folder.resolve("new/files/b")).hasContent("{{ b }}");
    assertThat(convert("convert", "old", "-o", "new")).isEqualTo(5);
  }

  @Test
  void reportsWhatIsNotYaml() throws IOException {
    Files.writeString(folder.resolve("site.yml"), "a: [\n");
    assertThat(convert("convert", "site.yml", "--format", "json")).isEqualTo(2);
    assertThat(printed()).contains("\"verdict\": \"needs_you\"", "\"file\": \"site.yml\"");
  }

  @Test
  void reportsAMissingSource() {
    assertThat(convert("convert", "none")).isEqualTo(5);
    assertThat(printed()).contains("There is no file \"none\".");
  }
}
