package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.handler.PlayHandlers;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the {@link RollingPart}s of a {@link PlayRun} batch by batch, until a batch fails. */
final class RollingRun {

  private final Play play;
  private final PlayHandlers handlers;
  private final PlayContext shared;
  private final TaskContext context;
  private final BooleanSupplier toleratesFailures;

  /** The blocks of which a batch is running. */
  private final Set<Block> begun = new HashSet<>();

  /** The hosts whose batch has not begun, because an earlier one has failed. */
  private final Set<HostRun> halted = new HashSet<>();

  private Optional<Position> position = Optional.empty();

  /** Where a running batch stands among those of its play or block. */
  record Position(Object series, boolean hasSuccessor) {}

  /**
   * @param toleratesFailures whether the play permits the failed tasks so far
   */
  RollingRun(
      Play play, PlayHandlers handlers, PlayContext shared, BooleanSupplier toleratesFailures) {
    this.play = play;
    this.handlers = handlers;
    this.shared = shared;
    this.context = shared.tasks();
    this.toleratesFailures = toleratesFailures;
  }

  /** Returns that of the innermost block of which a batch is running. */
  Optional<Position> position() {
    return position;
  }

  /** Returns the part that begins with a task, unless a batch of it is running. */
  Optional<RollingPart> partAt(List<TaskInstance> tasks, int index) {
    return RollingPart.at(tasks, index, begun);
  }

  boolean hasHalted() {
    return !halted.isEmpty();
  }

  boolean isHalted(HostRun host) {
    return halted.contains(host);
  }

  void clearErrors() {
    halted.clear();
  }

  /**
   * @param endsPlay whether no task of the play follows the part
   * @param tasks runs the part on a batch
   * @param judge gets a batch with its finished hosts, and can fail them before the next one begins
   */
  void run(
      RollingPart part,
      List<HostRun> hosts,
      boolean endsPlay,
      Consumer<List<HostRun>> tasks,
      BiConsumer<List<HostRun>, List<HostRun>> judge) {
    List<Block.Position> place = part.place();
    List<HostRun> working = hosts.stream().filter(host -> !host.hasLeft(place)).toList();
    List<HostRun> waiting = hosts;
    Optional<Position> outer = position;
    for (List<HostRun> batch : batches(part, hosts)) {
      int changes = changes(batch);
      waiting = waiting.subList(batch.size(), waiting.size());
      position = Optional.of(new Position(part, !waiting.isEmpty()));
      runBatch(part, batch, tasks);
      position = outer;
      if (waiting.isEmpty() || context.interruption().isRequested()) {
        continue;
      }

      List<HostRun> failedByTask = failed(working, place);
      List<HostRun> failed = failedByTask;
      if (changes(batch) > changes && !batch.stream().allMatch(HostRun::isFailed)) {
        judge.accept(batch, finished(batch, endsPlay));
        failed = failed(working, place);
      }
      boolean isTolerated = failed.equals(failedByTask) && toleratesFailures.getAsBoolean();
      // After a failure, each host of an undo is broken already.
      if (!failed.isEmpty() && !isTolerated && !shared.hosts().isTakingBack()) {
        halt(part, failed, waiting);
        return;
      }
    }
  }

  /** Returns no batch if there is no host, or if the hosts fail for an invalid size. */
  private List<List<HostRun>> batches(RollingPart part, List<HostRun> hosts) {
    Diagnostic problem;
    try {
      return hosts.isEmpty() ? List.of() : part.batches(hosts, context.expressions());
    } catch (BadInputException e) {
      problem = e.diagnostics().getFirst();
    } catch (UnreachableException e) {
      problem = e.reason();
    }
    halted.addAll(hosts);
    new OwnTask("serial", play, problem.place(), context).end(hosts, Outcome.failed(problem));
    return List.of();
  }

  private void runBatch(RollingPart part, List<HostRun> batch, Consumer<List<HostRun>> tasks) {
    RunVars vars = context.expressions().run();
    List<HostName> outerHosts = vars.replaceBatch(EngineRun.names(batch));
    Optional<Object> outer = batch.getFirst().batch();
    Optional<Object> own = Optional.of(new Object());
    batch.forEach(host -> host.setBatch(own));
    begun.addAll(part.blocks());

    tasks.accept(batch);

    part.blocks().forEach(begun::remove);
    batch.forEach(host -> host.setBatch(outer));
    List<HostName> _ = vars.replaceBatch(outerHosts);
    // What other hosts have probed ahead, such as a balancer's state, may depend on this batch.
    context.sessions().notePossibleWait();
  }

  private static int changes(List<HostRun> hosts) {
    return hosts.stream().mapToInt(host -> host.summary().changed()).sum();
  }

  private static List<HostRun> failed(List<HostRun> hosts, List<Block.Position> place) {
    return hosts.stream().filter(host -> host.hasLeft(place)).toList();
  }

  private List<HostRun> finished(List<HostRun> batch, boolean endsPlay) {
    return batch.stream()
        .filter(host -> endsPlay && handlers.all().stream().noneMatch(host.handlers()::isNotified))
        .toList();
  }

  /** The hosts must not go on as if they had run the part, and a safe apply takes them back. */
  private void halt(RollingPart part, List<HostRun> failed, List<HostRun> waiting) {
    halted.addAll(waiting);
    Place place = part.first().task().location().place();
    Set<HostRun> reported = Set.copyOf(failed);
    new OwnTask("serial", play, place, context)
        .end(
            waiting.stream().filter(host -> !reported.contains(host)).toList(),
            Outcome.refused(
                Diagnostic.error(
                    "Earlier batch failed",
                    place.withoutText(),
                    "The later batches have not begun, because %s failed. Remove the cause, and apply again."
                        .formatted(HostName.join(EngineRun.names(failed))))));
  }
}
