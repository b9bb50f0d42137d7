package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** The last lines of a run in the format of ansible-playbook, which scripts and tools parse. */
public final class AnsibleRecap implements EventSink {
  private final Set<Place> gatheringPlays = new HashSet<>();
  private final Set<HostName> lost = new HashSet<>();
  private final Map<HostName, Integer> corrections = new HashMap<>();
  private final Map<Excuse, Map<HostName, Integer>> excused = new EnumMap<>(Excuse.class);

  /** Notes a play that gathers facts, which Ansible counts as a task. */
  public void countFacts(Place play) {
    gatheringPlays.add(play);
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.PlayStarted play && gatheringPlays.contains(play.place())) {
      play.hosts().forEach(host -> corrections.merge(host, 1, Integer::sum));
    }
    if (event instanceof Event.TaskEnded(TaskResult result, boolean isItem) && !isItem) {
      excused
          .computeIfAbsent(result.excuse(), _ -> new HashMap<>())
          .merge(result.host(), 1, Integer::sum);
      if (result.module().equals("meta") && result.status() == Status.OK) {
        corrections.merge(result.host(), -1, Integer::sum);
      }
    }
    if (event instanceof Event.RunEnded ended) {
      ended
          .hosts()
          .forEach((host, counts) -> {
            if (counts.unreachable()) {
              lost.add(host);
            }
          });
    }
  }

  public boolean hasUnreachableHost() {
    return !lost.isEmpty();
  }

  List<String> lines(SortedMap<HostName, HostSummary> hosts) {
    List<String> lines = new ArrayList<>(List.of("", "PLAY RECAP " + "*".repeat(69)));
    hosts.forEach((host, counts) -> {
      int ran = counts.ok() + counts.changed();
      lines.add(
          "%-26s : ok=%-4d changed=%-4d unreachable=%-4d failed=%-4d skipped=%-4d rescued=%-4d ignored=%-4d"
              .formatted(
                  host,
                  ran == 0 && counts.unreachable() ? 0 : ran + corrections.getOrDefault(host, 0),
                  counts.changed(),
                  counts.unreachable() ? 1 : 0,
                  counts.failed() + counts.refused() + (counts.locked() ? 1 : 0),
                  counts.skipped() + counts.unknown(),
                  count(host, Excuse.RESCUED),
                  count(host, Excuse.IGNORED)));
    });
    lines.add("");
    return lines;
  }

  private int count(HostName host, Excuse excuse) {
    return excused.getOrDefault(excuse, Map.of()).getOrDefault(host, 0);
  }
}
