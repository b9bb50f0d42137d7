package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.login.LoginCheck;
import dev.plumb.protect.login.LoginGuard;
import dev.plumb.protect.login.LoginProtection;
import dev.plumb.protect.outage.HostCheck;
import dev.plumb.protect.outage.JudgedBatch;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.protect.undo.DueComparisons;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Logs in again to the hosts that a run has changed. */
record NewLoginCheck(EngineRun run, DueComparisons due) implements HostCheck {

  private OutageCheck outages() {
    return run.feature(OutageCheck.class);
  }

  /**
   * It precedes the comparison of services, because the protection of the login may start sshd
   * again. It protects a host only once, so it waits until the host has no further task.
   */
  @Override
  public void inspect(JudgedBatch batch) {
    if (!batch.precedesReturn()) {
      boolean undoesFirst = run.options().records().isGuarded();
      logIn(
          batch.finished().stream().filter(host -> !host.isFailed() || !undoesFirst).toList(),
          batch);
    }
  }

  /** Logs in to the failed hosts, after their undo. */
  void afterFailure(List<HostRun> failed, JudgedBatch batch, Runnable mend) {
    logIn(failed, batch);
    mend.run();
    if (run.shared().tasks().interruption().isRequested()) {
      // The undo is out of reach, but the next run needs a login to make it.
      failed.stream().filter(this::isLost).forEach(this::restoreFilter);
    }
  }

  private boolean isLost(HostRun host) {
    return outages().isDown(host.name(), Outage.LOGIN);
  }

  @Override
  public void afterUndo(List<HostRun> hosts, JudgedBatch batch) {
    hosts.stream().filter(this::isLost).forEach(host -> LoginGuard.of(host).newLogin().repeat());
    Set<HostRun> lost = logIn(hosts, batch);
    List<HostRun> reopened = lost.stream().filter(this::restoreFilter).toList();
    Set<HostRun> stillLost = logIn(reopened, batch);
    hosts.stream()
        .filter(host -> !(reopened.contains(host) ? stillLost : lost).contains(host))
        .forEach(host -> outages().recovered(host.name(), Outage.LOGIN));
  }

  /** No handler loads rules whose file the undo has removed. */
  private boolean restoreFilter(HostRun host) {
    if (!due.restoreFilter(host.name())) {
      return false;
    }
    run.shared()
        .tasks()
        .events()
        .warn(
            Diagnostic.warning(
                "Packet filter restored",
                Place.NONE,
                "To bring the login on %s back, plumb has loaded the rules from before the run. A file that no undo takes back may load the new ones again at the next boot."
                    .formatted(host.name())));
    LoginGuard.of(host).newLogin().repeat();
    return true;
  }

  /** Returns the hosts that accept no new login. */
  private Set<HostRun> logIn(List<HostRun> hosts, JudgedBatch batch) {
    TaskContext context = run.shared().tasks();
    LoginCheck logins = run.feature(LoginProtection.class).check();
    if (!run.options().records().safe()) {
      logins.confirm(batch.endsRun() ? hosts : List.of());
      return Set.of();
    }
    Map<HostRun, String> lost = logins.findLost(hosts, batch.play());
    for (HostRun host : hosts.stream().filter(lost::containsKey).toList()) {
      outages()
          .report(
              host.name(),
              Outage.LOGIN,
              Diagnostic.error(
                  "Login lost",
                  "After the changes, %s accepts no new login:\n%s\nIf the playbook is meant to end plumb's access, add to the task or the play:\n    allow_lockout: true"
                      .formatted(
                          host.name(), context.events().masked(lost.getOrDefault(host, "")))),
              "login",
              List.of(host),
              batch.play());
    }
    return lost.keySet();
  }
}
