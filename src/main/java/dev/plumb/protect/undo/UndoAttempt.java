package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.login.LoginGuard;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One attempt of an automatic undo, on some hosts at once. */
final class UndoAttempt {

  private final Restorations restorations;
  private final TaskContext context;
  private final UndoRecorder undo;
  private final Map<HostRun, UndoSelection> chosen;
  private final FailureUndo.Round round;
  private final List<Restorations.Work> work;
  private final SavedRun run;

  /** The hosts on which a step has failed, and those that have their changes again. */
  final Set<HostRun> unfinished = new HashSet<>();

  final Set<HostRun> redone = new HashSet<>();
  final UndoPlan plan;

  /**
   * Reads the logs.
   *
   * @param earlier empty for the current run
   */
  UndoAttempt(
      Restorations restorations,
      Map<HostRun, UndoSelection> chosen,
      Optional<SavedRun> earlier,
      FailureUndo.Round round) {
    this.restorations = restorations;
    this.context = restorations.shared().tasks();
    this.undo = context.feature(UndoRecorder.class);
    this.chosen = chosen;
    this.round = round;
    this.run = earlier.orElseGet(undo::run);
    this.work = work(chosen.keySet());
    undo.flush(
        EngineRun.names(chosen.keySet().stream().filter(host -> !host.isUnreachable()).toList()));
    List<Runnable> resume = chosen.keySet().stream().map(HostRun::suspendFailure).toList();
    this.plan =
        new UndoPlan(
            restorations,
            run,
            work,
            earlier.isEmpty(),
            host -> Optional.ofNullable(chosen.get(host)));
    if (earlier.isEmpty()) {
      plan.dropUnreachedHandlers();
    }
    resume.forEach(Runnable::run);
  }

  private List<Restorations.Work> work(Collection<HostRun> hosts) {
    return hosts.stream()
        .map(host ->
            new Restorations.Work(
                host,
                round.plays().reversed().stream()
                    .filter(each -> EngineRun.names(each.hosts()).contains(host.name()))
                    .findFirst()
                    .map(each -> each.target().play())
                    .orElse(round.last())))
        .toList();
  }

  /**
   * Takes the changes back. Those on trial are made again where that does not help: former files
   * beside a migration would leave such a host worse than a plain apply.
   *
   * @param look finds out what works now
   * @param hasHelped is asked after that
   */
  void run(Consumer<List<HostRun>> look, Predicate<HostRun> hasHelped) {
    List<HostRun> hosts = List.copyOf(chosen.keySet());
    // Reports print the failure now, and so before the warnings of its undo.
    context.events().publish(new Event.TaskStarted("undo", "undo", Place.NONE));
    hosts.forEach(host -> LoginGuard.of(host).beginAgain());
    Runnable restore = () -> unfinished.addAll(unfailed(hosts, () -> plan.run(round.plays(), "")));
    if (chosen.values().stream().noneMatch(each -> each.is(UndoSelection.Extent.ON_TRIAL))) {
      undo.without(restore);
      look.accept(hosts);
    } else {
      undo.apart(trial -> {
        restore.run();
        look.accept(hosts);
        // The former release may not even start.
        redo(
            trial,
            hosts.stream()
                .filter(host ->
                    Objects.requireNonNull(chosen.get(host)).is(UndoSelection.Extent.ON_TRIAL))
                .filter(host -> unfinished.contains(host) || !hasHelped.test(host))
                .toList(),
            look);
      });
    }
    List<HostRun> done =
        hosts.stream()
            .filter(host -> !redone.contains(host) && !unfinished.contains(host))
            .toList();
    undo.without(() ->
        unfinished.addAll(
            unfailed(
                done,
                () -> {
                  plan.settleMarkers(
                      hosts.stream().filter(host -> !redone.contains(host)).toList());
                  plan.reportRefusals();
                })));
  }

  private void redo(SavedRun trial, List<HostRun> hosts, Consumer<List<HostRun>> look) {
    if (hosts.isEmpty() || context.interruption().isRequested()) {
      return;
    }
    undo.flush(EngineRun.names(hosts));
    List<HostRun> failed =
        unfailed(
            hosts,
            () -> {
              UndoPlan again = new UndoPlan(restorations, trial, work(hosts), true);
              undo.without(() -> {
                again.redo(round.plays());
                again.reportRefusals();
              });
            });
    unfinished.addAll(failed);
    if (!context.interruption().isRequested()) {
      // A service that the run has left down fails its restart again.
      hosts.stream().filter(host -> !host.isUnreachable()).forEach(redone::add);
    }
    look.accept(hosts);
  }

  /** Lets failed hosts do some work, and returns those that fail at it. */
  private List<HostRun> unfailed(List<HostRun> hosts, Runnable task) {
    List<Runnable> resume = hosts.stream().map(HostRun::suspendFailure).toList();
    restorations.shared().hosts().takeBack(task);
    List<HostRun> failed = hosts.stream().filter(HostRun::isFailed).toList();
    resume.forEach(Runnable::run);
    return failed;
  }
}
