package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Stores the result of a task under the name in {@code register}, or by its expressions. */
record Registration(TaskOnHost on) {

  private static final String RESULT = "result";
  private static final String OF_LOOP = "loop_result";
  private static final String CLASSIC = "polymorphic_result";
  private static final String RESULTS = "results";

  /** Returns the variables in which the task's own conditions find an outcome. */
  Map<String, Value> forConditions(Outcome outcome) {
    Value result = outcome.registered();
    if (on.task().projections().isPresent()) {
      return variables(current(result, result, () -> loopWith(result)));
    }
    Map<String, Value> local = new LinkedHashMap<>();
    on.task().register().ifPresent(name -> local.put(name, result));
    if (AnsibleRule.RESULT_EXPRESSIONS.appliesTo(on.task().language())) {
      // A variable outside the task may use it.
      local.put(HostScope.CURRENT_RESULT, Value.object(RESULT, result));
    }
    return local;
  }

  /** As {@link #forConditions}, for an item that has ended. */
  Map<String, Value> afterItem(Outcome outcome) {
    return on.task().projections().isPresent() && vars().current().get(RESULT).isPresent()
        ? variables(vars().current())
        : forConditions(outcome);
  }

  /**
   * Lets the next item of a loop see the latest one. A plain {@code register} omits a skipped one.
   *
   * @param loopVars those of the latest item
   */
  void itemEnded(List<Outcome> items, Map<String, Value> loopVars) {
    Outcome last = items.getLast();
    if (on.task().register().isEmpty()) {
      return;
    }
    Value result = last.registered();
    if (on.task().projections().isEmpty()) {
      if (last.status() != Status.SKIPPED || last.isUnknown()) {
        vars().set(on.task().register().orElseThrow(), result);
      }
      return;
    }
    List<Outcome> until = List.copyOf(items);
    Value.Entries current = current(result, result, () -> LoopOutcome.combine(until).registered());
    vars().current(current);
    // An expression may be valid only for the whole loop.
    Optional<Diagnostic> _ = project(current, loopVars);
  }

  /**
   * Returns the outcome, or a failure if the task has succeeded but an expression is wrong.
   *
   * @param whole the result of the task, with all items
   * @param loopVars those of the last item
   */
  Outcome taskEnded(Outcome end, Value whole, List<Outcome> items, Map<String, Value> loopVars) {
    if (on.task().projections().isEmpty()) {
      vars().set(on.task().register().orElseThrow(), whole);
      return end;
    }
    Value latest =
        on.task().loop().isEmpty() || items.isEmpty() ? whole : items.getLast().registered();
    Optional<Diagnostic> problem = project(current(latest, whole, () -> whole), loopVars);
    vars().current(Value.Entries.EMPTY);
    // A task or item that is skipped or has failed lacks the usual keys.
    boolean hasRun =
        (end.status() == Status.OK || end.status() == Status.CHANGED)
            && (items.isEmpty() || items.getLast().status() != Status.SKIPPED);
    return problem.isPresent() && hasRun
        ? Outcome.failed(problem.get()).with(end.result()).with(end.changes())
        : end;
  }

  /** Sets all variables, and returns the first error. Its variable is undefined. */
  private Optional<Diagnostic> project(Value.Entries current, Map<String, Value> loopVars) {
    Map<String, Value> local = new LinkedHashMap<>(loopVars);
    local.putAll(variables(current));
    List<Diagnostic> problems = new ArrayList<>();
    on.task()
        .projections()
        .orElseThrow()
        .map()
        .forEach((name, expression) -> {
          try {
            vars()
                .set(
                    name,
                    member(current, expression)
                        .orElseGet(() -> on.render(template(expression), local)));
          } catch (UnknownValueException | UnreachableException _) {
            vars()
                .set(
                    name,
                    new Value.Unknown("it is computed from an unknown result", expression.place()));
          } catch (BadInputException e) {
            vars().unset(name);
            problems.addAll(e.diagnostics());
          }
        });
    return problems.stream().findFirst();
  }

  /** The expressions are templates, so that each can use the others. */
  private Map<String, Value> variables(Value.Entries current) {
    Map<String, Value> local = new LinkedHashMap<>();
    on.task()
        .projections()
        .orElseThrow()
        .map()
        .forEach((name, expression) ->
            local.put(name, member(current, expression).orElseGet(() -> template(expression))));
    local.put(Task.CURRENT, current);
    return local;
  }

  /** A whole result is not rendered, so that a check still knows which of its keys are unknown. */
  private static Optional<Value> member(Value.Entries current, Value expression) {
    String text = expression.toString().strip();
    String prefix = Task.CURRENT + ".";
    return text.startsWith(prefix)
        ? current.get(text.substring(prefix.length()))
        : Optional.empty();
  }

  private static Value template(Value expression) {
    return new Value.Text("{{ " + expression + " }}", true, expression.place());
  }

  private Value.Entries current(Value result, Value classic, Supplier<Value> ofLoop) {
    return Value.lazyMap(
        on.task().loop().isPresent() ? Set.of(RESULT, CLASSIC, OF_LOOP) : Set.of(RESULT, CLASSIC),
        key -> key.equals(RESULT) ? result : key.equals(CLASSIC) ? classic : ofLoop.get());
  }

  /** Returns the results of the earlier items, and of the present one. */
  private Value loopWith(Value result) {
    List<Value> results = new ArrayList<>();
    if (vars().current().get(OF_LOOP).orElse(null) instanceof Value.Entries loop
        && loop.get(RESULTS).orElse(null) instanceof Value.Items items) {
      results.addAll(items.list());
    }
    results.add(result);
    return Value.object(RESULTS, Value.list(results));
  }

  private HostVars vars() {
    return on.host().vars();
  }
}
