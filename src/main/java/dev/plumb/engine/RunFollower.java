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

  /** Called before the first task. Returns whether the plays can begin. */
  boolean admit(List<PlayRun> plays);

  /**
   * Returns whether a failure must keep the further batches of the play from starting.
   *
   * @param done all that have run
   */
  boolean afterBatch(List<PlayRun> done, List<PlayRun> later);

  /**
   * Fails the hosts of a batch of a block if they must keep its further batches from starting.
   *
   * @param play the one that is running
   */
  void afterRollingBatch(RollingBatch batch, PlayRun play, List<PlayRun> later);

  /** Fails those of some hosts that a task must not return to their balancer. */
  void beforeReturn(List<HostRun> hosts, PlayRun play, List<PlayRun> later);

  /** Called after the last batch, also if the run has stopped early. */
  void afterPlays(List<PlayRun> plays);

  /** Called when the last validators have run, so that each failure is known. */
  void afterValidators();

  /** Called only if the run has had all tasks of its playbooks, and has reached their end. */
  void afterWholeRun();

  /** Returns how to leave the saved state of some hosts. */
  Optional<UndoRecorder.End> endOfLog(Set<HostName> hosts);
}
