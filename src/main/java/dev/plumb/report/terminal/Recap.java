package dev.plumb.report.terminal;

import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.report.RunSummary;
import dev.plumb.report.TextStyle;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The last lines of a run: the counts of each host. Scripts parse them, so the format is fixed.
 *
 * @param excused the number of failures of each host that do not count, by their excuse
 */
record Recap(SortedMap<HostName, HostSummary> hosts, Map<Excuse, Map<HostName, Integer>> excused) {

  /** With more hosts, those in sync are left out and equal ones share a line. */
  private static final int MAX_LISTED = 20;

  private record Row(HostSummary counts, List<HostName> hosts) {}

  List<String> lines(TextStyle style) {
    boolean all = hosts.size() <= MAX_LISTED;
    Map<String, Row> rows = new LinkedHashMap<>();
    hosts.forEach((host, counts) -> {
      if (all || RunSummary.worst(counts) != Status.OK) {
        rows.computeIfAbsent(
                all ? host.value() : text(host, counts), _ -> new Row(counts, new ArrayList<>()))
            .hosts()
            .add(host);
      }
    });
    int width =
        rows.values().stream()
            .mapToInt(row -> HostLabel.ofSorted(row.hosts()).length())
            .max()
            .orElse(0);
    return rows.values().stream()
        .map(row -> {
          String label = HostLabel.ofSorted(row.hosts());
          return style.status(
                  RunSummary.worst(row.counts()), label + " ".repeat(width - label.length()))
              + " : "
              + text(row.hosts().getFirst(), row.counts());
        })
        .toList();
  }

  private String text(HostName host, HostSummary counts) {
    StringBuilder line = new StringBuilder();
    line.append("ok=").append(counts.ok());
    line.append(" changed=").append(counts.changed());
    line.append(" unknown=").append(counts.unknown());
    line.append(" skipped=").append(counts.skipped());
    line.append(" failed=").append(counts.failed());
    addRare(line, " refused=", counts.refused());
    addRare(line, " rescued=", excused(host, Excuse.RESCUED));
    addRare(line, " ignored=", excused(host, Excuse.IGNORED));
    addRare(line, " locked=", counts.locked() ? 1 : 0);
    addRare(line, " unreachable=", counts.unreachable() ? 1 : 0);
    return line.toString();
  }

  private int excused(HostName host, Excuse excuse) {
    return excused.getOrDefault(excuse, Map.of()).getOrDefault(host, 0);
  }

  private static void addRare(StringBuilder line, String name, int number) {
    if (number > 0) {
      line.append(name).append(number);
    }
  }
}
