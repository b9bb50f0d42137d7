package dev.plumb.engine;

import dev.plumb.engine.cluster.ClusterTaskRun;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.PlayHandlers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskInclusion;
import dev.plumb.engine.task.TaskOutcomes;
import dev.plumb.engine.task.TaskRun;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PlayAction;
import dev.plumb.playbook.Play;
import dev.plumb.playbook.Role;
import dev.plumb.playbook.TaskFlag;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs a play on one batch of its hosts: each task on all hosts before the next one, then the
 * notified handlers.
 */
final class PlayRun {

  private final PlayTargets.PlayTarget target;
  private final Play play;
  private final List<TaskInstance> instances;
  private final PlayHandlers handlers;
  private final List<HostRun> hosts;
  private final PlayContext shared;
  private final TaskContext context;
  private final BatchFailures failures;
  private boolean isStopped;
  private boolean playEnded;

  PlayRun(PlayTargets.PlayTarget target, List<HostRun> hosts, PlayContext shared) {
    this.target = target;
    this.play = target.play();
    this.instances = target.tasks();
    this.hosts = hosts;
    this.shared = shared;
    this.context = shared.tasks();
    this.handlers =
        new PlayHandlers(play, instances, context.expressions(), context.mode().check());
    this.failures = new BatchFailures(hosts, target.maxFailPercentage());
  }

  PlayTargets.PlayTarget target() {
    return target;
  }

  List<HostRun> hosts() {
    return hosts;
  }

  /** Returns whether the play ended early, for other batches as well. */
  boolean playEnded() {
    return playEnded;
  }

  /** Returns whether failures stop the run on all hosts. */
  boolean isStopped() {
    return isStopped;
  }

  /**
   * @param moreBatches whether the play continues with other hosts
   */
  void run(boolean moreBatches) {
    context
        .events()
        .publish(
            new Event.PlayStarted(
                play.name(), play.place(), hosts.stream().map(HostRun::name).toList()));
    for (HostRun host : hosts) {
      host.begin(play, context.sessions());
      context.facts().prefetch(host.vars(), play);
    }
    failures.begin();
    if (play.rollout().free()) {
      runFree();
    } else {
      instances.forEach(instance -> runNext(instance, hosts));
    }

    boolean force = play.rollout().forceHandlers() || shared.forceHandlers();
    if (!isStopped || force) {
      runHandlers(host -> force ? !host.isUnreachable() : host.isActive() && !isStopped);
    }
    isStopped |= failures.stopRun(moreBatches);
  }

  private void runNext(TaskInstance instance, List<HostRun> among) {
    run(instance, among.stream().filter(host -> runs(instance, host)).toList());
    isStopped |= failures.stopPlay(List.of(instance));
  }

  /** After a stop, failed hosts still run their always sections. */
  private boolean runs(TaskInstance instance, HostRun host) {
    return host.shouldRun(instance)
        && host.mayBegin(instance, context.interruption())
        && (!isStopped || host.isFailed());
  }

  /** Runs each host at its own pace, up to each task that needs all hosts. */
  private void runFree() {
    int from = 0;
    while (from < instances.size()) {
      int to = from;
      while (to < instances.size() && !needsAllHosts(instances.get(to))) {
        to++;
      }
      List<TaskInstance> own = instances.subList(from, to);
      own.forEach(
          instance ->
              hosts(host -> runs(instance, host)).stream()
                  .findFirst()
                  .ifPresent(first -> publishTaskStarted(instance, first)));
      context
          .executor()
          .runConcurrently(hosts(host -> !host.isUnreachable()), host -> runOnHost(own, host));
      isStopped |= failures.stopPlay(own);
      if (to < instances.size()) {
        runNext(instances.get(to), hosts);
      }
      from = to + 1;
    }
  }

  private boolean needsAllHosts(TaskInstance instance) {
    return instance.runsOnce()
        || instance.task().inherited().options().throttle().isPresent()
        || instance.task().has(ModuleTrait.CONTROLS_PLAY)
        || instance.task().has(ModuleTrait.CHANGES_INVENTORY)
        || instance.task().include().isPresent()
        || context.preparer().clusterModule(instance).isPresent();
  }

  private void runOnHost(List<TaskInstance> own, HostRun host) {
    for (TaskInstance instance : own) {
      if (runs(instance, host)) {
        host.enter(instance);
        new TaskRun(new HostTask(instance, host, context, handlers), shared.hosts()).run();
      }
    }
  }

  private void runHandlers(Predicate<HostRun> reached) {
    handlers.flush(
        new PlayHandlers.Flush<HostRun>() {
          @Override
          public List<HostRun> hosts() {
            return PlayRun.this.hosts(reached);
          }

          @Override
          public void forEachHost(Consumer<HostRun> work) {
            context
                .executor()
                .runUntilBlocked(
                    hosts(), host -> catchingUnreachable(host, () -> work.accept(host)));
          }

          @Override
          public void run(TaskInstance handler, List<HostRun> notified) {
            // A cluster module needs all hosts, whichever of them notified the handler.
            boolean needsAll =
                !notified.isEmpty() && context.preparer().clusterModule(handler).isPresent();
            PlayRun.this.run(handler, needsAll ? hosts() : notified);
            isStopped |= failures.stopPlay(List.of(handler));
          }
        });
  }

  /** Returns the matching hosts, or none once an interruption is requested. */
  private List<HostRun> hosts(Predicate<HostRun> which) {
    return context.interruption().isRequested() ? List.of() : hosts.stream().filter(which).toList();
  }

  private void publishTaskStarted(TaskInstance instance, HostRun first) {
    context
        .events()
        .publish(
            new Event.TaskStarted(
                context.expressions().name(instance, first.vars()),
                instance.task().module(),
                instance.task().location().place()));
  }

  private void run(TaskInstance instance, List<HostRun> on) {
    if (on.isEmpty()) {
      return;
    }
    if (instance.task().has(ModuleTrait.CONTROLS_PLAY)) {
      control(instance, on);
      return;
    }
    if (!shared.accepts().test(context.expressions().name(instance, on.getFirst().vars()))) {
      return;
    }
    publishTaskStarted(instance, on.getFirst());
    on.forEach(host -> host.enter(instance));
    Optional<ClusterModule<?, ?>> clusterModule = context.preparer().clusterModule(instance);
    if (clusterModule.isPresent()) {
      new ClusterTaskRun(
              instance,
              clusterModule.get(),
              on.stream().map(host -> new HostTask(instance, host, context, handlers)).toList(),
              hostsNotProbed(instance),
              shared.hosts(),
              context)
          .run();
    } else if (instance.runsOnce()) {
      HostRun first = on.getFirst();
      List<HostTask> tasks = runEach(instance, List.of(first));
      tasks.forEach(task -> task.outcomes().shareFailure(on));
      applyEffects(instance, tasks);
      instance
          .sharedVariables()
          .forEach(name -> first.vars().copy(name, on.stream().map(HostRun::vars).toList()));
    } else {
      List<HostTask> tasks = runEach(instance, on);
      if (instance.task().isAnsible() && instance.task().inherited().options().anyErrorsFatal()) {
        failTogether(tasks);
      }
      applyEffects(instance, tasks);
    }
  }

  /** Lets all hosts share the failure of one, so that all of them run rescue and always. */
  private static void failTogether(List<HostTask> tasks) {
    List<HostRun> others =
        tasks.stream().filter(task -> !task.outcomes().hasFailure()).map(HostTask::host).toList();
    tasks.stream()
        .map(HostTask::outcomes)
        .filter(TaskOutcomes::hasFailure)
        .findFirst()
        .ifPresent(failed -> failed.shareFailure(others));
  }

  private List<HostTask> runEach(TaskInstance instance, List<HostRun> on) {
    List<HostTask> tasks =
        on.stream().map(host -> new HostTask(instance, host, context, handlers)).toList();
    int most = throttle(instance, on);
    for (int from = 0; from < tasks.size(); from += most) {
      context
          .executor()
          .runUntilBlocked(
              tasks.subList(from, Math.min(tasks.size(), from + most)),
              task -> new TaskRun(task, shared.hosts()).run());
    }
    return tasks;
  }

  /** Returns how many of the hosts may run a task at the same time. */
  private int throttle(TaskInstance instance, List<HostRun> on) {
    int most =
        instance
            .task()
            .inherited()
            .options()
            .throttle()
            .map(
                value ->
                    context.expressions().render(value, instance, on.getFirst().vars(), Map.of()))
            .filter(value -> value.toString().matches("[0-9]{1,6}"))
            .map(value -> Integer.parseInt(value.toString()))
            .orElse(0);
    return most == 0 ? on.size() : most;
  }

  /** Applies what a task does to the run itself, after all hosts have run it. */
  private void applyEffects(TaskInstance instance, List<HostTask> tasks) {
    if (instance.task().has(ModuleTrait.CHANGES_INVENTORY)) {
      shared.inventory().addHosts(tasks);
    }
    if (instance.task().include().isPresent()) {
      for (TaskInclusion inclusion : TaskInclusion.of(tasks, context.preparer())) {
        handlers.addIncluded(inclusion.included().handlers());
        inclusion.included().instances().forEach(each -> runNext(each, inclusion.hosts()));
        // The next item of a loop may include the same use of a role again.
        inclusion.hosts().forEach(host -> host.leaveInclude(instance));
      }
    }
  }

  /**
   * Returns the hosts that have a cluster task but are not probed: failed hosts, hosts of other
   * batches, and hosts outside the limit. Without them a plan would take them for removed.
   */
  private List<HostRun> hostsNotProbed(TaskInstance instance) {
    return Stream.of(
            hosts.stream().filter(host -> host.isSkippedByFailure(instance)),
            target.hosts().stream().filter(host -> !hosts.contains(host)),
            target.outsideLimit().get().stream())
        .flatMap(each -> each)
        .toList();
  }

  /** Runs a task that controls the play, for the hosts on which its condition holds. */
  private void control(TaskInstance instance, List<HostRun> on) {
    Map<PlayAction, List<HostRun>> byAction = new EnumMap<>(PlayAction.class);
    List<HostRun> invalid = new ArrayList<>();
    for (HostRun host : on) {
      catchingUnreachable(
          host,
          () -> {
            PreparedTask.Item item =
                new HostTask(instance, host, context, handlers).prepare().items().getFirst();
            if (item instanceof PreparedTask.Item.Invalid) {
              invalid.add(host);
            } else if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
              for (Effect effect : call.effects()) {
                if (effect instanceof Effect.ControlPlay(PlayAction action)) {
                  byAction.computeIfAbsent(action, _ -> new ArrayList<>()).add(host);
                }
              }
            }
          });
    }
    if (!invalid.isEmpty()) {
      // It fails there as any other task does.
      publishTaskStarted(instance, invalid.getFirst());
      invalid.forEach(host -> host.enter(instance));
      runEach(instance, invalid);
    }
    byAction.forEach((action, hosts) -> control(action, hosts, instance));
  }

  private void control(PlayAction action, List<HostRun> on, TaskInstance instance) {
    switch (action) {
      case FLUSH_HANDLERS -> {
        on.forEach(host -> host.runHandlersAt(instance.task().location().blocks()));
        runHandlers(host -> on.contains(host) && host.shouldRun(instance));
        on.forEach(host -> host.runHandlersAt(List.of()));
      }
      case END_PLAY, END_BATCH -> {
        hosts.forEach(HostRun::endPlay);
        playEnded |= action == PlayAction.END_PLAY;
      }
      case END_HOST -> {
        Optional<Role> role =
            instance.task().location().role().filter(_ -> instance.task().has(TaskFlag.ENDS_ROLE));
        on.forEach(host -> role.ifPresentOrElse(host::endRole, host::endPlay));
      }
      case CLEAR_HOST_ERRORS -> {
        hosts.forEach(HostRun::clearErrors);
        isStopped = false;
      }
      case REFRESH_INVENTORY -> refreshInventory(instance);
      case CLEAR_FACTS -> on.forEach(host -> host.vars().clearFacts());
      case RESET_CONNECTION -> on.forEach(host -> host.session().reset());
      case NOOP -> {}
    }
  }

  /** In Ansible content, the play ends for hosts that the inventory no longer has. */
  private void refreshInventory(TaskInstance instance) {
    Set<HostName> removed = new HashSet<>(context.preparer().inputs().inventory().hosts());
    shared.inventory().refresh();
    context.preparer().inputs().inventory().hosts().forEach(removed::remove);
    if (instance.task().isAnsible()) {
      hosts(host -> removed.contains(host.name())).forEach(HostRun::endPlay);
    }
  }

  /** Sends the probe of handler markers along with the first request. */
  void probeMarkers() {
    hosts.forEach(handlers::probeMarkers);
  }

  /** Counts a host as unreachable that is lost between tasks. */
  private void catchingUnreachable(HostRun host, Runnable work) {
    try {
      work.run();
    } catch (UnreachableException e) {
      host.count(Status.UNREACHABLE, Excuse.NONE);
      context.events().publish(new Event.Warned(e.reason()));
    } catch (HostLockedException e) {
      host.count(Status.LOCKED, Excuse.NONE);
      context.events().publish(new Event.Warned(e.reason()));
    }
  }
}
