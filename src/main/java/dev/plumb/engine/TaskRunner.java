package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.cluster.ClusterTaskRun;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.PlayHandlers;
import dev.plumb.engine.prepare.HostChoice;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskInclusion;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.engine.task.TaskOutcomes;
import dev.plumb.engine.task.TaskRun;
import dev.plumb.engine.task.UnknownResults;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PlayAction;
import dev.plumb.project.playbook.EarlyRead;
import dev.plumb.project.playbook.Include;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.UnreachableException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs one task, handler or include on the hosts that {@link PlayRun} has chosen. */
public final class TaskRunner {
  /** What a task asks of its play: to run further tasks, or an action for some hosts. */
  record Requests(List<TaskInclusion> inclusions, Map<PlayAction, List<HostRun>> actions) {
    static final Requests NONE = new Requests(List.of(), Map.of());
  }

  private static final Set<String> FOR_ALL_HOSTS =
      Set.of("end_play", "end_batch", "clear_facts", "clear_host_errors");

  private final PlayTargets.PlayTarget target;
  private final List<HostRun> hosts;
  private final PlayHandlers handlers;
  private final PlayContext shared;
  private final TaskContext context;

  /**
   * @param hosts all of the batch
   */
  TaskRunner(
      PlayTargets.PlayTarget target,
      List<HostRun> hosts,
      PlayHandlers handlers,
      PlayContext shared) {
    this.target = target;
    this.hosts = hosts;
    this.handlers = handlers;
    this.shared = shared;
    this.context = shared.tasks();
  }

  Requests run(TaskInstance instance, List<HostRun> on) {
    if (instance.task().has(ModuleTrait.CONTROLS_PLAY)) {
      return control(instance, on);
    }
    if (!shared.accepts().test(context.expressions().name(instance, on.getFirst().vars()))) {
      return Requests.NONE;
    }
    begin(instance, on);
    instance.forgetEmptyIncludes();
    List<HostTask> tasks;
    if (runsOnce(instance)) {
      tasks = runOnce(instance, on);
    } else {
      tasks = runEach(instance, on);
      if (AnsibleRule.FATAL_ERRORS_RUN_RESCUE.appliesTo(instance.task().language())
          && instance.task().inherited().options().anyErrorsFatal()) {
        failTogether(tasks);
        on.stream()
            .map(HostRun::unknowns)
            .filter(UnknownResults::lastMayFail)
            .findFirst()
            .ifPresent(
                first -> on.forEach(host -> host.unknowns().sharePossibleFailure(instance, first)));
      }
    }
    context.sessions().endTask();
    if (instance.task().has(ModuleTrait.CHANGES_INVENTORY)) {
      shared.inventory().addHosts(tasks);
    }
    return instance.task().include().isPresent()
        ? new Requests(TaskInclusion.of(tasks, context.preparer()), Map.of())
        : Requests.NONE;
  }

  private boolean runsOnce(TaskInstance instance) {
    return instance.runsOnce()
        && context.preparer().clusterModule(instance).stream()
            .noneMatch(module -> new HostChoice(module, instance.task()).needsAllMembers());
  }

  /** Runs a task on a host that does not wait for the others. */
  void runAlone(TaskInstance instance, HostRun host) {
    host.enter(instance);
    new TaskRun(task(instance, host), shared.hosts()).run();
    context.sessions().endTask();
  }

  /**
   * Reads an include again whose turn has come with its first task, which fails if it is invalid.
   */
  Requests readAgain(
      EarlyRead<Include.IncludedTasks> include, TaskInstance first, List<HostRun> on) {
    try {
      return new Requests(
          List.of(new TaskInclusion(first.readAgain(include, context.preparer()), on)), Map.of());
    } catch (BadInputException e) {
      begin(first, on);
      on.forEach(host -> task(first, host).end(Outcome.invalid(e.diagnostics())));
      return Requests.NONE;
    }
  }

  /** Does work between tasks; a host that is lost meanwhile drops out. */
  void forEach(List<HostRun> on, Consumer<HostRun> work) {
    context
        .executor()
        .runUntilBlocked(on, host -> catchingUnreachable(context, host, () -> work.accept(host)));
  }

  private HostTask task(TaskInstance instance, HostRun host) {
    return new HostTask(new TaskOnHost(instance, host, context), handlers, shared.hosts());
  }

  private void begin(TaskInstance instance, List<HostRun> on) {
    publishTaskStarted(instance, on.getFirst());
    on.forEach(host -> host.enter(instance));
  }

  /** Runs a task on the first host that takes the includes around it, for all such hosts. */
  private List<HostTask> runOnce(TaskInstance instance, List<HostRun> on) {
    List<HostRun> inside = insideIncludes(instance, on);
    HostRun first = (inside.isEmpty() ? on : inside).getFirst();
    List<HostTask> tasks = runEach(instance, withSubstitute(instance, first, inside));
    tasks.forEach(task -> task.outcomes().shareFailure(inside));
    if (first.isFailed() && tasks.getFirst().outcomes().hasFailure()) {
      inside.forEach(host -> host.tests().failWith(first));
    }
    inside.forEach(host -> host.unknowns().share(instance, first.unknowns()));
    // As in Ansible, hosts outside of the include get the variables too.
    List<HostVars> all = (inside.isEmpty() ? on : hosts).stream().map(HostRun::vars).toList();
    tasks.getFirst().outcomes().sharedVariables().forEach(name -> first.vars().copy(name, all));
    return tasks;
  }

  /** In a check, adds the host that runs a task if the apply does not reach it on the first one. */
  private static List<HostRun> withSubstitute(
      TaskInstance instance, HostRun first, List<HostRun> all) {
    Optional<HostRun> substitute =
        all.stream()
            .filter(host -> host.unknowns().whyUncertain(instance).isEmpty())
            .findFirst()
            .filter(host -> !host.equals(first));
    if (substitute.isEmpty()) {
      return List.of(first);
    }
    substitute.get().unknowns().include(List.of(instance), Optional.of("another host may run it"));
    return List.of(first, substitute.get());
  }

  private List<HostRun> insideIncludes(TaskInstance instance, List<HostRun> on) {
    forEach(on, host -> context.expressions().beginIncludes(instance, host.vars()));
    return on.stream()
        .filter(host ->
            !host.isUnreachable() && context.expressions().takesIncludes(instance, host.vars()))
        .toList();
  }

  private boolean firstHostDecides(Task task) {
    return AnsibleRule.FIRST_HOST_CONTROLS_PLAY.appliesTo(task.language())
        && !target.play().rollout().free()
        && FOR_ALL_HOSTS.contains(task.args().toString().strip());
  }

  /** Finds the hosts on which the condition of a task holds that controls the play. */
  private Requests control(TaskInstance instance, List<HostRun> on) {
    Map<PlayAction, List<HostRun>> byAction = new EnumMap<>(PlayAction.class);
    List<HostRun> invalid = new ArrayList<>();
    for (HostRun host : on) {
      host.enterBlocks(instance);
    }
    boolean once = firstHostDecides(instance.task());
    for (HostRun host : once ? insideIncludes(instance, on).stream().limit(1).toList() : on) {
      try {
        catchingUnreachable(
            context,
            host,
            () ->
                action(instance, host)
                    .ifPresent(action ->
                        byAction
                            .computeIfAbsent(action, _ -> new ArrayList<>())
                            .addAll(once ? hosts : List.of(host))));
      } catch (BadInputException _) {
        invalid.add(host);
      }
    }
    if (!invalid.isEmpty()) {
      // It fails there as any other task does.
      begin(instance, invalid);
      runEach(instance, invalid);
    }
    return new Requests(List.of(), byAction);
  }

  private Optional<PlayAction> action(TaskInstance instance, HostRun host) {
    PreparedTask.Item item = task(instance, host).prepare().items().getFirst();
    boolean isCertain = host.unknowns().whyUncertain(instance).isEmpty();
    if (item instanceof PreparedTask.Item.Invalid(_, var problems)) {
      throw new BadInputException(problems);
    }
    if (item instanceof PreparedTask.Item.Deferred) {
      isCertain = false;
      item = context.preparer().prepareAsIfReached(instance, host.vars()).items().getFirst();
    }
    if (!(item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call))) {
      return Optional.empty();
    }
    Optional<PlayAction> action =
        call.effects().stream()
            .flatMap(effect ->
                effect instanceof Effect.ControlPlay(PlayAction asked)
                    ? Stream.of(asked)
                    : Stream.empty())
            .findFirst();
    if (!isCertain && call.endsPlay()) {
      boolean endsAll =
          Set.of(PlayAction.END_PLAY, PlayAction.END_BATCH).contains(action.orElseThrow());
      (endsAll ? hosts : List.of(host)).forEach(each -> each.unknowns().mayEndPlay());
    }
    return isCertain ? action : Optional.empty();
  }

  boolean needsAllHosts(TaskInstance instance) {
    // The user answers for all hosts.
    return !shared.accepts().equals(RunHooks.ALL_TASKS)
        || instance.runsOnce()
        || instance.task().inherited().options().throttle().isPresent()
        || instance.task().has(ModuleTrait.CONTROLS_PLAY)
        || instance.task().has(ModuleTrait.CHANGES_INVENTORY)
        || instance.task().include().isPresent()
        || context.preparer().clusterModule(instance).isPresent();
  }

  void publishTaskStarted(TaskInstance instance, HostRun first) {
    context
        .events()
        .publish(
            new Event.TaskStarted(
                context.expressions().name(instance, first.vars()),
                instance.task().module(),
                instance.task().location().place()));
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
    List<HostTask> tasks = on.stream().map(host -> task(instance, host)).toList();
    int most = throttle(instance, on);
    Optional<ClusterModule<?, ?>> together = context.preparer().clusterModule(instance);
    if (together.isPresent()) {
      List<HostRun> others =
          runsOnce(instance) ? List.of() : hostsNotProbed(instance, Set.copyOf(on));
      new ClusterTaskRun(instance, together.get(), tasks, others, most, context).run();
      return tasks;
    }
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
            .map(value ->
                context.expressions().render(value, instance, on.getFirst().vars(), Map.of()))
            .filter(value -> value.toString().matches("[0-9]{1,6}"))
            .map(value -> Integer.parseInt(value.toString()))
            .orElse(0);
    return most == 0 ? on.size() : most;
  }

  /**
   * Returns the hosts that have a cluster task but are not probed: failed hosts, hosts of other
   * batches, and hosts outside the limit. Without them a plan would take them for removed.
   */
  private List<HostRun> hostsNotProbed(TaskInstance instance, Set<HostRun> probed) {
    return Stream.of(
            hosts.stream()
                .filter(host -> !probed.contains(host) && host.isSkippedByFailure(instance)),
            target.hosts().stream().filter(host -> !hosts.contains(host)),
            target.outsideLimit().get().stream())
        .flatMap(each -> each)
        .toList();
  }

  /** Counts a host as unreachable that is lost between tasks. */
  public static void catchingUnreachable(TaskContext context, HostRun host, Runnable work) {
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
