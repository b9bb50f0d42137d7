package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.dialect.AnsibleRule;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.ModuleTrait;
import dev.plumb.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;

/** A call of a check whose arguments or condition only an apply can determine. */
record DeferredCall(HostTask task, int index, PreparedTask.Item.Deferred item) {
  private static final int MAX_DEPTH = 4;

  /** Returns its outcome, and notes what it may set, include and change. */
  Outcome outcome() {
    Task written = task.instance().task();
    if (task.context().inputs().needsAllFiles()) {
      task.context().preparer().readNamedFiles(task.instance());
    }
    if (written.include().isPresent()) {
      include();
    } else if (!task.context().preparer().isReadOnly(task.instance()) && !written.neverChanges()) {
      addPossibleChanges(written);
    }
    for (String name : written.variablesSet()) {
      task.host().vars().set(name, new Value.Unknown(item.reason(), Place.NONE));
    }
    if (written.location().includes().stream()
        .anyMatch(task.context().preparer().inputs()::isPending)) {
      // It stands for whatever its file will contain.
      task.host().addUnreadInclude();
      return Outcome.unknownUntilApply(item.reason());
    }
    if (written.neverChanges()
        && written.has(ModuleTrait.TAKES_COMMAND_LINE)
        && !written.declaredReadOnly()) {
      task.host().unknowns().addNotRun(task.instance());
    }
    return AnsibleRule.UNCHANGING_TASK_IS_SKIPPED.appliesTo(written.language())
            && written.neverChanges()
            && written.include().isEmpty()
        ? Outcome.notRunInCheck()
        : task.unknownUntilApply(
            item.reason(),
            written.has(ModuleTrait.PRINTS_MESSAGE) || written.has(ModuleTrait.SETS_VARIABLES));
  }

  /** Checks the included tasks too, if only the condition is unknown. */
  private void include() {
    List<PreparedTask.Item> items =
        task.context().preparer().prepareAsIfReached(task.instance(), task.host().vars()).items();
    try {
      // An include that repeats itself until an unknown result would never end.
      if (task.instance().depth() < MAX_DEPTH
          && index < items.size()
          && items.get(index) instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
        task.addEffects(call);
        return;
      }
    } catch (BadInputException _) {
      // The apply reports it, if it reaches the include.
    }
    task.host().addUnreadInclude();
  }

  private void addPossibleChanges(Task written) {
    List<String> texts = new ArrayList<>();
    written
        .args()
        .forEachScalar(
            argument -> known(argument).forEachScalar(part -> texts.add(part.toString())));
    HostSession session =
        written
            .inherited()
            .options()
            .delegateTo()
            .map(name -> known(name).toString())
            .filter(HostName::isValid)
            .map(
                name ->
                    task.context().sessions().session(new HostName(name), task.instance().play()))
            .orElse(task.host().session());
    session.pendingChanges().addUnplanned(task.instance(), texts);
    if (written.has(ModuleTrait.READS_LOCAL_FILES)) {
      task.context().sessions().pendingOnControlMachine().addUnplanned(task.instance(), texts);
    }
    if (session.isLocal() || written.has(ModuleTrait.READS_LOCAL_FILES)) {
      texts.stream()
          .filter(text -> text.startsWith("/") && text.indexOf(0) < 0)
          .forEach(task.context().preparer().inputs()::addPendingFile);
    }
  }

  /** Returns a value rendered, or else as written. */
  private Value known(Value written) {
    try {
      return task.on().render(written, task.instance().loopVars(index, item.item()));
    } catch (BadInputException | UnknownValueException _) {
      return written;
    }
  }
}
