package dev.plumb.report.terminal;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The two answers to the drift that a check has found, as commands to paste. A command that would
 * change more than the report shows becomes a sentence.
 */
public final class DriftAdvice implements EventSink {

  /** The commands, with the options of the check; empty if they cannot repeat those. */
  public interface Commands {
    Optional<String> apply();

    Optional<String> prune();

    /** Returns the command for a host that has drift in a play. */
    Optional<String> adopt(HostName host, String play);
  }

  private final Commands commands;

  /** The hosts with drift, each with its first such play. */
  private final SortedMap<HostName, String> plays = new TreeMap<>();

  private boolean hasChanges;
  private boolean hasAdditions;
  private boolean hasKeptAdditions;

  // What a command would change although the report does not show it.
  private boolean hidesChanges;
  private boolean hidesAdditions;
  private final Set<HostName> withHiddenDrift = new HashSet<>();

  /** The hosts with drift that an adoption without names would refuse. */
  private final Set<HostName> withPrivateDrift = new HashSet<>();

  public DriftAdvice(Commands commands) {
    this.commands = commands;
  }

  @Override
  public void accept(Event event) {
    if (!(event instanceof Event.TaskEnded(TaskResult result, boolean isItem))
        || result.task().equals(Leftover.ACCESS_TASK)) {
      return;
    }
    if (hasDrift(result)) {
      plays.putIfAbsent(result.host(), result.play());
      hasAdditions |= result.task().equals(Leftover.REMOVABLE_TASK);
      hasKeptAdditions |= result.task().equals(Leftover.KEPT_TASK);
      hasChanges |= !isAddition(result);
      if (result.differences().stream().anyMatch(TaskResult.PropertyChange::isPrivate)) {
        withPrivateDrift.add(result.host());
      }
    } else if (!isItem && result.isFailure()) {
      hideTheRest();
    }
  }

  /** Notes a result that the report omits. */
  public void hide(TaskResult result) {
    hidesAdditions |= isAddition(result);
    hidesChanges |= !isAddition(result);
    if (hasDrift(result)) {
      withHiddenDrift.add(result.host());
    }
  }

  private void hideTheRest() {
    hidesChanges = true;
    hidesAdditions = true;
  }

  /** Returns whether the report has so far shown all that an apply and a prune would change. */
  boolean showsAll() {
    return !hidesChanges && !hidesAdditions;
  }

  private static boolean hasDrift(TaskResult result) {
    return result.status() == Status.CHANGED
        && result.differences().stream().anyMatch(change -> change.origin() == Origin.DRIFT);
  }

  private static boolean isAddition(TaskResult result) {
    return List.of(Leftover.REMOVABLE_TASK, Leftover.KEPT_TASK).contains(result.task());
  }

  /** Returns the lines with an empty one after them; none without drift. */
  List<String> paragraph(Event.RunEnded ended) {
    if (plays.isEmpty()) {
      return List.of();
    }
    if (ended.interrupted()
        || ended.hosts().values().stream().anyMatch(HostSummary::isUnfinished)) {
      hideTheRest();
    }
    List<String> lines = removal();
    Optional<String> adoption =
        commands
            .adopt(plays.firstKey(), plays.firstEntry().getValue())
            .filter(_ -> !withPrivateDrift.contains(plays.firstKey()))
            .filter(_ -> !ended.interrupted() && !withHiddenDrift.contains(plays.firstKey()));
    lines.add(
        "To keep it, and edit the project instead"
            + (plays.size() == 1 ? "" : ", for one host at a time")
            + (adoption.isPresent() ? ":" : ", adopt it by name."));
    adoption.ifPresent(command -> lines.add("    " + command));
    lines.add("");
    return lines;
  }

  private List<String> removal() {
    Map<String, Optional<String>> steps = new LinkedHashMap<>();
    if (hasChanges) {
      steps.put("apply", commands.apply());
    }
    if (hasAdditions) {
      steps.put("prune", commands.prune());
    }
    boolean changesMore = (hasChanges && hidesChanges) || (hasAdditions && hidesAdditions);
    List<String> lines = new ArrayList<>();
    if (changesMore || steps.containsValue(Optional.empty())) {
      lines.add(
          "To remove the drift, %s with the same hosts and variables."
                  .formatted(String.join(" and ", steps.keySet()))
              + (changesMore ? " That can change more than this report shows." : ""));
    } else if (!steps.isEmpty()) {
      lines.add("To remove the drift:");
      steps.values().forEach(command -> lines.add("    " + command.orElseThrow()));
    }
    if (hasKeptAdditions) {
      lines.add("To remove what stays, name it in a prune with --also.");
    }
    return lines;
  }
}
