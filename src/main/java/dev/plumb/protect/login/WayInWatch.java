package dev.plumb.protect.login;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.ResourceUse;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.login.LoginAttempts.PossibleLogin;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.LoginRejection;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.UserName;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A timer on a host, which restores the network, the packet filter and sshd if the run falls silent
 * and no new login follows. See way-in-watch.sh. Thread-safe.
 */
final class WayInWatch {

  /** Longer than a restart of the network, and than plumb needs to give up a silent connection. */
  private static final Duration PATIENCE = Duration.ofSeconds(46);

  /** For a playbook that may wait before it follows the host to a new address. */
  private static final Duration LONG_PATIENCE = Duration.ofMinutes(3);

  /** What the host needs to notice the silence, and to load its settings. */
  private static final Duration MARGIN = Duration.ofSeconds(60);

  private static final int MAX_ADDRESSES = 10;
  private static final RunAs ROOT = RunAs.user(new UserName("root"));
  private static final ShellScript ARM = ShellScript.of(WayInWatch.class, "way-in-arm.sh");
  private static final ShellScript WATCH = ShellScript.of(WayInWatch.class, "way-in-watch.sh");
  private static final ShellScript END = ShellScript.of(WayInWatch.class, "way-in-disarm.sh");

  /**
   * @param task the last one that may have cut the way
   */
  private record Armed(HostSession session, RunAs root, Duration patience, TaskInstance task) {
    String address() {
      return login().target().address();
    }

    PossibleLogin login() {
      return new PossibleLogin(session.target().orElseThrow(), root);
    }
  }

  private final String name = Long.toHexString(ThreadLocalRandom.current().nextLong());
  private final Set<List<Object>> unable = new HashSet<>();
  private Optional<Armed> armed = Optional.empty();

  /** Whether the watched connection is still the run's. */
  private boolean isCurrent;

  private boolean isWaived;
  private boolean isLost;
  private boolean hasRestored;
  private Optional<Diagnostic> restoration = Optional.empty();

  /** Returns whether a call needs a watch that the host lacks. */
  synchronized boolean isDue(Turn turn) {
    return !isWaived
        && turn.context().mode().isSafe()
        && turn.session().target().filter(each -> each.kind() == Target.Kind.SSH).isPresent()
        && !(isCurrent && armed.filter(each -> each.session().equals(turn.session())).isPresent())
        && !unable.contains(List.of(turn.session(), turn.call().runAs()))
        && mayCut(turn.call());
  }

  private static boolean mayCut(ModuleCall<?, ?> call) {
    Footprint footprint = call.footprint();
    return !call.instance().task().neverChanges()
        && (call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)
            || footprint.reach() == Footprint.Reach.UNDECLARED
            || footprint.resources().stream().anyMatch(ResourceUse::manages)
            || footprint.paths().stream()
                .anyMatch(use -> use.changes() && use.path().value().matches("/(etc(/.*)?)?")));
  }

  /** Must be called before steps run. Returns a warning if the host cannot watch. */
  synchronized Optional<Diagnostic> before(Turn turn, List<Step> steps, List<Playbook> playbooks) {
    ModuleCall<?, ?> call = turn.call();
    Task task = call.instance().task();
    if (steps.stream().allMatch(Step::leavesHostUnchanged)) {
      return Optional.empty();
    }
    isWaived |= task.inherited().options().allowLockout();
    if (isWaived || task.has(ModuleTrait.STOPS_HOST)) {
      confirm();
      return Optional.empty();
    }
    if (!isDue(turn)) {
      armed =
          armed.map(each ->
              mayCut(call)
                  ? new Armed(each.session(), each.root(), each.patience(), call.instance())
                  : each);
      return Optional.empty();
    }
    boolean _ = follow(turn.context(), turn.session().target().orElseThrow().address());
    Duration patience = mayMove(playbooks) ? LONG_PATIENCE : PATIENCE;
    Command arm = ARM.command(name, "" + patience.toSeconds()).withInput(Bytes.utf8(WATCH.text()));
    if (!(turn.session()
            .executeWithoutLock(Cause.LOGIN_GUARD, call.runAs(), List.of(new Step.Run(arm)))
        instanceof Exec.Exited exited)) {
      // The call reports the lost connection.
      return Optional.empty();
    }
    isCurrent = exited.out().endsWith("armed\n");
    if (isCurrent) {
      note(exited.out().replaceFirst("armed\n$", ""));
      armed = Optional.of(new Armed(turn.session(), call.runAs(), patience, call.instance()));
    } else {
      unable.add(List.of(turn.session(), call.runAs()));
    }
    return Optional.of(
            Diagnostic.warning(
                "Way in not watched",
                Place.NONE,
                "If a change cuts the connection, %s cannot take it back by itself. %s"
                    .formatted(turn.target(), exited.err().lines().findFirst().orElse(""))))
        .filter(_ -> !exited.succeeded());
  }

  private static boolean mayMove(List<Playbook> playbooks) {
    return playbooks.stream()
        .flatMap(each -> each.plays().stream())
        .flatMap(Play::writtenTasks)
        .anyMatch(task ->
            switch (task.module()) {
              case "pause", "add_host" -> true;
              case "wait_for" -> task.inherited().options().delegateTo().isPresent();
              case "set_fact" -> task.args().toString().matches("(?s).*ansible_(ssh_)?host.*");
              default -> false;
            });
  }

  /** Notes that the run may replace its connection. The host takes a new one as a confirmation. */
  synchronized void reconnects() {
    isCurrent = false;
  }

  synchronized boolean hasRestored() {
    return hasRestored;
  }

  synchronized boolean isArmed() {
    return armed.isPresent();
  }

  /** Notes whether only the open connection still works, so that the timer must run out. */
  synchronized void setLost(boolean lost) {
    isLost = lost;
  }

  /** Disarms the timer after a login that has worked, unless the last one has failed. */
  synchronized void confirm() {
    try {
      armed
          .filter(_ -> !isLost)
          .ifPresent(each ->
              ends(
                  each.session()
                      .executeWithoutLock(Cause.LOGIN_GUARD, each.root(), List.of(end()))));
    } catch (UnreachableException _) {
      // The timer stays.
    }
  }

  private boolean confirmBy(HostSessions sessions, PossibleLogin login) {
    return armed.isPresent()
        && ends(sessions.runBeside(login.target(), login.as(), end(), TransportObserver.NONE));
  }

  /**
   * Disarms the timer, and lets the run continue there, if the host has moved to an address that
   * the playbook names. Another machine lacks the host key and the watch.
   */
  synchronized boolean follow(TaskContext context, String address) {
    if (armed.filter(own -> !own.address().equals(address)).isEmpty()) {
      return false;
    }
    PossibleLogin former = armed.orElseThrow().login();
    PossibleLogin next = former.at(address);
    Exec end =
        context
            .sessions()
            .runBeside(
                next.target(),
                next.as(),
                new Step.Run(END.command(name, "moved")),
                TransportObserver.NONE);
    if (!end.exitedWithZero() || !ends(end)) {
      return false;
    }
    context.sessions().redirect(former.target(), next.target());
    context
        .events()
        .warn(
            Diagnostic.warning(
                "Login has changed",
                Place.NONE,
                "This run has moved %s. For the next run, set in the inventory:\n    ansible_host: %s"
                    .formatted(former.target().host(), address)));
    return true;
  }

  /** Does the same for the first of some addresses, unless the former one still answers. */
  synchronized void followIfGone(TaskContext context, Collection<String> addresses) {
    if (!addresses.isEmpty()
        && armed
            .map(Armed::login)
            .flatMap(
                own -> context.sessions().tryLogin(own.target(), own.as(), TransportObserver.NONE))
            .filter(LoginRejection::isOfNetwork)
            .isPresent()) {
      boolean _ =
          addresses.stream().limit(MAX_ADDRESSES).anyMatch(address -> follow(context, address));
    }
  }

  private Step end() {
    return new Step.Run(END.command(name));
  }

  private boolean ends(Exec end) {
    if (end instanceof Exec.Exited exited) {
      note(exited.out());
      armed = Optional.empty();
      isCurrent = false;
    }
    return armed.isEmpty();
  }

  private void note(String restored) {
    armed
        .filter(_ -> !restored.isBlank())
        .ifPresent(each ->
            restoration =
                Optional.of(
                    Diagnostic.error(
                        "Change cut the way in",
                        each.task().task().location().place().withoutText(),
                        """
                        %s has not heard from plumb for %d seconds, and no new login came. So it has restored:
                        %s
                        The other changes stay. If the playbook means a new address, name it after the change:
                            set_fact: {ansible_host: ADDRESS}
                        If it is meant to end plumb's access, add to the task or the play:
                            allow_lockout: true\
                        """
                            .formatted(
                                each.login().target().host(),
                                each.patience().toSeconds(),
                                Redaction.withoutControls(
                                    restored.strip().indent(4).stripTrailing())))));
  }

  /**
   * Waits until the host accepts a login again, or should have restored its way in long ago.
   *
   * @param others the logins that may have replaced the watched one
   */
  synchronized void await(TaskContext context, List<Target> others) {
    if (armed.isEmpty()) {
      return;
    }
    Armed own = armed.get();
    HostSessions sessions = context.sessions();
    if (own.session().hasTypedLogin()) {
      // Each login would ask the user again.
      confirm();
      return;
    }
    if (others.stream()
            .distinct()
            .filter(next -> !next.equals(own.login().target()))
            .anyMatch(next -> confirmBy(sessions, new PossibleLogin(next, ROOT)))
        || confirmBy(sessions, own.login())) {
      return;
    }
    own.session().reset();
    long deadline = System.nanoTime() + own.patience().plus(MARGIN).toNanos();
    while (armed.isPresent() && !sessions.isInterrupted() && System.nanoTime() < deadline) {
      context
          .events()
          .publishBusy(own.login().target().host(), "waiting until it restores its way in");
      // sshd and fail2ban count rejected logins.
      sessions.pause(isLost ? own.patience() : Duration.ofSeconds(7));
      isLost = false;
      boolean _ = confirmBy(sessions, own.login());
    }
    armed = Optional.empty();
  }

  /** Returns the failure that says what the host has restored, once. */
  synchronized Optional<Diagnostic> takeRestoration() {
    Optional<Diagnostic> found = restoration;
    hasRestored |= found.isPresent();
    restoration = Optional.empty();
    return found;
  }
}
