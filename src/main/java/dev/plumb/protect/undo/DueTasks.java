package dev.plumb.protect.undo;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.Query;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Turn;
import dev.plumb.value.Canonical;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Lets a task count as changed once more after an undo, if the undo has left out a command that
 * runs only when that task has changed something. Otherwise no apply would build the former
 * release.
 */
public final class DueTasks implements Feature {

  private final EngineRun run;
  private final Queue<Map.Entry<HostRun, Runnable>> done = new ConcurrentLinkedQueue<>();

  public DueTasks(EngineRun run) {
    this.run = run;
  }

  private static String key(TaskInstance task, DriftTracker applied) {
    return applied.checkout().owner().project()
        + TaskUse.keys(task.task()).getLast()
        + Canonical.text(task.use());
  }

  /** Returns the line with which an undo marks a task in the record. */
  static String line(TaskInstance task, DriftTracker applied) {
    return DriftTracker.lineOfDue(key(task, applied));
  }

  @Override
  public boolean covers(Turn turn) {
    ModuleCall<?, ?> call = turn.call();
    return call.instance().task().register().isPresent()
        && call.hasQuestions()
        && !call.hasReadOnlyModule()
        && call.query() == Query.NONE
        && run.hooks().checkout().isPresent()
        && turn.context().mode().repair().isEmpty();
  }

  @Override
  public Outcome found(Turn turn, Outcome outcome) {
    DriftTracker applied = turn.context().applied();
    DriftTracker.Owner owner = new DriftTracker.Owner(turn.session(), turn.call().runAs());
    String key = key(turn.call().instance(), applied);
    if ((outcome.status() != Status.OK && outcome.status() != Status.CHANGED)
        || !turn.call().mayManage()
        || !applied.isDue(owner, key)) {
      return outcome;
    }
    done.add(Map.entry(turn.host(), () -> applied.clearDue(owner, key)));
    return outcome.status() == Status.CHANGED
        ? outcome
        : outcome
            .with(Status.CHANGED)
            .withMessage("in sync, but an undo has left out a command that follows its changes");
  }

  @Override
  public void afterPlays(List<PlayRun> plays) {
    if (!run.shared().tasks().mode().check()
        && !run.shared().tasks().interruption().isRequested()) {
      done.stream()
          .filter(each -> !each.getKey().isFailed() && !run.hasStopped(each.getKey().name()))
          .forEach(each -> each.getValue().run());
    }
  }
}
