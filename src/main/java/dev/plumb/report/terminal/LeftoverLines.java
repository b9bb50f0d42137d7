package dev.plumb.report.terminal;

import dev.plumb.engine.event.Leftover;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The leftovers of a run, as people read them: each thing once for all its hosts. */
final class LeftoverLines {

  /** An entry of the list. */
  record Line(List<HostName> hosts, String text) {}

  private LeftoverLines() {}

  /** Returns the list of a check or a prune. Several things that need no decision are one line. */
  static List<Line> of(List<Leftover> all, boolean verbose) {
    List<Leftover> settled = all.stream().filter(LeftoverLines::isSettled).toList();
    long count = Leftover.count(settled);
    if (verbose || count < 2) {
      return byText(all, Leftover::describe);
    }
    List<Line> lines =
        new ArrayList<>(
            byText(all.stream().filter(each -> !isSettled(each)).toList(), Leftover::describe));
    lines.add(
        new Line(
            settled.stream().map(Leftover::host).distinct().toList(),
            count
                + (lines.isEmpty() ? " things" : " more")
                + " stay, and need no decision (-v lists them)"));
    return lines;
  }

  private static boolean isSettled(Leftover leftover) {
    return !leftover.needsDecision() && !leftover.grantsAccess();
  }

  /** Returns the summary of an apply, which names what grants access. */
  static List<String> summary(List<Leftover> all) {
    long made = Leftover.count(Leftover.select(all, true));
    long added = Leftover.count(Leftover.select(all, false));
    List<String> lines = new ArrayList<>();
    if (made > 0) {
      lines.add(
          made
              + (made == 1 ? " leftover is" : " leftovers are")
              + " no longer declared (see plumb prune).");
    }
    if (added > 0) {
      lines.add(
          added
              + (added == 1 ? " thing is" : " things are")
              + " undeclared in exclusive places (see plumb prune).");
    }
    byText(
            all.stream().filter(Leftover::grantsAccess).toList(),
            each -> each.kind() + " " + each.name())
        .forEach(line ->
            lines.add(
                "    still grants access on " + HostLabel.of(line.hosts()) + ": " + line.text()));
    return lines;
  }

  private static List<Line> byText(List<Leftover> all, Function<Leftover, String> text) {
    Map<String, List<HostName>> hosts = new LinkedHashMap<>();
    Leftover.accessFirst(all)
        .forEach(each ->
            hosts.computeIfAbsent(text.apply(each), _ -> new ArrayList<>()).add(each.host()));
    return hosts.entrySet().stream().map(each -> new Line(each.getValue(), each.getKey())).toList();
  }
}
