package dev.plumb.cli.run;

import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.PrintedCommands;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import dev.plumb.value.Wildcards;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * {@code --drift-only} and {@code --ignore}: reports the results of a check that do not count as
 * skipped, with the reason.
 */
final class DifferenceFilter implements EventSink {

  private final ReportOptions.Differences counted;
  private final RunReports next;

  /** The number of results left out, by host and status. */
  private final Map<HostName, Map<Status, Integer>> leftOut = new HashMap<>();

  private final Set<String> ignored = new TreeSet<>();
  private final Set<String> unknown = new TreeSet<>();

  DifferenceFilter(ReportOptions.Differences counted, RunReports next) {
    this.counted = counted;
    this.next = next;
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.RunEnded) {
      warn("Drift ignored", "--ignore omits the results of these tasks", ignored);
      warn("Drift unknown", "A check cannot find out whether these tasks have drift", unknown);
    }
    next.accept(
        switch (event) {
          case Event.TaskEnded ended ->
              reason(ended.result())
                  .<Event>map(why -> {
                    next.hide(ended.result());
                    if (!ended.isItem()) {
                      leftOut
                          .computeIfAbsent(ended.result().host(), _ -> new HashMap<>())
                          .merge(ended.result().status(), 1, Integer::sum);
                    }
                    return new Event.TaskEnded(skipped(ended.result(), why), ended.isItem());
                  })
                  .orElse(event);
          case Event.Warned(Diagnostic warning) ->
              new Event.Warned(
                  warning.withDetail(
                      PrintedCommands.without(
                          warning.detail(),
                          command -> !leftOut.isEmpty() && command.startsWith("plumb apply "),
                          "it would change more than this report shows")));
          case Event.RunEnded ended -> withoutLeftOut(ended);
          case Event.RunStarted _,
              Event.PlayStarted _,
              Event.TaskStarted _,
              Event.HostBusy _,
              Event.LeftoversFound _,
              Event.Validated _ ->
              event;
        });
  }

  private void warn(String summary, String sentence, Set<String> tasks) {
    if (!tasks.isEmpty()) {
      String detail = sentence + ":\n    " + String.join("\n    ", tasks);
      next.accept(new Event.Warned(Diagnostic.warning(summary, Place.NONE, detail)));
    }
  }

  /** Returns why a result does not count. */
  private Optional<String> reason(TaskResult result) {
    if (result.status() != Status.CHANGED && result.status() != Status.UNKNOWN) {
      return Optional.empty();
    }
    for (String pattern : counted.ignored()) {
      if (Wildcards.match(pattern, result.task())) {
        ignored.add(result.task());
        return Optional.of("drift ignored by --ignore \"" + pattern + "\"");
      }
    }
    if (counted.driftOnly()
        && result.status() == Status.UNKNOWN
        && result.differences().isEmpty()) {
      unknown.add(result.task());
      return Optional.of("drift unknown");
    }
    boolean pending =
        result.differences().stream().allMatch(change -> change.origin() == Origin.PENDING);
    return counted.driftOnly() && pending ? Optional.of("pending, no drift") : Optional.empty();
  }

  private static TaskResult skipped(TaskResult result, String why) {
    return new TaskResult(
        result.play(),
        result.task(),
        result.module(),
        result.host(),
        result.item(),
        Status.SKIPPED,
        result.place(),
        result.duration(),
        List.of(),
        Optional.of(why),
        Optional.empty(),
        Excuse.NONE,
        result.printsMessage(),
        Map.of(),
        result.role(),
        result.isHandler(),
        Optional.empty(),
        result.scope(),
        Optional.empty(),
        Optional.empty());
  }

  Event.RunEnded withoutLeftOut(Event.RunEnded ended) {
    SortedMap<HostName, HostSummary> hosts = new TreeMap<>(ended.hosts());
    leftOut.forEach((host, numbers) ->
        hosts.computeIfPresent(
            host,
            (_, counts) -> {
              int changed = numbers.getOrDefault(Status.CHANGED, 0);
              int unknown = numbers.getOrDefault(Status.UNKNOWN, 0);
              return new HostSummary(
                  counts.ok(),
                  counts.changed() - changed,
                  counts.unknown() - unknown,
                  counts.skipped() + changed + unknown,
                  counts.failed(),
                  counts.refused(),
                  counts.unreachable(),
                  counts.locked(),
                  counts.roundTrips(),
                  counts.unchecked());
            }));
    return ended.withHosts(hosts);
  }
}
