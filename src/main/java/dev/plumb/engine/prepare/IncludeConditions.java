package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.template.Templates;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.UnknownValueException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The conditions of includes that were read before the run, which each host evaluates once. */
final class IncludeConditions {

  private IncludeConditions() {}

  /** Evaluates the conditions of the includes that begin with a task whose turn has come. */
  static void decide(TaskInstance instance, HostVars host, Templates templates, HostScope scope) {
    List<WhenCondition> all = instance.task().inherited().when();
    int end = all.size();
    while (end > 0
        && !(all.get(end - 1).ofInclude() && host.decision(all.get(end - 1)).isEmpty())) {
      end--;
    }
    try {
      for (WhenCondition each : all.subList(0, end)) {
        boolean holds = holds(each, instance, host, templates, scope);
        if (each.ofInclude()) {
          host.decide(each, holds);
        }
        if (!holds) {
          return;
        }
      }
    } catch (UnknownValueException | BadInputException _) {
      // The task reports it.
    }
  }

  static boolean holds(
      WhenCondition condition,
      TaskInstance instance,
      HostVars host,
      Templates templates,
      HostScope scope) {
    BooleanSupplier holds = () -> templates.holds(condition.expression(), scope);
    return host.decision(condition)
        .or(() -> condition.include().map(include -> scope.as(instance.in(include), holds)))
        .orElseGet(holds::getAsBoolean);
  }

  /** Returns whether the includes around a handler run on a host; empty if they have not begun. */
  static Optional<Boolean> areMet(Task handler, HostVars host) {
    boolean known = true;
    for (WhenCondition each : handler.inherited().when()) {
      if (each.ofInclude()) {
        Optional<Boolean> holds = host.decision(each);
        if (holds.equals(Optional.of(false))) {
          return holds;
        }
        known &= holds.isPresent();
      }
    }
    return known ? Optional.of(true) : Optional.empty();
  }
}
