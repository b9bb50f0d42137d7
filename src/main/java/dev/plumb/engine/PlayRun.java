package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.handler.PlayHandlers;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskInclusion;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PlayAction;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.EarlyRead;
import dev.plumb.project.playbook.Location;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Role;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Decides which hosts of one batch run what: each task on all hosts before the next one, then the
 * notified handlers. {@link TaskRunner} runs it.
 */
public final class PlayRun {

  private final PlayTargets.PlayTarget target;
  private final Play play;
  private final List<TaskInstance> instances;
  private final PlayHandlers handlers;
  private final List<HostRun> hosts;
  private final PlayContext shared;
  private final TaskContext context;
  private final BatchFailures failures;
  private final RollingRun rolling;
  private final Draining draining = new Draining();
  private Consumer<HostBatch> judge = _ -> {};
  private boolean hasSuccessor;

  /** Has the hosts of the innermost batch. */
  private TaskRunner runner;

  /** Whether handlers are running in spite of failures. */
  private boolean isForcing;

  private boolean isStopped;
  private boolean playEnded;

  public PlayRun(PlayTargets.PlayTarget target, List<HostRun> hosts, PlayContext shared) {
    this.target = target;
    this.play = target.play();
    this.instances = target.tasks();
    this.hosts = hosts;
    this.shared = shared;
    this.context = shared.tasks();
    this.handlers =
        new PlayHandlers(
            play,
            instances,
            context.expressions(),
            context.preparer(),
            shared.markers(),
            context.mode().check());
    this.runner = new TaskRunner(target, hosts, handlers, shared);
    this.failures = new BatchFailures(hosts, target.maxFailPercentage());
    this.rolling =
        new RollingRun(
            play, handlers, shared, () -> target.maxFailPercentage().isPresent() && !isStopped);
  }

  public PlayTargets.PlayTarget target() {
    return target;
  }

  public List<HostRun> hosts() {
    return hosts;
  }

  public Draining draining() {
    return draining;
  }

  /** Returns whether the play ended early, for other batches as well. */
  boolean playEnded() {
    return playEnded;
  }

  /** Returns whether failures stop the run on all hosts. */
  boolean isStopped() {
    return isStopped;
  }

  /** Returns whether a block or handler with {@code serial} has stopped between its batches. */
  boolean hasHalted() {
    return rolling.hasHalted();
  }

  /**
   * Returns its hosts in the batches of its first block with {@code serial}, or else together. An
   * undo and a prune cannot run that block, but must not restart more hosts at once.
   */
  public List<List<HostRun>> batchesOfBlock() {
    Optional<RollingPart> part =
        instances.stream()
            .flatMap(TaskInstance::withIncluded)
            .flatMap(each -> RollingPart.at(List.of(each), 0, Set.of()).stream())
            .findFirst()
            .filter(_ -> !hosts.isEmpty());
    try {
      return part.map(each -> each.batches(hosts, context.expressions())).orElse(List.of(hosts));
    } catch (BadInputException | UnreachableException _) {
      return hosts.stream().map(List::of).toList();
    }
  }

  /**
   * @param moreBatches whether the play continues with other hosts
   * @param judge can fail hosts before they return to their balancer, and before the next batch of
   *     a block
   */
  void run(boolean moreBatches, Consumer<HostBatch> judge) {
    this.judge = judge;
    this.hasSuccessor = moreBatches;
    run(play.name(), moreBatches);
  }

  /** Runs the play under a heading. */
  public void run(String title, boolean moreBatches) {
    context
        .events()
        .publish(
            new Event.PlayStarted(title, play.place(), hosts.stream().map(HostRun::name).toList()));
    for (HostRun host : hosts) {
      host.begin(play, context);
      if (context.preparer().looksAhead()) {
        context.facts().prefetch(host.vars(), play);
      }
    }
    failures.begin();
    if (play.rollout().free()) {
      runFree();
    } else {
      runAll(instances, new Pass(hosts, false, true, List.of()));
    }

    boolean force = play.rollout().forceHandlers() || shared.forceHandlers();
    if (!isStopped || force) {
      isForcing = force;
      runHandlers(
          host ->
              force ? !host.isUnreachable() && !host.hasEndedPlay() : host.isActive() && !isStopped,
          Optional.empty(),
          true,
          List.of());
    }
    if (!isStopped) {
      runner.forEach(hosts(HostRun::isActive), handlers::warnOfLostMarkers);
    }
    stopIfFailed(moreBatches);
  }

  /** Ends the run if the batch has failed as a whole. */
  void stopIfFailed(boolean moreBatches) {
    isStopped |=
        failures.stopRun(moreBatches)
            || (!hosts.isEmpty() && hosts.stream().allMatch(HostRun::isExcluded));
  }

  /**
   * The hosts that go through a list of tasks.
   *
   * @param ofHandlers whether a host has only those that are notified
   * @param endsPlay whether no task of the play follows the list
   * @param later the tasks that follow it
   */
  private record Pass(
      List<HostRun> hosts, boolean ofHandlers, boolean endsPlay, Iterable<TaskInstance> later) {

    /** Returns the pass of what comes before an index of the list. */
    Pass within(List<HostRun> some, boolean isLast, List<TaskInstance> tasks, int next) {
      return new Pass(
          some,
          ofHandlers,
          isLast,
          () ->
              Stream.concat(
                      tasks.stream().skip(next), StreamSupport.stream(later.spliterator(), false))
                  .iterator());
    }

    /** Returns the index in the list from which the play has only messages and flushes left. */
    int endOfWork(List<TaskInstance> tasks) {
      if (!endsPlay) {
        return Integer.MAX_VALUE;
      }
      int end = ofHandlers ? 0 : tasks.size();
      while (end > 0
          && (tasks.get(end - 1).task().has(ModuleTrait.CONTROLS_PLAY)
              || tasks.get(end - 1).task().has(ModuleTrait.PRINTS_MESSAGE))) {
        end--;
      }
      return end;
    }
  }

  /** Runs tasks, handlers or the content of an include in their order. */
  private void runAll(List<TaskInstance> tasks, Pass pass) {
    runAll(tasks, pass, new HashSet<>());
  }

  /**
   * @param begun the includes whose files have been compared at their turn
   */
  private void runAll(List<TaskInstance> tasks, Pass pass, Set<EarlyRead<?>> begun) {
    Set<EarlyRead<?>> replaced = new HashSet<>();
    Predicate<EarlyRead<?>> isReadAgain =
        each ->
            replaced.contains(each)
                || (!begun.contains(each) && context.preparer().inputs().isOutdated(each));
    int endOfWork = pass.endOfWork(tasks);
    // By index: a handler may include a role that brings more handlers.
    int next = 0;
    while (next < tasks.size()) {
      RollingPart part = rolling.partAt(tasks, next).orElse(null);
      if (part != null && part.includes().stream().noneMatch(isReadAgain)) {
        next += part.tasks().size();
        begun.addAll(part.includes());
        roll(part, pass.within(pass.hosts(), next >= endOfWork, tasks, next), begun);
        continue;
      }

      TaskInstance instance = tasks.get(next++);
      List<HostRun> among = pass.ofHandlers() ? notified(instance, pass.hosts()) : pass.hosts();
      judgeBeforeReturn(instance, among, pass.within(among, false, tasks, next).later());
      among.forEach(host -> host.reach(instance, handlers.all()));
      List<HostRun> on = among.stream().filter(host -> runs(instance, host)).toList();
      var includes = instance.task().location().includes();
      if (on.isEmpty() || includes.stream().anyMatch(replaced::contains)) {
        continue;
      }
      if (!context.preparer().looksAhead()) {
        context.preparer().inputs().forgetLocalFiles();
      }
      var outdated =
          includes.stream()
              .filter(each -> begun.add(each) && context.preparer().inputs().isOutdated(each))
              .findFirst();
      outdated.ifPresent(replaced::add);
      follow(
          instance,
          outdated
              .map(include -> runner.readAgain(include, instance, on))
              .orElseGet(() -> runner.run(instance, on)),
          next >= endOfWork,
          pass.within(on, false, tasks, next).later());
      draining.after(instance, on);
    }
  }

  private void judgeBeforeReturn(
      TaskInstance instance, List<HostRun> among, Iterable<TaskInstance> later) {
    List<HostRun> returning =
        draining.returnedBy(
            instance, among.stream().filter(host -> runs(instance, host)), later, handlers.all());
    if (!returning.isEmpty()) {
      RollingRun.Position at =
          rolling.position().orElse(new RollingRun.Position(target, hasSuccessor));
      judge.accept(
          new HostBatch(
              HostBatch.Point.BEFORE_RETURN,
              this,
              returning,
              returning,
              at.series(),
              at.hasSuccessor()));
    }
  }

  private void roll(RollingPart part, Pass pass, Set<EarlyRead<?>> begun) {
    Predicate<HostRun> takesPart =
        host ->
            part.tasks().stream()
                .anyMatch(each -> pass.ofHandlers() ? host.isDue(each) : runs(each, host));
    TaskRunner outer = runner;
    Set<HostRun> entered = new HashSet<>();
    rolling.run(
        part,
        pass.hosts().stream().filter(takesPart).toList(),
        pass.endsPlay(),
        batch -> {
          entered.addAll(batch);
          runner = new TaskRunner(target, batch, handlers, shared);
          runAll(
              part.tasks(),
              new Pass(batch, pass.ofHandlers(), pass.endsPlay(), pass.later()),
              new HashSet<>(begun));
          runner = outer;
        },
        (batch, finished) ->
            judge.accept(
                new HostBatch(HostBatch.Point.END_OF_BLOCK, this, batch, finished, part, true)));
    if (!pass.ofHandlers()) {
      pass.hosts().stream()
          .filter(host -> !entered.contains(host))
          .forEach(host -> part.tasks().forEach(each -> host.reach(each, handlers.all())));
    }
  }

  /** Does what a task asks of the play. */
  private void follow(
      TaskInstance instance,
      TaskRunner.Requests requests,
      boolean endsPlay,
      Iterable<TaskInstance> later) {
    Map<HostRun, List<TaskInstance>> included =
        instance.isHandler() ? Map.of() : TaskInclusion.byHost(requests.inclusions());
    included.forEach((host, tasks) -> host.upcoming().enter(instance, tasks));
    // As in Ansible, a role of a loop can notify the handlers of a later one.
    requests.inclusions().forEach(each -> handlers.addIncluded(each.included().handlers()));
    int left = requests.inclusions().size();
    for (TaskInclusion inclusion : requests.inclusions()) {
      left--;
      runAll(
          inclusion.included().instances(),
          new Pass(inclusion.hosts(), false, endsPlay && left == 0, later));
      // The next item of a loop may include the same use of a role again.
      inclusion.hosts().forEach(host -> host.leaveInclude(instance));
    }
    included.keySet().forEach(host -> host.upcoming().leave());
    requests.actions().forEach((action, on) -> control(action, on, instance, endsPlay, later));
    isStopped |= failures.stopPlay(List.of(instance));
  }

  /** After a stop, failed hosts still run their always sections. */
  private boolean runs(TaskInstance instance, HostRun host) {
    return host.shouldRun(instance)
        && host.mayBegin(instance, context.interruption())
        && (!isStopped || isForcing || host.isFailed());
  }

  /** Runs each host at its own pace, up to each task that needs all hosts. */
  private void runFree() {
    int endOfWork = new Pass(hosts, false, true, List.of()).endOfWork(instances);
    int from = 0;
    while (from < instances.size()) {
      int to = from;
      while (to < instances.size()
          && !runner.needsAllHosts(instances.get(to))
          && !continuesTogether(instances.get(to))) {
        to++;
      }
      List<TaskInstance> own = instances.subList(from, to);
      own.forEach(instance ->
          hosts(host -> runs(instance, host)).stream()
              .findFirst()
              .ifPresent(first -> runner.publishTaskStarted(instance, first)));
      context
          .executor()
          .runConcurrently(hosts(host -> !host.isUnreachable()), host -> runOnHost(own, host));
      isStopped |= failures.stopPlay(own);
      from = Math.min(to + 1, instances.size());
      while (from < instances.size() && continuesTogether(instances.get(from))) {
        from++;
      }
      runAll(
          instances.subList(to, from),
          new Pass(hosts, false, from >= endOfWork, instances.subList(from, instances.size())));
    }
  }

  /** Returns whether a task is part of a rolling block, or of an include that is read again. */
  private boolean continuesTogether(TaskInstance instance) {
    Location at = instance.task().location();
    return !at.rollingBlocks().isEmpty()
        || at.includes().stream().anyMatch(context.preparer().inputs()::isOutdated);
  }

  private void runOnHost(List<TaskInstance> own, HostRun host) {
    for (TaskInstance instance : own) {
      host.reach(instance, handlers.all());
      if (runs(instance, host)) {
        runner.runAlone(instance, host);
      }
    }
  }

  /**
   * Runs the notified handlers in their order, also those that an earlier run left pending.
   *
   * @param flush the task that runs them; empty if the tasks have ended
   * @param endsPlay whether no task follows
   */
  private void runHandlers(
      Predicate<HostRun> selected,
      Optional<TaskInstance> flush,
      boolean endsPlay,
      Iterable<TaskInstance> later) {
    if (handlers.all().isEmpty()) {
      return;
    }
    Predicate<HostRun> reached = selected.and(host -> !rolling.isHalted(host));
    List<Block.Position> place = flush.map(at -> at.task().location().blocks()).orElse(List.of());
    runner.forEach(hosts(reached), host -> handlers.beginFlush(host, flush.isEmpty()));
    // A handler may notify earlier ones.
    while (hosts(reached).stream()
        .anyMatch(host -> handlers.all().stream().anyMatch(host.handlers()::isNotified))) {
      List<HostRun> on = hosts(reached);
      on.forEach(host -> host.beginHandlers(place, isForcing));
      runAll(handlers.all(), new Pass(on, true, endsPlay, later));
      on.forEach(HostRun::endHandlers);
    }
    runner.forEach(hosts(reached), handlers::removeMarkers);
  }

  private List<HostRun> notified(TaskInstance handler, List<HostRun> among) {
    List<HostRun> notified = among.stream().filter(host -> host.takeNotification(handler)).toList();
    // A cluster module needs all hosts, whichever of them notified the handler.
    return !notified.isEmpty() && context.preparer().clusterModule(handler).isPresent()
        ? among
        : notified;
  }

  /** Returns the matching hosts, or none once an interruption is requested. */
  private List<HostRun> hosts(Predicate<HostRun> which) {
    return context.interruption().isRequested() ? List.of() : hosts.stream().filter(which).toList();
  }

  private void control(
      PlayAction action,
      List<HostRun> on,
      TaskInstance instance,
      boolean endsPlay,
      Iterable<TaskInstance> later) {
    switch (action) {
      case FLUSH_HANDLERS -> {
        if (!instance.isHandler()) {
          runHandlers(
              host -> on.contains(host) && runs(instance, host),
              Optional.of(instance),
              endsPlay,
              later);
          // After a failed handler, a host has missed the others.
          on.forEach(host -> host.reach(instance, handlers.all()));
        }
      }
      case END_PLAY, END_BATCH -> {
        hosts.forEach(HostRun::endPlay);
        playEnded |= action == PlayAction.END_PLAY;
      }
      case END_HOST -> on.forEach(HostRun::endPlay);
      case END_ROLE -> {
        // The action can be a template, which nothing has checked when the playbook was read.
        Role role =
            instance
                .task()
                .location()
                .role()
                .orElseThrow(() ->
                    new BadInputException(
                        "No role to end",
                        instance.task().location().place(),
                        "\"end_role\" is only valid among the tasks of a role."));
        on.forEach(host -> host.endRole(role));
      }
      case CLEAR_HOST_ERRORS -> {
        hosts.forEach(HostRun::clearErrors);
        rolling.clearErrors();
        isStopped = false;
      }
      case REFRESH_INVENTORY -> refreshInventory();
      case CLEAR_FACTS -> on.forEach(host -> host.vars().clearFacts());
      case RESET_CONNECTION -> runner.forEach(on, this::resetConnection);
      case NOOP -> {}
    }
  }

  private void resetConnection(HostRun host) {
    boolean hasMoved = host.followLogin(context, play);
    if (!hasMoved && context.guards().stream().anyMatch(each -> each.needsConnection(host, play))) {
      // A later task may open the way again. Otherwise the undo needs this connection.
      host.session().renewShells();
    } else {
      host.session().reset();
    }
  }

  /** The play ends for hosts that the inventory no longer has. */
  private void refreshInventory() {
    Set<HostName> removed = new HashSet<>(context.preparer().inputs().inventory().hosts());
    shared.inventory().refresh();
    context.preparer().inputs().inventory().hosts().forEach(removed::remove);
    hosts(host -> removed.contains(host.name())).forEach(HostRun::endPlay);
  }

  /** Sends the probe of handler markers along with the first request. */
  void probeMarkers() {
    hosts.forEach(handlers::probeMarkers);
  }

  public PlayHandlers handlers() {
    return handlers;
  }
}
