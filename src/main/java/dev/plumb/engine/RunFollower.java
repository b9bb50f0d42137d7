package dev.plumb.engine;

import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Acts between the batches of a run and after its last task. */
public interface RunFollower {

  /**
   * Called before the first connection.
   *
   * @throws BadInputException if the run must not begin
   */
  void beforePlays(List<PlayRun> plays);

  /**
   * Returns whether no further batch may start.
   *
   * @param plays all that have run
   * @param down the hosts that a service has just failed, which may be of other batches
   */
  boolean afterBatch(List<PlayRun> plays, List<HostRun> down);

  /**
   * @param down the hosts that the last comparison of services has failed
   */
  void afterServices(List<PlayRun> plays, List<HostRun> down);

  /** Called only if the run has had all tasks of its playbooks, and has reached their end. */
  void afterWholeRun();

  /** Returns how to leave the saved state of some hosts. */
  Optional<UndoRecorder.End> endOfLog(Set<HostName> hosts);
}
