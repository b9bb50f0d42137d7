package dev.plumb.reversal;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RunFollower;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Follows a check or an apply: takes the changes of failed hosts back, and lists leftovers. */
public final class Aftercare implements RunFollower {

  private final FailureUndo failures;
  private final Runnable atEnd;

  public Aftercare(EngineRun run) {
    this(
        run,
        () ->
            LeftoverSearch.publish(
                LeftoverSearch.of(run).find(Optional.empty()),
                !run.shared().tasks().mode().check(),
                run.shared().tasks().events()));
  }

  /**
   * @param atEnd replaces the list of leftovers
   */
  Aftercare(EngineRun run, Runnable atEnd) {
    this.failures =
        new FailureUndo(
            Restorations.of(run), run.options().records(), run.outages(), run::noteUndone);
    this.atEnd = atEnd;
  }

  @Override
  public boolean afterBatch(List<PlayRun> plays, List<HostRun> down) {
    return failures.undoFailed(
        Stream.concat(plays.getLast().hosts().stream(), down.stream()), plays);
  }

  @Override
  public void afterServices(List<PlayRun> plays, List<HostRun> down) {
    boolean _ = failures.undoFailed(down.stream(), plays);
  }

  @Override
  public void afterWholeRun() {
    atEnd.run();
  }

  @Override
  public Optional<UndoRecorder.End> endOfLog(Set<HostName> hosts) {
    return failures.end(hosts);
  }
}
