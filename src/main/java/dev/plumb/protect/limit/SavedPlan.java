package dev.plumb.protect.limit;

import dev.plumb.engine.Feature;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Proposal;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.internal.Housekeeping;
import java.util.Optional;

/** Refuses the changes that a saved plan lacks, unless they are consequences of its own. */
public record SavedPlan(PlanGuard plan) implements Feature {
  private static final String CONSEQUENCE = "not in the plan: a consequence of earlier changes";

  @Override
  public boolean covers(Turn turn) {
    return !turn.call().instance().task().neverChanges() && !turn.task().hosts().isTakingBack();
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return plan.rejection(turn.host().name(), turn.call()).isEmpty();
  }

  @Override
  public Optional<Outcome> refusal(Proposal proposal) {
    if (Housekeeping.isAll(proposal.changes())) {
      return Optional.empty();
    }
    Turn turn = proposal.turn();
    Optional<Outcome> moved =
        plan.otherRelease(turn.host().name(), turn.call(), proposal.changes())
            .map(Outcome::refused);
    if (moved.isPresent()) {
      return moved;
    }
    Optional<Outcome> refusal =
        plan.rejection(turn.host().name(), turn.call()).map(Outcome::refused);
    if (refusal.isEmpty()
        || !plan.admitsConsequence(turn.host().name(), turn.call(), turn.task().usesResults())) {
      return refusal;
    }
    turn.task().amendOutcome(SavedPlan::asConsequence);
    return Optional.empty();
  }

  private static Outcome asConsequence(Outcome outcome) {
    return outcome
        .withMessage(CONSEQUENCE + outcome.message().map(text -> "\n" + text).orElse(""))
        .because(ResultCause.Kind.CONSEQUENCE);
  }
}
