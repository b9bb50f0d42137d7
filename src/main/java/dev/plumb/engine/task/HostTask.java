package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.NotifiedHandlers;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.StaticChecks;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.UpcomingCalls;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.playbook.Loop;
import dev.plumb.playbook.Task;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One task on one host, for either kind of module: its preparation, results, events and effects on
 * later tasks. Used by one thread at a time.
 */
public final class HostTask {

  static final String INTERRUPTED = "the run was interrupted";

  private final TaskInstance instance;
  private final Task task;
  private final HostRun host;
  private final TaskContext context;
  private final List<TaskInstance> handlers;
  private final ResultConditions conditions;
  private final EventPublisher.TaskEvents entry;
  private final List<Outcome> items = new ArrayList<>();
  private final List<ModuleCall<?, ?>> callsWithEffects = new ArrayList<>();

  private Optional<Outcome> failure = Optional.empty();
  private boolean hidden;

  /** How often the call of the current item was started. */
  private int attempts;

  private int attemptedItem = -1;

  /**
   * @param handlers those of the play
   */
  public HostTask(
      TaskInstance instance, HostRun host, TaskContext context, List<TaskInstance> handlers) {
    this.instance = instance;
    this.task = instance.task();
    this.host = host;
    this.context = context;
    this.handlers = handlers;
    this.conditions = new ResultConditions(instance, host, context);
    this.entry =
        context.events().taskEvents(instance, context.preparer().name(instance, host.vars()), host);
  }

  HostRun host() {
    return host;
  }

  TaskContext context() {
    return context;
  }

  public PreparedTask prepare() {
    context.preparer().beginIncludes(instance, host.vars());
    return host.prepare(instance);
  }

  /** Returns the outcome of the work, or the outcome of the exception that it throws. */
  static Outcome catching(Supplier<Outcome> work) {
    try {
      return work.get();
    } catch (UnreachableException e) {
      return Outcome.failed(e.reason()).with(Status.UNREACHABLE);
    } catch (HostLockedException e) {
      return Outcome.failed(e.reason()).with(Status.LOCKED);
    } catch (BadInputException e) {
      return invalid(e.diagnostics());
    } catch (OutOfMemoryError | StackOverflowError _) {
      return Outcome.OUT_OF_MEMORY;
    } catch (RuntimeException e) {
      return Outcome.ofBug(e);
    }
  }

  /** Returns the failure for the first problem, which is the cause of the others. */
  static Outcome invalid(List<Diagnostic> problems) {
    return Outcome.failed(problems.getFirst());
  }

  static Outcome unknownUntilApply(String why) {
    return Outcome.unknown("known after apply: " + why);
  }

  /** Returns the calls that follow an item of this task. */
  UpcomingCalls upcomingCalls(List<PreparedTask.Item> rest) {
    return task.inherited().options().delegateTo().isPresent()
        ? (_, _) -> List.of()
        : host.upcomingCalls(instance, rest, context.check());
  }

  TaskInstance instance() {
    return instance;
  }

  /** Returns a task that follows this one on the same host. */
  HostTask upcoming(TaskInstance other) {
    return new HostTask(other, host, context, handlers);
  }

  boolean checks() {
    return context.checks(instance);
  }

  boolean diffs() {
    return context.diffs(instance);
  }

  /** Returns the session with the host that a call probes and changes. */
  HostSession session(ModuleCall<?, ?> call) {
    if (ConnectionVars.leadElsewhere(task)) {
      return context.sessions().session(call, call.delegate().orElse(host.name()));
    }
    return call.delegate()
        .map(other -> context.sessions().session(other, instance.play()))
        .orElse(host.session());
  }

  /** Connects again, if connection variables that the task has set lead to another machine. */
  void continueElsewhere() {
    host.continueWith(context.sessions().session(host.name(), instance.play()));
  }

  /** Returns the variables of the host that receives the call's facts. */
  HostVars factsTarget(ModuleCall<?, ?> call) {
    return call.delegate()
        .filter(_ -> task.inherited().options().delegateFacts())
        .map(context.sessions()::vars)
        .orElse(host.vars());
  }

  /**
   * Gathers the facts that later tasks use, because as in Ansible they are from before the change,
   * and reports that it begins.
   */
  void beforeChange(ModuleCall<?, ?> call) {
    HostVars changed = call.delegate().map(context.sessions()::vars).orElse(host.vars());
    if (changed.needsFactsBeforeChange()) {
      context.facts().gather(changed, instance.play(), true);
    }
    changed.noteChange(!task.neverChanges());
    entry.changing();
  }

  /** Waits between two items of the loop, as {@code loop_control} requests. */
  void pauseBetweenItems(int index) {
    if (index > 0 && !checks()) {
      task.loop()
          .flatMap(Loop::pause)
          .ifPresent(pause -> context.executor().pause(conditions.seconds(pause, Map.of())));
    }
  }

  ResultConditions conditions() {
    return conditions;
  }

  /** Waits before the next attempt. */
  void pauseBeforeRetry(ModuleCall<?, ?> call, int triesLeft) {
    context.events().publishBusy(host.name(), "trying again, " + triesLeft + " tries left");
    context.executor().pause(conditions.delay(call));
  }

  /** Starts a call; returns the notifications of its changes. */
  Notification start(ModuleCall<?, ?> call) {
    hidden |= call.noLog();
    attempts = call.index() == attemptedItem ? attempts + 1 : 1;
    attemptedItem = call.index();
    List<TaskInstance> called = task.neverChanges() ? List.of() : notifiedHandlers(call.loopVars());
    return new Notification(called, instance, host, call.runAs());
  }

  private List<TaskInstance> notifiedHandlers(Map<String, Value> loopVars) {
    return task.notifies().stream()
        .flatMap(written -> handlers(written, loopVars))
        .distinct()
        .toList();
  }

  private Stream<TaskInstance> handlers(Value written, Map<String, Value> loopVars) {
    Value names = context.preparer().render(written, instance, host.vars(), loopVars);
    return names instanceof Value.Items items
        ? items.list().stream().flatMap(name -> handlers(name.toString()))
        : handlers(names.toString());
  }

  private Stream<TaskInstance> handlers(String name) {
    List<TaskInstance> found =
        NotifiedHandlers.find(
            name, handlers, host.vars(), handler -> context.preparer().name(handler, host.vars()));
    if (found.isEmpty()) {
      throw new BadInputException(StaticChecks.unknownHandler(name, task, handlers));
    }
    return found.stream();
  }

  /** Applies {@code failed_when} and {@code changed_when} to an outcome, and notifies handlers. */
  Outcome evaluate(ModuleCall<?, ?> call, Outcome outcome, Notification notification) {
    Outcome judged;
    try {
      judged =
          conditions.evaluate(
              call,
              task.retry().isEmpty() || checks()
                  ? outcome
                  : outcome.with("attempts", Value.number(attempts)));
    } catch (UnknownValueException e) {
      judged = unknownUntilApply(String.valueOf(e.getMessage()));
    }
    notification.settle(judged.status());
    return judged.status() == Status.CHANGED && host.handlers().isPossible(instance)
        ? unknownUntilApply("it runs if an earlier task changes something")
        : judged;
  }

  /** Records that a successful call has effects on the run. */
  void addEffects(ModuleCall<?, ?> call) {
    if (!call.effects().isEmpty()) {
      if (task.include().isPresent()) {
        call.instance().include(call, context.preparer());
      }
      callsWithEffects.add(call);
    }
  }

  /** The successful calls that have effects on the run. */
  List<ModuleCall<?, ?>> callsWithEffects() {
    return callsWithEffects;
  }

  /** Records the outcome of an item, or of the whole task without a loop. */
  void itemEnded(PreparedTask prepared, PreparedTask.Item item, Outcome outcome) {
    items.add(
        item.item()
            .map(value -> LoopOutcome.ofItem(outcome, instance, items.size(), value))
            .orElse(outcome));
    entry.declared(item);
    if (prepared.looped()) {
      entry.itemEnded(
          outcome,
          LoopOutcome.label(instance, items.size() - 1, item, context.preparer(), host.vars()),
          hidden);
      if (outcome.status() != Status.SKIPPED) {
        task.register().ifPresent(name -> host.vars().set(name, items.getLast().registered()));
      }
    }
  }

  /** Returns the combined outcome of the items. */
  Outcome combined(PreparedTask prepared) {
    return prepared.looped()
        ? LoopOutcome.combine(items)
        : items.isEmpty() ? Outcome.skipped(INTERRUPTED) : items.getFirst();
  }

  /** Applies a failure to the other hosts on whose behalf the task ran. */
  public void shareFailure(List<HostRun> others) {
    failure.ifPresent(
        end ->
            others.stream()
                .filter(other -> !other.equals(host))
                .forEach(other -> other.shareFailure(instance, end)));
  }

  /** Publishes the end, and registers the result for later tasks. */
  void end(Outcome outcome) {
    try {
      publish(outcome);
    } catch (OutOfMemoryError _) {
      publish(Outcome.OUT_OF_MEMORY);
    }
  }

  private void publish(Outcome end) {
    instance.register(host.vars()).ifPresent(name -> host.vars().set(name, end.registered()));
    Excuse excuse =
        switch (end.status()) {
          case FAILED -> ignores(end) ? Excuse.IGNORED : fail(end);
          case REFUSED -> fail(end);
          case UNREACHABLE ->
              task.inherited().options().ignoreUnreachable() ? Excuse.IGNORED : Excuse.NONE;
          case OK, CHANGED, UNKNOWN, SKIPPED, LOCKED -> Excuse.NONE;
        };
    entry.ended(end, excuse, hidden);
    host.count(end.status(), excuse);
    if (context.check() && (end.status() == Status.CHANGED || end.status() == Status.UNKNOWN)) {
      host.addPendingChange();
    }
    if (context.check() && end.status() == Status.UNKNOWN && !task.neverChanges()) {
      notifyPossibly();
    }
  }

  /** In a check, a handler may have no other reason to run than tasks that are unknown. */
  private void notifyPossibly() {
    try {
      notifiedHandlers(Map.of()).forEach(host.handlers()::notifyPossibly);
    } catch (BadInputException | UnknownValueException _) {
      // Its name depends on a loop or on a later result.
    }
  }

  private boolean ignores(Outcome end) {
    try {
      return conditions.ignoresErrors(end);
    } catch (BadInputException e) {
      e.diagnostics().forEach(problem -> context.events().publish(new Event.Warned(problem)));
      return false;
    } catch (UnknownValueException _) {
      return false;
    }
  }

  private Excuse fail(Outcome end) {
    failure = Optional.of(end);
    return host.recordFailure(instance, end) ? Excuse.RESCUED : Excuse.NONE;
  }
}
