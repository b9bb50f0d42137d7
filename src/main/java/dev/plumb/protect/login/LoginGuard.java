package dev.plumb.protect.login;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.RestorableFirewall;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.login.LoginAttempts.PossibleLogin;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Copies the {@link LoginFiles} of a host before a run changes them. At the end of the run, it
 * restores them over the open connection unless a new login works. Other hosts may delegate tasks
 * to it.
 */
public final class LoginGuard {

  /**
   * The files before the first task that may have changed them.
   *
   * @param session the one over which they are restored
   * @param usual the host's session at that time; another one if the task has its own connection
   */
  private record Backup(
      HostSession session,
      HostSession usual,
      TaskInstance task,
      RunAs root,
      String user,
      LoginCopy files) {

    /** Returns whether the task has had its own port, user or credentials. */
    boolean hasOwnLogin() {
      return !usual.target().map(Target::login).equals(session.target().map(Target::login));
    }

    PossibleLogin login() {
      return new PossibleLogin(session.target().orElseThrow(), root);
    }

    /** Returns the files as they are now, unless they cannot be read. */
    Optional<LoginCopy> now() {
      return session.query(
                  Cause.LOGIN_GUARD, root, LoginFiles.copy(user, login().target().become()))
              instanceof Reading.Observed<LoginCopy>(LoginCopy copy)
          ? Optional.of(copy)
          : Optional.empty();
    }
  }

  /** With root's, more rejected logins would reach the threshold of sshd's penalties. */
  private static final int MAX_OTHER_USERS = 2;

  private final NewLogin newLogin = new NewLogin();
  final WayInWatch wayIn = new WayInWatch();
  private boolean isConfirmed;
  private boolean hasRestoredFiles;
  private Optional<Backup> backup = Optional.empty();
  private Optional<FirewallTrials> firewall = Optional.empty();
  private Optional<Play> play = Optional.empty();
  private final Set<String> keyOwners = new LinkedHashSet<>();
  private Optional<HostSession> currentSession = Optional.empty();

  /** Whether a step has named the files; otherwise only the firewall is at stake. */
  private boolean changesFiles;

  /** What {@link #beforeReconnect} has found: the refusal, or the login for the next run. */
  private Optional<Diagnostic> earlyRefusal = Optional.empty();

  private Optional<Diagnostic> earlyWarning = Optional.empty();

  private boolean isFirewallLost;
  private boolean blamesFirewall;
  private boolean disabled;
  private boolean hasOtherLogin;

  /** Those of the machines that the host's tasks change, and that are no hosts of the run. */
  final List<LoginGuard> delegates = new ArrayList<>();

  public static LoginGuard of(HostRun host) {
    return host.part(LoginGuard.class, LoginGuard::new);
  }

  LoginGuard addDelegate() {
    delegates.add(new LoginGuard());
    return delegates.getLast();
  }

  /** Must be called before steps run. Returns a warning if they are not protected. */
  public synchronized Optional<Diagnostic> before(
      HostSession session, ModuleCall<?, ?> call, List<Step> steps) {
    if (!steps.stream().allMatch(Step::leavesHostUnchanged)) {
      newLogin.before(call, steps, Optional.of(session).filter(this::isOfTask));
    }
    if (call.instance().task().has(ModuleTrait.STOPS_HOST)
        && steps.stream().noneMatch(Step.Reconnect.class::isInstance)) {
      newLogin.settle(Optional.empty());
    }
    if (disabled
        || session.isLocal()
        || call.instance().task().neverChanges()
        || steps.stream()
            .noneMatch(step -> LoginFiles.mayChange(step, call.runAs(), session.target()))) {
      return Optional.empty();
    }
    changesFiles = true;
    disabled = call.instance().task().inherited().options().allowLockout();
    boolean isSaved = isOfTask(session) ? backup.isPresent() && !hasOtherLogin : hasBackup(session);
    return disabled || isSaved ? Optional.empty() : save(session, call);
  }

  /** Returns whether a session is the connection of a task, beside the host's usual one. */
  private boolean isOfTask(HostSession session) {
    return !session.isLocal() && currentSession.filter(usual -> !usual.equals(session)).isPresent();
  }

  /** Returns whether the host has got its former way in back without an undo. */
  public boolean hasRestored() {
    return hasRestoredFiles || wayIn.hasRestored();
  }

  public NewLogin newLogin() {
    return newLogin;
  }

  /** Lets an undo, which may end a login that has been confirmed, begin with a new copy. */
  public void beginAgain() {
    if (isConfirmed) {
      isConfirmed = false;
      backup = Optional.empty();
      firewall = Optional.empty();
      earlyRefusal = Optional.empty();
      earlyWarning = Optional.empty();
      changesFiles = false;
      isFirewallLost = false;
      blamesFirewall = false;
    }
  }

  private boolean hasBackup(HostSession session) {
    return backup.filter(saved -> saved.session().equals(session)).isPresent();
  }

  private Optional<Diagnostic> save(HostSession session, ModuleCall<?, ?> call) {
    return switch (session.query(Cause.LOGIN_GUARD, RunAs.LOGIN, LoginFiles.user())) {
      case Reading.Unreadable<String>(String why) -> unprotected(call, why);
      case Reading.Observed<String>(String user) ->
          user.isEmpty() ? Optional.empty() : copy(session, call, user);
    };
  }

  private Optional<Diagnostic> copy(HostSession session, ModuleCall<?, ?> call, String user) {
    BecomeOptions become = session.target().orElseThrow().become();
    return switch (session.query(Cause.LOGIN_GUARD, call.runAs(), LoginFiles.copy(user, become))) {
      case Reading.Unreadable<LoginCopy>(String why) -> unprotected(call, why);
      case Reading.Observed<LoginCopy>(LoginCopy files) -> {
        if (files.bytes().size() > 0) {
          earlyWarning = Optional.empty();
          // A task with its own connection may have changed the files since they were saved.
          Optional<Backup> earlier =
              backup.filter(saved -> saved.usual().equals(session) && saved.user().equals(user));
          backup =
              Optional.of(
                  new Backup(
                      session,
                      currentSession.orElse(session),
                      earlier.map(Backup::task).orElse(call.instance()),
                      call.runAs(),
                      user,
                      earlier.map(Backup::files).orElse(files)));
          hasOtherLogin = false;
          endTrials(session);
        }
        yield Optional.empty();
      }
    };
  }

  private Optional<Diagnostic> unprotected(ModuleCall<?, ?> call, String why) {
    disabled = true;
    return Optional.of(
        Diagnostic.warning(
            "No protection against lockout",
            call.instance().task().location().place(),
            "The task may change how plumb logs in, and the present settings cannot be saved. "
                + why));
  }

  /** Notes the user whose keys a call declares, who may be meant to replace the login user. */
  public synchronized void noteKeys(ModuleCall<?, ?> call) {
    Footprint footprint = call.footprint();
    if (footprint.resources().stream()
            .anyMatch(use ->
                use.resource().kind().equals("authorized key")
                    && use.access() == ResourceUse.Access.KEEPS)
        || footprint.paths().stream()
            .anyMatch(use -> use.path().value().endsWith("/authorized_keys"))) {
      footprint.resources().stream()
          .map(ResourceUse::resource)
          .filter(
              resource -> resource.kind().equals(Resource.USER) && !resource.name().equals("root"))
          .forEach(user -> keyOwners.add(user.name()));
    }
  }

  /**
   * Takes over the protection of a firewall's change that the present login cannot confirm: see
   * {@link FirewallTrials}.
   */
  public synchronized List<Step> adopt(
      HostSessions sessions, HostSession session, ModuleCall<?, ?> call, List<Step> steps) {
    if (!disabled
        && hasBackup(session)
        && Trials.keepKey(steps, backup.orElseThrow().files(), session.loginKey())) {
      return Trials.onSameConnection(steps);
    }
    if ((disabled && firewall.isEmpty())
        || session.isLocal()
        || !(call.spec() instanceof RestorableFirewall settings)
        || steps.stream().noneMatch(Step.Reconnect.class::isInstance)) {
      return steps;
    }
    boolean hasBackup = hasBackup(session);
    if (!hasBackup || firewall.isEmpty()) {
      boolean defers =
          (hasBackup && endsLogin(sessions, backup.orElseThrow()))
              || (!handlesFailure(call.instance().task()) && FirewallTrials.blocks(session, call));
      if (defers && !hasBackup) {
        // Without a backup, the change keeps its own protection.
        var _ = save(session, call);
      }
      if (!defers || !hasBackup(session)) {
        return steps;
      }
      firewall = FirewallTrials.begin(session, call, settings);
    }
    return firewall.map(trials -> trials.onSameConnection(steps)).orElse(steps);
  }

  /** Such a task must fail in its turn, not at the end of the run. */
  private static boolean handlesFailure(Task task) {
    return task.isGuarded() || task.failedWhen().isPresent();
  }

  /** Must be called after steps have run. Confirms the firewall as soon as it admits the login. */
  public synchronized void after(
      HostSessions sessions, HostSession session, ModuleCall<?, ?> call) {
    if (firewall.isEmpty() || !hasBackup(session) || !(call.spec() instanceof RestorableFirewall)) {
      return;
    }
    Backup saved = backup.orElseThrow();
    // The first change is always tried: rules of other programs, such as a VPN, may admit the
    // login.
    if ((firewall.get().beganWith(call) || !FirewallTrials.blocks(session, call))
        && !endsLogin(sessions, saved)
        && sessions
            .tryLogin(saved.login().target(), saved.root(), TransportObserver.NONE)
            .isEmpty()) {
      endTrials(session);
      backup = backup.filter(_ -> changesFiles || isFirewallLost);
    }
  }

  private void endTrials(HostSession session) {
    isFirewallLost |= firewall.filter(trials -> !trials.end(session)).isPresent();
    firewall = Optional.empty();
  }

  private boolean endsLogin(HostSessions sessions, Backup saved) {
    SshdSettings sshd = sshd(saved, Set.of());
    return sshd.newPort().isPresent()
        || (sshd.forbidsRoot() && saved.user().equals("root"))
        || !declared(sessions, saved).equals(saved.login());
  }

  private static SshdSettings sshd(Backup saved, Set<String> users) {
    return saved.session().queryNow(Cause.LOGIN_GUARD, saved.root(), SshdSettings.probe(users))
            instanceof Reading.Observed<SshdSettings>(SshdSettings found)
        ? found
        : SshdSettings.UNKNOWN;
  }

  private PossibleLogin declared(HostSessions sessions, Backup saved) {
    Target old = saved.login().target();
    Target named = play.flatMap(last -> sessions.declaredLogin(old.host(), last)).orElse(old);
    if (saved.session().equals(saved.usual())) {
      return new PossibleLogin(named, saved.root());
    }
    // Only a task may have the password that root requires.
    return named.login().user().equals(old.login().user())
        ? new PossibleLogin(
            new Target(named.host(), named.kind(), named.address(), named.login(), old.become()),
            saved.root())
        : new PossibleLogin(named, newLogin.usualUser());
  }

  /**
   * Returns whether the open login may have ended, and the variables name another one that works.
   */
  public boolean hasSuccessor(HostSessions sessions) {
    return backup
        .filter(saved -> !hasOtherLogin && !saved.hasOwnLogin())
        .map(saved -> declared(sessions, saved))
        .filter(next -> !next.equals(backup.orElseThrow().login()))
        .flatMap(next ->
            new LoginAttempts(sessions)
                .first(List.of(next), backup.orElseThrow().session(), backup.orElseThrow().root()))
        .isPresent();
  }

  /**
   * Must be called before the run gives up its connection, unless it {@link #hasSuccessor}: the
   * next one could not restore a lost way to root.
   */
  public void beforeReconnect(HostSessions sessions) {
    if (disabled || hasOtherLogin || firewall.isPresent() || earlyWarning.isPresent()) {
      return;
    }
    backup
        .filter(saved -> !saved.user().equals("root") && !saved.hasOwnLogin())
        .ifPresent(saved -> {
          LoginAttempts attempts = new LoginAttempts(sessions);
          if (saved.now().filter(saved.files()::isSameAs).isEmpty()
              && attempts.lacksRoot(saved.login())) {
            logIn(sessions, attempts, warning -> earlyWarning = Optional.of(warning))
                .ifPresent(refusal -> earlyRefusal = Optional.of(refusal));
          }
        });
  }

  /** Records the session of the following tasks. */
  public void continueWith(HostSession session, Play current) {
    if (!session.isLocal()) {
      play = Optional.of(current);
      currentSession = Optional.of(session);
      hasOtherLogin = backup.filter(saved -> !saved.usual().equals(session)).isPresent();
    }
  }

  /**
   * Returns whether the login must be confirmed: not if the playbook has continued with another one
   * that works, or has lost the connection over which the files could be restored.
   */
  public boolean needsConfirmation(boolean unreachable) {
    if (isConfirmed) {
      return false;
    }
    if (earlyRefusal.isPresent()) {
      return true;
    }
    if (firewall.isPresent() || isFirewallLost) {
      return hasOtherLogin || !unreachable;
    }
    // The connection of a task is still open when the host's first usual login fails.
    boolean isOfTask = backup.filter(saved -> !saved.session().equals(saved.usual())).isPresent();
    return !disabled
        && backup.isPresent()
        && (unreachable ? hasOtherLogin || isOfTask : !hasOtherLogin);
  }

  public HostName host() {
    return backup.orElseThrow().login().target().host();
  }

  /** Returns the first task that may have changed the files. */
  public TaskInstance task() {
    return firewall
        .filter(_ -> blamesFirewall)
        .map(FirewallTrials::task)
        .orElse(backup.orElseThrow().task());
  }

  /** Returns whether {@link #confirm} has found a failure of the firewall's task, not a refusal. */
  public boolean blamesFirewall() {
    return blamesFirewall;
  }

  /**
   * Logs in again if the files have changed since {@link #task}.
   *
   * @param warn gets the login that the next run needs, if the playbook does not name it
   * @return why the changes were refused
   * @throws UnreachableException if the host accepts no login even with the old files
   */
  public Optional<Diagnostic> confirm(HostSessions sessions, Consumer<Diagnostic> warn) {
    isConfirmed = true;
    earlyWarning.ifPresent(warn);
    Optional<Diagnostic> problem =
        (disabled || earlyWarning.isPresent()) && firewall.isEmpty()
            ? Optional.empty()
            : logIn(sessions, new LoginAttempts(sessions), warn);
    if (problem.isPresent() || earlyRefusal.isPresent()) {
      return problem.or(() -> earlyRefusal);
    }
    blamesFirewall = isFirewallLost;
    return isFirewallLost
        ? Optional.of(
            notConfirmed(
                "The connection ended while the firewall blocked SSH, so the host restored the firewall's settings.",
                ""))
        : Optional.empty();
  }

  private Optional<Diagnostic> logIn(
      HostSessions sessions, LoginAttempts attempts, Consumer<Diagnostic> warn) {
    Backup saved = backup.orElseThrow();
    PossibleLogin declared = declared(sessions, saved);
    // A reboot may have ended the old connection.
    if (hasOtherLogin
        && firewall.isPresent()
        && attempts
            .first(List.of(declared), currentSession.orElseThrow(), saved.root())
            .isPresent()) {
      endTrials(currentSession.orElseThrow());
      return Optional.empty();
    }
    // Tasks often use another login only to replace it by the usual one.
    if (saved.hasOwnLogin() && firewall.isEmpty() && attempts.once(List.of(declared)).isPresent()) {
      newLogin.settle(Optional.of(declared));
      return Optional.empty();
    }
    if (firewall.isEmpty() && saved.now().filter(saved.files()::isSameAs).isPresent()) {
      return Optional.empty();
    }
    SshdSettings sshd = sshd(saved, keyOwners);
    Optional<PossibleLogin> working =
        attempts.first(candidates(saved, declared, sshd), saved.session(), saved.root());
    Optional<String> ownCause = attempts.causeOnControlMachine(saved.session());
    // Rules on trial are confirmed only by a login, or the host takes them back.
    if (working.isEmpty() && ownCause.isPresent() && firewall.isEmpty()) {
      newLogin.settle(working);
      warn.accept(NewLogin.unverified(declared.target().host(), ownCause.get()));
      return Optional.empty();
    }
    if (working.isPresent() || lacksOnlyNewPassword(saved, attempts)) {
      newLogin.settle(working);
    }
    if (working.filter(declared::equals).isEmpty() && lacksOnlyNewPassword(saved, attempts)) {
      endTrials(saved.session());
      warn.accept(
          Diagnostic.warning(
              "Password has changed",
              saved.task().task().location().place(),
              "This run has changed a password that plumb needs on %s, and plumb cannot test the new one. Give the next run the new password."
                  .formatted(declared.target().host())));
      return Optional.empty();
    }
    // sshd can reject only a login that the firewall admits.
    if (working.isEmpty() && !(disabled && attempts.hasRejection())) {
      blamesFirewall =
          firewall.isPresent()
              && (disabled
                  || !changesFiles
                  || (!attempts.hasRejection() && !endsLogin(sessions, saved)));
      restore(sessions, saved);
      hasRestoredFiles = true;
      return Optional.of(
          blamesFirewall
              ? notConfirmed(
                  "At the end of the run, plumb could not log in:\n"
                      + attempts.failures()
                      + "\nSo it restored the firewall's settings.",
                  " (port " + sshd(saved, Set.of()).port() + ")")
              : refusal(saved, attempts));
    }
    endTrials(saved.session());
    // The login of one task does not serve the others.
    boolean hadTwoLogins = saved.hasOwnLogin() && saved.usual().loginKey().isPresent();
    List<PossibleLogin> known = hadTwoLogins ? List.of(declared) : List.of(declared, saved.login());
    if (working.isPresent() && !known.contains(working.get())) {
      warn.accept(
          Diagnostic.warning(
              "Login has changed",
              saved.task().task().location().place(),
              "This run has ended its login on %s. Another one works. For the next run, set in the inventory:%s"
                  .formatted(declared.target().host(), working.get().variables())));
    }
    working.flatMap(login -> unusedPort(saved, sshd, login)).ifPresent(warn);
    return Optional.empty();
  }

  /** Settings without a port yield 22, and leave the choice to the socket. */
  private static Optional<Diagnostic> unusedPort(
      Backup saved, SshdSettings sshd, PossibleLogin working) {
    return sshd.newPort()
        .filter(port ->
            sshd.hasSocket()
                && port != 22
                && !working.target().login().port().equals(sshd.newPort()))
        .map(port ->
            Diagnostic.warning(
                "Port of sshd not changed",
                saved.task().task().location().place(),
                """
                On %s, the settings of sshd have port %d, but ssh.socket listens in its place, and still on port %s. \
                On Ubuntu, the port would change with the next boot, untested. To change it now, add the handler:
                    systemd: {name: ssh.socket, state: restarted, daemon_reload: true}
                On Debian, also set ListenStream in a drop-in of that unit.\
                """
                    .formatted(working.target().host(), port, sshd.port())));
  }

  /** Whoever replaces a password knows the new one, so that the host can still be managed. */
  private static boolean lacksOnlyNewPassword(Backup saved, LoginAttempts attempts) {
    PossibleLogin login = saved.login();
    BecomeOptions become = login.target().become();
    boolean isOfBecome = become.mayAsk() && attempts.hasFailedToBecome(login);
    boolean isOfLogin =
        login.target().login().password().isPresent() && attempts.hasWrongCredentials(login);
    if (!isOfBecome && !isOfLogin) {
      return false;
    }
    LoginCopy before = saved.files();
    return saved
        .now()
        .filter(now -> isOfBecome || now.hasFilesOf(before))
        .filter(now ->
            now.hasNewPassword(saved.user(), before)
                ? become.method() != BecomeOptions.Method.SU || !now.locks("root", before)
                : isOfBecome
                    && now.hasNewPassword("root", before)
                    && !now.locks(saved.user(), before))
        .filter(now ->
            become.method() == BecomeOptions.Method.SUDO
                ? !sshd(saved, Set.of(saved.user())).administrators().isEmpty()
                : now.keepsAccountOf(before))
        .isPresent();
  }

  /** Returns the logins that show that the host can still be managed, the likeliest first. */
  private List<PossibleLogin> candidates(Backup saved, PossibleLogin declared, SshdSettings sshd) {
    boolean isRoot = saved.user().equals("root");
    PossibleLogin moved = declared.onPort(sshd.newPort());
    List<PossibleLogin> logins = new ArrayList<>(List.of(moved));
    if (sshd.newPort().isEmpty() || saved.hasOwnLogin()) {
      logins.add(saved.login().onPort(sshd.newPort()));
    }
    sshd.administrators().stream()
        .filter(user -> !moved.target().login().user().equals(Optional.of(user)))
        .filter(user -> !user.equals(saved.user()))
        .limit(MAX_OTHER_USERS)
        .forEach(
            user -> logins.add(moved.ofUser(user, !isRoot && !sshd.withPassword().contains(user))));
    // sshd may not have been restarted.
    logins.addAll(List.of(declared, saved.login()));
    return logins;
  }

  private void restore(HostSessions sessions, Backup saved) {
    boolean isRestored = true;
    if (firewall.isPresent()) {
      isRestored = run(saved, firewall.get().rollback());
      var _ = firewall.get().end(saved.session());
    }
    if (blamesFirewall && isRestored && (disabled || logsIn(sessions, saved))) {
      return;
    }
    blamesFirewall = false;
    // A failure of one must not prevent the other.
    isRestored &= run(saved, LoginFiles.restore(saved.user(), saved.files()));
    if (!isRestored || !logsIn(sessions, saved)) {
      throw new UnreachableException(
          Diagnostic.error(
              "Login not confirmed",
              "This task or a later one changed how plumb logs in. Neither a new login nor the return to the old settings could be confirmed. Check the host. If the playbook changes the password or the host key, add:\n    allow_lockout: true"));
    }
  }

  private static boolean run(Backup saved, Step step) {
    return saved
        .session()
        .executeWithoutLock(Cause.LOGIN_GUARD, saved.root(), List.of(step))
        .exitedWithZero();
  }

  private boolean logsIn(HostSessions sessions, Backup saved) {
    Optional<PossibleLogin> working =
        new LoginAttempts(sessions)
            .first(
                Stream.concat(newLogin.working().stream(), Stream.of(saved.login())).toList(),
                saved.session(),
                saved.root());
    working.ifPresent(_ -> newLogin.settle(working));
    return working.isPresent();
  }

  private static Diagnostic notConfirmed(String what, String port) {

    return Diagnostic.error(
        "Not confirmed over a new connection",
        what + " Allow plumb's login" + port + " in an earlier task.");
  }

  private Diagnostic refusal(Backup saved, LoginAttempts attempts) {
    return Diagnostic.error(
        "Change locks plumb out",
        """
        After this task and the later ones, plumb could not log in and become root:
        %s
        So it restored the settings of %ssshd, %s and PAM, and the %s.
        %sA new port must be open in each firewall. A new user needs your key and sudo; name the user with:
            set_fact: {ansible_user: NAME}
        If the playbook is meant to end plumb's access, add to the task or the play:
            allow_lockout: true\
        """
            .formatted(
                attempts.failures(),
                firewall.isPresent() ? "the firewall, " : "",
                saved.login().target().become().method(),
                saved.user().equals("root")
                    ? "keys and shell of root"
                    : "keys, shell and groups of %s with the passwords that this login needs"
                        .formatted(saved.user()),
                attempts.hasFailedToBecome(saved.login())
                    ? "To add a user to a group and keep the other groups, set \"append: true\".\n"
                    : ""));
  }
}
