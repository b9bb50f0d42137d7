package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.session.FileTextLoader;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.restore.RestoreModule;
import dev.plumb.value.HostName;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcomes of one task on one host: publishes them, registers them for later tasks, and
 * counts them. Not thread-safe.
 */
public final class TaskOutcomes {

  private final TaskOnHost on;
  private final EventPublisher.TaskEvents events;
  private final List<Outcome> items = new ArrayList<>();
  private Optional<Value> latestItem = Optional.empty();
  private Optional<Outcome> failure = Optional.empty();

  /** The arguments of the calls whose results a check does not know. */
  private final List<String> unknownCalls = new ArrayList<>();

  private @Nullable List<PreparedTask.Item> ifReached;
  private boolean hidden;

  /** Whether the present item is hidden. The items of a prune come from different tasks. */
  private boolean hidesCall;

  private boolean hasUnknownItem;
  private boolean hasReportedItem;

  public TaskOutcomes(TaskOnHost on) {
    this.on = on;
    this.events =
        on.context()
            .events()
            .taskEvents(
                on.instance(),
                on.context().expressions().name(on.instance(), on.host().vars()),
                on.host(),
                IncludeItems.of(on));
  }

  /** Hides the output of the task from now on, if the call has {@code no_log}. */
  void started(ModuleCall<?, ?> call) {
    hidden |= call.noLog();
    hidesCall = call.module() instanceof RestoreModule ? call.noLog() : hidden;
    // A call that cannot reach its host never ends as an item.
    events.concerns(call.delegate(), Optional.empty());
  }

  /** Names the host that a result without a call is about. */
  public void concern(HostName host) {
    events.concerns(
        Optional.of(host).filter(other -> !other.equals(on.host().name())), Optional.empty());
  }

  /** Notes the files that the diffs of the current item show. */
  void show(List<FileTextLoader.Loaded> loaded, Optional<ShowsLines.Hints> hints) {
    events.show(loaded, hints);
  }

  /** Reports that steps begin. */
  void changing() {
    events.changing();
  }

  /** Records the outcome of an item, or of the whole task without a loop. */
  public void itemEnded(PreparedTask prepared, PreparedTask.Item item, Outcome outcome) {
    items.add(
        item.item()
            .map(value -> LoopOutcome.ofItem(outcome, on.instance(), items.size(), value))
            .orElse(outcome));
    hasUnknownItem |= outcome.isUnknown();
    if (outcome.open() && on.task().register().isPresent()) {
      unknownCalls.addAll(
          on.knownTexts(on.task().args(), on.instance().loopVars(items.size() - 1, item.item())));
    }
    on.context().guards().forEach(each -> each.itemEnded(on, prepared, item, outcome));
    events.declared(item);
    if (item instanceof PreparedTask.Item.Deferred) {
      Map<String, Value> vars = on.instance().loopVars(items.size() - 1, item.item());
      events.concerns(
          on.task()
              .inherited()
              .options()
              .delegateTo()
              .flatMap(name -> on.preview(name, vars))
              .filter(name -> !(name instanceof Value.Null))
              .map(Value::toString)
              .filter(HostName::isValid)
              .map(HostName::new),
          TaskSubject.asWritten(on, vars).filter(_ -> !hidesItem(item)));
    }
    if (prepared.looped()) {
      hasReportedItem = true;
      events.itemEnded(
          outcome, LoopOutcome.label(on, items.size() - 1, item), hidesCall || hidesItem(item));
      latestItem = item.item();
      new Registration(on).itemEnded(items, projectedVars());
    }
  }

  /** Returns the loop's variables for the expressions of {@code register}. */
  private Map<String, Value> projectedVars() {
    return latestItem.isEmpty() || on.task().projections().isEmpty()
        ? Map.of()
        : on.instance().loopVars(items.size() - 1, latestItem);
  }

  /** Returns the combined outcome of the items. */
  public Outcome combined(PreparedTask prepared) {
    on.context().guards().forEach(each -> each.itemsEnded(on, prepared, items.size()));
    return prepared.looped()
        ? LoopOutcome.combine(items)
        : items.isEmpty() ? Outcome.skipped(Outcome.INTERRUPTED) : items.getFirst();
  }

  /** Returns whether the task failed, and the failure is not ignored. */
  public boolean hasFailure() {
    return failure.isPresent();
  }

  /** Applies a failure to other hosts, such as those on whose behalf the task ran. */
  public void shareFailure(List<HostRun> others) {
    failure.ifPresent(end ->
        others.stream()
            .filter(other -> !other.equals(on.host()))
            .forEach(other -> other.shareFailure(on.instance(), end)));
  }

  /** Publishes the end, and registers the result for later tasks. */
  public void end(Outcome outcome) {
    try {
      publish(outcome);
    } catch (OutOfMemoryError _) {
      publish(Outcome.OUT_OF_MEMORY);
    }
  }

  /** Registers the result, and returns the outcome, or a failure if that is not possible. */
  Outcome register(Outcome outcome) {
    return on.instance().register(on.host().vars()).isEmpty()
        ? outcome
        : new Registration(on).taskEnded(outcome, registered(outcome), items, projectedVars());
  }

  private void publish(Outcome outcome) {
    on.context().guards().forEach(each -> each.taskEnded(on, items, outcome));
    Outcome end = register(outcome);
    if (on.context().mode().check()) {
      on.host()
          .unknowns()
          .ended(
              on.instance(),
              end,
              unknownCalls,
              (end.isUnknown() || hasUnknownItem()) && !on.task().neverFails() && !ignores(end));
    }
    Excuse excuse =
        switch (end.status()) {
          case FAILED ->
              lackOfControlMachine(end)
                  .map(Outcome::refused)
                  .map(this::fail)
                  .orElseGet(() -> ignores(end) ? Excuse.IGNORED : fail(end));
          case REFUSED -> fail(end);
          case UNREACHABLE ->
              on.task().inherited().options().ignoreUnreachable() ? Excuse.IGNORED : Excuse.NONE;
          case OK, CHANGED, UNKNOWN, SKIPPED, LOCKED -> Excuse.NONE;
        };
    // Reports show only the items of a loop, so what ends it between them counts as one more.
    if (hasReportedItem
        && excuse == Excuse.NONE
        && end.problem().isPresent()
        && items.stream().noneMatch(item -> item.problem().equals(end.problem()))) {
      events.itemEnded(end, Optional.empty(), hidden);
    }
    events.ended(end, excuse, hidden);
    on.host().count(end.status(), excuse);
    if (end.status() != Status.SKIPPED && end.status() != Status.UNREACHABLE) {
      on.host().startedRoles().add(on.task());
    }
    if (on.context().mode().check()
        && ((end.status() == Status.CHANGED
                && (hasUnknownItem || !Housekeeping.isAll(end.changes())))
            || end.status() == Status.UNKNOWN)) {
      on.host().addPendingChange();
    }
  }

  private Optional<Diagnostic> lackOfControlMachine(Outcome end) {
    return Stream.concat(items.stream(), Stream.of(end))
        .flatMap(each -> each.problem().stream())
        .filter(ProblemKind.NO_CONTROL_MACHINE::matches)
        .findFirst();
  }

  private boolean ignores(Outcome end) {
    try {
      return new ResultConditions(on).ignoresErrors(end);
    } catch (BadInputException e) {
      e.diagnostics().forEach(problem -> on.context().events().publish(new Event.Warned(problem)));
      return false;
    } catch (UnknownValueException _) {
      return false;
    }
  }

  private Excuse fail(Outcome end) {
    Optional<Confinement> test = on.context().confinement().filter(_ -> !on.task().isGuarded());
    if (test.isPresent() && test.get().continuesAfter(on.host().name(), on.task())) {
      return Excuse.IGNORED;
    }
    failure = Optional.of(end);
    return on.host().recordFailure(on.instance(), end) ? Excuse.RESCUED : Excuse.NONE;
  }

  private Value registered(Outcome end) {
    if (!end.isUnknown() && (end.failed() || !hasUnknownItem())) {
      return end.registered();
    }
    return end.with("failed", on.task().neverFails() ? Value.bool(false) : Outcome.NOT_KNOWN)
        .registered();
  }

  boolean hasUnknownItem() {
    return hasUnknownItem;
  }

  /** An item that is skipped or unknown has no call that would hide it. */
  private boolean hidesItem(PreparedTask.Item item) {
    try {
      return !(item instanceof PreparedTask.Item.Ready)
          && on.task()
              .inherited()
              .noLog()
              .filter(
                  value -> on.holds(value, on.instance().loopVars(items.size() - 1, item.item())))
              .isPresent();
    } catch (BadInputException | UnknownValueException _) {
      return true;
    }
  }

  /** Returns the variables that all hosts get if the task runs once. A skipped one has set none. */
  public Collection<String> sharedVariables() {
    return items.stream().allMatch(item -> item.status() == Status.SKIPPED && !item.isUnknown())
        ? on.task().registeredNames()
        : on.instance().sharedVariables();
  }

  /** Notes what the probe of the current item has found. */
  void probed(Object state) {
    events.probed(state);
  }

  /** Notes that the current item is in sync, but an earlier command may change that. */
  void followsCommand() {
    events.followsCommand();
  }

  /** Notes the changes that the current item probably makes, although its result is unknown. */
  void mayMake(List<Change> changes) {
    events.mayMake(changes);
  }

  /** Notes the call that an item makes if its unknown condition holds. */
  void mayCall(int index) {
    callIfReached(index).ifPresentOrElse(events::mayCall, events::hasUnknownArguments);
  }

  Optional<ModuleCall<?, ?>> callIfReached(int index) {
    if (ifReached == null) {
      ifReached =
          on.context().preparer().prepareAsIfReached(on.instance(), on.host().vars()).items();
    }
    return index < ifReached.size()
            && ifReached.get(index) instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
        ? Optional.of(call)
        : Optional.empty();
  }
}
