package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.health.HealthCheck;
import dev.plumb.protect.outage.ServiceWatch;
import dev.plumb.protect.undo.DueComparisons;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The guarded runs that have changed a host, and were lost before they had judged it. */
final class InterruptedRuns {

  private final EngineRun run;
  private final TaskContext context;
  private final DueComparisons due;
  private final HealthCheck health;
  private final Map<HostName, Set<SavedRun>> adopted = new HashMap<>();
  private final Set<String> named = new HashSet<>();

  InterruptedRuns(EngineRun run, DueComparisons due, HealthCheck health) {
    this.run = run;
    this.context = run.shared().tasks();
    this.due = due;
    this.health = health;
  }

  private List<DueComparisons.Due> find(List<HostRun> hosts) {
    return context.interruption().isRequested()
        ? List.of()
        : due.find(
            Set.copyOf(
                EngineRun.names(
                    hosts.stream()
                        .filter(host ->
                            !host.isUnreachable()
                                && !host.isExcluded()
                                && !run.hasStopped(host.name()))
                        .toList())),
            context.events()::warn);
  }

  /**
   * Lets this run judge their changes with its own, if it has their playbook and so their handlers.
   */
  void adopt(List<HostRun> hosts) {
    for (DueComparisons.Due each : find(hosts)) {
      try {
        if (isOfThisPlaybook(each.run()) && context.mode().repair().isEmpty()) {
          due.adopt(each, context.events()::warn).ifPresent(this::resume);
        } else {
          name(each);
        }
      } catch (HostLockedException | UnreachableException _) {
        name(each);
      }
    }
  }

  private boolean isOfThisPlaybook(SavedRun earlier) {
    ProjectCheckout checkout = context.applied().checkout();
    String playbook = earlier.by().playbook();
    return (checkout.runs(playbook) || !checkout.hasPlaybooks(playbook))
        && !checkout.isOtherInventory(earlier.owner().inventory());
  }

  private void resume(DueComparisons.Due each) {
    run.feature(ServiceWatch.class)
        .continueAfter(
            each.host(),
            each.owner().session(),
            each.owner().as(),
            each.services(),
            "the interrupted run " + each.run().id());
    health.resume(each.host(), each.passed());
    adopted.computeIfAbsent(each.host(), _ -> new LinkedHashSet<>()).add(each.run());
  }

  /** Warns of those that this run cannot finish. */
  void name(List<HostRun> hosts) {
    find(hosts).forEach(this::name);
  }

  private void name(DueComparisons.Due each) {
    if (named.add(each.run().id())) {
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Run not finished",
                  Place.NONE,
                  "Run %s has changed %s, and has not found out yet whether its services still work. If it no longer runs, apply %s again, or take it back on all its hosts:\n    plumb undo %s --partial"
                      .formatted(
                          each.run().id(),
                          each.host(),
                          Redaction.withoutControls(each.run().by().playbook()),
                          each.run().id())));
    }
  }

  /** Returns those that this run has adopted on a host. */
  Set<SavedRun> of(HostRun host) {
    return adopted.getOrDefault(host.name(), Set.of());
  }
}
