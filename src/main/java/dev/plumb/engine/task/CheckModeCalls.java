package dev.plumb.engine.task;

import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.predict.Reasons;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.Query;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.internal.Housekeeping;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a task that depend on {@code ansible_check_mode}, in the check of a plan. The
 * playbook keeps them out of checks, so only a harmless probe may run, and no result may fail the
 * check.
 */
final class CheckModeCalls {

  private final HostTask task;
  private final PreparedTask prepared;
  private @Nullable List<PreparedTask.Item> inApply;

  CheckModeCalls(HostTask task, PreparedTask prepared) {
    this.task = task;
    this.prepared = prepared;
  }

  /** Returns what an apply makes of an unknown item, if the check can go on with that. */
  Optional<PreparedTask.Item> resolve(int index, PreparedTask.Item item) {
    if (!(item instanceof PreparedTask.Item.Deferred)) {
      return Optional.empty();
    }
    if (inApply == null) {
      inApply =
          task.context()
              .preparer()
              .prepareAsInApply(task.instance(), task.host().vars())
              .filter(other -> other.looped() == prepared.looped())
              .map(PreparedTask::items)
              .filter(items -> items.size() == prepared.items().size())
              .orElse(List.of());
    }
    return index < inApply.size()
        ? Optional.of(inApply.get(index)).filter(CheckModeCalls::isHarmless)
        : Optional.empty();
  }

  /**
   * A variable must stay unknown: it could let a later query run that the playbook guards by it.
   */
  private static boolean isHarmless(PreparedTask.Item item) {
    return item instanceof PreparedTask.Item.Skipped
        || (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
            && call.query() == Query.NONE
            && call.effects().isEmpty()
            && !(call.module() instanceof OpaqueModule)
            && !call.instance().task().has(ModuleTrait.SETS_VARIABLES)
            && (call.module().hasInertProbe()
                || (!call.hasQuestions() && !call.hasReadOnlyModule())));
  }

  /** Returns the outcome that the plan has for a resolved item. */
  Outcome reported(Outcome checked) {
    boolean changes = checked.status() == Status.CHANGED && !Housekeeping.isAll(checked.changes());
    // A command without a guard always runs.
    if (isReached()
        && (changes
            || (checked.status() == Status.UNKNOWN
                && task.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)))) {
      task.context().plan().changesOnlyInApply();
    }
    if (changes) {
      return unknown("").with(checked.changes());
    }
    return checked.status() == Status.FAILED || checked.status() == Status.REFUSED
        ? unknown(checked.problem().map(problem -> "\nnow: " + Reasons.of(problem)).orElse(""))
        : checked;
  }

  private static Outcome unknown(String more) {
    return Outcome.unknownUntilApply(RunVars.UNKNOWN_CHECK_MODE + more)
        .because(ResultCause.Kind.CHECK_MODE);
  }

  private boolean isReached() {
    return task.host().unknowns().whyUncertain(task.instance()).isEmpty();
  }
}
