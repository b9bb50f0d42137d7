package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.report.EqualResults;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The failures of a run, which are listed at its end when much was printed after them. */
final class Failures {

  /** The lines of a small screen. */
  private static final int SCREEN_LINES = 20;

  private static final int MAX_REPEATED = 10;

  private final List<EqualResults.Group> all = new ArrayList<>();
  private int linesSince;

  /** Adds the results of a task; they may have no problem. */
  void add(EqualResults.Group group) {
    if (group.result().problem().isPresent() && !group.result().ignored()) {
      linesSince = all.isEmpty() ? 0 : linesSince;
      all.add(group);
    }
  }

  void countLines(int printed) {
    linesSince += printed;
  }

  /**
   * Returns where each failure is, but not its text again, without those that a rescue section
   * handled.
   */
  List<String> repeated(
      Map<HostName, HostSummary> hosts, Function<EqualResults.Group, String> headline) {
    List<EqualResults.Group> left =
        all.stream()
            .map(group ->
                new EqualResults.Group(
                    group.result(),
                    group.hosts().stream()
                        .filter(host -> hosts.containsKey(host) && hosts.get(host).isUnfinished())
                        .toList()))
            .filter(group -> !group.hosts().isEmpty())
            .toList();
    List<String> lines = new ArrayList<>();
    if (linesSince <= SCREEN_LINES || left.isEmpty()) {
      return lines;
    }
    lines.add("");
    lines.add("The failures from above:");
    for (EqualResults.Group group : left.subList(0, Math.min(MAX_REPEATED, left.size()))) {
      Diagnostic problem = group.problem().orElseThrow();
      lines.add(headline.apply(group));
      lines.add("    " + problem.summary() + ": " + problem.place());
    }
    if (left.size() > MAX_REPEATED) {
      lines.add((left.size() - MAX_REPEATED) + " more failures are reported above.");
    }
    return lines;
  }
}
