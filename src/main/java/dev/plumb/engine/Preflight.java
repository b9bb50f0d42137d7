package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.project.playbook.Play;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The silent check before a safe apply. Only a validator's rejection and an outdated checkout stop
 * a host: any other failure may be one that the apply repairs.
 */
final class Preflight implements EventSink {

  private final List<TaskResult> rejections = new ArrayList<>();
  private final List<Diagnostic> newerWork = new ArrayList<>();
  private final Set<Place> gaps = new HashSet<>();
  private final List<Event> notes = new ArrayList<>();

  private Preflight() {}

  /**
   * @param check runs the check for a receiver of its events
   */
  static Preflight of(Consumer<EventSink> check) {
    Preflight preflight = new Preflight();
    try {
      check.accept(preflight);
    } catch (BadInputException e) {
      Diagnostic cause = e.diagnostics().getFirst();
      preflight.notes.add(
          new Event.Warned(
              Diagnostic.warning(
                  "Not validated",
                  cause.place(),
                  "The check before the apply has ended early: %s.".formatted(cause.summary()))));
    }
    return preflight;
  }

  @Override
  public void accept(Event event) {
    switch (event) {
      case Event.TaskEnded(TaskResult result, boolean isItem) when !isItem && isRejection(result) ->
          rejections.add(result);
      case Event.Warned(Diagnostic problem)
          when problem.summary().equals(ProblemKind.CHECKOUT_BEHIND) ->
          newerWork.add(problem);
      case Event.TaskEnded(TaskResult result, boolean isItem)
          when !isItem
              && result.status() == Status.FAILED
              && !result.ignored()
              && gaps.add(result.place()) ->
          notes.add(
              new Event.Warned(
                  Diagnostic.warning(
                      "Not validated",
                      result.place().withoutText(),
                      "The check before the apply has failed at this task on %s, so the files of later tasks are not validated."
                          .formatted(result.host()))));
      default -> {}
    }
  }

  private static boolean isRejection(TaskResult result) {
    return !result.ignored()
        && result
            .problem()
            .filter(each -> each.summary().equals(ValidationResult.FAILURE))
            .isPresent();
  }

  /** Fails the hosts that the apply must leave alone, and returns whether it can begin. */
  boolean admit(PlayContext shared, Play first) {
    EventPublisher events = shared.tasks().events();
    if (!newerWork.isEmpty()) {
      List<HostRun> all = List.copyOf(shared.hosts().all());
      events.publish(new Event.PlayStarted(first.name(), first.place(), EngineRun.names(all)));
      new OwnTask("checkout", first, Place.NONE, shared.tasks())
          .end(all, Outcome.refused(newerWork.getFirst()));
      return false;
    }
    notes.forEach(events::publish);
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
          .ifPresent(
              host -> {
                events.publish(new Event.TaskEnded(rejection, false));
                host.count(Status.FAILED, Excuse.NONE);
                host.exclude();
              });
    }
    return true;
  }
}
