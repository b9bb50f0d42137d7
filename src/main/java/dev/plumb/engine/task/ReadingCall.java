package dev.plumb.engine.task;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.project.playbook.Task;
import java.util.Optional;

/** Keeps a call that only reads from counting as a change of a plan. */
record ReadingCall(HostTask task, int index, PreparedTask.Item item) {

  /** Returns the outcome that the plan has. The registered result stays unknown. */
  Outcome reported(Outcome checked) {
    if (dependsOnCheckMode()) {
      task.host().unknowns().addUnknownCheckMode();
    }
    if (checked.status() != Status.UNKNOWN || !task.context().inputs().needsAllFiles()) {
      return checked;
    }
    if (isLeftToApply()) {
      return checked.with(Status.SKIPPED);
    }
    if (onlyReads()) {
      task.context().plan().onlyReads(task.host().name(), task.instance());
    }
    return checked;
  }

  /** Returns whether it changes nothing, and only the check mode makes it unknown. */
  boolean isLeftToApply() {
    HostRun host = task.host();
    boolean followsOne =
        host.unknowns().hasUnknownCheckMode()
            && !host.hasPendingChange()
            && !host.hasUnknownNames();
    return (dependsOnCheckMode() || followsOne)
        && (onlyReads() || (task.instance().task().neverChanges() && !leadsToUnknownTasks()));
  }

  boolean onlyReads() {
    Task written = task.instance().task();
    return (written.changedWhen().isEmpty() || written.neverChanges())
        && !leadsToUnknownTasks()
        && (task.context().preparer().changesNothing(task.instance())
            || (spec().orElse(null) instanceof ChangesNothing.ByArguments known
                && known.changesNothing()));
  }

  private boolean leadsToUnknownTasks() {
    Task written = task.instance().task();
    // A task also stands for the content of an included file that an earlier task writes.
    return written.has(ModuleTrait.CHANGES_INVENTORY)
        || (written.include().isPresent() && task.host().hasUnknownNames())
        || written.location().includes().stream()
            .anyMatch(task.context().preparer().inputs()::isPending);
  }

  private boolean dependsOnCheckMode() {
    return item instanceof PreparedTask.Item.Deferred deferred
        && deferred.reason().equals(RunVars.UNKNOWN_CHECK_MODE);
  }

  private Optional<Record> spec() {
    return item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
        ? Optional.of(call.spec())
        : task.outcomes().callIfReached(index).map(ModuleCall::spec);
  }
}
