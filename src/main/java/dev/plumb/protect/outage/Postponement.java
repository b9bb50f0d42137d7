package dev.plumb.protect.outage;

import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.Feature;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.HostChoice;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Turn;
import java.util.Optional;

/** Passes over the calls that need a dead service, so that the run reaches its repair. */
public record Postponement(DeadServices dead) implements Feature {

  @Override
  public boolean covers(Turn turn) {
    return !new HostChoice(turn.call().module(), turn.call().instance().task()).needsAllMembers();
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return !dead.holdsBack(turn.host().name(), turn.call());
  }

  @Override
  public void deferred(HostTask task) {
    dead.addUnknown(task.host().name(), task.instance().task().location().place());
  }

  @Override
  public Optional<Outcome> beforeProbe(Turn turn) {
    if (turn.task().checks() || !dead.holdsBack(turn.host().name(), turn.call())) {
      return Optional.empty();
    }
    if (turn.call().isChangingCommand() && turn.isInSync()) {
      dead.addDone(turn.host().name(), turn.call());
    } else {
      dead.addPostponed(turn.host().name(), turn.call());
    }
    return Optional.of(postponed("it may depend on an earlier postponed task"));
  }

  @Override
  public Outcome ended(Turn turn, Outcome outcome) {
    if (outcome.status() != Status.FAILED
        || !turn.call().needsHost()
        || outcome.problem().filter(ProblemKind.DAEMON_RESTORED::matches).isPresent()) {
      return outcome;
    }
    String why =
        outcome
            .problem()
            .map(problem -> problem.summary() + ": " + problem.detail())
            .or(outcome::message)
            .orElse("");
    return dead.postpone(turn.host().name(), turn.session(), turn.call())
        .map(service -> postponed(service + " is down. " + why))
        .orElse(outcome);
  }

  private static Outcome postponed(String why) {
    return Outcome.unknown("postponed, because " + why).because(ResultCause.Kind.POSTPONED);
  }
}
