package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.hook.ActionJournal;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.ExecutionOptions;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides whether a change may begin: a saved plan must have it, and the attempts of a fleet run
 * make an action at most once. An action is a change that no probe can find done. Thread-safe.
 *
 * @param journal empty if the run has only one attempt
 */
public record ChangeGate(
    PlanGuard guard,
    Optional<ActionJournal> journal,
    Optional<Confinement> confinement,
    AtomicBoolean isLifted) {

  public ChangeGate(
      PlanGuard guard, Optional<ActionJournal> journal, Optional<Confinement> confinement) {
    this(guard, journal, confinement, new AtomicBoolean());
  }

  static final Outcome OUTCOME_UNKNOWN =
      Outcome.refused(
          Diagnostic.error(
              "Outcome unknown",
              "The worker that ran this task was lost before it recorded the result. The task is"
                  + " not repeated, because no probe can find out whether it is done. Check the"
                  + " host, then run the playbook again. If the task can be repeated, add:\n    retry: safe"));

  /** Does work that takes changes back, which no plan has. No task may run meanwhile. */
  public void lifted(Runnable work) {
    boolean wasLifted = isLifted.getAndSet(true);
    try {
      work.run();
    } finally {
      isLifted.set(wasLifted);
    }
  }

  /** Returns the outcome of a call that a test must leave out. Its result is unknown. */
  Optional<Outcome> leftOut(ModuleCall<?, ?> call, HostTask task) {
    if (confinement.isEmpty() || !call.needsHost()) {
      return Optional.empty();
    }
    HostSession session = task.session(call);
    Optional<String> obstacle =
        call.instance().task().has(ModuleTrait.READS_LOCAL_FILES)
            ? Optional.of("would write on the control machine")
            : session.isLocal() && call.hasReadOnlyModule() && call.module().hasInertProbe()
                ? Optional.empty()
                : session.target().flatMap(confinement.get()::obstacle);
    return obstacle.map(
        why ->
            Outcome.of(Status.SKIPPED, true)
                .withMessage("not run, because it " + why)
                .because(ResultCause.Kind.LEFT_OUT));
  }

  /** Returns whether a test lets a host continue after a task has failed. */
  boolean passesOver(HostName host, Task task) {
    return confinement.isPresent()
        && !task.isGuarded()
        && confinement.get().continuesAfter(host, task);
  }

  /** Returns why a call must not change a host. */
  public Optional<Diagnostic> rejection(HostName host, ModuleCall<?, ?> call) {
    return call.instance().task().neverChanges() || isLifted.get()
        ? Optional.empty()
        : guard.rejection(host, call);
  }

  /**
   * As {@link #rejection(HostName, ModuleCall)}, at the turn of a call, which may be a consequence.
   */
  public Optional<Diagnostic> rejection(HostTask task, ModuleCall<?, ?> call) {
    Optional<Diagnostic> rejection = rejection(task.host().name(), call);
    if (rejection.isEmpty()
        || !guard.admitsConsequence(task.host().name(), call, task.usesResults())) {
      return rejection;
    }
    task.markConsequence();
    return Optional.empty();
  }

  /**
   * Begins an action. Returns its outcome instead if an earlier attempt began it, unless its task
   * has {@code retry: safe}.
   *
   * @param session its host is locked before the action is recorded, so that no other attempt can
   *     begin the action
   */
  Optional<Outcome> beginAction(HostName host, ModuleCall<?, ?> call, HostSession session) {
    if (!isRecorded(call)) {
      return Optional.empty();
    }
    session.lock(call.runAs());
    Optional<Outcome> withoutResult =
        isRepeatable(call.instance().task()) ? Optional.empty() : Optional.of(OUTCOME_UNKNOWN);
    return switch (journal.orElseThrow().beginAction(host, action(call))) {
      case NOTHING -> Optional.empty();
      case DONE ->
          isUsed(call.instance())
              ? withoutResult
              : Optional.of(
                  Outcome.of(Status.CHANGED, false).withMessage("done by an earlier attempt"));
      case UNKNOWN -> withoutResult;
    };
  }

  static boolean isRepeatable(Task task) {
    return task.inherited().options().retry() == ExecutionOptions.Repetition.SAFE;
  }

  /** Records that an action succeeded. */
  void endAction(HostName host, ModuleCall<?, ?> call) {
    if (isRecorded(call)) {
      journal.orElseThrow().endAction(host, action(call));
    }
  }

  private boolean isRecorded(ModuleCall<?, ?> call) {
    return journal.isPresent() && !call.instance().task().neverChanges();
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
}
