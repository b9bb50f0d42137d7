package dev.plumb.engine.task;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.session.Batch;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.UndoScope;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The request that makes the changes of a call, and the early ones of later calls.
 *
 * @param first the call with the state before its changes
 * @param probed empty for a cluster module
 * @param scope returns what an undo of the call restores
 * @param handlers the markers of those that the call notifies
 * @param frame the bookkeeping so far
 */
public record ChangeRequest(
    Turn turn,
    DriftTracker.Call first,
    Optional<ProbedCall<?, ?>> probed,
    Supplier<UndoScope> scope,
    List<String> handlers,
    Batch batch,
    Batch.Frame frame) {

  /** Returns the request with further bookkeeping, inside that of earlier features. */
  public ChangeRequest with(Batch other, Batch.Frame inner) {
    return new ChangeRequest(turn, first, probed, scope, handlers, other, frame.around(inner));
  }
}
