package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.RecordedEvents;
import dev.plumb.value.Secret;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** The names of tasks in which another version has masked what this one may show. */
record MaskedNames(Map<String, Set<String>> byPlace) {

  static final MaskedNames NONE = new MaskedNames(Map.of());

  static MaskedNames of(PlanFile plan) {
    if (plan.isOfThisVersion()) {
      return NONE;
    }
    Map<String, Set<String>> byPlace = new HashMap<>();
    BiConsumer<Place, String> add =
        (place, name) -> byPlace.computeIfAbsent(place.toString(), _ -> new TreeSet<>()).add(name);
    for (Event event : RecordedEvents.read(plan.events())) {
      // The results of a host whose name is masked cannot be read.
      if (event instanceof Event.TaskStarted(String task, _, Place place)) {
        add.accept(place, task);
      } else if (event instanceof Event.TaskEnded(TaskResult result, _)) {
        add.accept(result.place(), result.task());
      }
    }
    return new MaskedNames(byPlace);
  }

  /** Returns the name that the plan has for a task. */
  String inPlan(Place place, String name) {
    Set<String> names = byPlace.getOrDefault(place.toString(), Set.of());
    return names.contains(name)
        ? name
        : names.stream().filter(each -> hides(each, name)).findFirst().orElse(name);
  }

  /** Returns whether two texts differ only where one of them has a mask. */
  static boolean match(String one, String other) {
    return one.equals(other) || hides(one, other) || hides(other, one);
  }

  private static boolean hides(String masked, String plain) {
    if (!masked.contains(Secret.MASK)) {
      return false;
    }
    String[] parts = masked.split(Pattern.quote(Secret.MASK), -1);
    int end = 0;
    for (String part : parts) {
      end = plain.indexOf(part, end);
      if (end < 0) {
        return false;
      }
      end += part.length();
    }
    return plain.startsWith(parts[0]) && plain.endsWith(parts[parts.length - 1]);
  }
}
