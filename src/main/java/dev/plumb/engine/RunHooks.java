package dev.plumb.engine;

import dev.plumb.engine.event.RunTrace;
import dev.plumb.engine.hook.ActionJournal;
import dev.plumb.engine.hook.CallObserver;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.DriftRepair;
import dev.plumb.engine.hook.InputObserver;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.hook.QuestionMemory;
import dev.plumb.engine.vars.KeptValues;
import dev.plumb.project.playbook.Playbook;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What the caller follows and decides while a run proceeds.
 *
 * @param accepts whether to run the task of this name
 * @param journal empty if the run has only one attempt
 * @param checkout empty if the run neither records the last-applied state nor determines why hosts
 *     differ
 * @param owner decides which pending handlers are the run's; if it is empty, all are
 * @param memory empty if the run sends no questions of the last one ahead
 * @param setup gets the run once it has its features
 * @param confinement empty unless the run is a test on twins
 * @param repair empty unless an apply is limited to drift
 * @param health what asks the hosts whether they work, before and after a run that changes them
 * @param kept empty unless the run belongs to a plan
 */
public record RunHooks(
    Predicate<String> accepts,
    PlanGuard guard,
    InputObserver inputs,
    Optional<ActionJournal> journal,
    Optional<ProjectCheckout> checkout,
    Optional<ProjectCheckout> owner,
    Optional<DriftRepair> repair,
    List<RunTrace> traces,
    CallObserver calls,
    Optional<QuestionMemory> memory,
    Consumer<EngineRun> setup,
    Optional<Confinement> confinement,
    List<Playbook> health,
    Optional<KeptValues> kept) {

  static final Predicate<String> ALL_TASKS = _ -> true;

  /** Runs all tasks and follows nothing. */
  public static final RunHooks NONE = new Builder().build();

  private static final class Builder {
    Predicate<String> accepts = ALL_TASKS;
    PlanGuard guard = PlanGuard.NONE;
    InputObserver inputs = InputObserver.NONE;
    Optional<ActionJournal> journal = Optional.empty();
    Optional<ProjectCheckout> checkout = Optional.empty();
    Optional<ProjectCheckout> owner = Optional.empty();
    Optional<DriftRepair> repair = Optional.empty();
    List<RunTrace> traces = List.of();
    CallObserver calls = CallObserver.NONE;
    Optional<QuestionMemory> memory = Optional.empty();
    Consumer<EngineRun> setup = _ -> {};
    Optional<Confinement> confinement = Optional.empty();
    List<Playbook> health = List.of();
    Optional<KeptValues> kept = Optional.empty();

    RunHooks build() {
      return new RunHooks(
          accepts,
          guard,
          inputs,
          journal,
          checkout,
          owner,
          repair,
          traces,
          calls,
          memory,
          setup,
          confinement,
          health,
          kept);
    }
  }

  private RunHooks with(Consumer<Builder> change) {
    Builder copy = new Builder();
    copy.accepts = accepts;
    copy.guard = guard;
    copy.inputs = inputs;
    copy.journal = journal;
    copy.checkout = checkout;
    copy.owner = owner;
    copy.repair = repair;
    copy.traces = traces;
    copy.calls = calls;
    copy.memory = memory;
    copy.setup = setup;
    copy.confinement = confinement;
    copy.health = health;
    copy.kept = kept;
    change.accept(copy);
    return copy.build();
  }

  public RunHooks accepting(Predicate<String> other) {
    return with(copy -> copy.accepts = other);
  }

  public RunHooks withGuard(PlanGuard other) {
    return with(copy -> copy.guard = other);
  }

  public RunHooks withInputs(InputObserver other) {
    return with(copy -> copy.inputs = other);
  }

  public RunHooks withJournal(ActionJournal other) {
    return with(copy -> copy.journal = Optional.of(other));
  }

  public RunHooks ownedBy(ProjectCheckout other) {
    return with(copy -> copy.owner = Optional.of(other));
  }

  public RunHooks setUpBy(Consumer<EngineRun> other) {
    return with(copy -> copy.setup = other);
  }

  public RunHooks repairing(DriftRepair other) {
    return with(copy -> copy.repair = Optional.of(other));
  }

  public RunHooks withTraces(List<RunTrace> other) {
    return with(copy -> copy.traces = other);
  }

  public RunHooks observing(CallObserver other) {
    return with(copy -> copy.calls = other);
  }

  public RunHooks withMemory(QuestionMemory other) {
    return with(copy -> copy.memory = Optional.of(other));
  }

  public RunHooks confinedBy(Confinement other) {
    return with(copy -> copy.confinement = Optional.of(other));
  }

  public RunHooks keeping(KeptValues other) {
    return with(copy -> copy.kept = Optional.of(other));
  }

  public RunHooks withHealth(List<Playbook> other) {
    return with(copy -> copy.health = other);
  }

  public RunHooks recording(ProjectCheckout source) {
    return ownedBy(source).with(copy -> copy.checkout = Optional.of(source));
  }
}
