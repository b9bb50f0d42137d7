package dev.plumb.reversal;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.engine.undo.UndoRecorder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * An undo. A silent check of the playbooks finds the handlers of included roles, and the variables
 * that handlers use.
 *
 * @param checks prepares that check for a receiver of its events
 */
record UndoRun(EngineRun run, Function<EventSink, EngineRun> checks) {

  private TaskContext context() {
    return run.shared().tasks();
  }

  Event.RunEnded undo(Reversal.Undo undo) {
    List<Restorations.Work> work = Restorations.Work.of(run.connect(undo.hosts()));
    AtomicBoolean finished = new AtomicBoolean();
    boolean isCheck = context().mode().check();
    return run.report(
        () -> {
          if (!isCheck) {
            context()
                .undo()
                .start(
                    () ->
                        undo.resumed()
                            .orElseGet(
                                () ->
                                    new SavedRun(
                                        context().applied().author(),
                                        undo.run().project(),
                                        undo.run().id())));
          }
          UndoPlan plan = new UndoPlan(Restorations.of(run), undo.run(), work, false);
          if (!plan.isComplete() && !undo.partial() && !isCheck) {
            plan.refuseAll();
            return;
          }
          if (!plan.hasChanges() && undo.resumed().isEmpty()) {
            plan.dropRestarts();
            if (plan.isComplete() && work.stream().noneMatch(each -> each.host().isFailed())) {
              context()
                  .events()
                  .warn(
                      Diagnostic.warning(
                          "Nothing to restore",
                          Place.NONE,
                          "The run is undone already. To find the ID of an earlier one:\n    plumb undo --list"));
            }
          }
          plan.run(
              plan.hasHandlers() ? playsWithHandlers() : List.of(),
              undo.partial() ? "" : "\nThe undo needs --partial.");
          finished.set(
              !context().interruption().isRequested()
                  && work.stream().noneMatch(each -> each.host().isFailed()));
          if (!isCheck && undo.resumed().isPresent()) {
            Restorations.of(run)
                .forEach(
                    work,
                    each -> context().undo().resume(each.host().name(), each.host().session()));
          }
          plan.reportRefusals();
        },
        _ -> Optional.of(finished.get() ? UndoRecorder.End.FINISHED : UndoRecorder.End.OPEN));
  }

  private List<PlayRun> playsWithHandlers() {
    EngineRun check = checks.apply(_ -> {});
    try {
      check.run(List.of());
      run.adoptVariables(check);
      return check.plays();
    } catch (BadInputException _) {
      // A task that no longer renders must not keep the handlers from running.
      return run.resolvePlays();
    }
  }
}
