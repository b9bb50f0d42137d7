package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.project.playbook.Play;
import dev.plumb.protect.undo.SavedRun;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The request to take a run back.
 *
 * @param hosts a play for all hosts that may have a log
 * @param resumed the unfinished undo of the same run
 * @param otherInventory the run's, if the undo has another one
 * @param failedBefore the IDs of the failed runs that it has continued
 */
public record Undo(
    SavedRun run,
    Play hosts,
    Optional<SavedRun> resumed,
    boolean partial,
    Optional<String> otherInventory,
    List<String> failedBefore)
    implements Reversal {

  @Override
  public Event.RunEnded run(
      EngineRun own,
      BiFunction<RunOptions, EventSink, EngineRun> checks,
      Supplier<List<Diagnostic>> problems) {
    return new UndoRun(
            own,
            sink ->
                checks.apply(own.options().in(RunOptions.Mode.CHECK), sink).acceptingUnknownNames())
        .undo(this);
  }
}
