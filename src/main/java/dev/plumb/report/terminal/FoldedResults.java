package dev.plumb.report.terminal;

import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.EqualResults;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Results of a check that share a line, because they have the same hosts and the same cause. */
final class FoldedResults {

  private static final int TASKS_IN_LINE = 4;
  private static final int MAX_ITEMS_WIDTH = 60;

  /**
   * @param result the first of its results
   */
  record Line(TaskResult result, List<HostName> hosts, String text) {}

  private record Key(String cause, List<HostName> hosts, Optional<HostName> delegate) {}

  private final Map<Key, Map<String, List<TaskResult>>> waiting = new LinkedHashMap<>();

  /**
   * @param cause ends the line, unless it is empty
   */
  void add(EqualResults.Group group, String cause) {
    waiting
        .computeIfAbsent(
            new Key(cause, group.hosts(), group.result().scope().delegate()),
            _ -> new LinkedHashMap<>())
        .computeIfAbsent(group.result().task(), _ -> new ArrayList<>())
        .add(group.result());
  }

  /** Returns the lines in the order of their first results, and forgets them. */
  List<Line> take() {
    List<Line> lines = new ArrayList<>();
    waiting.forEach((key, tasks) ->
        tasks.values().stream()
            .gather(Gatherers.windowFixed(TASKS_IN_LINE))
            .forEach(some ->
                lines.add(
                    new Line(
                        some.getFirst().getFirst(),
                        key.hosts(),
                        some.stream().map(FoldedResults::title).collect(Collectors.joining("; "))
                            + (key.cause().isEmpty() ? "" : ": " + key.cause())))));
    waiting.clear();
    return lines;
  }

  private static String title(List<TaskResult> ofTask) {
    TaskResult first = ofTask.getFirst();
    if (ofTask.size() == 1) {
      return first.label();
    }
    List<String> items = ofTask.stream().flatMap(each -> each.item().stream()).toList();
    List<String> subjects =
        ofTask.stream().flatMap(each -> each.scope().subject().stream()).distinct().toList();
    List<String> inclusions =
        ofTask.stream()
            .map(each -> String.join(" / ", each.scope().includeNames()))
            .filter(each -> !each.isEmpty())
            .distinct()
            .toList();
    String included =
        inclusions.isEmpty()
            ? ""
            : " (included for " + listed(inclusions).orElse(inclusions.size() + " items") + ")";
    if (items.size() > 1) {
      return first.task()
          + (subjects.size() == 1 ? " " + subjects.getFirst() : "")
          + listed(items).map(all -> " (items " + all + ")").orElse(" (" + items.size() + " items)")
          + included;
    }
    return first.task()
        + listed(subjects)
            .filter(_ -> subjects.size() == ofTask.size())
            .map(" "::concat)
            .orElse(inclusions.size() == ofTask.size() ? "" : " (" + ofTask.size() + " tasks)")
        + included;
  }

  private static Optional<String> listed(List<String> names) {
    return Optional.of(String.join(", ", names)).filter(all -> all.length() <= MAX_ITEMS_WIDTH);
  }
}
