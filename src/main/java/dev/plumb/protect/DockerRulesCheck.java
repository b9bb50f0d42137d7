package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.task.HostRun;
import dev.plumb.protect.outage.HostCheck;
import dev.plumb.protect.outage.JudgedBatch;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.protect.outage.ServiceWatch;
import dev.plumb.protect.undo.DueComparisons;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A firewall's reload can delete the rules of docker. Its containers then still answer on the host,
 * but not from outside. An undo would only reload again, so the change stays.
 */
record DockerRulesCheck(EngineRun run, DueComparisons due) implements HostCheck {

  private static final String RULES = "the packet filter of docker";

  @Override
  public void inspect(JudgedBatch batch) {
    afterUndo(batch.finished(), batch);
  }

  @Override
  public void afterUndo(List<HostRun> hosts, JudgedBatch batch) {
    List<HostRun> withDocker =
        hosts.stream()
            .filter(host -> !host.isUnreachable())
            .filter(host ->
                run.feature(ServiceWatch.class).changedBy(List.of(host.name())).stream()
                    .anyMatch(machine -> machine.hadUnit("docker.service")))
            .toList();
    Map<HostRun, Boolean> isBack = new ConcurrentHashMap<>();
    run.shared()
        .tasks()
        .executor()
        .runUntilBlocked(
            withDocker,
            host -> due.restoreDockerRules(host.name()).ifPresent(back -> isBack.put(host, back)));
    withDocker.stream()
        .filter(isBack::containsKey)
        .forEach(host -> report(host, isBack.getOrDefault(host, false), batch));
  }

  private void report(HostRun host, boolean isBack, JudgedBatch batch) {
    OutageCheck outages = run.feature(OutageCheck.class);
    outages.report(
        host.name(),
        RULES,
        Diagnostic.error(
            "Rules of docker deleted",
            "The run has deleted docker's rules from the packet filter of %s, which closes the ports of its containers. %s\nLet the firewall flush only its own tables, in place of \"flush ruleset\" or \"iptables -F\"."
                .formatted(
                    host.name(),
                    isBack
                        ? "So plumb has restarted dockerd and its containers."
                        : "Only a restart of dockerd brings them back, which deletes containers that were started with --rm.")),
        "firewall",
        isBack ? List.of() : List.of(host),
        batch.play());
    if (isBack) {
      outages.recovered(host.name(), RULES);
    }
  }
}
