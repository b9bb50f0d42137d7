package dev.plumb.tool.savedplan;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commits and versions that plans print. For an unknown task they are a preview, which no
 * digest covers, and a source can have others by the time of the apply.
 */
final class ShownReleases {

  static final String COMMIT = "commit";

  private static final Pattern VERSION = Pattern.compile("v?\\d+[.:]\\d\\S*");

  /** By the name of a result and the property. */
  private final Map<List<String>, Set<String>> shown = new HashMap<>();

  private final Set<String> names = new HashSet<>();

  void add(PlanFile plan) {
    for (TaskResult row : plan.results()) {
      String name = PlanRecorder.name(row);
      names.add(name);
      releases(row)
          .forEach(each ->
              shown
                  .computeIfAbsent(List.of(name, each.property()), _ -> new HashSet<>())
                  .add(each.after()));
    }
  }

  /** Returns whether a result has something to compare; reading a large plan's rows takes time. */
  static boolean previews(TaskResult result) {
    return result.status() == Status.UNKNOWN && releases(result).findAny().isPresent();
  }

  /** Describes each release of a result in whose place the plans show another. */
  Stream<String> others(TaskResult now) {
    String name = PlanRecorder.name(now);
    return releases(now)
        .filter(each -> {
          Set<String> planned = shown.get(List.of(name, each.property()));
          return planned == null
              ? each.property().equals(COMMIT) && names.contains(name)
              : !planned.contains(each.after());
        })
        .map(each -> "%s: now %s %s".formatted(name, each.property(), each.after()));
  }

  private static Stream<TaskResult.PropertyChange> releases(TaskResult result) {
    return result.differences().stream()
        .filter(each -> each.property().equals(COMMIT) || VERSION.matcher(each.after()).matches());
  }
}
