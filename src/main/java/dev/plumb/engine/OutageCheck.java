package dev.plumb.engine;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.services.ChangedMachine;
import dev.plumb.engine.services.DownService;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.module.outage.Settle;
import dev.plumb.project.playbook.Play;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the services of hosts, and keeps what a run has left down. */
public final class OutageCheck {

  /** Names the results among those of tasks. */
  private static final String TASK = "services";

  private final PlayContext shared;
  private final TaskContext context;
  private final boolean failsHosts;
  private final Settle settle;

  /** The machines that each comparison looks at again, with the last value of {@code isLast}. */
  private final Map<ChangedMachine, Boolean> young = new LinkedHashMap<>();

  /** By machine and service. */
  private final Map<List<Object>, Outage> outages = new LinkedHashMap<>();

  /** The hosts whose changes have broken something that worked before. */
  private final Set<HostName> harmful = new HashSet<>();

  /** The services that the last comparison of each machine has found down. */
  private final Map<ChangedMachine, List<DownService>> down = new ConcurrentHashMap<>();

  /**
   * @param failsHosts otherwise an outage is a warning, and only the end of the run is compared
   */
  OutageCheck(PlayContext shared, boolean failsHosts, Settle settle) {
    this.settle = settle;
    this.shared = shared;
    this.context = shared.tasks();
    this.failsHosts = failsHosts;
  }

  List<Outage> outages() {
    return List.copyOf(outages.values());
  }

  public boolean failsHosts() {
    return failsHosts;
  }

  /**
   * Compares the machines that some hosts have changed since their last comparison.
   *
   * @param isLast false for a machine on which a later play may still set up a new service
   * @param isEnd whether the run ends now, perhaps just after the comparison of its last batch
   * @return the hosts that it has found at fault
   */
  public Set<HostRun> compare(
      Collection<HostRun> hosts, Predicate<HostName> isLast, boolean isEnd, Play play) {
    return compare(hosts, isLast, isEnd, play, settle);
  }

  /** Does the same with another wait than the run's. */
  public Set<HostRun> compare(
      Collection<HostRun> hosts,
      Predicate<HostName> isLast,
      boolean isEnd,
      Play play,
      Settle wait) {
    List<ChangedMachine> due =
        context.services().changedBy(hosts.stream().map(HostRun::name).toList()).stream()
            .filter(this::isDue)
            .toList();
    if (due.isEmpty() && isEnd) {
      return Set.of();
    }
    due.forEach(young::remove);
    List<ChangedMachine> all = Stream.concat(stillYoung().stream(), due.stream()).toList();
    compare(
        all,
        machine -> young.getOrDefault(machine, isLast.test(machine.name())),
        machine -> young.containsKey(machine) ? Settle.NONE : wait);
    due.forEach(machine -> young.put(machine, isLast.test(machine.name())));
    Set<HostRun> blamed = new LinkedHashSet<>();
    all.forEach(machine -> blamed.addAll(publishNew(machine, play)));
    due.stream()
        .filter(machine -> hosts(machine.changers()).stream().noneMatch(HostRun::isFailed))
        .flatMap(machine ->
            Stream.of(machine.unloadedEdits(), machine.earlyEnds(), machine.replacedMounts()))
        .flatMap(List::stream)
        .forEach(context.events()::warn);
    return blamed;
  }

  /**
   * Gives the young services their whole time if the run has had an outage. The one that died may
   * have shown that it works too.
   *
   * @return the hosts that it has found at fault
   */
  public Set<HostRun> awaitYoung(Play play) {
    if (outages.isEmpty()) {
      return Set.of();
    }
    List<ChangedMachine> machines = stillYoung();
    compare(machines, machine -> young.getOrDefault(machine, true), _ -> settle.whole());
    young.clear();
    Set<HostRun> blamed = new LinkedHashSet<>();
    machines.forEach(machine -> blamed.addAll(publishNew(machine, play)));
    return blamed;
  }

  private List<ChangedMachine> stillYoung() {
    young.keySet().removeIf(machine -> !machine.isYoung() || !isReachable(machine));
    return List.copyOf(young.keySet());
  }

  /** A command that {@code changed_when} has called unchanged is no change. */
  private boolean isDue(ChangedMachine machine) {
    return machine.isDue()
        && isReachable(machine)
        && (machine.hasCertainChange()
            || hosts(machine.changers()).stream()
                .map(HostRun::summary)
                .anyMatch(OutageCheck::mayHaveChanged));
  }

  private boolean isReachable(ChangedMachine machine) {
    return shared.hosts().find(machine.name()).filter(HostRun::isUnreachable).isEmpty();
  }

  private static boolean mayHaveChanged(HostSummary counts) {
    return counts.changed() + counts.failed() + counts.refused() > 0;
  }

  private List<HostRun> hosts(Collection<HostName> names) {
    return names.stream().flatMap(name -> shared.hosts().find(name).stream()).toList();
  }

  private void compare(
      List<ChangedMachine> machines,
      Predicate<ChangedMachine> isLast,
      Function<ChangedMachine, Settle> wait) {
    if (machines.isEmpty() || context.interruption().isRequested()) {
      return;
    }
    context
        .executor()
        .runUntilBlocked(
            machines,
            machine -> {
              ChangedMachine.Waits waits =
                  new ChangedMachine.Waits(
                      context.executor()::pause,
                      context.interruption()::isRequested,
                      failsHosts,
                      wait.apply(machine),
                      context.applied().runId(),
                      doing -> context.events().publishBusy(machine.name(), doing));
              ChangedMachine.Result result = machine.compare(isLast.test(machine), waits);
              result.gap().ifPresent(context.events()::warn);
              // What was down stays so unless a comparison shows otherwise.
              if (result.gap().isEmpty() || !result.down().isEmpty()) {
                down.put(machine, result.down());
              }
            });
  }

  private List<HostRun> publishNew(ChangedMachine machine, Play play) {
    List<HostRun> all = new ArrayList<>();
    Set<HostRun> failed = new HashSet<>();
    for (DownService service : down(machine)) {
      List<Object> key = List.of(machine, service.title());
      if (!outages.containsKey(key)) {
        List<HostRun> blamed = hosts(service.blamed());
        List<HostRun> failing =
            blamed.stream()
                .filter(host -> failsHosts && (!host.isFailed() || failed.contains(host)))
                .toList();
        add(
            key,
            service.outage(
                !failing.isEmpty(), context.events()::masked, context.events()::maskedLog),
            TASK,
            failing,
            play);
        failed.addAll(failing);
        all.addAll(blamed);
        if (service.ranBefore()) {
          harmful.addAll(service.blamed());
        }
      }
    }
    return all;
  }

  private void add(List<Object> key, Outage outage, String task, List<HostRun> failing, Play play) {
    outages.put(key, outage);
    if (failing.isEmpty()) {
      context.events().warn(outage.problem());
    } else {
      new OwnTask(task, play, outage.problem().place(), context)
          .end(failing, Outcome.failed(outage.problem()));
    }
  }

  /**
   * Reports that something else than a service has stopped working, unless it is reported already.
   *
   * @param what its name in the summary
   * @param task names the result among those of tasks
   */
  public void report(
      HostName host,
      String what,
      Diagnostic problem,
      String task,
      List<HostRun> blamed,
      Play play) {
    List<Object> key = List.of(host, what);
    if (!isDown(host, what)) {
      List<HostRun> failing =
          blamed.stream().filter(each -> failsHosts && !each.isFailed()).toList();
      add(
          key,
          new Outage(
              host, what, Outage.State.DOWN, failing.isEmpty() ? problem.asWarning() : problem, ""),
          task,
          failing,
          play);
      harmful.addAll(EngineRun.names(blamed));
    }
  }

  /** Returns whether this run has reported a service of a machine as its own outage. */
  public boolean hasReported(HostName machine, String service) {
    return outages.values().stream()
        .filter(each -> each.state() != Outage.State.ALREADY_DOWN)
        .anyMatch(each -> each.host().equals(machine) && each.service().equals(service));
  }

  public boolean isDown(HostName host, String what) {
    return Optional.ofNullable(outages.get(List.of(host, what))).filter(Outage::isDown).isPresent();
  }

  /** Notes that such a thing works again. */
  public void recovered(HostName host, String what) {
    outages.computeIfPresent(List.of(host, what), (_, outage) -> outage.in(Outage.State.BACK));
  }

  /** Returns whether the run has broken something by the tasks of a host that worked before. */
  public boolean isHarmful(HostRun host) {
    return harmful.contains(host.name())
        || context.validations().hasAvertedOutage(host.name())
        || isLeftStopped(host);
  }

  /** A failure may have come between the stop of a service and the task that names it again. */
  private boolean isLeftStopped(HostRun host) {
    Set<String> stopped =
        context.services().changedBy(List.of(host.name())).stream()
            .flatMap(machine -> machine.namesOfStopped().stream())
            .flatMap(Set::stream)
            .collect(Collectors.toSet());
    return !stopped.isEmpty()
        && host.missed().words().stream()
            .anyMatch(word -> stopped.contains(word.replaceFirst("\\.service$", "")));
  }

  /** Returns a service that works, and that an undo of a host would stop. */
  public Optional<String> newService(HostName host) {
    return context.services().changedBy(List.of(host)).stream()
        .flatMap(machine -> machine.newService().stream())
        .findFirst();
  }

  /** Brings the former containers of some hosts back, although the new ones may run. */
  public void composeAgain(List<HostRun> hosts) {
    List<ChangedMachine> machines =
        context.services().changedBy(EngineRun.names(hosts)).stream()
            .filter(machine -> isReachable(machine) && !context.interruption().isRequested())
            .filter(machine -> hosts.containsAll(hosts(machine.changers())))
            .toList();
    context.executor().runUntilBlocked(machines, ChangedMachine::composeAgain);
  }

  /** Starts the services that an undo has left down, and finds out which are back. */
  public void afterUndo(List<HostRun> hosts, Play play) {
    List<ChangedMachine> machines =
        context.services().changedBy(EngineRun.names(hosts)).stream()
            .filter(this::isReachable)
            .toList();
    // A machine that others have changed too keeps what their tasks have stopped.
    machines.stream()
        .filter(machine -> hosts(machine.changers()).stream().allMatch(HostRun::isFailed))
        .forEach(ChangedMachine::noteUndo);
    machines.forEach(young::remove);
    Map<ChangedMachine, List<DownService>> reported = new HashMap<>();
    machines.forEach(machine -> reported.put(machine, new ArrayList<>(down(machine))));
    // After an outage, time matters less than a certain answer.
    compare(machines, _ -> true, _ -> settle.whole());
    for (ChangedMachine machine : machines) {
      publishNew(machine, play);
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
    compare(restarted, _ -> true, _ -> settle.whole());
    restarted.forEach(machine -> publishNew(machine, play));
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

  /** Describes what is down on a host, and on the machines that it has changed. */
  public List<String> remaining(HostName host) {
    List<ChangedMachine> machines = context.services().changedBy(List.of(host));
    List<String> all = new ArrayList<>();
    outages.forEach((key, outage) -> {
      if (outage.state() == Outage.State.DOWN
          && (key.getFirst().equals(host) || !Collections.disjoint(key, machines))) {
        all.add(outage.service() + (outage.command().isEmpty() ? " fails" : " is down"));
      }
    });
    return all;
  }
}
