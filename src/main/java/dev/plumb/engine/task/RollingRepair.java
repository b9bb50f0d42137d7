package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.handler.PlayHandlers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.ResourceUse;
import dev.plumb.project.playbook.Play;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How far a repair of drift has come: whether it waits for a health check, and whether it may
 * change a further batch of a play or a block. Thread-safe.
 */
final class RollingRepair {

  /** Why the health of a batch is not established. */
  enum Reason {
    NOT_PASSED("has not passed on %s. Find the cause there, or apply the playbook."),
    NOT_RUN(
        """
        may be a health check, and a repair cannot run it on %s. If it only reads, add:
            changed_when: false
        Otherwise apply the playbook.\
        """),
    NOT_PREPARED(
        "may be a health check, and needs a result that a repair does not have on %s. Apply the playbook."),
    AFTER_RESTART(
        "follows a restart on %s, and a repair cannot run it. The next batch waits for the next"
            + " round. If the task only reads, add:\n"
            + "    changed_when: false\n"
            + "    check_mode: false");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  /**
   * @param ofPlay each batch of a play has its own
   * @param ofBlock the one within that, if a block or a handler has {@code serial}
   */
  private record BatchKey(PlayHandlers ofPlay, Optional<Object> ofBlock) {
    static BatchKey of(HostTask task) {
      return new BatchKey(task.handlers(), task.host().batch());
    }

    boolean precedes(BatchKey current) {
      return !ofPlay.equals(current.ofPlay)
          || (ofBlock.isPresent() && current.ofBlock.isPresent() && !equals(current));
    }
  }

  /**
   * @param followsRepair whether the repair may be the cause, so that no kind of it is harmless
   */
  private record Stop(BatchKey batch, boolean followsRepair, Diagnostic warning) {}

  private final Set<HostRun> repaired = new HashSet<>();
  private final Set<HostRun> differing = new HashSet<>();
  private final Set<BatchKey> repairedBatches = new HashSet<>();
  private final Set<BatchKey> restartedBatches = new HashSet<>();
  private final IdentityHashMap<Play, List<Stop>> stops = new IdentityHashMap<>();

  /** Returns whether a call only reads or waits. */
  static boolean observes(ModuleCall<?, ?> call) {
    return TaskKind.of(call) == TaskKind.READ_ONLY
        || (!mayRestart(call) && call.footprint().paths().stream().noneMatch(PathUse::changes));
  }

  private static boolean mayRestart(ModuleCall<?, ?> call) {
    Footprint footprint = call.footprint();
    return call.instance().isHandler()
        || footprint.resources().stream().anyMatch(ResourceUse::manages)
        || (footprint.reach() != Footprint.Reach.NAMED_FILES
            && footprint.reach() != Footprint.Reach.NOTHING_ELSE);
  }

  synchronized void addChange(HostTask task, ModuleCall<?, ?> call) {
    repaired.add(task.host());
    repairedBatches.add(BatchKey.of(task));
    if (mayRestart(call)) {
      restartedBatches.add(BatchKey.of(task));
    }
  }

  /** Notes a change that an apply would make, and the repair does not. */
  synchronized void addOmission(HostTask task) {
    differing.add(task.host());
  }

  /** Returns whether the repair has changed the task's host or batch. */
  synchronized boolean followsRepair(HostTask task) {
    return repaired.contains(task.host()) || repairedBatches.contains(BatchKey.of(task));
  }

  /** Returns whether a health check gets the time that an apply gives it. */
  synchronized boolean waits(HostTask task) {
    // Before the first change, the check that led to the repair has waited.
    return followsRepair(task) || (!repaired.isEmpty() && !differing.contains(task.host()));
  }

  /** Returns why a health check that does not pass must not fail its host. */
  synchronized Optional<String> doubt(HostTask task) {
    if (differing.contains(task.host())) {
      return Optional.of("It may need a change that a repair does not make.");
    }
    // A failed host would not run its handlers.
    return repaired.isEmpty()
            || task.handlers().all().stream().anyMatch(task.host().handlers()::isNotified)
        ? Optional.of("It may need a later repair.")
        : Optional.empty();
  }

  /** Keeps the later batches of a task's play from being repaired. */
  synchronized void stopAfter(HostTask task, Reason reason) {
    if (reason == Reason.AFTER_RESTART && !restartedBatches.contains(BatchKey.of(task))) {
      return;
    }
    TaskInstance instance = task.instance();
    stops
        .computeIfAbsent(instance.play(), _ -> new ArrayList<>())
        .add(
            new Stop(
                BatchKey.of(task),
                repairedBatches.contains(BatchKey.of(task)),
                Diagnostic.warning(
                    "Later batches not repaired",
                    instance.task().location().place(),
                    "This task " + reason.text.formatted(task.host().name()))));
  }

  /** Returns why a call must not change its host. */
  synchronized Optional<Diagnostic> obstacle(HostTask task, ModuleCall<?, ?> call) {
    boolean restarts = mayRestart(call) || !call.instance().task().notifies().isEmpty();
    return stops.getOrDefault(call.instance().play(), List.of()).stream()
        .filter(stop -> stop.batch().precedes(BatchKey.of(task)))
        .filter(stop -> restarts || stop.followsRepair())
        .map(Stop::warning)
        .findFirst();
  }
}
