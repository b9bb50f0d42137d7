package dev.plumb.report;

import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Leaves out of a report for people what it has shown before. */
public final class AlreadyShown {

  private final Map<List<String>, HostName> diffs = new HashMap<>();
  private final Map<List<String>, HostName> edits = new HashMap<>();
  private List<String> lastApplied = List.of();

  /** Returns the diff of a change, or a line that names the host for which it stands above. */
  public List<String> diff(TaskResult result, List<String> diff) {
    HostName first = diff.isEmpty() ? null : diffs.putIfAbsent(diff, result.host());
    return first == null || first.equals(result.host())
        ? diff
        : List.of("(the same diff as on " + first + ")");
  }

  /** As {@link #diff}, also for a diff that differs only in its unchanged lines. */
  public List<String> edit(TaskResult result, List<String> diff) {
    List<String> edit = diff.stream().filter(line -> !line.startsWith(" ")).toList();
    HostName first = edit.isEmpty() ? null : edits.putIfAbsent(edit, result.host());
    return first == null || first.equals(result.host()) || diffs.containsKey(diff)
        ? diff(result, diff)
        : List.of("(the same edit as on " + first + ", but between other lines)");
  }

  /** Returns who last applied what differs, unless the previous such lines say the same. */
  public List<String> lastApplied(TaskResult result) {
    List<String> lines = result.lastApplied();
    List<String> shown = new ArrayList<>(result.lastModified().stream().toList());
    if (!lines.isEmpty() && !lines.equals(lastApplied)) {
      lastApplied = lines;
      shown.addAll(lines);
    }
    return shown;
  }
}
