package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.report.MarkdownReport;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a change has done and broken on the twins, as the events of one run. */
public final class TwinReport {
  private final List<HostName> twins;
  private final List<TaskResult> rows = new ArrayList<>();
  private final List<ValidationResult> validations = new ArrayList<>();
  private final List<Outage> outages = new ArrayList<>();
  private final Set<Diagnostic> warnings = new LinkedHashSet<>();
  private final Set<Object> noted = new HashSet<>();
  private boolean isInterrupted;

  public TwinReport(List<HostName> twins) {
    this.twins = twins;
  }

  /** Adds a sentence about something that the test has left out. */
  public void untested(String sentence) {
    warnings.add(Diagnostic.warning(MarkdownReport.UNTESTED, Place.NONE, sentence));
  }

  /** Adds a task that the test has left out, once for all its stages and items. */
  void untested(TaskResult task, String predicate, boolean isNew) {
    if (noted.add(List.of(task.host(), task.place()))) {
      warnings.add(
          Diagnostic.warning(
              isNew ? MarkdownReport.UNTESTED_CHANGE : MarkdownReport.UNTESTED,
              task.place().withoutText(),
              "\"%s\" on %s %s".formatted(task.label(), task.host(), predicate)));
    }
  }

  /** Adds a sentence about a part of the change that the test has left out. */
  public void untestedChange(String sentence) {
    warnings.add(Diagnostic.warning(MarkdownReport.UNTESTED_CHANGE, Place.NONE, sentence));
  }

  /** For a working tree that differs from the base. */
  public void noteIfUnchanged() {
    if (!isOver() && rows.stream().noneMatch(row -> row.status() == Status.CHANGED)) {
      untestedChange(
          "No twin has changed. If the change is for other hosts, name them with --limit.");
    }
  }

  public boolean hasUntestedChange() {
    return warnings.stream().anyMatch(TwinReport::isUntestedChange);
  }

  private static boolean isUntestedChange(Diagnostic warning) {
    return warning.summary().equals(MarkdownReport.UNTESTED_CHANGE);
  }

  void add(TaskResult row) {
    rows.add(row);
  }

  void add(Outage outage) {
    outages.add(outage);
  }

  void addPlan(Stage plan) {
    // The apply tests what no validator could.
    plan.validations().stream()
        .filter(each -> each.result() != ValidationResult.Kind.NOT_VALIDATED)
        .forEach(validations::add);
    plan.warnings().stream()
        .filter(warning -> !warning.summary().equals(ValidationResult.OMISSION))
        .forEach(warnings::add);
  }

  void interrupt() {
    isInterrupted = true;
  }

  public boolean isInterrupted() {
    return isInterrupted;
  }

  boolean isOver() {
    return isInterrupted || rows.stream().anyMatch(row -> row.problem().isPresent());
  }

  /** Sends the events, and returns the last one. */
  public Event.RunEnded publish(Instant began, Instant now, EventSink sink) {
    sink.accept(new Event.RunStarted("", "test", began));
    TaskResult previous = null;
    for (TaskResult row : rows) {
      if (previous == null || !previous.play().equals(row.play())) {
        List<HostName> hosts =
            rows.stream()
                .filter(each -> each.play().equals(row.play()))
                .filter(each -> each.status() != Status.OK && each.status() != Status.SKIPPED)
                .map(TaskResult::host)
                .distinct()
                .toList();
        if (!hosts.isEmpty()) {
          sink.accept(new Event.PlayStarted(row.play(), row.place(), hosts));
        }
      }
      if (previous == null || !previous.place().equals(row.place())) {
        sink.accept(new Event.TaskStarted(row.task(), row.module(), row.place()));
      }
      sink.accept(new Event.TaskEnded(row, false));
      previous = row;
    }
    warnings.forEach(warning -> sink.accept(new Event.Warned(warning)));
    if (!validations.isEmpty()) {
      sink.accept(new Event.Validated(validations));
    }
    SortedMap<HostName, HostSummary> hosts = new TreeMap<>();
    twins.forEach(twin -> hosts.put(twin, summary(twin)));
    rows.stream()
        .filter(row -> row.problem().isPresent())
        .forEach(row -> hosts.computeIfAbsent(row.host(), this::summary));
    Event.RunEnded ended =
        new Event.RunEnded(hosts, Duration.between(began, now), isInterrupted).with(outages);
    sink.accept(ended);
    return ended;
  }

  private HostSummary summary(HostName host) {
    List<Status> all =
        rows.stream().filter(row -> row.host().equals(host)).map(TaskResult::status).toList();
    return new HostSummary(
        Collections.frequency(all, Status.OK),
        Collections.frequency(all, Status.CHANGED),
        0,
        Collections.frequency(all, Status.SKIPPED),
        Collections.frequency(all, Status.FAILED) + Collections.frequency(all, Status.REFUSED),
        0,
        all.contains(Status.UNREACHABLE),
        all.contains(Status.LOCKED),
        0);
  }
}
