package dev.plumb.protect.outage;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LogHeading;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.OwnTask;
import dev.plumb.engine.PlayContext;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.module.outage.ServiceStatus;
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
public final class OutageCheck implements Feature, HostCheck {

  /** Names the results among those of tasks. */
  private static final String TASK = "services";

  private final PlayContext shared;
  private final TaskContext context;
  private final ServiceWatch services;

  /** Otherwise an outage is a warning, and only the end of the run is compared. */
  private final boolean failsHosts;

  private final Settle settle;

  /** The machines that each comparison looks at again, with the last value of {@code isLast}. */
  private final Map<ChangedMachine, Boolean> young = new LinkedHashMap<>();

  /** By machine and service. */
  private final Map<List<Object>, Outage> outages = new LinkedHashMap<>();

  /** By host: the keys of the outages by which its changes have broken what worked before. */
  private final Map<HostName, Set<List<Object>>> harm = new HashMap<>();

  /** The hosts that were found at fault since {@link #takeBlamed}. */
  private final Set<HostRun> blamed = new LinkedHashSet<>();

  /** The services that the last comparison of each machine has found down. */
  private final Map<ChangedMachine, List<DownService>> down = new ConcurrentHashMap<>();

  /** The last failure of a task on each host that has quoted the log of a service. */
  private final Map<HostName, String> shownLogs = new ConcurrentHashMap<>();

  private final Set<List<Object>> told = new HashSet<>();

  public OutageCheck(EngineRun run) {
    this.shared = run.shared();
    this.context = shared.tasks();
    this.services = run.feature(ServiceWatch.class);
    this.settle = run.options().records().settle();
    this.failsHosts = run.options().records().isGuarded() || context.mode().repair().isPresent();
  }

  @Override
  public List<Outage> outages() {
    return List.copyOf(outages.values());
  }

  @Override
  public void taskEnded(TaskOnHost on, List<Outcome> items, Outcome outcome) {
    outcome
        .problem()
        .map(Diagnostic::detail)
        .filter(detail ->
            detail.contains(LogHeading.END_OF_LOG.text()) && !on.instance().task().isGuarded())
        .ifPresent(detail -> shownLogs.put(on.host().name(), detail));
  }

  public boolean failsHosts() {
    return failsHosts;
  }

  /**
   * Returns the hosts that were found at fault since the last call, also those of earlier batches.
   */
  public List<HostRun> takeBlamed() {
    List<HostRun> all = List.copyOf(blamed);
    blamed.clear();
    return all;
  }

  /** Compares the machines that the hosts have changed since their last comparison. */
  @Override
  public void inspect(JudgedBatch batch) {
    Predicate<HostName> isLast = batch.isLast();
    List<ChangedMachine> due =
        services.changedBy(EngineRun.names(batch.hosts())).stream().filter(this::isDue).toList();
    // The run may end just after the comparison of its last batch.
    if (due.isEmpty() && batch.endsRun()) {
      return;
    }
    due.forEach(young::remove);
    List<ChangedMachine> all = Stream.concat(stillYoung().stream(), due.stream()).toList();
    compare(
        all,
        machine -> young.getOrDefault(machine, isLast.test(machine.name())),
        machine -> young.containsKey(machine) ? Settle.NONE : batch.settle());
    due.forEach(machine -> young.put(machine, isLast.test(machine.name())));
    all.forEach(machine -> publishNew(machine, batch.play()));
    due.stream()
        .filter(machine -> hosts(machine.changers()).stream().noneMatch(HostRun::isFailed))
        .flatMap(machine ->
            Stream.of(machine.unloadedEdits(), machine.earlyEnds(), machine.replacedMounts()))
        .flatMap(List::stream)
        .forEach(context.events()::warn);
  }

  /**
   * Gives the young services their whole time if the run has had an outage. The one that died may
   * have shown that it works too.
   */
  public void awaitYoung(JudgedBatch batch) {
    if (outages.isEmpty()) {
      return;
    }
    List<ChangedMachine> machines = stillYoung();
    compare(machines, machine -> young.getOrDefault(machine, true), _ -> settle.whole());
    young.clear();
    machines.forEach(machine -> publishNew(machine, batch.play()));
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

  private void publishNew(ChangedMachine machine, Play play) {
    Set<HostRun> failed = new HashSet<>();
    for (DownService service : down(machine)) {
      List<Object> key = List.of(machine, service.title());
      if (!outages.containsKey(key)) {
        List<HostRun> atFault = hosts(service.blamed());
        List<HostRun> failing =
            atFault.stream()
                .filter(host -> failsHosts && (!host.isFailed() || failed.contains(host)))
                .toList();
        if (isLogShown(machine, service)) {
          told.add(key);
        }
        add(
            key,
            (isLogShown(machine, service) ? service.withoutLog() : service)
                .outage(!failing.isEmpty(), context.events()::masked, context.events()::maskedLog),
            TASK,
            failing,
            play);
        failed.addAll(failing);
        blamed.addAll(atFault);
        if (service.ranBefore()) {
          blame(key, atFault);
        }
      }
    }
  }

  private boolean isLogShown(ChangedMachine machine, DownService service) {
    return shownLogs.getOrDefault(machine.name(), "").contains(service.title());
  }

  private void blame(List<Object> key, List<HostRun> hosts) {
    hosts.forEach(host -> harm.computeIfAbsent(host.name(), _ -> new LinkedHashSet<>()).add(key));
  }

  private void add(List<Object> key, Outage outage, String task, List<HostRun> failing, Play play) {
    outages.put(key, outage);
    if (failing.isEmpty()) {
      if (!(failsHosts && told.contains(key))) {
        context.events().warn(outage.problem());
      }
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
      List<HostRun> atFault,
      Play play) {
    List<Object> key = List.of(host, what);
    if (!isDown(host, what)) {
      List<HostRun> failing =
          atFault.stream().filter(each -> failsHosts && !each.isFailed()).toList();
      add(
          key,
          new Outage(
              host, what, Outage.State.DOWN, failing.isEmpty() ? problem.asWarning() : problem, ""),
          task,
          failing,
          play);
      blamed.addAll(atFault);
      blame(key, atFault);
    }
  }

  /** Notes that another failure has told the cause of an outage that is about to be reported. */
  public void omitWarning(HostName host, String what) {
    told.add(List.of(host, what));
  }

  /** Puts the blame for a reported outage on further hosts. */
  public void blameAlso(
      HostName host, String what, Diagnostic why, List<HostRun> others, Play play) {
    List<HostRun> failing = others.stream().filter(each -> failsHosts && !each.isFailed()).toList();
    if (!failing.isEmpty()) {
      new OwnTask("health", play, why.place(), context).end(failing, Outcome.failed(why));
      blamed.addAll(failing);
      blame(List.of(host, what), failing);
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

  /** Returns what worked before, and is down by the tasks of a host. */
  public List<Outage> broken(HostRun host) {
    return harm.getOrDefault(host.name(), Set.of()).stream()
        .flatMap(key -> Stream.ofNullable(outages.get(key)))
        .filter(Outage::isDown)
        .toList();
  }

  /**
   * Returns the services of which a failure has come between the stop and a task that names them.
   */
  public Set<String> leftStopped(HostRun host) {
    Set<String> stopped =
        services.changedBy(List.of(host.name())).stream()
            .flatMap(machine -> machine.namesOfStopped().stream())
            .flatMap(Set::stream)
            .collect(Collectors.toSet());
    if (!stopped.isEmpty()) {
      stopped.retainAll(
          host.missed().words().stream().map(ServiceStatus::stem).collect(Collectors.toSet()));
    }
    return stopped;
  }

  /** Returns the services of the machines that a host has changed. */
  public List<KnownService> servicesOf(HostName host) {
    return services.changedBy(List.of(host)).stream()
        .filter(this::isReachable)
        .flatMap(machine -> machine.services().stream())
        .toList();
  }

  /** Returns whether the run has started a service that did not run before, even in vain. */
  public boolean hasStartedNew(HostName host) {
    return newService(host).isPresent()
        || services.changedBy(List.of(host)).stream()
            .flatMap(machine -> down(machine).stream())
            .anyMatch(each -> !each.ranBefore());
  }

  public boolean hasComposed(HostName host, Predicate<String> titles) {
    return services.changedBy(List.of(host)).stream()
        .anyMatch(machine -> !machine.composed(titles).isEmpty());
  }

  /** Notes an undo. A machine that others have changed too keeps what their tasks have stopped. */
  public void noteUndo(HostName host, Predicate<Set<String>> revives) {
    services.changedBy(List.of(host)).stream()
        .filter(machine -> hosts(machine.changers()).stream().allMatch(HostRun::isFailed))
        .forEach(machine -> machine.noteUndo(revives));
  }

  /** Returns a service that works, and that an undo of a host would stop. */
  public Optional<String> newService(HostName host) {
    return services.changedBy(List.of(host)).stream()
        .flatMap(machine -> machine.newService().stream())
        .findFirst();
  }

  /** Brings the former containers of some hosts back, although the new ones may run. */
  public void composeAgain(Map<HostRun, Predicate<String>> titles) {
    List<HostRun> hosts = List.copyOf(titles.keySet());
    List<ChangedMachine> machines =
        services.changedBy(EngineRun.names(hosts)).stream()
            .filter(machine -> isReachable(machine) && !context.interruption().isRequested())
            .filter(machine -> hosts.containsAll(hosts(machine.changers())))
            .toList();
    context
        .executor()
        .runUntilBlocked(
            machines,
            machine ->
                machine.composeAgain(title ->
                    hosts(machine.changers()).stream()
                        .anyMatch(host -> titles.getOrDefault(host, _ -> false).test(title))));
  }

  /** Starts the services that an undo has left down, and finds out which are back. */
  @Override
  public void afterUndo(List<HostRun> hosts, JudgedBatch batch) {
    Play play = batch.play();
    List<ChangedMachine> machines =
        services.changedBy(EngineRun.names(hosts)).stream().filter(this::isReachable).toList();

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
    if (isDown(machine, service)) {
      // An undo on trial may have mended it for a while.
      outages.computeIfPresent(
          List.of(machine, service.title()),
          (_, outage) -> outage.isDown() ? outage : outage.in(Outage.State.DOWN));
    } else {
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
    List<ChangedMachine> machines = services.changedBy(List.of(host));
    List<String> all = new ArrayList<>();
    outages.forEach((key, outage) -> {
      if (outage.state() == Outage.State.DOWN
          && (key.getFirst().equals(host) || !Collections.disjoint(key, machines))) {
        all.add(outage.service() + " " + outage.trouble());
      }
    });
    return all;
  }
}
