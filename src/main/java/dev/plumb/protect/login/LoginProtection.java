package dev.plumb.protect.login;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Machine;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Proposal;
import dev.plumb.engine.task.Turn;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Saves what the login to a machine depends on before a call changes it. */
public final class LoginProtection implements Feature {

  private final EngineRun run;
  private final HostSessions sessions;

  /** Of the machines that are no host of the run. */
  private final Map<Machine, LoginGuard> others = new ConcurrentHashMap<>();

  public LoginProtection(EngineRun run) {
    this.run = run;
    this.sessions = run.shared().tasks().sessions();
  }

  @Override
  public void continuesWith(HostRun host, HostSession session, Play play) {
    LoginGuard.of(host).continueWith(session, play);
  }

  @Override
  public boolean hasNewLogin(HostRun host) {
    boolean moves = LoginGuard.of(host).hasSuccessor(sessions);
    if (!moves) {
      LoginGuard.of(host).beforeReconnect(sessions);
    }
    return moves;
  }

  @Override
  public boolean needsConnection(HostRun host, Play play) {
    return run.shared().tasks().mode().isSafe()
        && LoginGuard.of(host).newLogin().isLost(sessions, host.session(), play);
  }

  @Override
  public void close() {
    LoginCheck logins = new LoginCheck(run.shared().tasks());
    logins.confirm(run.shared().hosts().all());
    logins.confirmDelegates(run.shared().hosts().all());
  }

  /** Released playbooks can end the login to another machine without {@code allow_lockout}. */
  @Override
  public boolean covers(Turn turn) {
    return !turn.context().mode().check()
        && (isOn(turn.host(), turn)
            || (turn.context().mode().isSafe() && !turn.session().isLocal()));
  }

  private static boolean isOn(HostRun host, Turn turn) {
    return turn.session().machine().equals(host.session().machine());
  }

  private static boolean hasHostsSession(Turn turn) {
    return turn.session().equals(turn.host().session());
  }

  private LoginGuard login(Turn turn) {
    return Optional.of(turn.host())
        .filter(host -> isOn(host, turn))
        .or(() -> turn.task().hosts().find(turn.target()).filter(host -> isOn(host, turn)))
        .map(LoginGuard::of)
        .orElseGet(() ->
            others.computeIfAbsent(
                turn.session().machine(), _ -> LoginGuard.of(turn.host()).addDelegate()));
  }

  @Override
  public Optional<Outcome> beforeProbe(Turn turn) {
    if (!turn.context().mode().checks(turn.call().instance())) {
      login(turn).noteKeys(turn.call());
    }
    return Optional.empty();
  }

  @Override
  public List<Step> begin(Turn turn, List<Step> steps) {
    login(turn)
        .before(turn.session(), turn.call(), steps)
        .ifPresent(warning -> turn.context().events().publish(new Event.Warned(warning)));
    // On another connection, a firewall's change keeps its own protection.
    return hasHostsSession(turn)
        ? login(turn).adopt(sessions, turn.session(), turn.call(), steps)
        : steps;
  }

  @Override
  public boolean needsOwnRequest(Turn turn, Step step) {
    return LoginFiles.mayChange(step, turn.call().runAs(), turn.session().target());
  }

  @Override
  public void sent(Proposal proposal, StepResults results) {
    Turn turn = proposal.turn();
    if (hasHostsSession(turn)) {
      login(turn).after(sessions, turn.session(), turn.call());
    }
  }

  /** Waits for a login beside the open connection, which the undo of a safe apply may need. */
  @Override
  public boolean allowsReconnect(Turn turn, Step.Reconnect step) {
    long deadline = System.nanoTime() + step.delay().plus(step.timeout()).toNanos();
    NewLogin login = login(turn).newLogin();
    while (turn.context().mode().isSafe()
        && login.dependsOn(turn.session(), hasHostsSession(turn))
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
