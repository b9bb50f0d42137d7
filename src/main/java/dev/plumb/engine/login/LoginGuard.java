package dev.plumb.engine.login;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * Copies the {@link LoginFiles} of a host before a run changes them. At the end of the run, the
 * host restores them unless plumb can still log in. Used by one thread at a time.
 */
public final class LoginGuard {

  /** The files before the first task that may have changed them. */
  private record Backup(
      HostSession session, TaskInstance task, RunAs root, String user, Bytes files) {}

  private Optional<Backup> backup = Optional.empty();
  private boolean disabled;
  private boolean hasOtherLogin;

  /** Must be called before steps run. Returns a warning if they are not protected. */
  public Optional<Diagnostic> before(HostSession session, ModuleCall<?, ?> call, List<Step> steps) {
    if (disabled
        || session.isLocal()
        || call.instance().task().neverChanges()
        || steps.stream().noneMatch(LoginFiles::mayChange)) {
      return Optional.empty();
    }
    disabled = call.instance().task().inherited().options().allowLockout();
    if (disabled || backup.filter(saved -> saved.session().equals(session)).isPresent()) {
      return Optional.empty();
    }
    return switch (session.query(Cause.LOGIN_GUARD, RunAs.LOGIN, LoginFiles.user())) {
      case Reading.Unreadable<String>(String why) -> unprotected(call, why);
      case Reading.Observed<String>(String user) ->
          user.isEmpty() ? Optional.empty() : copy(session, call, user);
    };
  }

  private Optional<Diagnostic> copy(HostSession session, ModuleCall<?, ?> call, String user) {
    return switch (session.query(Cause.LOGIN_GUARD, call.runAs(), LoginFiles.copy(user))) {
      case Reading.Unreadable<Bytes>(String why) -> unprotected(call, why);
      case Reading.Observed<Bytes>(Bytes files) -> {
        if (files.size() > 0) {
          backup = Optional.of(new Backup(session, call.instance(), call.runAs(), user, files));
          hasOtherLogin = false;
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

  /** Records the session of the following tasks. */
  public void continueWith(HostSession session) {
    if (!session.isLocal()) {
      hasOtherLogin = backup.filter(saved -> !saved.session().equals(session)).isPresent();
    }
  }

  /**
   * Returns whether the login must be confirmed: not if the playbook has continued with another one
   * that works, or has lost the connection over which the files could be restored.
   */
  public boolean needsConfirmation(boolean unreachable) {
    return !disabled && backup.isPresent() && hasOtherLogin == unreachable;
  }

  /** Returns the first task that may have changed the files. */
  public TaskInstance task() {
    return backup.orElseThrow().task();
  }

  /**
   * Logs in again if the files have changed since {@link #task}.
   *
   * @return why the changes were refused, or could not be confirmed
   * @throws UnreachableException if the host accepts no login even after the timer
   */
  public Optional<Diagnostic> confirm() {
    Backup saved = backup.orElseThrow();
    HostSession session = saved.session();
    if (session
        .query(Cause.LOGIN_GUARD, saved.root(), LoginFiles.copy(saved.user()))
        .equals(Reading.of(saved.files()))) {
      return Optional.empty();
    }
    List<Exec> ended =
        session.executeBookkeeping(
            Cause.LOGIN_GUARD,
            saved.root(),
            LoginFiles.confirmOrRestore(saved.user(), saved.files()));
    if (ended.getLast().exitedWithZero()) {
      return Optional.empty();
    }
    if (ended.size() < 2 || !(ended.getLast() instanceof Exec.Exited)) {
      throw new UnreachableException(
          Diagnostic.error(
              "Login not confirmed",
              "This task or a later one changed how plumb logs in. Neither a new login nor the return to the old settings could be confirmed. Check the host. If the playbook changes the password or the host key, add:\n    allow_lockout: true"));
    }
    return Optional.of(
        Diagnostic.error(
            "Change locks plumb out",
            """
            After this task and the later ones, plumb could not log in as %s and become root for %d seconds. \
            So the host restored the settings of sshd, sudo and PAM, and the keys and shell of this user. \
            If the playbook is meant to end this login, add to the task or the play:
                allow_lockout: true\
            """
                .formatted(saved.user(), LoginFiles.TIMER.toSeconds())));
  }
}
