package dev.plumb.engine.task;

import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.login.LoginGuard;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.CallCollector;
import dev.plumb.engine.session.HostHandlers;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.UpcomingCalls;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.playbook.Block;
import dev.plumb.playbook.Play;
import dev.plumb.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The state of a run on one host: its upcoming tasks, prepared tasks, failures, notified handlers
 * and counts. Used by one thread at a time.
 */
public final class HostRun {

  private final HostVars vars;
  private HostSession session;
  private final LoginGuard login = new LoginGuard();
  private final Preparer preparer;
  private final Map<TaskInstance, PreparedTask> cache = new HashMap<>();
  private int generation;
  private final Map<Status, Integer> counts = new LinkedHashMap<>();

  private List<TaskInstance> upcomingCalls = List.of();
  private BlockState blockState = new BlockState();
  private boolean runsOnceTasks = true;
  private volatile boolean isUnreachable;
  private boolean isStoppedByOther;
  private boolean playEnded;
  private boolean hasPendingChange;

  private final HostHandlers handlers = new HostHandlers();

  public HostRun(HostVars vars, HostSession session, Preparer preparer) {
    this.vars = vars;
    this.session = session;

    this.preparer = preparer;
  }

  public HostName name() {
    return vars.host();
  }

  public HostVars vars() {
    return vars;
  }

  /** Continues with another session, after a task has set connection variables. */
  void continueWith(HostSession other) {
    if (!other.equals(session)) {
      vars.homes().clear();
      cache.clear();
    }
    session = other;
    login.continueWith(other);
  }

  /** Begins a play, which has its own connection variables and, as in Ansible, new facts. */
  public void begin(Play play, HostSessions sessions) {
    continueWith(sessions.session(name(), play));
    if (play.gatherFacts()) {
      vars.factsDue(true);
      if (vars.expireFacts(sessions.useForFacts(name(), session))) {
        cache.clear();
      }
    }
  }

  LoginGuard login() {
    return login;
  }

  public HostSession session() {
    return session;
  }

  public HostHandlers handlers() {
    return handlers;
  }

  /** Returns whether the host failed or is unreachable, so that the run is over for it. */
  public boolean isFailed() {
    return isUnreachable || blockState.isFailed();
  }

  /** Ends the play for this host. */
  public void endPlay() {
    playEnded = true;
  }

  /** Returns whether the play continues on this host. */
  public boolean isActive() {
    return !isFailed() && !playEnded;
  }

  /** Clears earlier failures; the next task runs on this host again. */
  public void clearErrors() {
    blockState = new BlockState();
    isUnreachable = false;
  }

  public boolean isUnreachable() {
    return isUnreachable;
  }

  /** Returns whether a task runs on this host, given its earlier failures. */
  public boolean shouldRun(TaskInstance instance) {
    return !isUnreachable
        && !playEnded
        && blockState.shouldRun(instance.task().location().blocks());
  }

  /** Returns whether a task is skipped on this host only because of an earlier failure. */
  public boolean isSkippedByFailure(TaskInstance instance) {
    return isFailed()
        && !shouldRun(instance)
        && !BlockState.isRescue(instance.task().location().blocks());
  }

  public void enter(TaskInstance instance) {
    blockState.enter(instance.task().location().blocks());
  }

  /** Lets a rescue around a task handle failures of handlers. */
  public void runHandlersAt(List<Block.Position> place) {
    blockState.runHandlersAt(place);
  }

  /** Records that a task failed or was refused; returns whether a rescue handles it. */
  boolean recordFailure(TaskInstance instance, Outcome outcome) {
    Task task = instance.task();
    boolean rescued =
        blockState.recordFailure(task.location().blocks(), outcome.status() == Status.FAILED);
    if (blockState.isInBlock(task.location().blocks())) {
      vars.set(
          RunVars.FAILED_TASK,
          Value.map(Map.of("name", task.name(), "action", Value.text(task.module()))));
      vars.set(RunVars.FAILED_RESULT, outcome.registered());
    }
    return rescued;
  }

  /** Records a failure of another host that ran a task on behalf of this one. */
  void shareFailure(TaskInstance instance, Outcome outcome) {
    isStoppedByOther = !recordFailure(instance, outcome);
  }

  /** Returns whether the run ends here because another host failed. */
  public boolean isStoppedByOther() {
    return isStoppedByOther;
  }

  void addPendingChange() {
    hasPendingChange = true;
  }

  /** Returns whether an apply would have changed this host before, or might have. */
  boolean hasPendingChange() {
    return hasPendingChange;
  }

  /**
   * Sets the upcoming tasks, the next one first, for lookahead.
   *
   * @param forAll whether this host runs the tasks that run once for all hosts
   */
  public void setUpcoming(List<TaskInstance> instances, boolean forAll) {
    upcomingCalls = instances;
    runsOnceTasks = forAll;
    playEnded = false;
  }

  private boolean appliesHere(TaskInstance instance) {
    return runsOnceTasks || !instance.task().inherited().options().runOnce();
  }

  /** Prepares a task whose turn has come. */
  PreparedTask prepare(TaskInstance instance) {
    return prepare(instance, Set.of(), false);
  }

  private PreparedTask prepare(TaskInstance instance, Set<String> notYetSet, boolean ahead) {
    if (generation != preparer.generation()) {
      // Included tasks or a changed inventory may invalidate what was prepared.
      generation = preparer.generation();
      cache.clear();
    }
    PreparedTask known = cache.get(instance);
    if (known != null) {
      return known;
    }
    PreparedTask prepared = preparer.prepare(instance, vars, notYetSet::contains, ahead);
    if (prepared.cacheable()) {
      cache.put(instance, prepared);
    }
    return prepared;
  }

  /** Prepares a task before its turn: what earlier tasks set and missing facts are unknown. */
  public PreparedTask preRender(TaskInstance instance, Set<String> notYetSet) {
    return prepare(instance, notYetSet, true);
  }

  /** Returns the calls that follow an item of the current task; the rest of them first. */
  UpcomingCalls upcomingCalls(
      TaskInstance current, List<PreparedTask.Item> rest, boolean throughActions) {
    return (most, only) -> {
      CallCollector found = new CallCollector(session, most, only, throughActions);
      // A change over another connection does not invalidate the probes of this one.
      visitUpcoming(
          current,
          rest,
          (next, items) -> !ConnectionVars.leadElsewhere(next.task()) && found.addAll(items));
      return found.calls();
    };
  }

  /**
   * Visits the tasks that follow an item of the current one, and first the rest of its items.
   *
   * @param visitor given a task and its items here, none if it runs once on another host; returns
   *     whether to continue
   */
  void visitUpcoming(
      TaskInstance current,
      List<PreparedTask.Item> rest,
      BiPredicate<TaskInstance, List<PreparedTask.Item>> visitor) {
    if (!visitor.test(current, rest)) {
      return;
    }
    Set<String> notYetSet = new HashSet<>(current.variablesSet());
    boolean past = false;
    for (TaskInstance instance : withIncluded(upcomingCalls, notYetSet)) {
      if (past && shouldRun(instance)) {
        List<PreparedTask.Item> items =
            appliesHere(instance) ? preRender(instance, notYetSet).items() : List.of();
        if (!visitor.test(instance, items)) {
          return;
        }
      }
      if (past) {
        notYetSet.addAll(instance.variablesSet());
      }
      past |= instance == current;
    }
  }

  /** Adds the tasks that are already included on this host. */
  private List<TaskInstance> withIncluded(List<TaskInstance> instances, Set<String> notYetSet) {
    if (instances.stream().allMatch(instance -> instance.task().include().isEmpty())) {
      return instances;
    }
    List<TaskInstance> all = new ArrayList<>();
    for (TaskInstance instance : instances) {
      all.add(instance);
      if (instance.task().include().isPresent()) {
        for (PreparedTask.Item item : preRender(instance, notYetSet).items()) {
          if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
            instance.included(call).forEach(more -> all.addAll(withIncluded(more, notYetSet)));
          }
        }
      }
    }
    return all;
  }

  /** Counts the end of a task. As in Ansible, an ignored failure is also ok, a rescued one not. */
  public void count(Status status, Excuse excuse) {
    if (excuse == Excuse.RESCUED) {
      return;
    }
    Status counted = excuse == Excuse.IGNORED ? Status.OK : status;
    counts.merge(counted, 1, Integer::sum);
    isUnreachable |= counted == Status.UNREACHABLE || counted == Status.LOCKED;
  }

  public HostSummary summary() {
    return new HostSummary(
        count(Status.OK),
        count(Status.CHANGED),
        count(Status.UNKNOWN),
        count(Status.SKIPPED),
        count(Status.FAILED),
        count(Status.REFUSED),
        count(Status.UNREACHABLE) > 0,
        count(Status.LOCKED) > 0,
        session.roundTrips());
  }

  private int count(Status status) {
    return counts.getOrDefault(status, 0);
  }
}
