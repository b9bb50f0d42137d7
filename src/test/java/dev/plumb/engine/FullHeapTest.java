package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Main;
import dev.plumb.process.PlumbProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("process")
class FullHeapTest {
  /** The first fills the heap before the run, the second between its items. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
      5; "v{{ item }}": "{{ (item | string) * 300000 }}"
      3; all: "{{ all | default([]) + [(item | string) * 300000] }}"
      """)
  void endsALoopWithOneMessageThatNamesItsTask(int status, String fact, @TempDir Path folder)
      throws Exception {
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          tasks:
            - block: [{name: collect, set_fact: {%s}, loop: "{{ range(200) | list }}"}]
              always: [debug: {msg: this needs little memory}]
        """
            .formatted(fact));
    Process run =
        PlumbProcess.of(
                Main.class,
                folder,
                List.of("-Xmx48m", "-XX:+UseSerialGC"),
                "check",
                "site.yml",
                "--ansible",
                "-i",
                "here,",
                "-c",
                "local")
            .start();
    String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output).containsOnlyOnce("Error:").contains("Out of memory", "task \"collect\"");
    assertThat(run.waitFor()).as(output).isEqualTo(status);
  }
}
