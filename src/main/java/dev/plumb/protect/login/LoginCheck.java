package dev.plumb.protect.login;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.OwnTask;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.engine.task.TaskOutcomes;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.Target;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds out whether a run can still log in to the hosts that it has changed. */
public final class LoginCheck {

  private final TaskContext context;

  /** The addresses at which tasks have awaited sshd, or added a host. */
  private final Collection<String> named;

  LoginCheck(TaskContext context, Collection<String> named) {
    this.context = context;
    this.named = named;
  }

  /** Reports a second result for a task after which plumb can no longer log in to its host. */
  public void confirm(Collection<HostRun> hosts) {
    context
        .executor()
        .runUntilBlocked(
            hosts.stream().filter(LoginCheck::needsConfirmation).toList(),
            host -> end(host, LoginGuard.of(host), confirmation(LoginGuard.of(host))));
  }

  /** Does the same for the machines to which hosts have delegated, once no task follows. */
  void confirmDelegates(Collection<HostRun> hosts) {
    context
        .executor()
        .runUntilBlocked(
            hosts.stream().filter(host -> !LoginGuard.of(host).delegates.isEmpty()).toList(),
            host ->
                LoginGuard.of(host).delegates.stream()
                    .filter(login -> login.needsConfirmation(host.isUnreachable()))
                    .forEach(login -> end(host, login, confirmation(login))));
  }

  private static boolean needsConfirmation(HostRun host) {
    return LoginGuard.of(host).needsConfirmation(host.isUnreachable());
  }

  private Outcome confirmation(LoginGuard login) {
    return Outcome.catching(() ->
        login
            .confirm(context.sessions(), context.events()::warn)
            .map(why -> login.blamesFirewall() ? Outcome.failed(why) : Outcome.refused(why))
            .orElse(Outcome.ok(Map.of())));
  }

  private void end(HostRun host, LoginGuard login, Outcome outcome) {
    if (outcome.status() != Status.OK) {
      TaskOutcomes outcomes = new TaskOutcomes(new TaskOnHost(login.task(), host, context));
      outcomes.concern(login.host());
      outcomes.end(outcome);
    }
  }

  /**
   * Confirms as {@link #confirm} does, and gives each other changed host one new login.
   *
   * @return the hosts that accept none although their connection is open, each with the attempts
   */
  public Map<HostRun, String> findLost(Collection<HostRun> hosts, Play play) {
    Map<HostRun, String> lost = new ConcurrentHashMap<>();
    context
        .executor()
        .runUntilBlocked(
            hosts.stream()
                .filter(host ->
                    needsConfirmation(host) || isDue(host) || LoginGuard.of(host).wayIn.isArmed())
                .toList(),
            host -> {
              follow(host, play);
              logIn(host, play).ifPresent(attempts -> lost.put(host, attempts));
              boolean _ = endWatch(host, LoginGuard.of(host), play, !host.isUnreachable());
            });
    return lost;
  }

  /**
   * Disarms the timer of a machine, or waits for it. Returns whether it has restored its way in.
   *
   * @param isReached whether its connection and its last new login are known to work
   */
  boolean endWatch(HostRun host, LoginGuard login, Play play, boolean isReached) {
    WayInWatch watch = login.wayIn;
    Optional<Target> declared =
        context
            .sessions()
            .declaredLogin(host.name(), play)
            .filter(_ -> login.equals(LoginGuard.of(host)));
    if (isReached) {
      watch.confirm();
    } else if (!login.newLogin().mayShutDown() && !context.interruption().isAborted()) {
      watch.await(
          context,
          Stream.concat(
                  login.newLogin().working().map(LoginAttempts.PossibleLogin::target).stream(),
                  declared.stream())
              .toList());
    }
    Optional<Diagnostic> restoration = watch.takeRestoration();
    restoration.ifPresent(why ->
        new OwnTask("login", play, why.place(), context).end(List.of(host), Outcome.failed(why)));
    return restoration.isPresent();
  }

  /** Looks for a host at the addresses that the playbook has named. */
  void follow(HostRun host, Play play) {
    WayInWatch watch = LoginGuard.of(host).wayIn;
    if (watch.isArmed()) {
      context
          .sessions()
          .declaredLogin(host.name(), play)
          .ifPresent(next -> watch.follow(context, next.address()));
      watch.followIfGone(context, named);
    }
  }

  /** An interruption must not close the last connection unnoticed. */
  private boolean isDue(HostRun host) {
    return !host.isUnreachable()
        && !context.interruption().isAborted()
        && LoginGuard.of(host).newLogin().isDue(host.session());
  }

  private Optional<String> logIn(HostRun host, Play play) {
    Outcome confirmation =
        needsConfirmation(host) ? confirmation(LoginGuard.of(host)) : Outcome.ok(Map.of());
    if (!isDue(host)) {
      end(host, LoginGuard.of(host), confirmation);
      return Optional.empty();
    }
    context.events().publishBusy(host.name(), "trying a new login");
    NewLogin.Result result =
        LoginGuard.of(host).newLogin().attempt(context.sessions(), host.session(), play);
    LoginGuard.of(host).wayIn.setLost(result instanceof NewLogin.Result.Lost);
    switch (result) {
      case NewLogin.Result.Lost(String attempts) -> {
        // The former login files have not helped, but the undo may.
        return Optional.of(attempts);
      }
      case NewLogin.Result.Unreachable(String attempts) -> {
        if (!endWatch(host, LoginGuard.of(host), play, false)
            && confirmation.status() != Status.UNREACHABLE) {
          new OwnTask("login", play, Place.NONE, context)
              .end(
                  List.of(host),
                  Outcome.failed(
                          Diagnostic.error(
                              "Login lost",
                              "After the changes, the connection has ended, and the host accepts no new login:\n%s\nplumb cannot undo them. Use the host's console. The rules of a firewall must accept the port of SSH."
                                  .formatted(attempts)))
                      .with(Status.UNREACHABLE));
          return Optional.empty();
        }
      }
      case NewLogin.Result.Works(Optional<String> moved) ->
          moved.ifPresent(variables ->
              warn(
                  "Login has changed",
                  "This run has moved the login on %s. For the next run, set in the inventory:%s"
                      .formatted(host.name(), variables)));
      case NewLogin.Result.Unknown(String why) ->
          context.events().warn(NewLogin.unverified(host.name(), why));
    }
    end(host, LoginGuard.of(host), confirmation);
    return Optional.empty();
  }

  private void warn(String summary, String detail) {
    context.events().warn(Diagnostic.warning(summary, Place.NONE, detail));
  }
}
