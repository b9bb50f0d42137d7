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
import dev.plumb.engine.task.RootCauses;
import dev.plumb.report.MarkdownReport;
import dev.plumb.report.TwinSummary;
import dev.plumb.report.TwinSummary.Verdict;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a change has done and broken on the twins, as the events of one run. */
public final class TwinReport {
  private static final int MAX_EDITS = 30;

  private final List<HostName> twins;
  private final List<TaskResult> rows = new ArrayList<>();
  private final List<ValidationResult> validations = new ArrayList<>();
  private final List<Outage> outages = new ArrayList<>();
  private final Set<Diagnostic> warnings = new LinkedHashSet<>();
  private final Set<Object> noted = new HashSet<>();
  private final List<String> edits = new ArrayList<>();
  private final Set<String> lacks = new LinkedHashSet<>();
  private final Set<Place> routine = new HashSet<>();
  private final Set<HostName> lockedOut = new HashSet<>();
  private List<String> newSources = List.of();
  private boolean isInterrupted;

  public TwinReport(List<HostName> twins) {
    this.twins = twins;
  }

  /** Adds a sentence about something that the test has left out. */
  public void untested(String sentence) {
    warnings.add(Diagnostic.warning(MarkdownReport.UNTESTED, Place.NONE, sentence));
  }

  /** Adds a task that the test has left out, once for all its stages and items. */
  void untested(TaskResult task, String predicate) {
    note(MarkdownReport.UNTESTED, task, predicate);
  }

  /** Adds a task that changes a twin whatever the change is. */
  void routine(TaskResult task, String predicate) {
    routine.add(task.place());
    untested(task, predicate);
  }

  /** Adds a task whose failure may be the change's. */
  void untestedChange(TaskResult task, String predicate) {
    note(MarkdownReport.UNTESTED_CHANGE, task, predicate);
  }

  private void note(String summary, TaskResult task, String predicate) {
    if (noted.add(List.of(summary, task.host(), task.place()))) {
      warnings.add(
          Diagnostic.warning(
              summary,
              task.place().withoutText(),
              "\"%s\" on %s %s".formatted(task.label(), task.host(), predicate)));
    }
  }

  /** Adds a sentence about a part of the change that the test has left out. */
  void untestedChange(String sentence) {
    warnings.add(Diagnostic.warning(MarkdownReport.UNTESTED_CHANGE, Place.NONE, sentence));
  }

  /**
   * @param doubt why it is not tested
   */
  void add(Edit edit, Optional<String> doubt) {
    edits.add(edit.title() + doubt.map(_ -> ": not tested").orElse(""));
    doubt.ifPresent(why ->
        warnings.add(
            Diagnostic.warning(
                MarkdownReport.UNTESTED_CHANGE,
                Place.NONE,
                "T%s is not tested. %s".formatted(edit.title().substring(1), why))));
  }

  /** Adds a sentence about something that the twins need for a better test. */
  public void lack(String sentence) {
    lacks.add(sentence);
  }

  /** Sets the names that the change lets twins reach. */
  public void newSources(List<String> names) {
    newSources = names;
  }

  void lockedOut(HostName twin, String base) {
    lockedOut.add(twin);
    untestedChange(
        "%s already leaves %s unreachable. Correct the cause in tests/vars.yml, for example with another ansible_user."
            .formatted(base, twin));
  }

  /** Returns a line for each task that has failed or was left out. */
  public List<String> faults() {
    return Stream.concat(
            rows.stream()
                .flatMap(row ->
                    row.problem().stream()
                        .map(problem ->
                            "\"%s\" on %s fails. %s: %s"
                                .formatted(
                                    row.label(), row.host(), problem.summary(), problem.detail()))),
            warnings.stream().map(Diagnostic::detail))
        .map(text -> text.lines().map(String::strip).collect(Collectors.joining(" ")))
        .toList();
  }

  /** Adds the {@link #faults} of the playbook that prepares the twins, if it had any. */
  public void unprepared(String file, List<String> faults) {
    if (!faults.isEmpty()) {
      untestedChange(
          "%s has not run whole. Each of its tasks must run on a twin, and succeed.\n%s"
              .formatted(file, String.join("\n", faults)));
    }
  }

  public TwinSummary summary() {
    boolean hasFailed =
        isInterrupted
            || rows.stream()
                .anyMatch(row -> row.problem().isPresent() && !lockedOut.contains(row.host()));
    boolean hasDoubt =
        warnings.stream().anyMatch(each -> each.summary().equals(MarkdownReport.UNTESTED_CHANGE));
    List<String> shown = new ArrayList<>(edits.subList(0, Math.min(edits.size(), MAX_EDITS)));
    if (edits.size() > MAX_EDITS) {
      shown.add((edits.size() - MAX_EDITS) + " more");
    }
    return new TwinSummary(
        hasFailed ? Verdict.FAILED : hasDoubt ? Verdict.NOT_TESTED : Verdict.PASSED,
        newSources,
        shown,
        List.copyOf(lacks),
        Set.copyOf(routine));
  }

  void add(TaskResult row) {
    rows.add(row);
  }

  void add(Outage outage) {
    outages.add(outage);
  }

  void addPlan(Stage plan) {
    // The apply tests what no validator could, and runs the commands.
    plan.validations().stream()
        .filter(each -> each.result() != ValidationResult.Kind.NOT_VALIDATED)
        .forEach(validations::add);
    plan.warnings().stream()
        .filter(warning ->
            !Set.of(ValidationResult.OMISSION, RootCauses.SUMMARY).contains(warning.summary()))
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
    if (!newSources.isEmpty()) {
      sink.accept(
          new Event.Warned(
              Diagnostic.warning(
                  "More sources allowed", Place.NONE, summary().newSourcesSentence())));
    }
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
    // A terminal shows its last lines.
    Stream.concat(
            warnings.stream()
                .sorted(
                    Comparator.comparing(
                        each -> each.summary().equals(MarkdownReport.UNTESTED_CHANGE))),
            lacks.stream()
                .map(each -> Diagnostic.warning("Twins lack something", Place.NONE, each)))
        .forEach(warning -> sink.accept(new Event.Warned(warning)));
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
        0,
        0);
  }
}
