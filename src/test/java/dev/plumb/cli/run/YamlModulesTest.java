package dev.plumb.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Modules in YAML, from their files to the files that they write. */
class YamlModulesTest {

  private static final String WRITES_TEXT =
      """
      probes:
        current: {file: DIR/out}
      properties:
        content:
          now: current
          wanted: text
          steps: [{write: DIR/out, content: "${text}\\n"}]
      """;

  @TempDir Path directory;

  private void given(String module, String... tasks) throws IOException {
    Files.createDirectories(directory.resolve("modules"));
    write("modules/thing.yml", "doc: Keeps a thing.\n" + module);
    write("site.yml", "- hosts: all\n  tasks:\n    - " + String.join("\n    - ", tasks) + "\n");
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text.replace("DIR", directory.toString()));
  }

  private String run(String... command) {
    return InProcess.output(directory, command);
  }

  @Test
  void takeMappingsAndListsAsExamplesAndDefaults() throws IOException {
    given(
        """
        args:
          values: {type: map, doc: The settings., example: {port: 80}}
          more: {type: map, doc: More., example: {a: [1]}, default: {tls: true}}
          names: {type: list, doc: The names., example: [ann, bob], default: [eve]}
          suffix: {doc: The end., example: x, default: ""}
        vars:
          text: ${values.port} ${more.tls?c} ${names?join(",")}${suffix}.
        """
            + WRITES_TEXT,
        "thing: {values: {port: 8080}}");

    assertThat(run("apply")).contains("changed=1");
    assertThat(directory.resolve("out")).hasContent("8080 true eve.");
  }

  @Test
  void rejectAnExampleOfAnotherType() throws IOException {
    given("args:\n  text: {doc: The text., example: {a: b}}\n" + WRITES_TEXT, "thing: {text: a}");

    assertThat(run("check")).contains("Invalid argument", "thing.yml:3:");
  }

  @Test
  void knowTheVariablesOfDirectives() throws IOException {
    given(
        """
        args:
          names: {type: list, doc: The names., example: ann}
          ports: {type: map, doc: The ports., example: {http: 80}}
        vars:
          text: >-
            <#list names as n>${n_index}=${n};</#list><#list ports as key, port>${key}:${port}</#list>
            <#list names><#items as m>${m?upper_case}</#items></#list><#assign end = "."/>${end}
        """
            + WRITES_TEXT,
        "thing: {names: [ann, bob], ports: {http: 80}}");

    assertThat(run("apply")).contains("changed=1");
    assertThat(directory.resolve("out")).hasContent("0=ann;1=bob;http:80 ANNBOB.");
  }

  @Test
  void reportAnUnknownNameInALoop() throws IOException {
    given("vars:\n  text: <#list [1] as n>${m}</#list>\n" + WRITES_TEXT, "thing: {}");

    assertThat(run("check")).contains("\"m\" is not an argument, a variable or a probe");
  }

  @Test
  void showTheDiffOfEachFile() throws IOException {
    write("out", "A=1\nPROXY=old\n");
    given(
        "args:\n  text: {doc: The text., example: a}\n"
            + WRITES_TEXT.replace("}]", "}, {write: DIR/other, content: \"second\\n\"}]"),
        "thing: {text: \"A=1\\nPROXY=new\"}");

    assertThat(run("check", "-D")).contains(" A=1\n", "-PROXY=old\n", "+PROXY=new\n", "+second\n");
  }

  @Test
  void createADirectoryAndRemoveAFile() throws IOException {
    write("old", "");
    given(
        """
        probes:
          home: {stat: DIR/a/b}
          old: {stat: DIR/old}
        properties:
          mode:
            now: home.mode
            wanted: '"0750"'
            steps: [{directory: DIR/a/b, mode: "0750"}]
          old:
            now: old.exists
            wanted: false
            steps: [{remove: DIR/old}]
        """,
        "thing: {}");

    assertThat(run("apply")).contains("changed=1");
    assertThat(Files.getPosixFilePermissions(directory.resolve("a/b")))
        .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
    assertThat(directory.resolve("old")).doesNotExist();

    Files.createDirectories(directory.resolve("old/data"));
    assertThat(run("apply")).contains("failed=1");
    assertThat(directory.resolve("old/data")).exists();
  }

  @Test
  void arePredictedByTheirFootprints() throws IOException {
    write("out", "old\n");
    given(
        "args:\n  text: {doc: The text., example: a}\nfootprint: [{writes: DIR/out}]\n"
            + WRITES_TEXT,
        "{name: new, thing: {text: new}}",
        "{name: read, slurp: {src: DIR/out}}",
        "{name: line, lineinfile: {path: DIR/out, line: new}}",
        "{name: back, thing: {text: old}}");

    assertThat(InProcess.taskStatuses(directory, "check").values())
        .containsExactly("changed", "unknown", "ok", "unknown");
  }

  @Test
  void reportMistakesInFootprints() throws IOException {
    given(
        "vars: {text: a}\nfootprint: [{link: /a}, {writes: /a, name: b}, {reads: /a, edits: /a}]\n"
            + WRITES_TEXT,
        "thing: {}");
    assertThat(run("check"))
        .contains(
            "needs \"to\"", "cannot have \"name\" with \"writes\"", "but has reads and edits");

    given(
        "vars: {text: a}\nfootprint: [{reads: /a, when: \"current??\"}]\n" + WRITES_TEXT,
        "thing: {}");
    assertThat(run("check")).contains("Footprint needs an answer");

    given("vars: {text: a}\nfootprint: [{writes: \"${text}\"}]\n" + WRITES_TEXT, "thing: {}");
    assertThat(run("apply")).contains("must be an absolute path");
    assertThat(directory.resolve("out")).doesNotExist();
  }
}
