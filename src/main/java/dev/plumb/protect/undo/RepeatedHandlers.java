package dev.plumb.protect.undo;

import dev.plumb.engine.Feature;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.HasCommandLine;
import dev.plumb.module.internal.Restarting;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.RepeatedCommand;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Decides which handlers an undo or a prune runs, and with which values. Thread-safe. */
public final class RepeatedHandlers implements Feature {

  /**
   * The undo of one host.
   *
   * @param former returns the command of a task in the last good apply, by its user and its key
   * @param leftOut gets the handlers that are neither restored nor repeated
   */
  record Undo(
      BiFunction<RunAs, String, Optional<RepeatedCommand>> former, Consumer<Task> leftOut) {}

  private final Map<HostName, Undo> undos = new ConcurrentHashMap<>();

  /** The services that an undo or a prune has stopped, and that no handler may start again. */
  private final Map<HostName, Set<Resource>> stopped = new ConcurrentHashMap<>();

  void begin(HostName host, Undo undo) {
    undos.put(host, undo);
  }

  void end(HostName host) {
    undos.remove(host);
  }

  void withdraw(HostName host, Set<Resource> services) {
    stopped.put(host, services);
  }

  @Override
  public boolean covers(Turn turn) {
    HostName host = turn.host().name();
    return turn.call().instance().isHandler()
        && (undos.containsKey(host) || stopped.containsKey(host));
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return false;
  }

  @Override
  public Optional<Outcome> beforeProbe(Turn turn) {
    ModuleCall<?, ?> call = turn.call();
    Set<Resource> gone = stopped.getOrDefault(turn.host().name(), Set.of());
    if (call.outputs().resources().stream().anyMatch(use -> gone.contains(use.resource()))) {
      return Optional.of(Outcome.skipped("its service was stopped"));
    }
    Undo undo = undos.get(turn.host().name());
    if (undo == null || !call.needsHost() || repeats(call, undo)) {
      return Optional.empty();
    }
    if (TaskKind.of(call) == TaskKind.MANAGED
        && ProbedCall.changesOnlyItsPaths(call.module(), call.footprint())) {
      return Optional.of(Outcome.skipped("the undo has restored its files"));
    }
    undo.leftOut().accept(call.instance().task());
    // The condition of the restart may ask whether it has succeeded.
    return Optional.of(
        Outcome.skipped("an undo does not repeat it")
            .with("rc", Value.of(0))
            .with("stdout", Value.of("")));
  }

  private static boolean repeats(ModuleCall<?, ?> call, Undo undo) {
    return switch (TaskKind.of(call)) {
      case READ_ONLY -> true;
      case REPEATABLE ->
          call.spec() instanceof Restarting
              || !LastGoodValues.isStrict(LastGoodValues.key(call))
              || former(call, undo).isPresent();
      // A module describes a state, which without variables is that of each release.
      case MANAGED ->
          !LastGoodValues.hasVariables(call)
              && call.mayManage()
              && call.footprint().paths().stream()
                  .noneMatch(use ->
                      use.access() == PathUse.Access.WRITES
                          || use.access() == PathUse.Access.EDITS);
      case PERMANENT, MIGRATION, BINDING, UNKNOWN -> false;
    };
  }

  private static Optional<Command> former(ModuleCall<?, ?> call, Undo undo) {
    return Optional.of(LastGoodValues.key(call))
        .filter(key -> !key.isEmpty())
        .flatMap(key -> undo.former().apply(call.runAs(), key))
        .map(RepeatedCommand::command);
  }

  @Override
  public List<Step> begin(Turn turn, List<Step> steps) {
    Undo undo = undos.get(turn.host().name());
    return undo != null && turn.call().spec() instanceof HasCommandLine
        ? former(turn.call(), undo)
            .<List<Step>>map(command -> List.of(new Step.Run(command)))
            .orElse(steps)
        : steps;
  }

  /** The question of the bad release, such as for its port, would get no answer. */
  @Override
  public ModuleCall<?, ?> replace(HostRun host, ModuleCall<?, ?> call) {
    Undo undo = undos.get(host.name());
    return undo != null
            && call.spec() instanceof Restarting.AndAsking spec
            && LastGoodValues.hasVariables(call)
        ? call.with(spec.asking(former(call, undo).map(Command::words).orElse(List.of())))
        : call;
  }
}
