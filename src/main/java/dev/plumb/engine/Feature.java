package dev.plumb.engine;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.task.Guard;
import dev.plumb.remote.Step;
import java.util.List;
import java.util.Map;

/**
 * The one way in which a protection or a prune takes part in a run. The engine calls the features
 * in the order of {@link EngineRun#attach}, and these methods in their order here.
 */
public interface Feature extends Guard {

  /**
   * Called before the first connection.
   *
   * @throws BadInputException if the run must not begin
   */
  default void beforePlays(List<PlayRun> plays) {}

  /** Called first in the run's report. */
  default void begin(List<PlayRun> plays) {}

  /** Returns whether the plays can begin. */
  default boolean admit(List<PlayRun> plays) {
    return true;
  }

  /** Called when a batch of a play has had its handlers, before it is judged. */
  default void playEnded(PlayRun play) {}

  /** Fails the hosts that do not work. Returns whether no further batch may start. */
  default boolean judge(HostBatch batch) {
    return false;
  }

  /** Called after the last batch, also if the run has stopped early. */
  default void afterPlays(List<PlayRun> plays) {}

  /** Called only if the run has had all tasks of its playbooks, and for the last feature first. */
  default void afterWholeRun() {}

  /** Returns the steps to send with the last write of each record. */
  default Map<DriftTracker.Owner, List<Step>> lastSteps() {
    return Map.of();
  }

  /** Called before the connections are closed, however the run has ended. */
  default void close() {}

  /** Returns what the run's summary says of outages. */
  default List<Outage> outages() {
    return List.of();
  }
}
