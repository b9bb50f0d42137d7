package dev.plumb.reversal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.undo.DueComparisons;
import dev.plumb.project.playbook.Play;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A failure may come between the task that switches a firewall off and the one that enables it. */
record FirewallCheck(EngineRun run, DueComparisons due) {

  private static final String FIREWALL = "the firewall";

  /** Reports an outage for each host that has not finished its tasks, and has lost its firewall. */
  void compare(List<HostRun> hosts, Play play) {
    List<HostRun> unfinished =
        hosts.stream()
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
      run.outages()
          .report(
              host.name(),
              FIREWALL,
              Diagnostic.error(
                  "Firewall switched off",
                  "The firewall of %s closed ports before the run, and the unfinished run leaves all of them open."
                      .formatted(host.name())),
              "firewall",
              List.of(host),
              play);
    }
  }

  /** Switches it on again, unless the undo has done so. */
  void afterUndo(List<HostRun> hosts) {
    for (HostRun host : hosts) {
      HostName name = host.name();
      if (run.outages().isDown(name, FIREWALL)
          && (isOn(name) || (due.restoreFirewall(name) && isOn(name)))) {
        run.outages().recovered(name, FIREWALL);
        host.login().newLogin().repeat();
      }
    }
  }

  private boolean isOn(HostName host) {
    return !due.isFirewallOff(host).orElse(true);
  }
}
