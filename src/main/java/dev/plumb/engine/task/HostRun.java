package dev.plumb.engine.task;

import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.HandlerHost;
import dev.plumb.engine.handler.HostHandlers;
import dev.plumb.engine.lookahead.UpcomingTasks;
import dev.plumb.engine.prepare.PreparedTasks;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.Interruption;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.StartedRoles;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One host in a run: whether it still takes part, and which tasks its failures let it run. It holds
 * what other packages keep for each host. Used by one thread at a time.
 */
public final class HostRun implements HandlerHost {

  private final HostVars vars;
  private final PreparedTasks prepared;
  private final UpcomingTasks upcoming;
  private final HostHandlers handlers = new HostHandlers();
  private final HostDifferences differences = new HostDifferences();
  private final Map<Class<?>, Object> parts = new ConcurrentHashMap<>();
  private final HostTests tests = new HostTests();

  private final StatusCounts counts = new StatusCounts();
  private final Runnable onPendingChange;
  private final Predicate<Task> selected;
  private final UnknownResults unknowns;
  private final MissedTasks missed;
  private HostSession session;

  private volatile BlockState blockState;
  private StartedRoles startedRoles = new StartedRoles();
  private volatile boolean isUnreachable;
  private volatile Status latest = Status.SKIPPED;
  private boolean isStoppedByOther;
  private Optional<Object> batch = Optional.empty();
  private boolean isExcluded;
  private boolean playEnded;
  private boolean hasPendingChange;
  private boolean hasHiddenChange;
  private boolean hasUnknownNames;

  /** The role whose remaining tasks are skipped. Each use of a role is another object. */
  private @Nullable Role endedRole;

  /**
   * @param onPendingChange called when a task of a check would change the host
   */
  public HostRun(HostVars vars, HostSession session, Preparer preparer, Runnable onPendingChange) {
    this.onPendingChange = onPendingChange;
    this.vars = vars;
    this.selected = preparer::isSelectedOrIncluded;
    this.blockState = new BlockState(selected);
    this.session = session;
    this.prepared = new PreparedTasks(preparer, vars);
    this.upcoming = new UpcomingTasks(prepared, this::shouldRun, preparer);
    this.missed = new MissedTasks(vars, handlers, preparer);
    this.unknowns = new UnknownResults(vars, handlers, () -> blockState);
  }

  public HostName name() {
    return vars.host();
  }

  @Override
  public HostVars vars() {
    return vars;
  }

  /** Continues with another session, after a task has set connection variables. */
  void continueWith(TaskContext context, Play play) {
    HostSession other = context.sessions().session(name(), play);
    if (!other.equals(session)) {
      vars.homes().clear();
      prepared.clear();
    }
    session = other;
    context.guards().forEach(each -> each.continuesWith(this, other, play));
  }

  /**
   * Must be called before a task connects again. A new {@code ansible_user} is otherwise reached
   * with sudo, from a login that the run may have forbidden.
   *
   * @return whether the host has another session now
   */
  public boolean followLogin(TaskContext context, Play play) {
    boolean moves = context.guards().stream().anyMatch(each -> each.hasNewLogin(this));
    if (moves) {
      continueWith(context, play);
    }
    return moves;
  }

  /** Begins a play, which has its own connection variables and, as in Ansible, new facts. */
  public void begin(Play play, TaskContext context) {
    playEnded = false;
    unknowns.beginPlay();
    startedRoles = new StartedRoles();
    endedRole = null;
    continueWith(context, play);
    if (play.gatherFacts()) {
      vars.factsDue(true);
      if (vars.expireFacts(context.sessions().useForFacts(name(), play, session))) {
        prepared.clear();
      }
    }
  }

  @Override
  public PreparedTasks prepared() {
    return prepared;
  }

  /** Returns what a feature keeps for this host, which is made at its first use. */
  public <P> P part(Class<P> type, Supplier<P> first) {
    return type.cast(parts.computeIfAbsent(type, _ -> first.get()));
  }

  public UpcomingTasks upcoming() {
    return upcoming;
  }

  StartedRoles startedRoles() {
    return startedRoles;
  }

  @Override
  public HostSession session() {
    return session;
  }

  @Override
  public HostHandlers handlers() {
    return handlers;
  }

  /** Returns whether the host failed or is unreachable, so that the run is over for it. */
  public boolean isFailed() {
    return isUnreachable || blockState.isFailed();
  }

  public boolean hasEndedPlay() {
    return playEnded;
  }

  /** Ends the play for this host. */
  public void endPlay() {
    playEnded = true;
  }

  /** Skips the remaining tasks of one use of a role, and those of the roles that it includes. */
  public void endRole(Role role) {
    endedRole = role;
  }

  /** Notes that the tasks of an include are over, and with them the roles among them. */
  public void leaveInclude(TaskInstance instance) {
    if (!isInEndedRole(instance)) {
      endedRole = null;
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isInEndedRole(TaskInstance instance) {
    return endedRole != null
        && instance.task().location().role().stream()
            .flatMap(Role::withParents)
            .anyMatch(role -> role == endedRole);
  }

  /** Returns whether the play continues on this host. */
  public boolean isActive() {
    return !isFailed() && !playEnded;
  }

  /** Ends the run for this host before its first task. Nothing clears that. */
  public void exclude() {
    isExcluded = true;
    blockState.recordFailure(List.of(), false);
  }

  public boolean isExcluded() {
    return isExcluded;
  }

  /** Clears earlier failures; the next task runs on this host again. */
  public void clearErrors() {
    if (isExcluded) {
      return;
    }
    blockState = new BlockState(selected);
    isUnreachable = false;
  }

  public boolean isUnreachable() {
    return isUnreachable;
  }

  /** Returns whether a task runs on this host, given its earlier failures. */
  public boolean shouldRun(TaskInstance instance) {
    return !isUnreachable
        && !playEnded
        && !isInEndedRole(instance)
        && !startedRoles.isRepeat(instance.task())
        && blockState.shouldRun(instance.task().location().blocks());
  }

  /**
   * Returns whether a task may begin: after an interruption only if its change was made early, so
   * that it is reported.
   */
  public boolean mayBegin(TaskInstance instance, Interruption interruption) {
    return !interruption.isRequested() || session.hasEarlyChange(instance);
  }

  /** Returns whether this host misses a task only because of a failure, rescued or not. */
  public boolean isSkippedByFailure(TaskInstance instance) {
    if (blockState.isUnusedRescue(instance.task().location().blocks())) {
      return false;
    }
    return isFailed()
        ? !shouldRun(instance)
        : blockState.isLeavingBlock()
            && (instance.isHandler() || !shouldRun(instance))
            && missed.mayInclude(instance, MissedTasks.Unknown.POSSIBLE);
  }

  /** Notes that the turn of a task has come, which a failure may keep this host from running. */
  public void reach(TaskInstance instance, List<TaskInstance> handlersOfPlay) {
    if (!isFailed() && !awaitsRescue()) {
      missed.clear();
    } else if (!shouldRun(instance)) {
      missed.add(instance, handlersOfPlay);
    }
  }

  /** Returns whether it skips the rest of a block after a failure that a rescue will handle. */
  public boolean awaitsRescue() {
    return !isFailed() && (blockState.isLeavingBlock() || blockState.ofTasks().isLeavingBlock());
  }

  public MissedTasks missed() {
    return missed;
  }

  public void enter(TaskInstance instance) {
    session.meter().enter(instance);
    unknowns.enter(instance);
    // An ended role is over when any task runs, even one of its handlers.
    endedRole = null;
    enterBlocks(instance);
  }

  /** Records that the blocks around a task have begun, so that their always sections run. */
  public void enterBlocks(TaskInstance instance) {
    blockState.enter(instance.task().location().blocks());
  }

  public UnknownResults unknowns() {
    return unknowns;
  }

  /**
   * Begins a pass over the handlers.
   *
   * @param place where they run among the tasks; a rescue there handles their failures
   * @param forced whether they continue after a failure
   */
  public void beginHandlers(List<Block.Position> place, boolean forced) {
    endedRole = null;
    blockState = new BlockState(blockState, place, forced);
  }

  public void endHandlers() {
    blockState = blockState.ofTasks();
  }

  /** Returns whether a handler is due in this pass. After a failure, the rest stays notified. */
  public boolean isDue(TaskInstance handler) {
    return (reaches(handler) && handlers.isNotified(handler)) || isDueRescue(handler);
  }

  /** As {@link #isDue}, and records that the handler runs. */
  public boolean takeNotification(TaskInstance handler) {
    return (reaches(handler) && handlers.start(handler)) || isDueRescue(handler);
  }

  private boolean reaches(TaskInstance handler) {
    return blockState.continues() || shouldRun(handler);
  }

  private boolean isDueRescue(TaskInstance handler) {
    return blockState.isDueRescue(handler.task().location().blocks());
  }

  /** Returns whether a failure has ended the section of tasks or handlers at a position. */
  public boolean hasLeft(List<Block.Position> place) {
    return isUnreachable || blockState.hasLeft(place);
  }

  /** Returns what stands for its batch of a block or handler with {@code serial}. */
  public Optional<Object> batch() {
    return batch;
  }

  public void setBatch(Optional<Object> current) {
    batch = current;
  }

  /** Records that a task failed or was refused; returns whether a rescue handles it. */
  boolean recordFailure(TaskInstance instance, Outcome outcome) {
    Task task = instance.task();
    if (task.has(ModuleTrait.SETS_VARIABLES) || task.include().isPresent()) {
      missed.add(instance);
    }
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

  /** Records a failure that is found after the tasks, so that no rescue handles it. */
  public void failAfterTasks() {
    boolean _ = blockState.recordFailure(List.of(), false);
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
    onPendingChange.run();
  }

  /** Returns whether an apply would have changed this host before, or might have. */
  boolean hasPendingChange() {
    return hasPendingChange;
  }

  void addHiddenChange() {
    hasHiddenChange = true;
  }

  /** Returns whether an earlier task of a check would make a change that changed_when hides. */
  boolean hasHiddenChange() {
    return hasHiddenChange;
  }

  void addUnknownNames() {
    hasUnknownNames = true;
  }

  /**
   * Returns whether a check has left out a task that may define any variable, such as an include.
   */
  boolean hasUnknownNames() {
    return hasUnknownNames;
  }

  /** Counts the end of a task for the recap. */
  public void count(Status status, Excuse excuse) {
    counts.add(status, excuse);
    latest = status;
    isUnreachable |=
        excuse == Excuse.NONE && (status == Status.UNREACHABLE || status == Status.LOCKED);
  }

  /** Returns the status of its latest task. */
  public Status latest() {
    return latest;
  }

  public HostSummary summary() {
    return counts.summary(session.roundTrips(), (int) RootCauses.unchecked(this, false).count());
  }

  public HostDifferences differences() {
    return differences;
  }

  public HostTests tests() {
    return tests;
  }

  /** Lets tasks run although the host has failed; returns what makes it a failed host again. */
  public Runnable suspendFailure() {
    BlockState failed = blockState;
    blockState = new BlockState(selected);
    return () -> blockState = failed;
  }

  /** Does the same for a host that counts as unreachable. */
  public Runnable suspendLoss() {
    boolean wasLost = isUnreachable;
    isUnreachable = false;
    return () -> isUnreachable |= wasLost;
  }
}
