package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A call of a check whose arguments or condition only an apply can determine. */
record DeferredCall(HostTask task, int index, PreparedTask.Item.Deferred item) {
  private static final int MAX_DEPTH = 4;

  /** The arguments by which modules name what they change. */
  private static final List<String> TARGETS =
      List.of("path", "dest", "destfile", "name", "cmd", "argv");

  /** Returns its outcome, and notes what it may set, include and change. */
  Outcome outcome() {
    Task written = task.instance().task();
    if (task.context().inputs().needsAllFiles()) {
      task.context().preparer().readNamedFiles(task.instance());
    }
    if (written.include().isPresent()) {
      include();
    } else if (!task.context().preparer().isReadOnly(task.instance()) && !written.neverChanges()) {
      ReadingCall reading = new ReadingCall(task, index, item);
      if (!reading.isLeftToApply()) {
        addPossibleChanges(written);
      }
      if (task.context().inputs().needsAllFiles() && !reading.onlyReads()) {
        task.outcomes().mayCall(index);
      }
    }
    boolean setsOthers =
        !forgetVariables(written)
            || written.has(ModuleTrait.ADDS_FACTS)
            || written.has(ModuleTrait.CHANGES_INVENTORY);
    if (setsOthers
        || written.location().includes().stream()
            .anyMatch(task.context().preparer().inputs()::isPending)) {
      // It stands for whatever it defines, or its file will contain.
      task.host().addUnknownNames();
      return unknown();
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
        : task.unknown(
            unknown(),
            written.has(ModuleTrait.PRINTS_MESSAGE) || written.has(ModuleTrait.SETS_VARIABLES));
  }

  private Outcome unknown() {
    return task.host()
        .unknowns()
        .namedCause()
        .map(cause -> UnknownCause.after(cause, "\n" + item.reason()))
        .orElseGet(
            () -> Outcome.unknownUntilApply(item.reason()).because(ResultCause.Kind.UNKNOWN_VALUE));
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
    task.context().plan().hasUnknownTasks();
    task.context().guards().forEach(each -> each.unplanned(task, task.host().session(), List.of()));
    task.host().addUnknownNames();
  }

  private void addPossibleChanges(Task written) {
    List<String> texts = task.on().knownTexts(written.args(), loopVars());
    HostSession session =
        delegate(written)
            .map(name -> task.context().sessions().session(name, task.instance().play()))
            .orElse(task.host().session());
    session.pendingChanges().addUnplanned(task.instance(), texts);
    task.context().guards().forEach(each -> each.unplanned(task, session, texts));
    for (Value target : targets(written)) {
      if (task.on().renderIfKnown(target, loopVars()).isEmpty()) {
        session
            .pendingChanges()
            .addUnplannedBelow(
                task.instance(),
                task.host().unknowns().withSources(task.on().knownTexts(target, loopVars())));
      }
    }
    if (written.has(ModuleTrait.READS_LOCAL_FILES)) {
      task.context().sessions().pendingOnControlMachine().addUnplanned(task.instance(), texts);
    }
    if (session.isLocal() || written.has(ModuleTrait.READS_LOCAL_FILES)) {
      texts.stream()
          .filter(text -> text.startsWith("/") && text.indexOf(0) < 0)
          .forEach(task.context().preparer().inputs()::addPendingFile);
    }
  }

  private Optional<HostName> delegate(Task written) {
    return written
        .inherited()
        .options()
        .delegateTo()
        .flatMap(name -> task.on().renderIfKnown(name, loopVars()))
        .filter(name -> !(name instanceof Value.Null))
        .map(Value::toString)
        .filter(HostName::isValid)
        .map(HostName::new);
  }

  /** Makes the variables unknown that the call sets. Returns whether all their names are known. */
  private boolean forgetVariables(Task written) {
    Value unknown = new Value.Unknown(item.reason(), Place.NONE);
    HostVars own = task.host().vars();
    HostVars receiver =
        written.inherited().options().delegateFacts()
            ? delegate(written).map(task.context().sessions()::vars).orElse(own)
            : own;

    for (String name : task.instance().potential().namedVariables()) {
      (written.registeredNames().contains(name) ? own : receiver).set(name, unknown);
    }
    return !task.instance().potential().computesNames();
  }

  private static List<Value> targets(Task written) {
    return written.args() instanceof Value.Entries args
        ? TARGETS.stream().flatMap(name -> args.get(name).stream()).toList()
        : List.of(written.args());
  }

  private Map<String, Value> loopVars() {
    return task.instance().loopVars(index, item.item());
  }
}
