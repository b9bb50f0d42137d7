package dev.plumb.report;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Severity;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.effect.HostEffect;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.ResultScope;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.json.JsonReader;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what {@link JsonLinesReport} wrote, so that any report can be made of a past run. */
public final class RecordedEvents {

  private static final Pattern PLACE = Pattern.compile("(.*):(\\d{1,9}):(\\d{1,9})");

  private final Map<String, Value> fields;

  private RecordedEvents(Map<String, Value> fields) {
    this.fields = fields;
  }

  /** An event and when it was recorded. */
  public record Timed(Event event, Instant time) {}

  /** Returns the events of all lines but those that are damaged or of a newer version. */
  public static List<Event> read(List<String> lines) {
    return events(readTimed(lines));
  }

  /** As {@link #read}, with the time of each event. */
  public static List<Timed> readTimed(List<String> lines) {
    return lines.stream()
        .flatMap(line -> JsonReader.readObject(line).stream())
        .flatMap(fields -> new RecordedEvents(fields.map()).event().stream())
        .toList();
  }

  /** Returns the version of plumb that has written the lines. */
  public static String version(List<String> lines) {
    return lines.stream()
        .flatMap(line -> JsonReader.readObject(line).stream())
        .flatMap(fields -> fields.get("plumb").stream())
        .map(Value::toString)
        .findFirst()
        .orElse("");
  }

  /** Returns the events without their times. */
  public static List<Event> events(List<Timed> timeline) {
    return timeline.stream().map(Timed::event).toList();
  }

  private Optional<Timed> event() {
    try {
      return known()
          .map(event ->
              new Timed(event, optional("time").map(Instant::parse).orElse(Instant.EPOCH)));
    } catch (IllegalArgumentException | DateTimeException | ClassCastException _) {
      return Optional.empty();
    }
  }

  private Optional<Event> known() {
    return Optional.ofNullable(
        switch (text("event")) {
          case "run_started" ->
              new Event.RunStarted(text("id"), text("mode"), Instant.parse(text("started")));
          case "play_started" -> new Event.PlayStarted(text("play"), place("at"), hosts("hosts"));
          case "task_started" -> new Event.TaskStarted(text("task"), text("module"), place("at"));
          case "host_busy" -> new Event.HostBusy(new HostName(text("host")), text("doing"));
          case "task_ended" -> new Event.TaskEnded(result(), is("is_item"));
          case "leftovers_found" ->
              new Event.LeftoversFound(
                  Stream.concat(list("leftovers").stream(), list("undeclared").stream())
                      .map(each -> new RecordedEvents(((Value.Entries) each).map()).leftover())
                      .toList());
          case "validated" ->
              new Event.Validated(
                  list("validations").stream()
                      .map(each -> new RecordedEvents(((Value.Entries) each).map()).validation())
                      .toList());
          case "warned" ->
              new Event.Warned(problem(Severity.WARNING).orElseGet(() -> warning(text("message"))));
          case "run_ended" ->
              new Event.RunEnded(
                  summaries(),
                  seconds(),
                  is("interrupted"),
                  hosts("stopped"),
                  hosts("not_attempted"),
                  undone(),
                  list("not_undone").stream()
                      .map(each -> new RecordedEvents(((Value.Entries) each).map()))
                      .map(each ->
                          new NotUndone(
                              new HostName(each.text("host")),
                              each.text("reason"),
                              each.text("run")))
                      .toList(),
                  list("outages").stream()
                      .map(each -> new RecordedEvents(((Value.Entries) each).map()).outage())
                      .toList(),
                  health());
          default -> null;
        });
  }

  private TaskResult result() {
    Optional<Diagnostic> problem = problem(Severity.ERROR);
    return new TaskResult(
        text("play"),
        text("task"),
        text("module"),
        new HostName(text("host")),
        optional("item"),
        Status.valueOf(text("status").toUpperCase(Locale.ROOT)),
        place("at"),
        seconds(),
        changes(),
        problem.isPresent() ? Optional.empty() : optional("cause").or(() -> optional("message")),
        problem,
        is("rescued") ? Excuse.RESCUED : is("ignored") ? Excuse.IGNORED : Excuse.NONE,
        is("prints_message"),
        Map.of(),
        optional("role"),
        false,
        optional("declared"),
        new ResultScope(
            optional("delegate").map(HostName::new),
            list("include_items").stream().map(Value::toString).toList(),
            list(fields.containsKey("include_names") ? "include_names" : "include_items").stream()
                .map(Value::toString)
                .toList(),
            optional("subject")),
        fields.containsKey("effects") ? Optional.of(effects()) : Optional.empty(),
        cause());
  }

  private List<HostEffect> effects() {
    return list("effects").stream()
        .map(each -> new RecordedEvents(((Value.Entries) each).map()))
        .flatMap(each ->
            each
                .constant("kind", HostEffect.Kind.values())
                .map(kind -> new HostEffect(kind, each.text("object"), each.optional("receiver")))
                .stream())
        .toList();
  }

  private Optional<ResultCause> cause() {
    return constant("cause_kind", ResultCause.Kind.values())
        .or(this::causeByWords)
        .map(kind ->
            new ResultCause(
                kind, optional("cause_task"), optional("cause").flatMap(_ -> optional("message"))));
  }

  /** Versions before 0.6.0 have stored only words. */
  private Optional<ResultCause.Kind> causeByWords() {
    return switch (text("status")) {
      case "unknown" ->
          Optional.of(
              optional("cause").isPresent()
                  ? ResultCause.Kind.EARLIER_TASK
                  : ResultCause.Kind.OTHER);
      case "changed" ->
          Optional.of(ResultCause.Kind.PREREQUISITE)
              .filter(_ -> text("message").startsWith("after "));
      default -> Optional.empty();
    };
  }

  /** Returns empty for a constant of a newer version, so that the rest of the result opens. */
  private <E> Optional<E> constant(String name, E[] all) {
    return Stream.of(all).filter(each -> each.toString().equals(text(name))).findFirst();
  }

  /** The message of a warning begins with its summary. */
  private static Diagnostic warning(String message) {
    String[] parts = message.split(": ", 2);
    return parts.length == 2
        ? Diagnostic.warning(parts[0], Place.NONE, parts[1])
        : Diagnostic.warning("Warning", Place.NONE, message);
  }

  private Optional<Diagnostic> problem(Severity severity) {
    return part("problem")
        .map(part ->
            new Diagnostic(
                severity,
                part.text("summary"),
                part.place("at"),
                part.text("context"),
                part.text("detail")));
  }

  private List<TaskResult.PropertyChange> changes() {
    List<Value> diffs = list("diffs");
    List<TaskResult.PropertyChange> changes = new ArrayList<>();
    for (Value change : list("changes")) {
      RecordedEvents part = new RecordedEvents(((Value.Entries) change).map());
      String diff = changes.size() < diffs.size() ? diffs.get(changes.size()).toString() : "";
      RecordedEvents shown = part.part("described").orElse(part);
      changes.add(
          new TaskResult.PropertyChange(
              shown.text("property"),
              shown.text("before"),
              shown.text("after"),
              diff.isEmpty() ? List.of() : List.of(diff.split("\n", -1)),
              Origin.valueOf(part.optional("origin").orElse("none").toUpperCase(Locale.ROOT)),
              part.part("last_applied")
                  .map(by ->
                      new LastApplied(
                          by.text("run"),
                          by.text("time"),
                          by.text("user"),
                          by.text("project"),
                          by.text("playbook"),
                          by.optional("commit").orElse(""))),
              new TaskResult.PropertyChange.Wording(
                  part.text("property"), part.text("before"), part.text("after")),
              part.optional("modified"),
              false));
    }
    return changes;
  }

  private SortedMap<HostName, HostSummary> summaries() {
    SortedMap<HostName, HostSummary> hosts = new TreeMap<>();
    part("hosts")
        .ifPresent(all ->
            all.fields
                .keySet()
                .forEach(host ->
                    all.part(host)
                        .ifPresent(part -> hosts.put(new HostName(host), part.summary()))));
    return hosts;
  }

  private HostSummary summary() {
    return new HostSummary(
        count("ok"),
        count("changed"),
        count("unknown"),
        count("skipped"),
        count("failed"),
        count("refused"),
        is("unreachable"),
        is("locked"),
        count("round_trips"),
        count("unchecked"));
  }

  private Optional<RecordedEvents> part(String name) {
    return fields.get(name) instanceof Value.Entries part
        ? Optional.of(new RecordedEvents(part.map()))
        : Optional.empty();
  }

  private Optional<String> optional(String name) {
    return fields.get(name) instanceof Value.Text text
        ? Optional.of(text.text())
        : Optional.empty();
  }

  private String text(String name) {
    return optional(name).orElse("");
  }

  private boolean is(String name) {
    return fields.get(name) instanceof Value.Bool bool && bool.truth();
  }

  private BigDecimal number(String name) {
    return fields.get(name) instanceof Value.Num number ? number.number() : BigDecimal.ZERO;
  }

  private int count(String name) {
    return number(name).intValue();
  }

  private Duration seconds() {
    return Duration.ofMillis(number("seconds").movePointRight(3).longValue());
  }

  private List<Value> list(String name) {
    return fields.get(name) instanceof Value.Items items ? items.list() : List.of();
  }

  private List<HostName> hosts(String name) {
    return list(name).stream().map(host -> new HostName(host.toString())).toList();
  }

  private Place place(String name) {
    Matcher place = PLACE.matcher(text(name));
    return place.matches()
        ? Place.of(
            new SourceText(place.group(1), ""),
            Integer.parseInt(place.group(2)),
            Integer.parseInt(place.group(3)))
        : Place.NONE;
  }

  private Leftover leftover() {
    return new Leftover(
        new HostName(text("host")),
        text("kind"),
        text("name"),
        text("task"),
        optional("stays"),
        is("grants_access"),
        optional("needs_decision").isEmpty() || is("needs_decision"),
        optional("detail"));
  }

  private SortedMap<HostName, List<String>> undone() {
    SortedMap<HostName, List<String>> undone = new TreeMap<>();
    for (Value each : list("undone")) {
      RecordedEvents host = new RecordedEvents(((Value.Entries) each).map());
      undone.put(
          new HostName(host.text("host")),
          host.list("remains").stream().map(Value::toString).toList());
    }
    return undone;
  }

  private Map<HostName, HealthAfterUndo> health() {
    Map<HostName, HealthAfterUndo> health = new TreeMap<>();
    for (Value each : list("undone")) {
      RecordedEvents host = new RecordedEvents(((Value.Entries) each).map());
      if (host.fields.containsKey("health_answered")) {
        health.put(
            new HostName(host.text("host")),
            new HealthAfterUndo(host.count("health_passed"), host.count("health_answered")));
      }
    }
    return health;
  }

  private Outage outage() {
    return new Outage(
        new HostName(text("host")),
        text("service"),
        Outage.State.valueOf(text("state").toUpperCase(Locale.ROOT)),
        problem(is("failed") ? Severity.ERROR : Severity.WARNING)
            .orElseThrow(IllegalArgumentException::new),
        text("command"));
  }

  private ValidationResult validation() {
    return new ValidationResult(
        new HostName(text("host")),
        text("validator"),
        ValidationResult.Kind.valueOf(text("result").toUpperCase(Locale.ROOT)),
        text("reason"));
  }
}
