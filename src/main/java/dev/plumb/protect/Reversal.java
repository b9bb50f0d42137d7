package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** What a run does in place of the tasks of its playbooks: an undo or a prune. */
public interface Reversal {

  /**
   * @param checks prepares a check of the playbooks with some options, for a receiver of its events
   * @param problems returns those of the playbooks
   */
  Event.RunEnded run(
      EngineRun run,
      BiFunction<RunOptions, EventSink, EngineRun> checks,
      Supplier<List<Diagnostic>> problems);
}
