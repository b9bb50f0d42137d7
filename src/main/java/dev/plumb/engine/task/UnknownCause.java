package dev.plumb.engine.task;

import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.predict.Dependency;
import dev.plumb.engine.predict.Reasons;
import dev.plumb.engine.prepare.TaskInstance;
import java.util.Optional;

/**
 * Words why the result of a task depends on an earlier one. The first line of a message is only the
 * cause, so that reports can fold the results that share it.
 */
public record UnknownCause(TaskContext context, HostRun host) {

  private static final String AFTER = TaskResult.KNOWN_AFTER;

  /** Returns the message for a task whose input an earlier task changes. */
  String of(Dependency dependency) {
    return cause(dependency) + (dependency.isGuess() ? "" : "\nwhich " + dependency.change());
  }

  /**
   * Returns the outcome of a task that cannot work on the host as it is. If an earlier task
   * explains that, the error is expected and its advice misleads, so only a verbose run has it.
   */
  public Outcome despite(String error, Optional<Dependency> provider) {
    if (provider.isEmpty()) {
      return Outcome.unknownUntilApply(error);
    }
    // A provider that is unknown itself passes its cause on.
    return Outcome.unknown(
        host.unknowns()
                .namedCause(provider.get().task())
                .filter(_ -> !provider.get().isGuess())
                .orElseGet(() -> cause(provider.get()))
            + (context.mode().verbosity() > 0 ? "\nnow: " + Reasons.ended(error) : ""));
  }

  private String cause(Dependency dependency) {
    return dependency.isGuess() ? AFTER + "the earlier tasks" : after(dependency.task());
  }

  private String after(TaskInstance earlier) {
    return AFTER + name(earlier);
  }

  /** Returns the cause of what follows from the unknown result of a task. */
  String ofConsequences(TaskInstance task, Outcome own) {
    return own.message()
        .flatMap(text -> text.lines().findFirst())
        .filter(line -> line.startsWith(AFTER))
        .orElseGet(() -> after(task));
  }

  String name(TaskInstance earlier) {
    return '"' + context.expressions().name(earlier, host.vars()) + '"';
  }
}
