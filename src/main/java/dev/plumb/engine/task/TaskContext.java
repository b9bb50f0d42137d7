package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.drift.AppliedTasks;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Interruption;
import dev.plumb.playbook.ExecutionOptions;
import dev.plumb.playbook.Task;
import dev.plumb.value.Canonical;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What running a task on its hosts needs.
 *
 * @param check whether the run ends with the plan
 * @param diff whether changes of files include their lines
 * @param verbosity how much the run reports: 0 or 1
 * @param review asked before each change
 * @param applied what was last applied on the hosts
 */
public record TaskContext(
    boolean check,
    boolean diff,
    int verbosity,
    Preparer preparer,
    FactsGatherer facts,
    HostSessions sessions,
    HostExecutor executor,
    Interruption interruption,
    EventPublisher events,
    ChangeReview review,
    AppliedTasks applied) {

  private static final Outcome OUTCOME_UNKNOWN =
      Outcome.refused(
          Diagnostic.error(
              "Outcome unknown",
              "The worker that ran this task was lost before it recorded the result. The task is"
                  + " not repeated, because no probe can find out whether it is done. Check the"
                  + " host, then run the playbook again. If the task can be repeated, add:\n    retry: safe"));

  /**
   * Returns whether a task still runs on a host: after an interruption only if its change was made
   * early, so that it is reported.
   */
  public boolean mayRun(TaskInstance instance, HostRun host) {
    return !interruption.isRequested() || host.session().hasEarlyChange(instance);
  }

  /** Returns whether a task is only checked: the playbook may ask for that in an apply. */
  boolean checks(TaskInstance instance) {
    return check || instance.task().inherited().options().checkOnly();
  }

  boolean diffs(TaskInstance instance) {
    return instance.task().inherited().options().diff().orElse(diff);
  }

  /** Returns why a call must not change a host, if there is a plan without this change. */
  Optional<Diagnostic> objection(HostRun host, ModuleCall<?, ?> call) {
    return call.instance().task().neverChanges()
        ? Optional.empty()
        : review.objection(host.name(), call);
  }

  /**
   * Begins a change. Returns the outcome instead if the change must not be made: a plan does not
   * have it, or it is an action that an earlier attempt of the run began. An action, a change that
   * no probe can find done, is made at most once, unless its task has {@code retry: safe}.
   *
   * @param session with the host that it changes, which is locked before an action is recorded:
   *     then no other attempt can begin it
   * @param verifiable whether a probe can find the change done
   */
  Optional<Outcome> begin(
      HostRun host, ModuleCall<?, ?> call, HostSession session, boolean verifiable) {
    Optional<Diagnostic> objection = objection(host, call);
    if (objection.isPresent() || verifiable || !isRecorded(call)) {
      return objection.map(Outcome::refused);
    }
    session.lock(call.runAs());
    Optional<Outcome> withoutResult =
        call.instance().task().inherited().options().retry() == ExecutionOptions.Repetition.SAFE
            ? Optional.empty()
            : Optional.of(OUTCOME_UNKNOWN);
    return switch (review.beginAction(host.name(), action(call))) {
      case NOTHING -> Optional.empty();
      case DONE ->
          isUsed(call.instance())
              ? withoutResult
              : Optional.of(
                  Outcome.of(Status.CHANGED, false).withMessage("done by an earlier attempt"));
      case UNKNOWN -> withoutResult;
    };
  }

  /** Records that a change succeeded. */
  void end(HostRun host, ModuleCall<?, ?> call, boolean verifiable) {
    if (!verifiable && isRecorded(call)) {
      review.endAction(host.name(), action(call));
    }
  }

  private boolean isRecorded(ModuleCall<?, ?> call) {
    return review.recordsActions() && !call.instance().task().neverChanges();
  }

  private static String action(ModuleCall<?, ?> call) {
    return call.instance().task().location().place()
        + " "
        + call.index()
        + " "
        + Canonical.text(call.spec());
  }

  /**
   * Returns whether it matters that the result of the earlier attempt is lost, or that this attempt
   * may ask for another one: a handler can run several times.
   */
  private static boolean isUsed(TaskInstance instance) {
    Task task = instance.task();
    return task.register().isPresent()
        || task.changedWhen().isPresent()
        || task.failedWhen().isPresent()
        || task.retry().isPresent()
        || !instance.play().tasks().contains(task);
  }

  /** Reports a second result for a task after which plumb can no longer log in to its host. */
  public void confirmLogins(Collection<HostRun> hosts) {
    executor.runUntilBlocked(
        hosts.stream()
            .filter(host -> host.login().needsConfirmation(host.isUnreachable()))
            .toList(),
        host -> {
          Outcome outcome =
              HostTask.catching(
                  () -> host.login().confirm().map(Outcome::refused).orElse(Outcome.ok(Map.of())));
          if (outcome.status() != Status.OK) {
            new HostTask(host.login().task(), host, this, List.of()).end(outcome);
          }
        });
  }

  /** Returns how many of the hosts may run a task at the same time. */
  public int throttle(TaskInstance instance, List<HostRun> on) {
    int most =
        instance
            .task()
            .inherited()
            .options()
            .throttle()
            .map(value -> preparer.render(value, instance, on.getFirst().vars(), Map.of()))
            .filter(value -> value.toString().matches("[0-9]{1,6}"))
            .map(value -> Integer.parseInt(value.toString()))
            .orElse(0);
    return most == 0 ? on.size() : most;
  }
}
