package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.task.HostRun;
import dev.plumb.protect.login.LoginGuard;
import dev.plumb.protect.outage.HostCheck;
import dev.plumb.protect.outage.JudgedBatch;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.protect.undo.DueComparisons;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A failure may come between the task that switches a firewall off and the one that enables it. */
record FirewallCheck(EngineRun run, DueComparisons due) implements HostCheck {

  /** Reports an outage for each host that has not finished its tasks, and has lost its firewall. */
  @Override
  public void inspect(JudgedBatch batch) {
    List<HostRun> unfinished =
        batch.hosts().stream()
            .filter(host -> !run.feature(Judge.class).failures().isJudged(host))
            .filter(host -> host.isFailed() || run.hasStopped(host.name()))
            .filter(host -> !host.isUnreachable() && !host.session().isLocal())
            .toList();
    Set<HostRun> open = ConcurrentHashMap.newKeySet();
    run.shared()
        .tasks()
        .executor()
        .runUntilBlocked(
            unfinished,
            host -> {
              if (due.isFirewallOff(host.name()).orElse(false)) {
                open.add(host);
              }
            });
    for (HostRun host : unfinished.stream().filter(open::contains).toList()) {
      run.feature(OutageCheck.class)
          .report(
              host.name(),
              Outage.FIREWALL,
              Diagnostic.error(
                  "Firewall switched off",
                  "The firewall of %s closed ports before the run, and the unfinished run leaves all of them open."
                      .formatted(host.name())),
              "firewall",
              List.of(host),
              batch.play());
    }
  }

  /** Switches it on again, unless the undo has done so. */
  @Override
  public void afterUndo(List<HostRun> hosts, JudgedBatch batch) {
    for (HostRun host : hosts) {
      HostName name = host.name();
      if (run.feature(OutageCheck.class).isDown(name, Outage.FIREWALL)
          && (isOn(name) || (due.restoreFirewall(name) && isOn(name)))) {
        run.feature(OutageCheck.class).recovered(name, Outage.FIREWALL);
        LoginGuard.of(host).newLogin().repeat();
      }
    }
  }

  private boolean isOn(HostName host) {
    return !due.isFirewallOff(host).orElse(true);
  }
}
