package dev.plumb.engine.guard;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.login.LoginFiles;
import dev.plumb.engine.login.NewLogin;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.task.Guard;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Proposal;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Saves what a login depends on before a call changes it. */
public record Login(HostSessions sessions) implements Guard {

  @Override
  public boolean covers(Turn turn) {
    return turn.call().module() instanceof TaskModule
        && turn.session().equals(turn.host().session());
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return true; // The steps decide.
  }

  @Override
  public Optional<Outcome> beforeProbe(Turn turn) {
    if (!turn.context().mode().checks(turn.call().instance())) {
      turn.host().login().noteKeys(turn.call());
    }
    return Optional.empty();
  }

  @Override
  public List<Step> begin(Turn turn, List<Step> steps) {
    turn.host()
        .login()
        .before(turn.session(), turn.call(), steps)
        .ifPresent(warning -> turn.context().events().publish(new Event.Warned(warning)));
    return turn.host().login().adopt(sessions, turn.session(), turn.call(), steps);
  }

  @Override
  public boolean needsOwnRequest(Turn turn, Step step) {
    return LoginFiles.mayChange(step, turn.call().runAs(), turn.session().target());
  }

  @Override
  public void sent(Proposal proposal, StepResults results) {
    Turn turn = proposal.turn();
    turn.host().login().after(sessions, turn.session(), turn.call());
  }

  /** Waits for a login beside the open connection, which the undo of a safe apply may need. */
  @Override
  public boolean allowsReconnect(Turn turn, Step.Reconnect step) {
    long deadline = System.nanoTime() + step.delay().plus(step.timeout()).toNanos();
    NewLogin login = turn.host().login().newLogin();
    while (turn.context().mode().isSafe()
        && login.isLost(sessions, turn.session(), turn.call().instance().play())) {
      if (System.nanoTime() > deadline || turn.context().interruption().isRequested()) {
        return false;
      }
      // Each rejected login counts towards a penalty of sshd.
      sessions.pause(Duration.ofSeconds(7));
    }
    return true;
  }
}
