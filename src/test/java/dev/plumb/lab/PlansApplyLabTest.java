package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import dev.plumb.effect.HostEffect;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.json.JsonReader;
import dev.plumb.lab.LabHosts.Ran;
import dev.plumb.report.RecordedEvents;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds laws 2 and 8 for each module. An earlier task changes an input of its task; node0 gets a
 * plan and its apply, and its twin node1 a plain apply. {@code -Dplumb.cases=REGEX} selects cases,
 * and {@code -Dplumb.launcher=FILE} runs another plumb.
 */
@OnTheLab(hosts = {"node0", "node1"})
class PlansApplyLabTest {

  private static final List<String> TWINS = List.of("node0", "node1");
  private static final String FUNCTIONS = "/root/saved-plans.sh";

  @TempDir Path directory;

  private String inventory = "";

  @TestFactory
  @Tag("gate")
  Stream<DynamicTest> appliesThePlansOfASample() throws IOException {
    return tests(SavedPlanCase.all().stream().filter(each -> each.has("sample")));
  }

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> appliesThePlansOfEachModule() throws IOException {
    SavedPlanCasesTest.NOT_RUN.forEach(
        (reason, modules) -> System.out.println("Not run: " + modules.strip() + ". " + reason));
    Pattern chosen = Pattern.compile(System.getProperty("plumb.cases", ""));
    return tests(
        SavedPlanCase.all().stream().filter(each -> chosen.matcher(each.toString()).find()));
  }

  @AfterAll
  static void cleansUp() {
    onTwins("clean_up");
  }

  private Stream<DynamicTest> tests(Stream<SavedPlanCase> cases) throws IOException {
    inventory = LabHosts.inventory().toString();
    Files.writeString(directory.resolve("page"), "a\n");
    Files.writeString(directory.resolve("remove"), "#!/bin/sh\nrm /srv/plan/a.txt\n");
    Files.writeString(directory.resolve("functions.sh"), SavedPlanCase.functions());
    LabHosts.apply(
            directory,
            String.join(":", TWINS),
            "- copy: {src: functions.sh, dest: " + FUNCTIONS + "}")
        .endedWith(0);
    return cases.map(each -> DynamicTest.dynamicTest(each.toString(), () -> holds(each)));
  }

  private void holds(SavedPlanCase given) throws IOException {
    // Without the list of managed things, those of earlier cases are not examined as leftovers.
    onTwins(
        "%s need %s; iptables -F PLAN; rm -rf /srv/plan /var/lib/plumb/managed; mkdir /srv/plan; cd /srv/plan; %s"
            .formatted(
                given.text("needs").matches("repository|") ? "" : "all_repositories;",
                given.text("needs"),
                given.has("given") ? given.text("given") : "true"));
    Files.writeString(directory.resolve("site.yml"), given.playbook("tasks"));
    onPlaybook(given, "apply", "node0,node1").endedWith(0);
    Files.writeString(directory.resolve("site.yml"), given.playbook("earlier", "tasks"));
    String plan = directory.resolve("site.plan").toString();
    List<String> before = onTwins("state");

    Ran planning = onPlaybook(given, "plan", "node0", "-o", plan).endedWith(2);
    Map<String, String> planned = statuses();
    Map<String, List<HostEffect>> foreseen = effects();
    if (given.has("between")) {
      onTwins(given.text("between"));
    }
    Ran applying =
        given.has("strict")
            ? plumb(List.of("apply", "--plan", plan))
            : plumb(
                List.of(
                    "apply",
                    "--plan",
                    plan,
                    given.has("unknown_arguments") ? "--allow-unknown" : "--allow-declared"));
    assertThat(applying.status()).as("%s%n%s", planning.out(), applying.out()).isZero();
    Map<String, String> applied = statuses();
    Map<String, List<HostEffect>> made = effects();
    assertThat(
            made.values().stream()
                .flatMap(List::stream)
                .map(each -> each.describe(true))
                .distinct())
        .as("the effects of %s", given)
        .containsExactlyInAnyOrderElementsOf(given.effects());
    made.forEach((task, effects) -> {
      List<HostEffect> inPlan = foreseen.getOrDefault(task, List.of());
      if ("changed".equals(planned.get(task))) {
        assertThat(inPlan).as(planning.out()).isEqualTo(effects);
      } else {
        // The plan of an unknown task may not know the names.
        assertThat(inPlan.stream().map(HostEffect::kind))
            .as(planning.out())
            .containsAll(effects.stream().map(HostEffect::kind).toList());
      }
    });
    Ran plain = onPlaybook(given, "apply", "node1").endedWith(0);
    Map<String, String> ofTwin = statuses();

    assertThat(applied).as(plain.out()).isEqualTo(ofTwin);
    List<String> after = onTwins("state");
    assertThat(changes(before.getFirst(), after.getFirst()))
        .isEqualTo(changes(before.getLast(), after.getLast()));
    if (!given.has("housekeeping")) {
      assertThat(ofTwin.entrySet())
          .as("the case makes a task act:%n%s", plain.out())
          .anyMatch(
              task -> !task.getKey().startsWith("earlier") && task.getValue().equals("changed"));
      planned.values().removeIf("unknown"::equals);
      assertThat(ofTwin).as(planning.out()).containsAllEntriesOf(planned);
    }
  }

  /** Returns the lines that differ. Other tests may have left the twins different. */
  private static List<String> changes(String before, String after) {
    return Stream.concat(
            before
                .lines()
                .filter(line -> after.lines().noneMatch(line::equals))
                .map(line -> "-" + line),
            after
                .lines()
                .filter(line -> before.lines().noneMatch(line::equals))
                .map(line -> "+" + line))
        .toList();
  }

  private static List<String> onTwins(String line) {
    return TWINS.parallelStream()
        .map(host -> LabHosts.output(host, ". " + FUNCTIONS + "; " + line))
        .toList();
  }

  private Ran onPlaybook(SavedPlanCase given, String command, String hosts, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                command,
                directory.resolve("site.yml").toString(),
                "-i",
                inventory,
                "--limit",
                hosts));
    words.addAll(List.of(more));
    if (given.has("ansible")) {
      words.add("--ansible");
    }
    return plumb(words);
  }

  private Ran plumb(List<String> arguments) {
    List<String> words = new ArrayList<>(arguments);
    words.addAll(List.of("--report", "json=" + directory.resolve("report.json")));
    words.addAll(List.of("--report", "jsonl=" + directory.resolve("report.jsonl")));
    String launcher = System.getProperty("plumb.launcher", "");
    if (!launcher.isEmpty()) {
      words.addFirst(launcher);
      return LabHosts.run(new ProcessBuilder(words).directory(directory.toFile()));
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status =
        InProcess.runIn(
            directory,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            words.toArray(String[]::new));
    return new Ran(status, out.toString(StandardCharsets.UTF_8));
  }

  /** Returns the status of each task of the last run; a skipped one counts as ok. */
  private Map<String, String> statuses() throws IOException {
    Value.Entries report =
        JsonReader.readObject(Files.readString(directory.resolve("report.json"))).orElseThrow();
    Map<String, String> statuses = new LinkedHashMap<>();
    for (Value result : ((Value.Items) report.get("tasks").orElseThrow()).list()) {
      Map<String, Value> fields = ((Value.Entries) result).map();
      statuses.put(
          Objects.toString(fields.get("task")),
          Objects.toString(fields.get("status")).replace("skipped", "ok"));
    }
    return statuses;
  }

  /** Returns the effects of each task of the last run. */
  private Map<String, List<HostEffect>> effects() throws IOException {
    Map<String, List<HostEffect>> effects = new LinkedHashMap<>();
    for (Event event : RecordedEvents.read(Files.readAllLines(directory.resolve("report.jsonl")))) {
      if (event instanceof Event.TaskEnded(TaskResult result, _)) {
        effects
            .computeIfAbsent(result.task(), _ -> new ArrayList<>())
            .addAll(result.effects().orElse(List.of()));
      }
    }
    return effects;
  }
}
