package dev.plumb.protect;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.OwnTask;
import dev.plumb.engine.PlayContext;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.playbook.Play;
import dev.plumb.protect.validate.Validations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The silent check before a safe apply. Only a validator's rejection, a playbook that does not mean
 * what it says, an outdated checkout and missing facts stop a host: any other failure may be one
 * that the apply repairs.
 */
public final class Preflight implements Feature {

  private final EngineRun run;
  private final List<Consumer<EngineRun>> users = new ArrayList<>();

  public Preflight(EngineRun run) {
    this.run = run;
  }

  /** Adds what gets the check before it runs. */
  public void showTo(Consumer<EngineRun> user) {
    users.add(user);
  }

  /** Fails the hosts that an apply must leave alone. */
  @Override
  public boolean admit(List<PlayRun> plays) {
    if (!run.shared().tasks().mode().isSafe() || plays.isEmpty()) {
      return true;
    }
    Stage check = check();
    run.inventory().forgetAdditions();
    return admit(check, run.shared(), plays.getFirst().target().play());
  }

  private RunHooks hooks() {
    RunHooks hooks = RunHooks.NONE.recording(run.shared().tasks().applied().checkout());
    return run.hooks().memory().map(hooks::withMemory).orElse(hooks);
  }

  private Stage check() {
    TaskContext context = run.shared().tasks();
    return Stage.of(
        TaskResult::isFailure,
        sink -> {
          EngineRun check = run.beside(run.playbooks(), run.options().validating(), hooks(), sink);
          run.feature(Judge.class).failures().regressions().compareWith(check);
          users.forEach(each -> each.accept(check));
          run.feature(Validations.class).continueAfter(check.feature(Validations.class));
          try {
            if (context.preparer().looksAhead()) {
              context
                  .sessions()
                  .inheritFrom(check.shared().tasks().sessions(), () -> check.run(List.of()));
            } else {
              Event.RunEnded _ = check.run(List.of());
            }
          } catch (BadInputException e) {
            Diagnostic cause = e.diagnostics().getFirst();
            context
                .events()
                .warn(
                    Diagnostic.warning(
                        "Not validated",
                        cause.place(),
                        "The check before the apply has ended early: %s."
                            .formatted(cause.summary())));
          }
        });
  }

  private static boolean isRejection(TaskResult result) {
    return result
        .problem()
        .filter(each -> each.summary().equals(ValidationResult.FAILURE) || isMistake(each))
        .isPresent();
  }

  /** The engine has refused a certain failure itself, unless an include may prevent it. */
  private static boolean isMistake(Diagnostic problem) {
    return ProblemKind.PARTIAL_MATCH.matches(problem)
        || LintRule.of(problem).filter(rule -> rule != LintRule.CERTAIN_FAILURE).isPresent();
  }

  private static Diagnostic refusalOfFacts(Diagnostic warning) {
    return Diagnostic.error(
        warning.summary(), warning.detail() + " To go on without its facts, add:\n    --no-safe");
  }

  private static boolean admit(Stage check, PlayContext shared, Play first) {
    EventPublisher events = shared.tasks().events();
    List<TaskResult> rejections =
        check.rows().stream()
            .flatMap(row ->
                Stream.concat(Stream.of(row.task()), row.items().stream())
                    .filter(Preflight::isRejection)
                    .limit(1))
            .toList();
    Diagnostic obstacle =
        check.warnings().stream()
            .filter(each ->
                ProblemKind.CHECKOUT_BEHIND.matches(each)
                    || ProblemKind.FACTS_MISSING.matches(each))
            .findFirst()
            .orElse(null);
    if (obstacle != null) {
      boolean lacksFacts = ProblemKind.FACTS_MISSING.matches(obstacle);
      List<HostRun> all = List.copyOf(shared.hosts().all());
      events.publish(new Event.PlayStarted(first.name(), first.place(), EngineRun.names(all)));
      new OwnTask(lacksFacts ? "facts" : "checkout", first, Place.NONE, shared.tasks())
          .end(all, Outcome.refused(lacksFacts ? refusalOfFacts(obstacle) : obstacle));
      return false;
    }

    if (!rejections.isEmpty()) {
      events.publish(
          new Event.PlayStarted(
              rejections.getFirst().play(),
              first.place(),
              rejections.stream().map(TaskResult::host).distinct().toList()));
    }
    for (TaskResult rejection : rejections) {
      shared
          .hosts()
          .find(rejection.host())
          .ifPresent(host -> {
            events.publish(new Event.TaskEnded(rejection, false));
            host.count(Status.FAILED, Excuse.NONE);
            host.exclude();
          });
    }
    return true;
  }
}
