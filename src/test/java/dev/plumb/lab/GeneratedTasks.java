package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.json.JsonReader;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Tasks with random arguments, from the choices in {@code generated/tasks.txt}. */
final class GeneratedTasks {

  static final Path FOLDER = Path.of("src/test/resources/generated");
  private static final int FIRST = 10;
  private static final int COUNT = 25;

  /** By module: the choices, each a list of alternatives. */
  private static final Map<String, List<List<String>>> CHOICES = new LinkedHashMap<>();

  /** By module: the keys of the result to compare. */
  private static final Map<String, List<String>> RESULTS = new LinkedHashMap<>();

  static {
    String module = "";
    for (String line : text("tasks.txt").split("\n\n", 2)[1].lines().toList()) {
      String[] parts = line.split(" = ", 2);
      if (line.startsWith("[")) {
        module = line.substring(1, line.length() - 1);
        CHOICES.put(module, new ArrayList<>());
      } else if (parts[0].equals("result")) {
        RESULTS.put(module, List.of(parts[1].split(" ")));
      } else if (!line.isEmpty()) {
        String key = parts[0].matches("\\w+") ? parts[0] + ": " : "";
        CHOICES
            .computeIfAbsent(module, _ -> new ArrayList<>())
            .add(
                Stream.of((key.isEmpty() ? line : parts[1]).split(" \\| "))
                    .map(value -> value.equals("-") ? "" : key + value)
                    .toList());
      }
    }
  }

  private GeneratedTasks() {}

  static Stream<String> modules() {
    return modules(CHOICES.keySet().stream());
  }

  /** These modules, or those of {@code -Dplumb.modules=A,B}. */
  static Stream<String> modules(Stream<String> all) {
    String only = System.getProperty("plumb.modules", "");
    return only.isEmpty()
        ? all
        : CHOICES.keySet().stream().filter(List.of(only.split(","))::contains);
  }

  static String text(String name) {
    try {
      return Files.readString(FOLDER.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Tasks of a module, one a line. They are named by their numbers; no failure ends the run. */
  static String of(String module, Random random) {
    StringBuilder tasks = new StringBuilder();
    for (int number = FIRST; number < FIRST + COUNT; number++) {
      String arguments = "";
      for (List<String> choice : CHOICES.getOrDefault(module, List.of())) {
        String argument = choice.get(random.nextInt(choice.size()));
        String key = ", " + argument.replaceFirst(":.*", ": ");
        if (!argument.isEmpty() && !arguments.contains(key)) {
          arguments += ", " + argument;
        }
      }
      tasks.append(
          "- {name: '%d', ignore_errors: true, register: r%<d, %s: {%s}}%n"
              .formatted(
                  number, module, arguments.substring(2).replace("#", String.valueOf(number))));
    }
    return tasks.toString();
  }

  /** Prepares a host for the tasks of all modules. */
  static void prepare(String host) {
    LabHosts.on(host, "cat >/srv/web.py <<'E'\n" + text("web.py") + "E").endedWith(0);
    LabHosts.on(host, text("software.sh") + text("host.sh")).endedWith(0);
  }

  /** Prepares a host for a module that needs more; {@link #restore} must follow. */
  static void prepare(String host, String module) {
    String script = "prepare/" + module + ".sh";
    if (Files.exists(FOLDER.resolve(script))) {
      LabHosts.on(host, text(script)).endedWith(0);
    }
  }

  /** Makes apt the package manager of a host again, and removes generated containers. */
  static void restore(String host) {
    LabHosts.on(
        host, "mv /srv/debian_version /etc; docker ps -aqf name=^gen | xargs -r docker rm -f");
  }

  /** Links what tasks copy into a playbook's folder. */
  static void linkFiles(Path folder) throws IOException {
    for (String name : List.of("files", "templates")) {
      Files.createSymbolicLink(folder.resolve(name), FOLDER.resolve(name).toAbsolutePath());
    }
  }

  /** How a task ended. */
  record Outcome(String status, String message, List<String> origins) {
    Outcome(String status, String message) {
      this(status, message, List.of());
    }
  }

  /** Runs plumb with generated tasks, and returns how each ended. */
  static Map<String, Outcome> run(String verb, Path folder, String host, String tasks)
      throws IOException {
    Path report = folder.resolve("report.json");
    Files.deleteIfExists(report);
    String option = "json=" + report;
    LabHosts.Ran ran =
        verb.equals("check")
            ? LabHosts.check(folder, host, tasks, "--report", option)
            : LabHosts.apply(folder, host, tasks, "--report", option);
    assertThat(report).as(ran.out()).exists();
    Map<String, Outcome> outcomes = new LinkedHashMap<>();
    for (Value result :
        ((Value.Items) field(JsonReader.read(Files.readString(report)).orElseThrow(), "tasks"))
            .list()) {
      outcomes.put(
          line(tasks, field(result, "task").toString()),
          new Outcome(
              field(result, "status").toString(),
              field(result, "message").toString(),
              field(result, "changes") instanceof Value.Items changes
                  ? changes.list().stream()
                      .map(change -> field(change, "origin").toString())
                      .toList()
                  : List.of()));
    }
    return outcomes;
  }

  /** The tasks of the first run that had another status in the second one. */
  static String differences(
      String one, Map<String, Outcome> first, String other, Map<String, Outcome> second) {
    StringBuilder differences = new StringBuilder();
    first.forEach((task, outcome) -> {
      Outcome again = second.getOrDefault(task, new Outcome("not run", ""));
      if (!outcome.status().equals(again.status())) {
        differences.append("%s%n  %s: %s%n  %s: %s%n".formatted(task, one, outcome, other, again));
      }
    });
    return differences.toString();
  }

  static Value field(Value entries, String name) {
    return ((Value.Entries) entries).get(name).orElse(Value.nothing());
  }

  /** The task of a name. */
  static String line(String tasks, String name) {
    return tasks.lines().filter(task -> task.contains("'" + name + "'")).findFirst().orElse(name);
  }

  /** A task that writes what the tasks of a module returned; its templates are Jinja2's. */
  static String results(String module) {
    if (!RESULTS.containsKey(module)) {
      return "";
    }
    StringBuilder task =
        new StringBuilder("- copy:\n    dest: /srv/gen/results\n    content: |\n      .\n");
    for (int number = FIRST; number < FIRST + COUNT; number++) {
      for (String key : RESULTS.get(module)) {
        task.append(
            "      %1$d returns %2$s {{ (r%1$d.%2$s) | default('-') | to_json }}\n"
                .formatted(number, key));
      }
    }
    return task.toString();
  }

  /** The same task with FreeMarker's templates. */
  static String withFreeMarker(String results) {
    return results.replaceAll(
        "\\{\\{ (\\S+) \\| default\\('-'\\) \\| to_json }}", "\\${to_json($1!'-')}");
  }

  /** Puts the host into the state that the tasks begin with, without plumb. */
  static void reset(String host) {
    LabHosts.on(host, text("host.sh")).endedWith(0);
  }
}
