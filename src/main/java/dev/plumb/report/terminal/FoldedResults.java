package dev.plumb.report.terminal;

import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.EqualResults;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private record Key(String cause, List<HostName> hosts) {}

  private final Map<Key, Map<String, List<TaskResult>>> waiting = new LinkedHashMap<>();

  /**
   * @param cause ends the line, unless it is empty
   */
  void add(EqualResults.Group group, String cause) {
    waiting
        .computeIfAbsent(new Key(cause, group.hosts()), _ -> new LinkedHashMap<>())
        .computeIfAbsent(group.result().task(), _ -> new ArrayList<>())
        .add(group.result());
  }

  /** Returns the lines in the order of their first results, and forgets them. */
  List<Line> take() {
    List<Line> lines = new ArrayList<>();
    waiting.forEach(
        (key, tasks) ->
            tasks.values().stream()
                .gather(Gatherers.windowFixed(TASKS_IN_LINE))
                .forEach(
                    some ->
                        lines.add(
                            new Line(
                                some.getFirst().getFirst(),
                                key.hosts(),
                                some.stream()
                                        .map(FoldedResults::title)
                                        .collect(Collectors.joining("; "))
                                    + (key.cause().isEmpty() ? "" : ": " + key.cause())))));
    waiting.clear();
    return lines;
  }

  private static String title(List<TaskResult> ofTask) {
    List<String> items = ofTask.stream().flatMap(each -> each.item().stream()).toList();
    if (items.size() < 2) {
      return ofTask.size() == 1
          ? ofTask.getFirst().title()
          : ofTask.getFirst().task() + " (" + ofTask.size() + " tasks)";
    }
    String all = String.join(", ", items);
    return ofTask.getFirst().task()
        + (all.length() <= MAX_ITEMS_WIDTH
            ? " (items " + all + ")"
            : " (" + items.size() + " items)");
  }
}
