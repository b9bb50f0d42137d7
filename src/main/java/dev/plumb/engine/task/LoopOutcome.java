package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.project.playbook.Loop;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a task with a loop registers, by Ansible's names. */
final class LoopOutcome {

  /** The status of the loop is the first of these that an item has. */
  private static final List<Status> WORST_FIRST =
      List.of(
          Status.UNREACHABLE,
          Status.LOCKED,
          Status.REFUSED,
          Status.FAILED,
          Status.CHANGED,
          Status.UNKNOWN,
          Status.OK);

  private LoopOutcome() {}

  /** Adds the loop's variables to the result of an item. */
  static Outcome ofItem(Outcome outcome, TaskInstance instance, int index, Value item) {
    Map<String, Value> result = new LinkedHashMap<>(outcome.result());
    result.putAll(instance.loopVars(index, Optional.of(item)));
    return outcome.with(result);
  }

  /** Returns the text to show for an item; empty without a loop. */
  static Optional<String> label(TaskOnHost on, int index, PreparedTask.Item item) {
    TaskInstance instance = on.instance();
    return item.item()
        .map(value -> {
          Map<String, Value> loopVars =
              item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
                  ? call.loopVars()
                  : instance.loopVars(index, Optional.of(value));
          try {
            return instance
                .task()
                .loop()
                .flatMap(Loop::label)
                .map(label -> on.render(label, loopVars))
                .orElse(value);
          } catch (BadInputException | UnknownValueException e) {
            return value;
          }
        })
        .map(Value::toString);
  }

  static Outcome combine(List<Outcome> outcomes) {
    Status worst =
        WORST_FIRST.stream()
            .filter(status -> outcomes.stream().anyMatch(o -> o.status() == status))
            .findFirst()
            .orElse(Status.SKIPPED);
    Optional<Outcome> explained =
        outcomes.stream().filter(o -> o.message().isPresent()).findFirst();
    return new Outcome(
        worst,
        outcomes.stream().flatMap(o -> o.changes().stream()).toList(),
        explained.flatMap(Outcome::message),
        outcomes.stream().flatMap(o -> o.problem().stream()).findFirst(),
        Map.of(
            "skipped",
            outcomes.stream().allMatch(each -> each.status() == Status.SKIPPED || each.isUnknown())
                    && outcomes.stream().anyMatch(Outcome::isUnknown)
                ? Outcome.NOT_KNOWN
                : Value.bool(false),
            "results",
            Value.list(outcomes.stream().map(Outcome::registered).toList())),
        outcomes.stream().anyMatch(Outcome::open),
        explained.flatMap(Outcome::cause));
  }
}
