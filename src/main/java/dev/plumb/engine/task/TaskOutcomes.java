package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.playbook.Task;
import dev.plumb.value.UnknownValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records the outcomes of one task on one host: publishes them, registers them for later tasks, and
 * counts them. Not thread-safe.
 */
public final class TaskOutcomes {

  private final TaskInstance instance;
  private final Task task;
  private final HostRun host;
  private final TaskContext context;
  private final EventPublisher.TaskEvents events;
  private final List<Outcome> items = new ArrayList<>();
  private Optional<Outcome> failure = Optional.empty();
  private boolean hidden;

  public TaskOutcomes(TaskInstance instance, HostRun host, TaskContext context) {
    this.instance = instance;
    this.task = instance.task();
    this.host = host;
    this.context = context;
    this.events =
        context
            .events()
            .taskEvents(instance, context.expressions().name(instance, host.vars()), host);
  }

  /** Hides the output of the task from now on, if the call has {@code no_log}. */
  void started(ModuleCall<?, ?> call) {
    hidden |= call.noLog();
  }

  /** Reports that steps begin. */
  void changing() {
    events.changing();
  }

  /** Records the outcome of an item, or of the whole task without a loop. */
  public void itemEnded(PreparedTask prepared, PreparedTask.Item item, Outcome outcome) {
    items.add(
        item.item()
            .map(value -> LoopOutcome.ofItem(outcome, instance, items.size(), value))
            .orElse(outcome));
    events.declared(item);
    if (prepared.looped()) {
      events.itemEnded(
          outcome,
          LoopOutcome.label(instance, items.size() - 1, item, context.expressions(), host.vars()),
          hidden);
      if (outcome.status() != Status.SKIPPED) {
        task.register().ifPresent(name -> host.vars().set(name, items.getLast().registered()));
      }
    }
  }

  /** Returns the combined outcome of the items. */
  public Outcome combined(PreparedTask prepared) {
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
    failure.ifPresent(
        end ->
            others.stream()
                .filter(other -> !other.equals(host))
                .forEach(other -> other.shareFailure(instance, end)));
  }

  /** Publishes the end, and registers the result for later tasks. */
  public void end(Outcome outcome) {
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
    events.ended(end, excuse, hidden);
    host.count(end.status(), excuse);
    if (end.status() != Status.SKIPPED && end.status() != Status.UNREACHABLE) {
      host.startedRoles().add(task);
    }
    if (context.mode().check()
        && (end.status() == Status.CHANGED || end.status() == Status.UNKNOWN)) {
      host.addPendingChange();
    }
  }

  private boolean ignores(Outcome end) {
    try {
      return new ResultConditions(instance, host.vars(), context.expressions()).ignoresErrors(end);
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
