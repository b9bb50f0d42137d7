package dev.plumb.report.terminal;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The two answers to the drift that a check has found, as commands to paste. */
public final class DriftAdvice implements EventSink {

  /** The commands, with the options of the check. */
  public interface Commands {
    String apply();

    String prune();

    /** Returns the command for a host that has drift in a play. */
    String adopt(HostName host, String play);
  }

  private final Commands commands;

  /** The hosts with drift, each with its first such play. */
  private final SortedMap<HostName, String> plays = new TreeMap<>();

  private boolean hasChanges;
  private boolean hasAdditions;

  public DriftAdvice(Commands commands) {
    this.commands = commands;
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.TaskEnded(TaskResult result, _)
        && result.status() == Status.CHANGED
        && result.differences().stream().anyMatch(change -> change.origin() == Origin.DRIFT)) {
      plays.putIfAbsent(result.host(), result.play());
      boolean isAddition =
          List.of(Leftover.REMOVABLE_TASK, Leftover.KEPT_TASK).contains(result.task());
      hasAdditions |= isAddition;
      hasChanges |= !isAddition;
    }
  }

  /** Returns the lines with an empty one after them; none without drift. */
  List<String> paragraph() {
    if (plays.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("To remove the drift:"));
    if (hasChanges) {
      lines.add("    " + commands.apply());
    }
    if (hasAdditions) {
      lines.add("    " + commands.prune());
    }
    lines.add(
        plays.size() == 1
            ? "To keep it, and edit the project instead:"
            : "To keep it, and edit the project instead, for one host at a time:");
    lines.add("    " + commands.adopt(plays.firstKey(), plays.firstEntry().getValue()));
    lines.add("");
    return lines;
  }
}
