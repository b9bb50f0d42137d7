package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares what each route sends to a host, and in which round trip, with its file in {@code
 * src/test/resources/routes}. {@code -Dplumb.record=true} writes these files.
 */
@Tag("slow")
class RouteRecordingsTest {

  /** The body of a play that writes the files {@code a} and perhaps {@code b}. */
  enum Route {
    OWN_TURN("tasks: [{name: a, copy: {dest: HOST/a, content: a}}]"),
    EARLY_BATCH(
        """
        tasks:
          - {name: a, copy: {dest: HOST/a, content: a}}
          - {name: b, copy: {dest: HOST/b, content: b}}
        """),
    STRATEGY_FREE(
        """
        strategy: free
        tasks: [{name: a, copy: {dest: HOST/a, content: a}}]
        """),
    CLUSTER_MODULE("tasks: [{name: a, cluster_secret: {path: HOST/a, value: shared-by-all}}]"),
    DELEGATE("tasks: [{name: a, copy: {dest: HOST/a, content: a}, delegate_to: other}]"),
    HANDLER(
        """
        tasks: [{name: a, copy: {dest: HOST/a, content: a}, notify: b}]
        handlers: [{name: b, copy: {dest: HOST/b, content: b}}]
        """),
    OWN_CONNECTION(
        "tasks: [{name: a, copy: {dest: HOST/a, content: a}, vars: {ansible_port: 2222}}]");

    final String play;

    Route(String play) {
      this.play = play;
    }
  }

  enum Kind {
    PLAIN,
    SAFE,
    PLAN,
    REPAIR
  }

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void sendsWhatIsRecorded(Route route) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Kind kind : Kind.values()) {
      Path directory = folder.toRealPath().resolve(word(kind));
      text.append("== ").append(word(kind)).append('\n');
      text.append(masked(output(route, kind, directory).replace(directory + "/", "")));
    }

    Path recording = Path.of("src/test/resources/routes", word(route) + ".txt");
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(recording, text);
    }
    assertThat(recording).hasContent(text.toString());
  }

  private static String output(Route route, Kind kind, Path directory) throws IOException {
    LocalCheckout project = new LocalCheckout(directory.resolve("project"));
    Path host = Files.createDirectory(directory.resolve("host"));
    Files.writeString(
        project.directory().resolve("site.yml"),
        "- hosts: all\n" + route.play.replace("HOST", host.toString()).indent(2));
    switch (kind) {
      case PLAIN ->
          assertThat(project.run("apply", "--no-safe", "--keep-undo=0", "-vv"))
              .as(project::output)
              .isZero();
      case SAFE -> assertThat(project.run("apply", "-vv")).as(project::output).isZero();
      case PLAN -> {
        String plan = directory.resolve("site.plan").toString();
        assertThat(project.run("plan", "-o", plan)).as(project::output).isEqualTo(2);
        project.out().reset();
        assertThat(project.plumb("apply", "--plan", plan, "--lock-timeout", "600", "-vv"))
            .as(project::output)
            .isZero();
      }
      case REPAIR -> {
        assertThat(project.run("apply")).as(project::output).isZero();
        Files.delete(host.resolve("a"));
        Files.deleteIfExists(host.resolve("b"));
        assertThat(project.applyRepair("-vv")).as(project::output).isZero();
      }
    }
    assertThat(host.resolve("a")).as(project::output).exists();
    return project.output();
  }

  /** Puts the results last, since the report prints them after a delay. */
  private static String masked(String output) {
    return commands(lines(output, "\\[\\w+] {1,5}\\S.*"))
        + lines(output, "(ok|changed|skipped|unknown|failed|refused|Error:| +\\w+:|\\w+ :) .*");
  }

  private static String commands(String trace) {
    return trace
        .replaceAll("round trip, [^:]*", "round trip")
        .replaceAll("(?m)^\\[\\w+] (?= )", "")
        // Only a machine with systemd or docker has services.
        .replaceAll(".*: comparison of services\n( .*\n)*", "")
        .replaceAll("( +probe: (stat|sha256sum|obstacles) .*\n)+", "    probe: (the file)\n")
        .replaceAll(" \\(project/site.yml.*", "")
        .replaceAll("(state (?:append|line)|mark as \\w+|note the new state|log for undo).*", "$1");
  }

  private static String lines(String text, String pattern) {
    return text.lines()
        .filter(line -> line.matches(pattern))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
