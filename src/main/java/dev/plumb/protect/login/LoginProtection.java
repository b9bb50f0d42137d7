package dev.plumb.protect.login;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Machine;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Proposal;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.internal.NamesLogin;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

/** Saves what the login to a machine depends on before a call changes it. */
public final class LoginProtection implements Feature {

  private final EngineRun run;
  private final HostSessions sessions;

  /** Of the machines that are no host of the run. */
  private final Map<Machine, LoginGuard> others = new ConcurrentHashMap<>();

  private final Set<String> named = new CopyOnWriteArraySet<>();
  private volatile Optional<Play> lastPlay = Optional.empty();

  public LoginProtection(EngineRun run) {
    this.run = run;
    this.sessions = run.shared().tasks().sessions();
  }

  public LoginCheck check() {
    return new LoginCheck(run.shared().tasks(), named);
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
    check().follow(host, play);
    LoginGuard login = LoginGuard.of(host);
    boolean isLost =
        run.shared().tasks().mode().isSafe()
            && login.newLogin().isLost(sessions, host.session(), play);
    if (!isLost) {
      // The host may get no new connection for a long time.
      login.wayIn.confirm();
    }
    return isLost;
  }

  @Override
  public void close() {
    LoginCheck logins = check();
    logins.confirm(run.shared().hosts().all());
    logins.confirmDelegates(run.shared().hosts().all());
    lastPlay.ifPresent(play ->
        run.shared()
            .tasks()
            .executor()
            .runUntilBlocked(
                run.shared().hosts().all().stream()
                    .filter(host -> watched(host).findAny().isPresent())
                    .toList(),
                host -> watched(host).forEach(login -> logins.endWatch(host, login, play, false))));
  }

  private static Stream<LoginGuard> watched(HostRun host) {
    LoginGuard own = LoginGuard.of(host);
    return Stream.concat(Stream.of(own), own.delegates.stream())
        .filter(each -> each.wayIn.isArmed());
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
    lastPlay = Optional.of(turn.call().instance().play());
    login(turn).wayIn.before(turn, steps, run.playbooks()).ifPresent(turn.context().events()::warn);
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
    return login(turn).wayIn.isDue(turn)
        || LoginFiles.mayChange(step, turn.call().runAs(), turn.session().target());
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
    login(turn).wayIn.reconnects();
    return true;
  }

  @Override
  public void itemEnded(
      TaskOnHost on, PreparedTask prepared, PreparedTask.Item item, Outcome outcome) {
    LoginGuard login = LoginGuard.of(on.host());
    if (outcome.status() == Status.UNREACHABLE) {
      login.wayIn.reconnects();
    }
    if (outcome.failed() || !(item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call))) {
      return;
    }
    Optional<Target> own = on.host().session().target();
    if (call.spec() instanceof NamesLogin spec) {
      spec.addressOf(own.flatMap(each -> each.login().port()).orElse(22))
          .filter(named::add)
          .ifPresent(address -> login.wayIn.followIfGone(on.context(), List.of(address)));
    } else if (call.module().name().equals("wait_for_connection")) {
      own.ifPresent(target -> login.wayIn.follow(on.context(), target.address()));
    }
  }
}
