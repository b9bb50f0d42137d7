package dev.plumb.protect.login;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.login.LoginAttempts.PossibleLogin;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.LoginRejection;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The login with which a safe apply finds out whether the next run can still reach a host, whatever
 * has changed there. Used by one thread at a time.
 */
public final class NewLogin {

  /** How long a restart of sshd may take. */
  private static final Duration PATIENCE = Duration.ofSeconds(12);

  private static final int MAX_QUIET_SECONDS = 300;
  private static final int MAX_PORTS = 3;
  private static final Pattern SHUTDOWN =
      Pattern.compile("\\b(reboot|shutdown|poweroff|halt|kexec|telinit)\\b");
  private static final ShellScript OBSTACLES = ShellScript.of(NewLogin.class, "login-obstacles.sh");

  /** How the login has ended. */
  public sealed interface Result {
    /**
     * @param moved the variables that the next run needs, if the login has another port
     */
    record Works(Optional<String> moved) implements Result {}

    /**
     * @param attempts an indented line for each login that was tried
     */
    record Lost(String attempts) implements Result {}

    /** A failure does not show that the run has caused it, or that an undo could help. */
    record Unknown(String why) implements Result {}

    /** The open connection has ended too, so nothing can be undone. */
    record Unreachable(String attempts) implements Result {}
  }

  private static final Result WORKS = new Result.Works(Optional.empty());

  private RunAs as = RunAs.LOGIN;
  private boolean isDue;
  private boolean isWaived;
  private boolean mayShutDown;
  private Optional<PossibleLogin> working = Optional.empty();

  /** Whether a change has shown that the host's usual login worked. */
  private boolean hasUsedUsualLogin;

  /** Until then, the connection that a task has had for itself. */
  private Optional<HostSession> substitute = Optional.empty();

  /**
   * Must be called before a call changes the host.
   *
   * @param own the call's session, unless it is the host's usual one
   */
  void before(ModuleCall<?, ?> call, List<Step> steps, Optional<HostSession> own) {
    Task task = call.instance().task();
    // A host that is gone can no longer show why.
    mayShutDown |=
        task.has(ModuleTrait.TAKES_COMMAND_LINE)
            && steps.stream()
                .anyMatch(step ->
                    step instanceof Step.Run(Command command)
                        && command.words().stream().anyMatch(SHUTDOWN.asPredicate()));
    isDue |= !task.neverChanges();
    isWaived |= task.inherited().options().allowLockout();
    // One login need not be able to become the user of another.
    if (own.isPresent() && hasUsedUsualLogin) {
      return;
    }
    as = own.equals(substitute) ? as : RunAs.LOGIN;
    substitute = own;
    hasUsedUsualLogin = own.isEmpty();
    if (call.runAs().user().isPresent()
        && (as.user().isEmpty() || call.runAs().user().get().value().equals("root"))) {
      as = call.runAs();
    }
  }

  /** Notes that another protection has found out all that a new login could. */
  void settle(Optional<PossibleLogin> login) {
    isDue = false;
    working = login.or(() -> working);
  }

  /** Returns whether a command may have ended the host on purpose. */
  boolean mayShutDown() {
    return mayShutDown;
  }

  /** Returns the last login that has worked. */
  Optional<PossibleLogin> working() {
    return working;
  }

  /** Asks for a login although no task has changed the host since the last one. */
  public void repeat() {
    isDue = true;
  }

  public boolean isDue(HostSession session) {
    return isDue
        && !isWaived
        && session.target().filter(target -> target.kind() == Target.Kind.SSH).isPresent();
  }

  /** Returns the user that the host's usual login is known to become. */
  RunAs usualUser() {
    return hasUsedUsualLogin ? as : RunAs.LOGIN;
  }

  /** Returns whether an undo would need this connection. */
  public boolean dependsOn(HostSession session, boolean isUsual) {
    return substitute.map(session::equals).orElse(isUsual);
  }

  /** Returns whether the changes so far have ended the login. The last attempt stays due. */
  public boolean isLost(HostSessions sessions, HostSession session, Play play) {
    if (!isDue(session)) {
      return false;
    }
    boolean isLost = attempt(sessions, session, play) instanceof Result.Lost;
    isDue = true;
    return isLost;
  }

  /** Logs in beside a session, and becomes the user who has changed the host. */
  public Result attempt(HostSessions sessions, HostSession usual, Play play) {
    isDue = false;
    HostSession session = substitute.orElse(usual);
    Target own = session.target().orElseThrow();
    boolean isTyped = session.hasTypedLogin();
    List<PossibleLogin> logins = new ArrayList<>();
    working.ifPresent(logins::add);
    logins.add(new PossibleLogin(own, as));
    sessions
        .declaredLogin(own.host(), play)
        .ifPresent(next -> logins.add(new PossibleLogin(next, as)));
    if (isTyped) {
      logins.replaceAll(PossibleLogin::unattended);
    }
    LoginAttempts attempts = new LoginAttempts(sessions);
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    // It is enough that sshd gets as far as its question.
    BooleanSupplier asks = () -> isTyped && attempts.hasFailure(LoginRejection::isOfCredentials);
    if (attempts.once(logins).isPresent() || asks.getAsBoolean()) {
      return WORKS;
    }
    boolean wasBlocked = attempts.hasFailure(LoginRejection::isOfNetwork);
    Optional<List<String>> open = obstacles(session, as);
    List<String> obstacles = open.orElse(List.of());
    if (obstacles.contains("closing") || (open.isEmpty() && mayShutDown)) {
      return new Result.Unknown("The host is shutting down.");
    }
    List<PossibleLogin> moved =
        numbers(obstacles, "port ")
            .limit(MAX_PORTS)
            .map(port -> logins.getLast().onPort(Optional.of(port)))
            .toList();
    logins.addAll(0, moved);
    // Each attempt would count against a rate limit again.
    int quiet = quietSeconds(obstacles);
    int pause = quiet > 0 && moved.isEmpty() ? quiet + 1 : 1;
    boolean hasWaited = quiet == 0 || moved.isEmpty();
    while (!attempts.areRejected(logins) && !attempts.hasFailure(LoginRejection::isOfClient)) {
      sessions.pause(Duration.ofSeconds(pause));
      if (sessions.isInterrupted()) {
        return wasBlocked && quiet == 0 && moved.isEmpty() && open.isPresent()
            ? new Result.Lost(attempts.failures())
            : new Result.Unknown("The run was interrupted.");
      }
      Optional<PossibleLogin> found = attempts.once(logins);
      if (found.isPresent() || asks.getAsBoolean()) {
        working = found;
        return new Result.Works(found.filter(moved::contains).map(PossibleLogin::variables));
      }
      if (hasWaited && System.nanoTime() > deadline) {
        break;
      }
      pause = hasWaited ? pause * 3 : quiet + 1;
      hasWaited = true;
    }
    Optional<String> ownCause = attempts.causeOnControlMachine(session);
    if (ownCause.isPresent()) {
      return new Result.Unknown(ownCause.get());
    }
    if (attempts.haveFailed(own, LoginRejection.UNKNOWN_NAME)) {
      return new Result.Unknown("The control machine cannot resolve its name any more.");
    }
    boolean hasPassword = session.loginKey().filter(String::isEmpty).isPresent();
    if (attempts.hasFailure(LoginRejection::isOfClient)
        || (hasPassword && attempts.hasFailure(LoginRejection::isOfCredentials))) {
      return new Result.Unknown(
          "The run may have replaced the host key or the password:\n" + attempts.failures());
    }
    return open.isPresent()
        ? new Result.Lost(attempts.failures())
        : new Result.Unreachable(attempts.failures());
  }

  /** Returns the warning about a failure for which the host is not blamed. */
  public static Diagnostic unverified(HostName host, String why) {
    return Diagnostic.warning(
        "Login not verified", Place.NONE, "A new login on %s has failed. %s".formatted(host, why));
  }

  /** Returns for how many seconds a limit of the host counts new connections; 0 without one. */
  static int quietSeconds(HostSession session, RunAs as) {
    return quietSeconds(obstacles(session, as).orElse(List.of()));
  }

  private static int quietSeconds(List<String> obstacles) {
    return Math.min(numbers(obstacles, "quiet ").reduce(0, Math::max), MAX_QUIET_SECONDS);
  }

  /** Returns the lines of login-obstacles.sh, unless the session is lost. */
  private static Optional<List<String>> obstacles(HostSession session, RunAs as) {
    try {
      return session.queryNow(Cause.LOGIN_GUARD, as, Probe.output(OBSTACLES.command().unshared()))
              instanceof Reading.Observed<String>(String text)
          ? Optional.of(text.lines().toList())
          : Optional.empty();
    } catch (UnreachableException _) {
      return Optional.empty();
    }
  }

  private static Stream<Integer> numbers(List<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.matches(key + "\\d{1,5}"))
        .map(line -> Integer.valueOf(line.substring(key.length())))
        .distinct();
  }
}
