package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.OwnTask;
import dev.plumb.engine.PlayContext;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.task.Outcome;
import dev.plumb.project.playbook.Play;
import dev.plumb.protect.outage.DeadServices;
import dev.plumb.protect.outage.ServiceWatch;
import dev.plumb.value.HostName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The silent check after a safe apply that has left tasks out because a service was down. */
final class PostponedTasks {
  private PostponedTasks() {}

  /**
   * Fails each host on which one of these tasks is not in sync. The host keeps its changes, which
   * may have repaired the service.
   */
  static void verify(EngineRun run, Play last) {
    PlayContext shared = run.shared();
    DeadServices dead = run.feature(ServiceWatch.class).dead();
    Map<HostName, Set<Place>> postponed = dead.postponed();
    if (postponed.isEmpty() || shared.tasks().interruption().isRequested()) {
      return;
    }
    Predicate<TaskResult> isOpen =
        result ->
            postponed.containsKey(result.host())
                && !result.ignored()
                && (result.problem().isPresent()
                    // The repair can make it due. An earlier command only makes it unknown.
                    || (dead.wasDone(result.host(), result.place())
                        && result.status() == Status.CHANGED)
                    || (postponed.getOrDefault(result.host(), Set.of()).contains(result.place())
                        && result.status() != Status.OK
                        && result.status() != Status.SKIPPED));
    Map<HostName, TaskResult> open = new LinkedHashMap<>();
    Stage.of(
            isOpen,
            sink ->
                run.beside(run.playbooks(), run.options().verifying(), RunHooks.NONE, sink)
                    .run(List.of()))
        .tasks()
        .forEach(result -> open.putIfAbsent(result.host(), result));
    open.forEach((name, result) ->
        shared
            .hosts()
            .find(name)
            .filter(host -> !host.isFailed())
            .ifPresent(host ->
                new OwnTask("postponed", last, result.place(), shared.tasks())
                    .end(List.of(host), Outcome.failed(problem(result)))));
  }

  private static Diagnostic problem(TaskResult result) {
    return Diagnostic.error(
        "Postponed task not done",
        "Tasks were postponed because a service was down. "
            + result
                .problem()
                .map(found ->
                    "\"%s\" still fails. %s: %s"
                        .formatted(result.task(), found.summary(), found.detail()))
                .orElse("\"%s\" has yet to run. Apply again.".formatted(result.task())));
  }
}
