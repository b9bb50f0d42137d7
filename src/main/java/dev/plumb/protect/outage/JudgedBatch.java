package dev.plumb.protect.outage;

import dev.plumb.engine.HostBatch;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.outage.Settle;
import dev.plumb.project.playbook.Play;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The hosts that are judged at one time.
 *
 * @param finished those among them that have nothing more to load in this run
 * @param isLast whether a new service of a machine must run by now
 * @param point empty at the end of the run
 * @param play gives its connection and its place to what plumb reports
 * @param settle how long a started service gets to fail
 * @param began the value of {@link System#nanoTime} when the judgement began
 */
public record JudgedBatch(
    List<HostRun> hosts,
    List<HostRun> finished,
    Predicate<HostName> isLast,
    Optional<HostBatch.Point> point,
    Play play,
    Settle settle,
    boolean isCanary,
    long began) {

  public boolean endsRun() {
    return point.isEmpty();
  }

  /** Returns whether the hosts are still out of their balancer, and may have further tasks. */
  public boolean precedesReturn() {
    return point.equals(Optional.of(HostBatch.Point.BEFORE_RETURN));
  }

  /** Returns whether their play has ended, so that an undo can run. */
  public boolean allowsUndo() {
    return point.orElse(HostBatch.Point.END_OF_PLAY) == HostBatch.Point.END_OF_PLAY;
  }
}
