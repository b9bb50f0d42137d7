package dev.plumb.engine.task;

import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.predict.Dependency;
import dev.plumb.engine.predict.Reasons;
import dev.plumb.engine.prepare.TaskInstance;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * States and words why the result of a task depends on an earlier one. The first line of a message
 * is only the cause, so that the results that share it can share a line.
 */
public record UnknownCause(TaskContext context, HostRun host) {

  /** Returns the outcome of a task whose input an earlier task changes. */
  Outcome of(Dependency dependency) {
    ResultCause cause = cause(dependency);
    return dependency.isGuess()
        ? after(cause, "")
        : worded(
            cause,
            "\nwhich " + dependency.change(),
            "the earlier task " + name(cause) + " " + dependency.change());
  }

  /**
   * Returns the outcome of a task that cannot work on the host as it is. If an earlier task
   * explains that, the error is expected and its advice misleads, so only a verbose run has it.
   */
  public Outcome despite(String error, Optional<Dependency> provider) {
    if (provider.isEmpty()) {
      return Outcome.unknownUntilApply(error).because(ResultCause.Kind.BLOCKED);
    }
    // A provider that is unknown itself passes its cause on.
    return after(
        host.unknowns()
            .namedCause(provider.get().task())
            .filter(_ -> !provider.get().isGuess())
            .orElseGet(() -> cause(provider.get())),
        context.mode().verbosity() > 0 ? "\nnow: " + Reasons.ended(error) : "");
  }

  /** Returns the outcome of a task that observes a file which an earlier task changes. */
  public Outcome ofInput(Dependency dependency) {
    return Outcome.unknownUntilApply("an earlier task " + dependency.change())
        .because(cause(dependency));
  }

  /** Returns a change that relies on what earlier tasks create. */
  Outcome relyingOn(List<Dependency> providers, Outcome changed) {
    List<ResultCause> all = providers.stream().map(each -> cause(each.task())).distinct().toList();
    return changed
        .withMessage(
            changed.message().map(text -> text + "\n").orElse("")
                + all.stream()
                    .map(UnknownCause::name)
                    .collect(Collectors.joining(" and ", "after ", "")))
        .because(
            new ResultCause(
                ResultCause.Kind.PREREQUISITE, all.getFirst().task(), Optional.empty()));
  }

  /**
   * Returns the outcome of a task that waits for an earlier one.
   *
   * @param details further lines, each after a line break
   */
  static Outcome after(ResultCause cause, String details) {
    return worded(cause, details, "it depends on " + name(cause) + details);
  }

  private static Outcome worded(ResultCause cause, String details, String forScripts) {
    return Outcome.unknown("known after applying " + name(cause) + details)
        .because(
            new ResultCause(
                cause.kind(), cause.task(), Optional.of("known after apply: " + forScripts)));
  }

  private ResultCause cause(Dependency dependency) {
    return dependency.isGuess()
        ? ResultCause.of(ResultCause.Kind.EARLIER_TASK)
        : cause(dependency.task());
  }

  private ResultCause cause(TaskInstance earlier) {
    return ResultCause.of(
        ResultCause.Kind.EARLIER_TASK, context.expressions().name(earlier, host.vars()));
  }

  /** Returns the cause of what follows from the unknown result of a task. */
  ResultCause ofConsequences(TaskInstance task, Outcome own) {
    // Only the causes of this class have such words.
    return own.cause().filter(cause -> cause.forScripts().isPresent()).orElseGet(() -> cause(task));
  }

  private static String name(ResultCause cause) {
    return cause.task().map(name -> '"' + name + '"').orElse("the earlier tasks");
  }
}
