package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.internal.Creation;
import java.util.Optional;

/** The arguments that cron and cronvar share. */
record CronOptions(
    @Arg(
            doc =
                "The variable after which a new variable is inserted. Default: the top of the table."
                    + Creation.DOC,
            example = "SHELL")
        Optional<String> insertafter,
    @Arg(
            doc = "The variable before which a new variable is inserted." + Creation.DOC,
            example = "MAILTO")
        Optional<String> insertbefore,
    @Arg(doc = "Whether a copy of the old table is kept in the temporary directory.")
        boolean backup) {

  CronOptions {
    insertafter = insertafter.filter(name -> !name.isEmpty());
    insertbefore = insertbefore.filter(name -> !name.isEmpty());
    if (insertafter.isPresent() && insertbefore.isPresent()) {
      throw new IllegalArgumentException("must not have both \"insertafter\" and \"insertbefore\"");
    }
  }

  /** Returns the plan that gives a variable this line, or removes it. */
  Plan<CronModule.State> planVariable(
      CronLocation location, Crontab table, String name, Optional<String> line) {
    Optional<String> neighbor =
        insertafter
            .or(() -> insertbefore)
            .filter(_ -> line.isPresent() && table.variable(name).isEmpty());
    if (neighbor.isPresent() && table.variable(neighbor.get()).isEmpty()) {
      return Plan.blocked(
          "No such variable",
          "The crontab has no variable %s to insert %s next to.".formatted(neighbor.get(), name));
    }
    int position =
        neighbor
            .flatMap(table::variable)
            .map(other -> table.lines().indexOf(other) + (insertafter.isPresent() ? 1 : 0))
            .orElse(0);
    return location.replace(
        table,
        table.withVariable(name, line, position),
        "variable",
        some -> some.variable(name),
        backup);
  }
}
