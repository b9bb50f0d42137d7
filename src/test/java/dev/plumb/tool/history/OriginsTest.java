package dev.plumb.tool.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import dev.plumb.json.JsonReader;
import dev.plumb.process.PlumbProcess;
import dev.plumb.process.TestEnvironments;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who moved: the host, the playbook, or both. The host is this machine. */
@Tag("slow")
class OriginsTest {

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void writeProject() throws IOException {
    write("hosts.yml", "all: {hosts: {a: {ansible_connection: local}}}");
    declare("one", "0600");
  }

  /** The steps that lead to a situation are those of {@link #perform}. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          never applied                    |                                            | content pending, mode pending
          never applied to a file          | file=old                                   | content pending, mode pending
          the host moved                   | apply, file=x                              | content drift
          it lost the file                 | apply, no file                             | content drift, mode drift
          the playbook moved               | apply, content=two                         | content pending
          both moved                       | apply, file=x, content=two                 | content both
          each moved one property          | apply, chmod=rw-r--r--, content=two        | content pending, mode both
          both moved to the same           | apply, file=two, content=two               |
          and then the host                | apply, file=two, content=two, apply, file=x| content drift
          the host went back               | apply, content=two, apply, file=one        | content drift
          in sync before, the host moved   | file=one, chmod=rw-------, apply, file=x   | content drift
          in sync before, the playbook too | file=one, chmod=rw-------, apply, content=x| content pending
          a failed run, then the host      | apply, content=two, fail, file=one         | content drift
          a failed run, then both          | apply, content=two, fail, file=x, content=3| content both
          an interrupted run, the host     | apply, content=two, interrupt, file=one    | content drift
          an interrupted run, the playbook | apply, content=two, interrupt, content=3   | content pending
          a killed run, the playbook       | apply, content=two, kill, content=3        | content pending
          a killed run, continued          | apply, content=two, kill, apply, file=x    | content drift
          """)
  void are(String situation, @Nullable String steps, @Nullable String differences)
      throws IOException {
    for (String step : steps == null ? new String[0] : steps.split(", ")) {
      perform(step);
    }
    assertThat(String.join(", ", differences()))
        .as(situation)
        .isEqualTo(Objects.requireNonNullElse(differences, ""));
  }

  private void perform(String step) throws IOException {
    String value = step.replaceFirst(".*=", "");
    switch (step.replaceFirst("=.*", "")) {
      case "file" -> write("file", value);
      case "no file" -> Files.delete(folder.resolve("file"));
      case "chmod" -> changeMode(value);
      case "content" -> declare(value, "0600");
      case "apply" -> apply();
      case "fail" -> endWith("exit 1", 3);
      case "interrupt" -> endWith("kill -INT " + ProcessHandle.current().pid() + "; sleep 1", 130);
      case "kill" -> {
        write("end", "touch reached; while [ -e reached ]; do sleep 0.1; done");
        PlumbProcess.killWhenExists(
            folder.resolve("reached"), folder, "apply", "site.yml", "-i", "hosts.yml");
        Files.delete(folder.resolve("reached"));
        Files.delete(folder.resolve("end"));
      }
      default -> throw new IllegalArgumentException(step);
    }
  }

  /** Applies the playbook, whose last task runs these commands. */
  private void endWith(String commands, int status) throws IOException {
    write("end", commands);
    assertThat(plumb("apply", file("site.yml"), "-i", file("hosts.yml"), "--no-safe"))
        .isEqualTo(status);
    Files.delete(folder.resolve("end"));
  }

  @Test
  void areThoseOfEachItemOfALoop() throws IOException {
    write("file", "");
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - {name: file, lineinfile: {path: "%s/file", line: "${item}"}, loop: [a, b]}
        """
            .formatted(folder));
    apply();
    write("file", "b\n");
    assertThat(check("--drift-only")).isEqualTo(2);
    assertThat(differences()).containsExactly("content drift");
  }

  @Test
  void reportsOnlyDriftOnRequest() throws IOException {
    apply();
    declare("two", "0600");
    assertThat(check()).isEqualTo(2);
    assertThat(check("--drift-only")).isZero();
    changeMode("rw-r--r--");
    assertThat(check("--drift-only")).isEqualTo(2);
    out.reset();
    assertThat(check("--ignore", "fi*")).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("Warning: Drift ignored", "      file\n");
  }

  @Test
  void findsDriftOfATaskThatTheFirstRunLeftOut() throws IOException {
    write("file", "one");
    changeMode("rw-------");
    assertThat(plumb("apply", file("site.yml"), "-i", file("hosts.yml"), "--skip-tags", "all"))
        .isZero();
    apply();
    write("file", "x");
    assertThat(differences()).containsExactly("content drift");
  }

  @Test
  void areThoseOfTheGuardOfACommand() throws IOException {
    String site =
        "- {hosts: all, tasks: [{command: {cmd: touch file %s, chdir: %s, creates: file}}, {command: {cmd: touch b, chdir: %2$s, creates: b}}]}";
    write("site.yml", site.formatted("", folder));
    apply();
    Files.delete(folder.resolve("file"));
    assertThat(differences()).containsExactly("command drift");
    write("site.yml", site.formatted("more", folder));
    assertThat(differences()).containsExactly("command pending");
  }

  @Test
  void namesTasksWhoseDriftIsUnknown() throws IOException {
    write("site.yml", "- {hosts: all, tasks: [{name: always, command: 'true'}]}");
    assertThat(check("--drift-only")).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("Warning: Drift unknown", "      always\n");
  }

  private void declare(String content, String mode) throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - {name: file, copy: {content: "%1$s", dest: "%2$s/file", mode: "%3$s"}}
            - {name: end, command: {cmd: sh end, chdir: "%2$s", removes: "%2$s/end"}}
        """
            .formatted(content, folder, mode));
  }

  private void changeMode(String permissions) throws IOException {
    Files.setPosixFilePermissions(
        folder.resolve("file"), PosixFilePermissions.fromString(permissions));
  }

  private void apply() {
    assertThat(plumb("apply", file("site.yml"), "-i", file("hosts.yml"))).isZero();
  }

  private int check(String... more) {
    List<String> words =
        new ArrayList<>(List.of("check", file("site.yml"), "-i", file("hosts.yml")));
    words.addAll(List.of(more));
    return plumb(words.toArray(String[]::new));
  }

  /** Returns each property that a check finds different, and why. */
  private List<String> differences() throws IOException {
    check("--report", "json=" + file("report.json"));
    Value report = JsonReader.read(Files.readString(folder.resolve("report.json"))).orElseThrow();
    Value task = ((Value.Items) part(report, "tasks")).list().getFirst();
    return ((Value.Items) part(task, "changes"))
        .list().stream()
            .map(change -> part(change, "property") + " " + part(change, "origin"))
            .toList();
  }

  private static Value part(Value value, String name) {
    return ((Value.Entries) value).get(name).orElseThrow();
  }

  private int plumb(String... args) {
    List<String> words = new ArrayList<>(List.of(args));
    // Another build may change this machine as well.
    words.addAll(List.of("--lock-timeout", "600"));
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Cli(TestEnvironments.of(both, both, false, Map.of(), folder, Optional.empty()))
        .run(words.toArray(String[]::new));
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }
}
