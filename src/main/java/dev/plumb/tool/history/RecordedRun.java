package dev.plumb.tool.history;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.RecordedEvents;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A run of the past, or of the present.
 *
 * @param command the command with the options that lead to the same run, without secrets
 * @param alive whether its process still runs
 * @param version of the plumb that has made it
 * @param user who has started it, and on which machine; empty if an older plumb has recorded it
 * @param commit of an apply, with "+" behind it for local changes; empty if unknown
 */
public record RecordedRun(
    String id,
    List<String> command,
    boolean alive,
    String version,
    String user,
    String commit,
    List<RecordedEvents.Timed> timeline) {

  public List<Event> events() {
    return RecordedEvents.events(timeline);
  }

  /** Returns how the run ended; empty if it was killed, or still runs. */
  public Optional<Event.RunEnded> end() {
    return events().stream()
        .filter(Event.RunEnded.class::isInstance)
        .map(Event.RunEnded.class::cast)
        .findFirst();
  }

  public boolean isCheck() {
    return events().stream()
        .anyMatch(event -> event instanceof Event.RunStarted run && run.isCheck());
  }

  /** Returns what each task did that was not ok, by host and task. */
  public Map<String, String> results() {
    Map<String, String> results = new LinkedHashMap<>();
    for (Event event : events()) {
      if (event instanceof Event.TaskEnded(TaskResult result, _)) {
        String changes =
            result.differences().stream()
                .map(change -> change.property() + " " + change.before() + " -> " + change.after())
                .collect(Collectors.joining(", "));
        results.merge(
            result.host() + "  " + result.title(),
            result.status() + (changes.isEmpty() ? "" : ": " + changes),
            (one, other) -> one + "; " + other);
      }
    }
    return results;
  }
}
