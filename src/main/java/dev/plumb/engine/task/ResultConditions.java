package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.project.playbook.Loop;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Evaluates the playbook's conditions on a task's result: {@code failed_when}, {@code
 * changed_when}, {@code ignore_errors}.
 */
final class ResultConditions {

  private final TaskOnHost on;

  ResultConditions(TaskOnHost on) {
    this.on = on;
  }

  /** Applies {@code failed_when} and {@code changed_when}. */
  Outcome evaluate(ModuleCall<?, ?> call, Outcome outcome) {
    if (outcome.failed() && on.task().neverFails()) {
      on.context().confinement().ifPresent(test -> test.hidesFailure(on.host().name(), on.task()));
    }
    return applyChangedWhen(call, applyFailedWhen(call, AnsibleResults.asReported(outcome)));
  }

  private Outcome applyFailedWhen(ModuleCall<?, ?> call, Outcome outcome) {
    boolean judgeable =
        switch (outcome.status()) {
          case OK, CHANGED, FAILED -> !outcome.open();
          case UNKNOWN, SKIPPED, REFUSED, UNREACHABLE, LOCKED -> false;
        };
    if (on.task().failedWhen().isEmpty() || !judgeable) {
      return outcome;
    }
    List<Value> conditions = on.task().failedWhen().get();
    boolean fails = conditions.stream().allMatch(c -> holds(c, call, outcome));
    if (!fails) {
      return outcome.failed()
          ? new Outcome(
              AnsibleResults.hasChanged(outcome, on.task()) ? Status.CHANGED : Status.OK,
              outcome.changes(),
              outcome.message(),
              Optional.empty(),
              outcome.result(),
              false,
              outcome.cause())
          : outcome;
    }
    return outcome.failed()
        ? outcome
        : Outcome.failed(
                Diagnostic.error(
                    "failed_when condition met",
                    conditions.getFirst().place(),
                    "These conditions of \"failed_when\" hold: " + conditions + "."))
            .with(outcome.result())
            .with(outcome.changes());
  }

  private Outcome applyChangedWhen(ModuleCall<?, ?> call, Outcome outcome) {
    if (on.task().changedWhen().isEmpty() || outcome.failed()) {
      return outcome;
    }
    List<Value> conditions = on.task().changedWhen().get();
    if (outcome.status() == Status.UNKNOWN && on.task().neverChanges()) {
      return Outcome.notRunInCheck();
    }
    if (outcome.status() != Status.OK && outcome.status() != Status.CHANGED) {
      return outcome;
    }
    boolean changes =
        !on.task().neverChanges() && conditions.stream().allMatch(c -> holds(c, call, outcome));
    return outcome.with(changes ? Status.CHANGED : Status.OK);
  }

  /** Returns whether {@code break_when} ends the loop. A check that cannot know goes on. */
  boolean breaksLoop(ModuleCall<?, ?> call, Outcome outcome) {
    List<Value> conditions = on.task().loop().map(Loop::breakWhen).orElse(List.of());
    if (conditions.isEmpty()) {
      return false;
    }
    Map<String, Value> local = new LinkedHashMap<>(call.loopVars());
    local.putAll(new Registration(on).afterItem(outcome));
    try {
      return conditions.stream().allMatch(c -> on.holds(c, local));
    } catch (UnknownValueException _) {
      return false;
    }
  }

  /** Returns whether {@code ignore_errors} applies. */
  boolean ignoresErrors(Outcome outcome) {
    Map<String, Value> local = new LinkedHashMap<>();
    local.putAll(new Registration(on).forConditions(outcome));
    return on.task().inherited().ignoreErrors().map(value -> on.holds(value, local)).orElse(false);
  }

  /** Evaluates a condition of {@code until}. */
  boolean isReached(Value condition, ModuleCall<?, ?> call, Outcome outcome) {
    return on.context()
        .expressions()
        .holdsAtPresent(condition, on.instance(), on.host().vars(), withResult(call, outcome));
  }

  /** Returns whether a condition has no error before it reads the task's result. */
  boolean isValidWithoutResult(Value condition, ModuleCall<?, ?> call) {
    Map<String, Value> local = new LinkedHashMap<>(call.loopVars());
    on.task()
        .registeredNames()
        .forEach(name -> local.put(name, new Value.Unknown("it is awaited", condition.place())));
    try {
      boolean _ = on.holds(condition, local);
      return true;
    } catch (UnknownValueException _) {
      return true;
    } catch (BadInputException _) {
      return false;
    }
  }

  private boolean holds(Value condition, ModuleCall<?, ?> call, Outcome outcome) {
    return on.holds(condition, withResult(call, outcome));
  }

  private Map<String, Value> withResult(ModuleCall<?, ?> call, Outcome outcome) {
    Map<String, Value> local = new LinkedHashMap<>(call.loopVars());
    local.putAll(new Registration(on).forConditions(outcome));
    return local;
  }
}
