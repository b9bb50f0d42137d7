package dev.plumb.tool.roletest;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.report.TextStyle;
import dev.plumb.value.HostName;
import dev.plumb.value.Wildcards;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Prints each case of a test when it ends, and passes all cases to the reports. */
public final class TestReport {

  private final ProcessEnvironment environment;
  private final List<String> ignored;
  private final InstantSource clock;
  private final Instant began;
  private final List<TaskResult> cases = new ArrayList<>();
  private Instant lastEnd;
  private String stage = "";

  /**
   * @param ignored patterns of the names of tasks whose behaviour does not fail the test
   */
  public TestReport(ProcessEnvironment environment, List<String> ignored, InstantSource clock) {
    this.environment = environment;
    this.ignored = ignored;
    this.clock = clock;
    this.began = clock.instant();
    this.lastEnd = began;
  }

  /** Begins a stage: the class of the following cases. */
  void stage(String name) {
    stage = name;
    print(environment.style().bold(name));
  }

  /** Adds the case of a whole stage. */
  void passed(HostName host, String summary) {
    // The name of a case must be the same in each run, for the history of a CI server.
    record(host, Place.NONE, stage, Status.OK, Optional.empty());
    print(Status.OK, host, summary);
  }

  /** Adds the failure of a whole stage. */
  void failed(HostName host, Diagnostic problem) {
    add(host, problem.place(), stage, Status.FAILED, Optional.of(problem));
  }

  /** Adds a task that failed in a run. */
  void failed(TaskResult task) {
    add(
        task.host(),
        task.place(),
        task.title(),
        task.status(),
        task.problem().or(() -> Optional.of(Diagnostic.error("Task failed", ""))));
  }

  /** Adds a disturbance that a check has found, and that the test itself puts back. */
  void found(TaskResult task, String subject) {
    record(task.host(), task.place(), name(task, subject), Status.OK, Optional.empty());
    print(Status.OK, task.host(), name(task, subject) + "; detected");
  }

  /** Adds a disturbance that a check has found and an apply has repaired. */
  void repaired(TaskResult task, String subject) {
    record(task.host(), task.place(), name(task, subject), Status.OK, Optional.empty());
    print(Status.OK, task.host(), name(task, subject) + "; detected and repaired");
  }

  /**
   * Adds a task that does not behave as a test requires.
   *
   * @param subject what was tested; empty for the task as a whole
   */
  void failed(TaskResult task, String subject, String summary, String detail) {
    Diagnostic problem = Diagnostic.error(summary, task.place(), detail);
    boolean counts = ignored.stream().noneMatch(pattern -> Wildcards.match(pattern, task.task()));
    add(
        task.host(),
        task.place(),
        name(task, subject),
        counts ? Status.FAILED : Status.SKIPPED,
        Optional.of(counts ? problem : problem.withDetail("Ignored, as --ignore requests.")));
  }

  /** Adds something that was not tested. */
  void skipped(TaskResult task, String subject, String reason) {
    Diagnostic note = Diagnostic.warning("Not tested", task.place(), reason);
    add(task.host(), task.place(), name(task, subject), Status.SKIPPED, Optional.of(note));
  }

  void skipped(HostName host, String reason) {
    Diagnostic note = Diagnostic.warning("Not tested", Place.NONE, reason);
    add(host, Place.NONE, stage, Status.SKIPPED, Optional.of(note));
  }

  void warn(List<Diagnostic> warnings) {
    environment.printProblems(warnings);
  }

  private static String name(TaskResult task, String subject) {
    return task.title() + (subject.isEmpty() ? "" : ": " + subject);
  }

  private void add(
      HostName host, Place place, String name, Status status, Optional<Diagnostic> problem) {
    record(host, place, name, status, problem);
    print(status, host, name);
    problem.ifPresent(found -> {
      String where = status != Status.SKIPPED && place.known() ? " (" + place + ")" : "";
      (found.summary() + where + ": " + found.detail())
          .lines()
          .forEach(line -> print("      " + line));
    });
  }

  private void record(
      HostName host, Place place, String name, Status status, Optional<Diagnostic> problem) {
    Instant now = clock.instant();
    cases.add(
        new TaskResult(
            stage,
            name,
            "",
            host,
            Optional.empty(),
            status,
            place,
            Duration.between(lastEnd, now),
            List.of(),
            Optional.empty(),
            problem,
            Excuse.NONE,
            false,
            Map.of()));
    lastEnd = now;
  }

  private void print(Status status, HostName host, String text) {
    print(
        "  %s  %s  %s"
            .formatted(environment.style().status(status, "%-7s".formatted(status)), host, text));
  }

  private void print(String line) {
    // Without colours, the stream that also disarms the control characters of hosts will do.
    var out = environment.style().colors() ? environment.screen() : environment.out();
    out.println(line);
    out.flush();
  }

  /** Returns the number of failed cases so far. */
  long failures() {
    return cases.stream().filter(TaskResult::isFailure).count();
  }

  /** Prints the summary, writes the reports, and returns the exit status. */
  public ExitStatus end(List<EventSink> reports, boolean interrupted) {
    Duration took = Duration.between(began, clock.instant());
    SortedMap<HostName, HostSummary> hosts = new TreeMap<>();
    cases.forEach(each -> hosts.computeIfAbsent(each.host(), this::summary));
    Event.RunEnded ended = new Event.RunEnded(hosts, took, interrupted);
    for (EventSink report : reports) {
      report.accept(new Event.RunStarted("", "test", began));
      cases.forEach(each -> report.accept(new Event.TaskEnded(each, false)));
      report.accept(ended);
    }
    print(
        "\n%s in %s: %d passed, %d failed, %d not tested."
            .formatted(
                interrupted ? "Interrupted" : failures() > 0 ? "Test failed" : "Test passed",
                TextStyle.seconds(took) + " s",
                cases.stream().filter(each -> each.status() == Status.OK).count(),
                failures(),
                cases.stream().filter(each -> each.status() == Status.SKIPPED).count()));
    return ExitStatus.of(ended, Mode.APPLY);
  }

  private HostSummary summary(HostName host) {
    List<Status> all =
        cases.stream().filter(each -> each.host().equals(host)).map(TaskResult::status).toList();
    return new HostSummary(
        Collections.frequency(all, Status.OK),
        0,
        0,
        Collections.frequency(all, Status.SKIPPED),
        Collections.frequency(all, Status.FAILED),
        Collections.frequency(all, Status.REFUSED),
        all.contains(Status.UNREACHABLE),
        all.contains(Status.LOCKED),
        0,
        0);
  }
}
