package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.handler.Notification;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.engine.session.ResumableStep;
import dev.plumb.engine.session.StepResults;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.UndoScope;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The changes that a call has planned on one host.
 *
 * @param isAction whether no probe can find them done
 * @param found the call with the state before them
 */
public record Proposal(
    Turn turn, List<Change> changes, boolean isAction, Supplier<DriftTracker.Call> found) {

  public Optional<Outcome> refusal() {
    return turn.guards().flatMap(guard -> guard.refusal(this).stream()).findFirst();
  }

  /**
   * Sends the steps with all their bookkeeping, unless an earlier request has had them.
   *
   * @param probed empty for a cluster module
   * @param scope returns what an undo of the call restores
   * @param request adds what else the request is to carry
   */
  public StepResults send(
      Optional<ProbedCall<?, ?>> probed,
      Supplier<UndoScope> scope,
      Notification notification,
      Function<CallSteps, Batch> request) {
    ModuleCall<?, ?> call = turn.call();
    CallSteps steps = new CallSteps(notification.markerSteps(call.delegate().isPresent()), steps());
    StepResults results =
        turn.session()
            .takeEarlyResults(call)
            .orElseGet(() ->
                sendNow(
                    new ChangeRequest(
                        turn,
                        found.get(),
                        probed,
                        scope,
                        notification.markers(),
                        request.apply(steps),
                        Batch.Frame.NONE),
                    0));
    if (turn.session().isLocal() || call.instance().task().has(ModuleTrait.READS_LOCAL_FILES)) {
      turn.context().preparer().inputs().forgetLocalFiles();
    }
    notification.markersWritten(results.ofMarkers());
    turn.guards().forEach(guard -> guard.sent(this, results));
    if (!results.isLost() && !results.steps().markers().equals(steps.markers())) {
      notification.replaceMarkers();
    }
    return results;
  }

  private List<Step> steps() {
    Task task = turn.call().instance().task();
    List<Step> steps =
        turn.through(turn.call().steps(changes), (guard, own) -> guard.begin(turn, own));
    if (task.has(TaskFlag.SURVIVES_LOST_CONNECTION) && !turn.session().isLocal()) {
      steps = steps.stream().map(ResumableStep::of).toList();
    }
    // The next round of a cluster module depends on these steps.
    return task.has(TaskFlag.RUNS_IN_BACKGROUND) && turn.call().module() instanceof TaskModule
        ? BackgroundJob.start(steps).map(List::of).orElse(steps)
        : steps;
  }

  /** Passes a request through the features from one on, and then through the record. */
  private StepResults sendNow(ChangeRequest request, int from) {
    TaskContext run = turn.context();
    return from < run.guards().size()
        ? run.guards().get(from).send(request, inner -> sendNow(inner, from + 1))
        : run.applied().send(request.first(), request.batch(), request.frame(), run.events()::warn);
  }
}
