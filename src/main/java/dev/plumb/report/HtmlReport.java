package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/**
 * A run as one self-contained HTML page. The page holds the run as JSON, which its script shows;
 * equal results of hosts are stored once, so that the page of a thousand hosts stays small.
 */
public final class HtmlReport extends FileReport {

  private final String version;
  private final String startedBy;
  private final ToIntFunction<Event.RunEnded> exitStatus;
  private final DiagnosticPrinter printer = new DiagnosticPrinter(TextStyle.PLAIN);

  /**
   * Creates a report.
   *
   * @param version the version of plumb
   * @param startedBy who started the run and where
   * @param exitStatus the exit status of a run
   */
  public HtmlReport(
      Path file,
      Redaction redaction,
      String version,
      String startedBy,
      ToIntFunction<Event.RunEnded> exitStatus) {
    super(file, redaction);
    this.version = version;
    this.startedBy = startedBy;
    this.exitStatus = exitStatus;
  }

  /** A task of the page; each host has a character for its status. */
  private record Row(int number, TaskResult first, StringBuilder cells) {}

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    String page;
    try (InputStream template = HtmlReport.class.getResourceAsStream("report.html")) {
      page = new String(Objects.requireNonNull(template).readAllBytes(), StandardCharsets.UTF_8);
    }
    StringWriter data = new StringWriter();
    try (JsonGenerator json =
        ReportJson.FACTORY.createGenerator(ObjectWriteContext.empty(), data)) {
      write(run, ended, json);
    }
    // No text can end the script element that holds the data.
    String safe = data.toString().replace("<", "\\u003c");
    int at = page.indexOf("@DATA@");
    out.write(page.substring(0, at).getBytes(StandardCharsets.UTF_8));
    out.write(safe.getBytes(StandardCharsets.UTF_8));
    out.write(page.substring(at + "@DATA@".length()).getBytes(StandardCharsets.UTF_8));
  }

  private void write(RunRecord run, Event.RunEnded ended, JsonGenerator json) {
    List<HostName> hosts = List.copyOf(ended.hosts().keySet());
    Map<HostName, Integer> numbers = new LinkedHashMap<>();
    hosts.forEach(host -> numbers.put(host, numbers.size()));
    Map<List<Object>, Row> tasks = new LinkedHashMap<>();
    EqualResults groups = new EqualResults();
    groups.startPlay(hosts);
    for (TaskResult result : run.results()) {
      StringBuilder cells =
          tasks
              .computeIfAbsent(
                  key(result),
                  _ -> new Row(tasks.size(), result, new StringBuilder(".".repeat(hosts.size()))))
              .cells();
      int host = Objects.requireNonNull(numbers.get(result.host()));
      cells.setCharAt(host, worse(cells.charAt(host), code(result)));
      groups.add(result);
    }
    json.writeStartObject();
    json.writeStringProperty("mode", run.started().mode());
    json.writeStringProperty("sentence", sentence(run, ended));
    ReportJson.seconds(json, ended.duration());
    writeTexts(json, "about", about(run, ended));
    json.writeArrayPropertyStart("hosts");
    for (Map.Entry<HostName, HostSummary> host : ended.hosts().entrySet()) {
      writeHost(json, host.getKey(), host.getValue());
    }
    json.writeEndArray();
    writeTasks(json, run, tasks);
    ReportJson.leftovers(json, run.leftovers());
    if (!ended.outages().isEmpty()) {
      writeTexts(json, "outages", ended.outages().stream().map(Outage::explain).toList());
    }
    json.writeArrayPropertyStart("results");
    for (EqualResults.Group group : groups.take()) {
      List<String> lines = lines(group);
      if (!lines.isEmpty() || Markup.isNotable(group.result())) {
        json.writeRaw('\n');
        json.writeStartObject();
        json.writeNumberProperty(
            "task", Objects.requireNonNull(tasks.get(key(group.result()))).number());
        if (group.result().item().isPresent()) {
          json.writeStringProperty("item", group.result().item().get());
        }
        if (!group.result().label().equals(group.result().title())) {
          json.writeStringProperty("label", group.result().label());
        }
        if (!group.arrow().isEmpty()) {
          json.writeStringProperty("delegate", group.result().target().value());
        }
        json.writeStringProperty("status", status(group.result()));
        Origin origin = origin(group.result());
        if (origin != Origin.NONE) {
          json.writeStringProperty("origin", origin.text());
        }
        json.writeStringProperty("hosts", ranges(group.hosts(), numbers));
        writeTexts(json, "lines", lines);
        json.writeEndObject();
      }
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static String sentence(RunRecord run, Event.RunEnded ended) {
    String summary = RunSummary.of(ended, run.isCheck());
    return (ended.interrupted() ? "Interrupted: " : "")
        + (summary.isEmpty() ? "No hosts" : summary)
        + (ended.undone().isEmpty() ? "" : "; undone on " + ended.undone().size());
  }

  private List<String> about(RunRecord run, Event.RunEnded ended) {
    List<String> about = new ArrayList<>();
    about.add("plumb " + version + " " + run.started().mode());
    about.add(String.join(", ", run.playbooks()));
    about.addAll(new RunSubject("", subject().inventory(), subject().commit()).parts(text -> text));
    Instant start = run.started().startedAt().truncatedTo(ChronoUnit.SECONDS);
    about.add(start.toString().replace("T", " ").replace("Z", " UTC"));
    about.add(TextStyle.seconds(ended.duration()) + " s");
    if (!startedBy.isEmpty()) {
      about.add("by " + startedBy);
    }
    about.add("exit status " + exitStatus.applyAsInt(ended));
    about.add("run " + run.started().id());
    addHosts(about, "undone: ", undone(ended, true));
    addHosts(about, "partly undone: ", undone(ended, false));
    addHosts(about, "not undone: ", ended.notUndone().stream().map(NotUndone::host).toList());
    addHosts(about, "stopped because other hosts failed: ", ended.stopped());
    addHosts(about, "not attempted because other hosts failed: ", ended.notAttempted());
    return about;
  }

  private static List<HostName> undone(Event.RunEnded ended, boolean wholly) {
    return ended.undone().entrySet().stream()
        .filter(remains -> remains.getValue().isEmpty() == wholly)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static void addHosts(List<String> about, String what, List<HostName> hosts) {
    if (!hosts.isEmpty()) {
      about.add(what + HostName.join(hosts));
    }
  }

  private static void writeHost(JsonGenerator json, HostName name, HostSummary counts) {
    json.writeStartObject();
    json.writeStringProperty("name", name.value());
    json.writeArrayPropertyStart("counts");
    for (int count :
        new int[] {
          counts.ok(),
          counts.changed(),
          counts.unknown(),
          counts.skipped(),
          counts.failed(),
          counts.refused(),
          counts.roundTrips()
        }) {
      json.writeNumber(count);
    }
    json.writeEndArray();
    json.writeStringProperty(
        "note", counts.unreachable() ? "unreachable" : counts.locked() ? "locked" : "");
    json.writeEndObject();
  }

  private static void writeTasks(JsonGenerator json, RunRecord run, Map<List<Object>, Row> tasks) {
    long[] slowest = new long[tasks.size()];
    for (TaskResult result : run.results()) {
      int task = Objects.requireNonNull(tasks.get(key(result))).number();
      slowest[task] = Math.max(slowest[task], result.duration().toMillis());
    }
    json.writeArrayPropertyStart("tasks");
    for (Row task : tasks.values()) {
      json.writeRaw('\n');
      json.writeStartObject();
      json.writeStringProperty("play", task.first().play());
      json.writeStringProperty("name", task.first().task());
      json.writeStringProperty("module", task.first().module());
      json.writeStringProperty(
          "at",
          task.first().place() + task.first().role().map(role -> ", role " + role).orElse(""));
      json.writeNumberProperty("seconds", slowest[task.number()] / 1000.0);
      json.writeStringProperty("cells", task.cells().toString());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeTexts(JsonGenerator json, String name, List<String> texts) {
    json.writeArrayPropertyStart(name);
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }

  private List<String> lines(EqualResults.Group group) {
    return group
        .problem()
        .map(problem -> printer.print(List.of(problem)).lines().toList())
        .orElseGet(() -> Markup.details(group.result()));
  }

  private static List<Object> key(TaskResult result) {
    return List.of(result.play(), result.task(), result.place());
  }

  private static String status(TaskResult result) {
    return result.ignored() ? result.excuse().toString() : result.status().toString();
  }

  /** Returns the origin of all differences of a result together. */
  private static Origin origin(TaskResult result) {
    return result.differences().stream()
        .map(TaskResult.PropertyChange::origin)
        .filter(origin -> origin != Origin.NONE)
        .reduce((one, other) -> one == other ? one : Origin.BOTH)
        .orElse(Origin.NONE);
  }

  private static char code(TaskResult result) {
    return result.excuse() == Excuse.RESCUED
        ? 'v'
        : result.status() == Status.UNREACHABLE && !result.ignored()
            ? 'x'
            : status(result).charAt(0);
  }

  /** Returns the status that matters more: a loop has many in one cell. */
  private static char worse(char one, char other) {
    String order = "frxlcuvios.";
    return order.indexOf(one) < order.indexOf(other) ? one : other;
  }

  /** Returns the numbers of hosts, consecutive ones as a range: {@code 0-9,12}. */
  private static String ranges(List<HostName> hosts, Map<HostName, Integer> numbers) {
    int[] sorted =
        hosts.stream()
            .mapToInt(host -> Objects.requireNonNull(numbers.get(host)))
            .sorted()
            .toArray();
    StringBuilder ranges = new StringBuilder();
    for (int from = 0, to; from < sorted.length; from = to) {
      to = from + 1;
      while (to < sorted.length && sorted[to] == sorted[to - 1] + 1) {
        to++;
      }
      ranges.append(from == 0 ? "" : ",").append(sorted[from]);
      if (to - from > 1) {
        ranges.append('-').append(sorted[to - 1]);
      }
    }
    return ranges.toString();
  }
}
