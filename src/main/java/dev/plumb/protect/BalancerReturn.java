package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Draining;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.task.HostRun;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Returns to their balancer the failed hosts that work again, and names those that stay out. */
final class BalancerReturn {

  private BalancerReturn() {}

  /** Runs the declared tasks that such a host has missed. Its undo has run the handlers. */
  static void run(EngineRun run, PlayRun play, List<HostRun> failed, Predicate<HostRun> works) {
    Map<TaskInstance, List<HostName>> left = new LinkedHashMap<>();
    for (HostRun host : failed) {
      List<TaskInstance> missed =
          new ArrayList<>(play.draining().missed(host, play.target().tasks()));
      List<TaskInstance> returns = missed.stream().filter(Draining::isDeclared).toList();
      List<TaskInstance> handlers =
          play.draining()
              .missed(
                  host,
                  play.handlers().all().stream().filter(host.handlers()::isNotified).toList());
      if (!play.draining().forget(host) || !run.options().records().isGuarded()) {
        continue;
      }
      boolean isBack = works.test(host) && !returns.isEmpty() && runs(run, play, host, returns);
      boolean isUndone = run.feature(Judge.class).failures().isRestored(host);
      handlers.stream()
          .filter(each -> !isUndone || !Draining.isDeclared(each))
          .forEach(missed::add);
      if (!isBack && !missed.isEmpty()) {
        left.computeIfAbsent(
                returns.isEmpty() ? missed.getFirst() : returns.getFirst(), _ -> new ArrayList<>())
            .add(host.name());
      }
    }
    left.forEach(
        (step, hosts) -> run.shared().tasks().events().warn(warning(step, HostName.join(hosts))));
  }

  private static boolean runs(EngineRun run, PlayRun play, HostRun host, List<TaskInstance> tasks) {
    Runnable resume = host.suspendFailure();
    run.shared()
        .hosts()
        .takeBack(() ->
            run.feature(UndoRecorder.class)
                .without(() -> Restorations.of(run).runTasks(play, host, tasks)));
    boolean hasRun = !host.isFailed();
    resume.run();
    return hasRun;
  }

  private static Diagnostic warning(TaskInstance step, String hosts) {
    Place place = step.task().location().place().withoutText();
    return Draining.isDeclared(step)
        ? Diagnostic.warning(
            "Host out of its balancer",
            place,
            "The play has taken %s out of a balancer, and has failed before the return. Remove the cause, and apply again."
                .formatted(hosts))
        : Diagnostic.warning(
            "Delegated task not run",
            place,
            "The play has run a delegated task for %s, and has failed before this one. If it returns the host to a balancer, remove the cause and apply again. To let an undo run it, give it:\n    vars: {%s: repeatable}"
                .formatted(hosts, TaskKind.VARIABLE));
  }
}
