package dev.plumb.cli.run;

import dev.plumb.cli.option.ReportOptions;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.report.EffectSummary;
import dev.plumb.report.EqualResults;
import dev.plumb.report.RecordedEvents;
import dev.plumb.report.ReviewOrder;
import dev.plumb.report.terminal.HostLabel;
import dev.plumb.tool.history.RecordedRun;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a run of the past. */
public final class PastRun {

  private PastRun() {}

  /** Makes the requested reports of a run. */
  public static void report(
      RecordedRun run, ReportOptions options, ProcessEnvironment environment) {
    report(run.timeline(), new RunAuthor(run.version(), run::user), options, environment);
  }

  static void report(
      List<RecordedEvents.Timed> timeline,
      RunAuthor author,
      ReportOptions options,
      ProcessEnvironment environment) {
    List<Event> events = RecordedEvents.events(timeline);
    AtomicReference<Instant> time = new AtomicReference<>(Instant.EPOCH);
    boolean check =
        events.stream().anyMatch(event -> event instanceof Event.RunStarted run && run.isCheck());
    try (RunReports reports =
        RunReports.open(
            options,
            check ? Mode.CHECK : Mode.APPLY,
            false,
            List.of(),
            time::get,
            author,
            environment)) {
      if (check) {
        EffectSummary effects = new EffectSummary();
        events.forEach(effects::accept);
        effects.paragraph().forEach(reports::note);
        declarations(events).forEach(reports::note);
      }
      for (RecordedEvents.Timed each : timeline) {
        time.set(each.time());
        reports.accept(each.event());
      }
      if (events.stream().noneMatch(Event.RunEnded.class::isInstance)) {
        reports.accept(interruption(events));
      }
    }
  }

  private static Stream<Event.TaskEnded> ended(List<Event> events) {
    return events.stream()
        .filter(Event.TaskEnded.class::isInstance)
        .map(Event.TaskEnded.class::cast);
  }

  /**
   * Returns an end for a run that was killed or still runs, with the counts of its recorded
   * results.
   */
  private static Event.RunEnded interruption(List<Event> events) {
    Map<HostName, List<Status>> statuses =
        ended(events)
            .filter(each -> !each.isItem() && !each.result().ignored())
            .map(Event.TaskEnded::result)
            .collect(
                Collectors.groupingBy(
                    TaskResult::host, Collectors.mapping(TaskResult::status, Collectors.toList())));
    SortedMap<HostName, HostSummary> hosts = new TreeMap<>();
    statuses.forEach((host, all) ->
        hosts.put(
            host,
            new HostSummary(
                0,
                Collections.frequency(all, Status.CHANGED),
                Collections.frequency(all, Status.UNKNOWN),
                0,
                Collections.frequency(all, Status.FAILED),
                Collections.frequency(all, Status.REFUSED),
                all.contains(Status.UNREACHABLE),
                all.contains(Status.LOCKED),
                0,
                0)));
    return new Event.RunEnded(hosts, Duration.ZERO, true);
  }

  private static List<String> declarations(List<Event> events) {
    List<String> lines = new ArrayList<>();
    for (EqualResults.Group group :
        ReviewOrder.of(
            ended(events)
                .map(Event.TaskEnded::result)
                .filter(
                    result -> result.status() == Status.UNKNOWN && result.declared().isPresent())
                .toList())) {
      lines.add(
          "    " + HostLabel.of(group.hosts()) + group.arrow() + "  " + group.result().label());
      group.result().declared().orElseThrow().lines().forEach(line -> lines.add("        " + line));
    }
    if (!lines.isEmpty()) {
      lines.addFirst("The results of these tasks are unknown. They declare:");
      lines.add("");
    }
    return lines;
  }
}
