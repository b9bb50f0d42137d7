package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.predict.Reasons;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Loop;
import dev.plumb.project.playbook.Retry;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * When and how often a task repeats its call on a host: {@code until}, {@code retries}, {@code
 * delay} and the pause of a loop. Not thread-safe.
 */
public final class Retries {

  private final TaskOnHost on;
  private final ResultConditions conditions;
  private final HostTask task;
  private int item = -1;
  private int attempts;

  Retries(HostTask task, ResultConditions conditions) {
    this.task = task;
    this.on = task.on();
    this.conditions = conditions;
  }

  void countAttempt(ModuleCall<?, ?> call) {
    attempts = call.index() == item ? attempts + 1 : 1;
    item = call.index();
  }

  /** Adds the number of attempts to the result of a task with retries. */
  Outcome withAttempts(Outcome outcome) {
    return on.task().retry().isEmpty() || task.isPrediction(outcome)
        ? outcome
        : outcome.with("attempts", Value.number(attempts));
  }

  /** Returns the maximum number of retries. */
  public int limit(ModuleCall<?, ?> call) {
    if (on.task().retry().isEmpty() || !task.waits()) {
      return 0;
    }
    try {
      return number(on.task().retry().get().retries(), call.loopVars()).intValue();
    } catch (UnknownValueException _) {
      return 0;
    }
  }

  /** Waits before the next attempt. */
  public void pauseBeforeRetry(ModuleCall<?, ?> call, int triesLeft) {
    on.context()
        .events()
        .publishBusy(on.host().name(), "trying again, " + triesLeft + " tries left");
    on.context()
        .executor()
        .pause(seconds(on.task().retry().orElseThrow().delay(), call.loopVars()));
    on.context().sessions().noteWait();
  }

  /** Waits between two items of the loop, as {@code loop_control} requests. */
  public void pauseBeforeItem(int index) {
    if (index > 0 && !task.checks()) {
      on.task()
          .loop()
          .flatMap(Loop::pause)
          .ifPresent(pause -> {
            on.context().executor().pause(seconds(pause, Map.of()));
            on.context().sessions().noteWait();
          });
    }
  }

  /** Returns whether another attempt is due, regardless of {@link #limit}. */
  public boolean needsRetry(ModuleCall<?, ?> call, Outcome outcome) {
    try {
      return task.waits() && isUnmet(call, outcome);
    } catch (UnknownValueException | BadInputException e) {
      if (e instanceof BadInputException && !task.checks() && awaitsResult(call)) {
        return true;
      }
      if (!task.checks()) {
        throw e;
      }
      // afterLastTry decides whether an apply would have the same problem.
      return false;
    }
  }

  /**
   * Returns whether a condition that cannot be evaluated may only lack a later answer, such as the
   * JSON of a server that is starting. The error of the last attempt is reported.
   */
  private boolean awaitsResult(ModuleCall<?, ?> call) {
    return !AnsibleRule.UNTIL_FAILS_AT_ONCE.appliesTo(on.task().language())
        && on.task().retry().orElseThrow().until().stream()
            .allMatch(condition -> conditions.isValidWithoutResult(condition, call));
  }

  private boolean isUnmet(ModuleCall<?, ?> call, Outcome outcome) {
    if (on.task().retry().isEmpty()
        || outcome.status() == Status.UNREACHABLE
        || task.isPrediction(outcome)) {
      return false;
    }
    List<Value> until = on.task().retry().get().until();
    return until.isEmpty()
        ? outcome.failed()
        : !until.stream().allMatch(condition -> conditions.isReached(condition, call, outcome));
  }

  /** Returns the status by which an attempt notifies handlers. */
  Status statusForHandlers(ModuleCall<?, ?> call, Outcome outcome) {
    if (outcome.status() != Status.CHANGED
        || on.task().notifies().isEmpty()
        || task.checks()
        || !AnsibleRule.LAST_ATTEMPT_NOTIFIES.appliesTo(on.task().language())
        || !needsRetry(call, outcome)) {
      return outcome.status();
    }
    return attempts <= limit(call) ? Status.OK : afterLastTry(call, outcome).status();
  }

  /** Returns the outcome after the last attempt. */
  public Outcome afterLastTry(ModuleCall<?, ?> call, Outcome outcome) {
    if (on.task().retry().isEmpty() && !task.withholding().isUnhealthy()) {
      return outcome;
    }
    Optional<String> doubt = task.doubt();
    try {
      if (doubt.isEmpty()) {
        return outcome.failed() || !isUnmet(call, outcome) ? outcome : unmet(outcome);
      }
      if (!(task.withholding().isUnhealthy() && outcome.status() == Status.FAILED)
          && !isUnmet(call, outcome)) {
        return outcome;
      }
    } catch (UnknownValueException e) {
      return task.unknown(
          Outcome.unknownUntilApply(String.valueOf(e.getMessage()))
              .because(ResultCause.Kind.UNKNOWN_VALUE),
          outcome.status() == Status.OK);
    } catch (BadInputException e) {
      // A condition may name a key that only the expected result has.
      if (doubt.isEmpty()) {
        throw e;
      }
    }
    String problem = outcome.problem().map(Reasons::of).orElse("\"until\" does not hold now");
    return Outcome.unknownUntilApply(Reasons.ended(problem) + " " + doubt.orElseThrow())
        .because(ResultCause.Kind.WAITS);
  }

  private Outcome unmet(Outcome outcome) {
    if (on.task().failedWhen().isPresent()) {
      // As in Ansible: failed_when alone decides whether the task fails.
      return outcome.with("failed", Value.bool(true));
    }
    Retry retry = on.task().retry().orElseThrow();
    return Outcome.failed(
            Diagnostic.error(
                "Condition not met",
                retry.until().getFirst().place(),
                "\"until\" did not hold after the last attempt: " + retry.until() + "."))
        .with(outcome.result());
  }

  private Duration seconds(Value value, Map<String, Value> local) {
    return Duration.ofMillis(number(value, local).movePointRight(3).longValue());
  }

  private BigDecimal number(Value value, Map<String, Value> local) {
    Value rendered = on.render(value, local);
    try {
      return new BigDecimal(rendered.toString().strip());
    } catch (NumberFormatException e) {
      throw new BadInputException(
          "Invalid number",
          value.place(),
          "The value must be a number, but was \"" + rendered + "\".");
    }
  }
}
