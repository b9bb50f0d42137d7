package dev.plumb.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Predictions for the module {@code notice} of the example project, loaded from a jar. */
class FootprintsTest {

  private static final Path SOURCE =
      Path.of("examples/module-java/src/main/java/org/example/NoticeModule.java");

  private static final List<String> PREDICTED =
      List.of(
          "change changed",
          "read unknown",
          "line ok",
          "same unknown",
          "unrelated ok",
          "remove changed",
          "restore unknown");

  @TempDir Path directory;

  @Test
  void coverAPathArgumentOfAnyName() throws IOException {
    assertThat(check(source -> source, "target")).isEqualTo(PREDICTED);
  }

  @Test
  void doNotDependOnTheLabelsOfChanges() throws IOException {
    // What a change of permissions, and a removal, are called in other modules.
    UnaryOperator<String> relabel =
        source ->
            replaced(replaced(source, "\"notice\",\n", "\"mode\",\n"), "\"other\"", "\"absent\"");

    assertThat(check(relabel, "target")).isEqualTo(PREDICTED);
  }

  @Test
  void followFromTheCommandsOfAModuleThatDeclaresNone() throws IOException {
    assertThat(check(FootprintsTest::undeclared, "target"))
        .containsExactly(
            "change changed",
            "read unknown",
            "line unknown",
            "same unknown",
            "unrelated ok",
            "remove changed",
            "restore unknown");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          notice: {target: DIR/a, text: old}    | slurp: {src: DIR/a}                    | ok ok
          notice: {target: DIR/a, text: old}    | notice: {target: DIR/b, text: new}     | ok changed
          notice: {target: DIR/a, text: new}    | debug: {msg: a}                        | changed ok
          slurp: {src: DIR/a}                   | notice: {target: DIR/a, text: old}     | ok ok
          notice: {target: DIR/a, text: new}    | copy: {dest: DIR/b, content: ""}       | changed changed
          notice: {target: DIR/a, text: new}    | notice: {target: DIR/b, text: new}     | changed changed
          notice: {target: DIR/a, text: new}    | notice: {target: DIR/a, text: old}     | changed unknown
          shell: echo >DIR/b                    | notice: {target: DIR/a, text: old}     | unknown ok
          file: {path: DIR/a, state: absent}    | notice: {target: DIR/a, text: old}     | changed unknown
          shell: echo >DIR/a                    | notice: {target: DIR/a, text: old}     | unknown unknown
          """)
  void areMissedOnlyAfterAChangeOfTheSameThing(String first, String second, String statuses)
      throws IOException {
    buildJar(undeclared(Files.readString(SOURCE)));
    Files.writeString(directory.resolve("a"), "*** old ***\n");
    Files.writeString(
        directory.resolve("site.yml"),
        "- hosts: all\n  tasks:\n  - name: first\n    %s\n  - name: second\n    %s\n"
            .formatted(first, second)
            .replace("DIR", directory.toString()));

    assertThat(String.join(" ", InProcess.taskStatuses(directory, "check").values()))
        .isEqualTo(statuses);
  }

  private static String undeclared(String source) {
    return replaced(source, "Footprint.NONE.writes(spec.target())", "Footprint.UNDECLARED");
  }

  private static String replaced(String source, String old, String replacement) {
    assertThat(source).containsOnlyOnce(old);
    return source.replace(old, replacement);
  }

  private List<String> check(UnaryOperator<String> edit, String argument) throws IOException {
    buildJar(edit.apply(Files.readString(SOURCE)));
    for (String file : List.of("a", "b", "c")) {
      Files.writeString(directory.resolve(file), "*** old ***\n");
    }
    Files.writeString(
        directory.resolve("site.yml"),
        """
        - hosts: all
          tasks:
            - {name: change, notice: {ARG: DIR/a, text: new}}
            - {name: read, slurp: {src: DIR/a}}
            - {name: line, lineinfile: {path: DIR/a, line: "*** new ***"}}
            - {name: same, notice: {ARG: DIR/a, text: new}}
            - {name: unrelated, notice: {ARG: DIR/b, text: old}}
            - {name: remove, file: {path: DIR/c, state: absent}}
            - {name: restore, notice: {ARG: DIR/c, text: old}}
        """
            .replace("ARG", argument)
            .replace("DIR", directory.toString()));
    return InProcess.taskStatuses(directory, "check").entrySet().stream()
        .map(task -> task.getKey() + " " + task.getValue())
        .toList();
  }

  private void buildJar(String source) throws IOException {
    Path file = Files.writeString(directory.resolve("NoticeModule.java"), source);
    Path classes = directory.resolve("classes");
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve("dev.plumb.module.PlumbModule"), "org.example.NoticeModule");
    Path jar = directory.resolve("notice.jar");
    run("javac", "-proc:none", "-cp", "target/classes", "-d", classes.toString(), file.toString());
    run("jar", "cf", jar.toString(), "-C", classes.toString(), ".");
    Files.setPosixFilePermissions(jar, PosixFilePermissions.fromString("rw-------"));
    Files.writeString(directory.resolve("plumb.yml"), "modules: notice.jar\n");
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
