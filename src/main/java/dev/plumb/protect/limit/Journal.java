package dev.plumb.protect.limit;

import dev.plumb.engine.Feature;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.hook.ActionJournal;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Proposal;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.TaskModule;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Canonical;
import java.util.Optional;

/**
 * Lets the attempts of a fleet's run make an action at most once, unless it has {@code retry:
 * safe}.
 */
public record Journal(ActionJournal journal) implements Feature {

  @Override
  public boolean covers(Turn turn) {
    return turn.call().module() instanceof TaskModule
        && !turn.call().instance().task().neverChanges();
  }

  @Override
  public Optional<Outcome> refusal(Proposal proposal) {
    if (!proposal.isAction()) {
      return Optional.empty();
    }
    ModuleCall<?, ?> call = proposal.turn().call();
    // Under the lock, no other attempt can begin the action.
    proposal.turn().session().lock(call.runAs());
    Optional<Outcome> withoutResult =
        call.instance().task().isRepeatable() ? Optional.empty() : Optional.of(Outcome.WORKER_LOST);
    Outcome done = Outcome.of(Status.CHANGED, false).withMessage("done by an earlier attempt");
    return switch (journal.beginAction(proposal.turn().host().name(), action(call))) {
      case NOTHING -> Optional.empty();
      case DONE -> isUsed(call.instance()) ? withoutResult : Optional.of(done);
      case UNKNOWN -> withoutResult;
    };
  }

  @Override
  public void sent(Proposal proposal, StepResults results) {
    if (proposal.isAction() && results.succeeded()) {
      journal.endAction(proposal.turn().host().name(), action(proposal.turn().call()));
    }
  }

  private static String action(ModuleCall<?, ?> call) {
    return call.instance().task().location().place()
        + " "
        + call.index()
        + " "
        + Canonical.text(call.spec());
  }

  /**
   * Returns whether it matters that the result of the earlier attempt is lost, or that this attempt
   * may ask for another one: a handler can run several times.
   */
  private static boolean isUsed(TaskInstance instance) {
    Task task = instance.task();
    return task.register().isPresent()
        || task.changedWhen().isPresent()
        || task.failedWhen().isPresent()
        || task.retry().isPresent()
        || !instance.play().tasks().contains(task);
  }
}
