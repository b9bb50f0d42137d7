package dev.plumb.engine.task;

import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import java.util.EnumMap;
import java.util.Map;

/** How the tasks of one host ended, for the recap. Not thread-safe. */
final class StatusCounts {

  private final Map<Status, Integer> counts = new EnumMap<>(Status.class);

  /** As in Ansible, an ignored failure counts as ok, and a rescued one does not count. */
  void add(Status status, Excuse excuse) {
    if (excuse != Excuse.RESCUED) {
      counts.merge(excuse == Excuse.IGNORED ? Status.OK : status, 1, Integer::sum);
    }
  }

  HostSummary summary(int roundTrips, int unchecked) {
    return new HostSummary(
        count(Status.OK),
        count(Status.CHANGED),
        count(Status.UNKNOWN),
        count(Status.SKIPPED),
        count(Status.FAILED),
        count(Status.REFUSED),
        count(Status.UNREACHABLE) > 0,
        count(Status.LOCKED) > 0,
        roundTrips,
        unchecked);
  }

  private int count(Status status) {
    return counts.getOrDefault(status, 0);
  }
}
