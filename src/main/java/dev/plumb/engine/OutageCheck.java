package dev.plumb.engine;

import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.services.ChangedMachine;
import dev.plumb.engine.services.DownService;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.playbook.Play;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides when an apply compares the services of its hosts, and reports those that are down. */
public final class OutageCheck {

  /** Names the results among those of tasks. */
  private static final String TASK = "services";

  private final PlayContext shared;
  private final TaskContext context;
  private final boolean failsHosts;

  /** By machine and service. */
  private final Map<List<Object>, Outage> outages = new LinkedHashMap<>();

  /** The services that the last comparison of each machine has found down. */
  private final Map<ChangedMachine, List<DownService>> down = new ConcurrentHashMap<>();

  /**
   * @param failsHosts otherwise an outage is a warning, and only the end of the run is compared
   */
  OutageCheck(PlayContext shared, boolean failsHosts) {
    this.shared = shared;
    this.context = shared.tasks();
    this.failsHosts = failsHosts;
  }

  List<Outage> outages() {
    return List.copyOf(outages.values());
  }

  /**
   * Compares the hosts of a batch that have finished, or that a rolling play leaves. Between other
   * plays a service may be down on its way.
   *
   * @param later the batches that follow
   * @return the hosts that have failed by it
   */
  List<HostRun> afterBatch(PlayRun batch, List<PlayRun> later) {
    if (!failsHosts || context.services().isEmpty()) {
      return List.of();
    }
    Set<HostName> continuing =
        later.stream()
            .flatMap(each -> each.hosts().stream())
            .filter(host -> !host.isFailed())
            .map(HostRun::name)
            .collect(Collectors.toSet());
    boolean isRolling = batch.target().batches().size() > 1;
    List<HostName> due =
        EngineRun.names(batch.hosts()).stream()
            .filter(host -> isRolling || !continuing.contains(host))
            .toList();
    return report(
        context.services().changedBy(due),
        machine -> !continuing.contains(machine.name()),
        batch.target().play());
  }

  /** Compares all that is left, and returns the hosts that have failed by it. */
  List<HostRun> atEnd(Play last) {
    return report(
        context.services().changedBy(shared.hosts().all().stream().map(HostRun::name).toList()),
        _ -> true,
        last);
  }

  private List<HostRun> report(
      List<ChangedMachine> machines, Predicate<ChangedMachine> isLast, Play play) {
    List<ChangedMachine> due = machines.stream().filter(this::isDue).toList();
    compare(due, isLast);
    Set<HostRun> failed = new LinkedHashSet<>();
    due.forEach(machine -> publishNew(machine, play, failed));
    return List.copyOf(failed);
  }

  /** A command that {@code changed_when} has called unchanged is no change. */
  private boolean isDue(ChangedMachine machine) {
    return machine.isDue()
        && shared.hosts().find(machine.name()).filter(HostRun::isUnreachable).isEmpty()
        && (machine.hasCertainChange()
            || hosts(machine.changers()).stream()
                .map(HostRun::summary)
                .anyMatch(OutageCheck::mayHaveChanged));
  }

  private static boolean mayHaveChanged(HostSummary counts) {
    return counts.changed() + counts.failed() + counts.refused() > 0;
  }

  private List<HostRun> hosts(Collection<HostName> names) {
    return names.stream().flatMap(name -> shared.hosts().find(name).stream()).toList();
  }

  private void compare(List<ChangedMachine> machines, Predicate<ChangedMachine> isLast) {
    if (machines.isEmpty() || context.interruption().isRequested()) {
      return;
    }
    ChangedMachine.Waits waits =
        new ChangedMachine.Waits(
            context.executor()::pause, context.interruption()::isRequested, failsHosts);
    context
        .executor()
        .runUntilBlocked(
            machines,
            machine -> {
              context.events().publishBusy(machine.name(), "comparing its services");
              ChangedMachine.Result result = machine.compare(isLast.test(machine), waits);
              result.gap().ifPresent(context.events()::warn);
              // What was down stays so unless a comparison shows otherwise.
              if (result.gap().isEmpty() || !result.down().isEmpty()) {
                down.put(machine, result.down());
              }
            });
  }

  private void publishNew(ChangedMachine machine, Play play, Set<HostRun> failed) {
    for (DownService service : down(machine)) {
      List<Object> key = List.of(machine, service.title());
      if (outages.containsKey(key)) {
        continue;
      }
      List<HostRun> blamed =
          hosts(service.blamed()).stream()
              .filter(host -> failsHosts && (!host.isFailed() || failed.contains(host)))
              .toList();
      Outage outage =
          service.outage(!blamed.isEmpty(), context.events()::masked, context.events()::maskedLog);
      outages.put(key, outage);
      new OwnTask(TASK, play, outage.problem().place(), context)
          .end(blamed, Outcome.failed(outage.problem()));
      if (blamed.isEmpty()) {
        context.events().warn(outage.problem());
      }
      failed.addAll(blamed);
    }
  }

  /** Starts the services that an undo has left down, and finds out which are back. */
  public void afterUndo(List<HostRun> hosts, Play play) {
    List<ChangedMachine> machines =
        context.services().changedBy(EngineRun.names(hosts)).stream()
            .filter(
                each -> shared.hosts().find(each.name()).filter(HostRun::isUnreachable).isEmpty())
            .toList();
    // A machine that others have changed too keeps what their tasks have stopped.
    machines.stream()
        .filter(machine -> hosts(machine.changers()).stream().allMatch(HostRun::isFailed))
        .forEach(ChangedMachine::noteUndo);
    Map<ChangedMachine, List<DownService>> reported = new HashMap<>();
    machines.forEach(machine -> reported.put(machine, new ArrayList<>(down(machine))));
    compare(machines, _ -> true);
    for (ChangedMachine machine : machines) {
      publishNew(machine, play, new LinkedHashSet<>());
      reported.merge(
          machine,
          down(machine),
          (one, other) -> Stream.concat(one.stream(), other.stream()).toList());
    }
    Function<ChangedMachine, List<DownService>> missing =
        machine ->
            reported.getOrDefault(machine, List.of()).stream()
                .filter(each -> each.ranBefore() && (isDown(machine, each) || !machine.runs(each)))
                .toList();
    List<ChangedMachine> restarted =
        machines.stream()
            .filter(each -> !missing.apply(each).isEmpty() && !context.interruption().isRequested())
            .toList();
    context.executor().runUntilBlocked(restarted, each -> each.startAgain(missing.apply(each)));
    compare(restarted, _ -> true);
    restarted.forEach(machine -> publishNew(machine, play, new LinkedHashSet<>()));
    reported.forEach((machine, all) -> all.forEach(service -> update(machine, service)));
  }

  private List<DownService> down(ChangedMachine machine) {
    return down.getOrDefault(machine, List.of());
  }

  private boolean isDown(ChangedMachine machine, DownService service) {
    return down(machine).stream().anyMatch(each -> each.title().equals(service.title()));
  }

  private void update(ChangedMachine machine, DownService service) {
    if (!isDown(machine, service)) {
      outages.computeIfPresent(
          List.of(machine, service.title()),
          (_, outage) ->
              machine.runs(service)
                  ? outage.in(Outage.State.BACK)
                  : service.ranBefore() || outage.state() != Outage.State.DOWN
                      ? outage
                      : outage.in(Outage.State.WITHDRAWN));
    }
  }

  /** Describes the services that are down on the machines that a host has changed. */
  public List<String> remaining(HostName host) {
    List<ChangedMachine> machines = context.services().changedBy(List.of(host));
    List<String> all = new ArrayList<>();
    outages.forEach(
        (key, outage) -> {
          if (outage.state() == Outage.State.DOWN && !Collections.disjoint(key, machines)) {
            all.add(outage.service() + " is down");
          }
        });
    return all;
  }
}
