package dev.plumb.engine;

import dev.plumb.engine.task.HostRun;
import java.util.List;

/**
 * Hosts of a play that have come to a point at which they can be judged.
 *
 * @param finished those of them on which the play will load nothing more
 * @param series the play or the block whose batch they are
 * @param hasSuccessor whether another batch of that follows
 */
public record HostBatch(
    Point point,
    PlayRun play,
    List<HostRun> hosts,
    List<HostRun> finished,
    Object series,
    boolean hasSuccessor) {

  public enum Point {
    /** The next task may return them to a balancer. */
    BEFORE_RETURN,
    /** A block or a handler with {@code serial} has changed them, and others wait for it. */
    END_OF_BLOCK,
    END_OF_PLAY
  }
}
