package dev.plumb.engine.lookahead;

import dev.plumb.change.Plan;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PassedTasks;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.Moment;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.RunAs;
import dev.plumb.state.Reading;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Prepares upcoming tasks with the results that the tasks before them will probably have, going by
 * cached readings. So the round trips follow the longest chain of results, not their number. A
 * reading is used only for an equal call, so a wrong expectation costs only its probe.
 */
final class Speculation {

  private final HostSession session;
  private final UpcomingTasks upcoming;
  private final TaskInstance current;
  private final PassedTasks passed = new PassedTasks();
  private final Map<String, Value> expected = new HashMap<>();
  private boolean mayHaveEnded;

  Speculation(HostSession session, UpcomingTasks upcoming, TaskInstance current) {
    this.session = session;
    this.upcoming = upcoming;
    this.current = current;
    passed.add(current.potential());
  }

  /**
   * Passes the next task, and returns its probable calls if some of its items are deferred.
   *
   * @param user a guess never starts the shell of another user
   */
  List<ModuleCall<?, ?>> pass(TaskInstance next, List<PreparedTask.Item> items, RunAs user) {
    // Such a task guards the following ones, whose probes may be slow.
    mayHaveEnded |= next.potential().mayEndPlay(items);
    if (next == current || mayHaveEnded) {
      return List.of();
    }
    Optional<List<PreparedTask.Item>> probable =
        (!expected.isEmpty() || passed.variables().contains(HostVars.FACTS))
                && next.task().inherited().options().delegateTo().isEmpty()
                && items.stream().anyMatch(PreparedTask.Item.Deferred.class::isInstance)
            ? upcoming.speculate(next, Moment.speculative(passed.variables(), expected))
            : Optional.empty();
    if (!next.potential().variables().isEmpty()) {
      expect(next, probable.orElse(items));
    }
    List<ModuleCall<?, ?>> calls = new ArrayList<>();
    for (PreparedTask.Item item : probable.orElse(List.of())) {
      // The environment of a task can select other programs.
      if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
          && call.hasQuestions()
          && call.runAs().equals(user)
          && call.environment().isEmpty()) {
        calls.add(call);
      }
    }
    return calls;
  }

  private void expect(TaskInstance task, List<PreparedTask.Item> items) {
    Optional<String> register = task.task().register();
    if (register.isEmpty()
        && !items.isEmpty()
        && items.stream().allMatch(PreparedTask.Item.Skipped.class::isInstance)) {
      return;
    }
    passed.add(task.potential());
    task.potential().variables().forEach(expected::remove);
    // An empty list may also stand for a task that runs once, on another host.
    if (items.isEmpty()) {
      return;
    }
    boolean loops = task.task().loop().isPresent();
    if (task.task().has(ModuleTrait.SETS_VARIABLES)) {
      if (!loops && items.getFirst() instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
        variables(call).ifPresent(expected::putAll);
      }
    } else if (register.isPresent()
        && task.task().projections().isEmpty()
        && !Redaction.isSecretName(register.get())) {
      List<Value> results = new ArrayList<>();
      for (PreparedTask.Item item : items) {
        if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
          result(call).ifPresent(results::add);
        }
      }
      if (results.size() == items.size()) {
        expected.put(
            register.get(),
            loops ? unchanged(Map.of("results", Value.list(results))) : results.getFirst());
      }
    }
  }

  private <S extends Record, T> Optional<Map<String, Value>> variables(ModuleCall<S, T> call) {
    return call.module() instanceof TaskModule<S, T> module
        ? stateInSync(call, module).map(state -> module.facts(call.spec(), state))
        : Optional.empty();
  }

  private <S extends Record, T> Optional<Value> result(ModuleCall<S, T> call) {
    return call.module() instanceof TaskModule<S, T> module
        ? stateInSync(call, module)
            .map(state ->
                unchanged(module.result(call.spec(), state, List.of()))
                    .overriddenBy(Value.map(call.loopVars())))
        : Optional.empty();
  }

  private <S extends Record, T> Optional<T> stateInSync(
      ModuleCall<S, T> call, TaskModule<S, T> module) {
    if (call.noLog() || call.delegate().isPresent()) {
      return Optional.empty();
    }
    Optional<T> state =
        !call.hasQuestions()
                && call.probe().read(List.of()) instanceof Reading.Observed<T>(T constant)
            ? Optional.of(constant)
            : session.cachedState(call);
    return state.filter(found -> module.plan(call.spec(), found) instanceof Plan.InSync<T>);
  }

  private static Value.Entries unchanged(Map<String, Value> result) {
    return Value.map(Map.of("changed", Value.bool(false), "failed", Value.bool(false)))
        .overriddenBy(Value.map(result));
  }
}
