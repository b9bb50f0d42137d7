package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Coverage;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Samples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Names the former files of tasks on hosts that have failed, since a program may have loaded both.
 */
final class RenameAdvice {

  private RenameAdvice() {}

  /**
   * Warns once for each task that has such a file, after the last task of a run.
   *
   * @param preflight the check before a safe apply, which alone has seen the hosts that it rejects
   */
  static void publish(EngineRun run, Optional<EngineRun> preflight, ProjectScope project) {
    TaskContext context = run.shared().tasks();
    if (!context.applied().findsLeftovers() || context.interruption().isRequested()) {
      return;
    }
    List<Diagnostic> all =
        new ArrayList<>(
            of(
                run,
                host ->
                    !host.isExcluded()
                        && (host.summary().failed() > 0
                            || !run.feature(OutageCheck.class).remaining(host.name()).isEmpty()),
                project));
    preflight.ifPresent(check ->
        all.addAll(
            of(
                check,
                host -> run.host(host.name()).filter(HostRun::isExcluded).isPresent(),
                project)));
    if (!all.isEmpty()) {
      // Reports print the failure now, and so before its advice.
      context.events().publish(new Event.TaskStarted(PruneRun.TASK, PruneRun.TASK, Place.NONE));
      all.forEach(context.events()::warn);
    }
  }

  private static List<Diagnostic> of(
      EngineRun run, Predicate<HostRun> hasTrouble, ProjectScope project) {
    Map<Task, Set<String>> byTask = new LinkedHashMap<>();
    for (HostRun host : run.shared().hosts().all()) {
      if (!host.isUnreachable() && hasTrouble.test(host)) {
        Map<String, Task> ended = new HashMap<>();
        List<Candidate> leftovers = leftovers(run, host);
        if (!leftovers.isEmpty()) {
          Coverage.of(host)
              .unreached()
              .ended()
              .forEach(
                  each -> TaskUse.keys(each.task()).forEach(key -> ended.put(key, each.task())));
        }
        for (Candidate leftover : leftovers) {
          TaskUse use = leftover.entry().uses().getLast();
          use.keys().stream()
              .filter(ended::containsKey)
              .findFirst()
              .map(ended::get)
              .filter(task -> !mayHaveLostItem(use, host) || host.differences().differs(task))
              .ifPresent(task ->
                  byTask
                      .computeIfAbsent(task, _ -> new TreeSet<>())
                      .add(leftover.entry().shownName()));
        }
      }
    }
    return byTask.entrySet().stream()
        .map(each ->
            Diagnostic.warning(
                "Leftover may collide",
                each.getKey().location().place().withoutText(),
                "This task no longer declares %s, but no prune has removed that. If it is the cause of the error, let an apply remove it:\n    plumb apply %s --prune"
                    .formatted(
                        Samples.of(List.copyOf(each.getValue())), project.arguments().get())))
        .toList();
  }

  /**
   * Returns whether a loop may merely be shorter now, and so replace nothing. A pending handler
   * shows that an apply has failed, perhaps after it had written the successor.
   */
  private static boolean mayHaveLostItem(TaskUse use, HostRun host) {
    return !use.marks().isEmpty() && !host.handlers().hasPendingHandler();
  }

  private static List<Candidate> leftovers(EngineRun run, HostRun host) {
    try {
      return LeftoverSearch.of(run).survey(host, List.of()).find(false).stream()
          .filter(each -> each.reasons().isEmpty() && Replacement.canCollide(each))
          .toList();
    } catch (UnreachableException _) {
      return List.of();
    }
  }
}
