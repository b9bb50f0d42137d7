package dev.plumb.engine.event;

/**
 * The number of a host's tasks by status; loop items are not counted separately.
 *
 * @param locked whether another run changed the host, so that this one did not
 * @param roundTrips the number of round trips to the host
 * @param unchecked the skipped commands that may set something, although they report no change
 */
public record HostSummary(
    int ok,
    int changed,
    int unknown,
    int skipped,
    int failed,
    int refused,
    boolean unreachable,
    boolean locked,
    int roundTrips,
    int unchecked) {

  /** The summary of a host that no other run changes. */
  public HostSummary(
      int ok,
      int changed,
      int unknown,
      int skipped,
      int failed,
      int refused,
      boolean unreachable,
      int roundTrips) {
    this(ok, changed, unknown, skipped, failed, refused, unreachable, false, roundTrips, 0);
  }

  public HostSummary plus(HostSummary other) {
    return new HostSummary(
        ok + other.ok,
        changed + other.changed,
        unknown + other.unknown,
        skipped + other.skipped,
        failed + other.failed,
        refused + other.refused,
        unreachable || other.unreachable,
        locked || other.locked,
        roundTrips + other.roundTrips,
        unchecked + other.unchecked);
  }

  /** Returns whether the run did not do all its work on the host. */
  public boolean isUnfinished() {
    return failed > 0 || refused > 0 || unreachable || locked;
  }
}
