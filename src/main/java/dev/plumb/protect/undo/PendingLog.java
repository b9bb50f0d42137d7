package dev.plumb.protect.undo;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Words;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** What is still to be written to one {@link UndoLog}. Its users synchronize on it. */
final class PendingLog {
  final String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  final DriftTracker.Owner owner;
  final Set<String> lines = new LinkedHashSet<>();

  /** The last value of each thing whose former state is saved. */
  final Map<String, String> saved = new HashMap<>();

  final Map<String, Thing> former = new HashMap<>();
  boolean hasPaths;

  /** The paths that the run has removed. */
  final Set<RemotePath> removed = new HashSet<>();

  final Map<String, Thing> left = new LinkedHashMap<>();
  final Set<HostName> hosts = ConcurrentHashMap.newKeySet();
  final FormerImages images = new FormerImages();
  volatile boolean hasState;

  PendingLog(DriftTracker.Owner owner) {
    this.owner = owner;
  }

  void leave(Thing thing) {
    left.put(thing.id(), thing);
    saved.put(thing.id(), thing.value());
  }

  /** Returns whether it has only containers, and a task that always pulls has left them alone. */
  boolean isIdle() {
    return !hasPaths
        && former.values().stream().anyMatch(each -> each.kind().equals(UndoScope.CONTAINERS))
        && former.values().stream()
            .allMatch(each ->
                each.kind().equals(UndoScope.REPEATED)
                    || each.value().equals(saved.get(each.id())));
  }

  void add(String... words) {
    lines.add("J " + Words.join(words) + "\n");
  }

  /** Notes that a thing changes. Only its first former state is saved. */
  void change(UndoScope.Transition change) {
    Thing before = change.before();
    String last = saved.get(before.id());
    if (last == null) {
      add(UndoLog.BEFORE, before.stored());
      former.put(before.id(), before);
    } else if (before.value().endsWith("\n") && !before.value().equals(last)) {
      // Lines of text, as in a crontab, can hold the work of others.
      add(UndoLog.EDITED, before.stored());
    }
    leave(change.after());
  }

  /** Returns what takes back the lines and values that are added from now on. */
  Runnable rollback() {
    Set<String> earlierLines = new LinkedHashSet<>(lines);
    Map<String, String> earlierThings = Map.copyOf(saved);
    Map<String, Thing> earlierLeft = new LinkedHashMap<>(left);
    return () -> {
      lines.retainAll(earlierLines);
      saved.clear();
      saved.putAll(earlierThings);
      left.clear();
      left.putAll(earlierLeft);
    };
  }
}
