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
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
class FullHeapTest {
  @TempDir private Path folder;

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
  void endsALoopWithOneMessageThatNamesItsTask(int status, String fact) throws Exception {
    assertCollectFails(
        status,
        """
        - hosts: all
          gather_facts: false
          tasks:
            - block: [{name: collect, set_fact: {%s}, loop: "{{ range(200) | list }}"}]
              always: [debug: {msg: this needs little memory}]
        """
            .formatted(fact));
  }

  /** The probe and the flush both look at later tasks. */
  @ParameterizedTest
  @ValueSource(strings = {"stat: {path: /}", "meta: flush_handlers"})
  void failsATaskOnlyAtItsTurnOnceTheRunHasBegun(String earlier) throws Exception {
    String output =
        assertCollectFails(
            3,
            """
            - hosts: all
              gather_facts: false
              tasks:
                - set_fact: {size: 300000}
                - %s
                - debug: {msg: "reached {{ size }}"}
                - name: collect
                  debug: {msg: "{{ (item | string) * size }}"}
                  loop: "{{ range(200) | list }}"
                  notify: later
              handlers:
                - {name: later, debug: {msg: later}}
            """
                .formatted(earlier));

    assertThat(output).contains("reached 300000");
  }

  private String assertCollectFails(int status, String playbook) throws Exception {
    Files.writeString(folder.resolve("site.yml"), playbook);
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
    return output;
  }
}
