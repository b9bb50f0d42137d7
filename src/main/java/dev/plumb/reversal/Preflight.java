package dev.plumb.reversal;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.OwnTask;
import dev.plumb.engine.PlayContext;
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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The silent check before a safe apply. Only a validator's rejection and an outdated checkout stop
 * a host: any other failure may be one that the apply repairs.
 */
final class Preflight {

  private Preflight() {}

  /**
   * Fails the hosts that an apply must leave alone, and returns whether it can begin.
   *
   * @param before gets the check before it runs
   */
  static boolean admit(EngineRun run, Play first, Consumer<EngineRun> before) {
    Stage check = check(run, before);
    run.inventory().forgetAdditions();
    return admit(check, run.shared(), first);
  }

  private static Stage check(EngineRun run, Consumer<EngineRun> before) {
    TaskContext context = run.shared().tasks();
    return Stage.of(
        TaskResult::isFailure,
        sink -> {
          EngineRun check =
              run.beside(
                  run.playbooks(),
                  run.options().validating(),
                  RunHooks.NONE.recording(context.applied().checkout()),
                  sink);
          before.accept(check);
          context.validations().continueAfter(check.shared().tasks().validations());
          try {
            Event.RunEnded _ =
                check.run(List.of(), Set.of(), new Aftercare(check, Optional.empty(), _ -> {}));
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
        .filter(each -> each.summary().equals(ValidationResult.FAILURE))
        .isPresent();
  }

  private static boolean admit(Stage check, PlayContext shared, Play first) {
    EventPublisher events = shared.tasks().events();
    List<TaskResult> rejections = check.failures().stream().filter(Preflight::isRejection).toList();
    List<Diagnostic> newerWork =
        check.warnings().stream().filter(ProblemKind.CHECKOUT_BEHIND::matches).toList();
    if (!newerWork.isEmpty()) {
      List<HostRun> all = List.copyOf(shared.hosts().all());
      events.publish(new Event.PlayStarted(first.name(), first.place(), EngineRun.names(all)));
      new OwnTask("checkout", first, Place.NONE, shared.tasks())
          .end(all, Outcome.refused(newerWork.getFirst()));
      return false;
    }
    Set<Place> gaps = new HashSet<>();
    for (TaskResult result : check.failures()) {
      if (result.status() == Status.FAILED && !isRejection(result) && gaps.add(result.place())) {
        events.warn(
            Diagnostic.warning(
                "Not validated",
                result.place().withoutText(),
                "The check before the apply has failed at this task on %s, so the files of later tasks are validated only when they are on the host."
                    .formatted(result.host())));
      }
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
