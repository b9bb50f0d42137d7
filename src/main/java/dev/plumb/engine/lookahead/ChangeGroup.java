package dev.plumb.engine.lookahead;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.login.LoginFiles;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.engine.session.EarlyChange;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.module.TaskModule;
import dev.plumb.playbook.ExecutionOptions;
import dev.plumb.playbook.Loop;
import dev.plumb.playbook.Play;
import dev.plumb.playbook.Task;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the changes of upcoming tasks that can be made in the same request as a change: those that
 * only concern files that no change before them affects. The order of the changes stays, and a
 * failure prevents those after it. Tasks are left out whose outcome, or the number of failed hosts,
 * may end the play in another way.
 */
public final class ChangeGroup {

  /** Each call is compared with all before it. */
  private static final int MAX_CALLS = 50;

  private static final long MAX_BYTES = 1 << 20;

  /** What the run decides about upcoming tasks. */
  public interface Rules {

    /** Returns whether a task changes the host without reading anything more, such as a diff. */
    boolean appliesDirectly(TaskInstance instance);

    boolean permits(ModuleCall<?, ?> call);

    /**
     * Returns the steps that write the markers of the handlers that a call notifies.
     *
     * @throws BadInputException if there is no such handler
     */
    List<Step> markerSteps(ModuleCall<?, ?> call);
  }

  private final Rules rules;
  private final Play play;
  private final HostSession session;
  private final RunAs runAs;

  /** The calls in the group, also those in sync, with what they were planned on. */
  private final List<EarlyChange<?, ?>> planned = new ArrayList<>();

  private final PendingChanges pending = new PendingChanges();
  private final List<EarlyChange<?, ?>> found = new ArrayList<>();
  private long bytes;

  private ChangeGroup(Rules rules, HostSession session, ModuleCall<?, ?> first) {
    this.rules = rules;
    this.play = first.instance().play();
    this.session = session;
    this.runAs = first.runAs();
  }

  /**
   * Returns the changes that can follow those of a call at once.
   *
   * @param state what the call found
   */
  public static <S extends Record, T> Batch.Group after(
      ModuleCall<S, T> call, TaskModule<S, T> module, T state, Lookahead lookahead, Rules rules) {
    int cacheVersion = lookahead.session().cacheVersion();
    ChangeGroup group = new ChangeGroup(rules, lookahead.session(), call);
    if (group.accepts(call.instance())
        && Impact.canBeGrouped(call, module)
        && module.plan(call.spec(), state) instanceof Plan.Needed<T> plan
        && plan.changes().stream().allMatch(group::fits)) {
      group.add(call, state, Impact.of(call, module, state, plan), false);
      lookahead.visit(group::add);
    }
    return new Batch.Group(group.found, cacheVersion);
  }

  @SuppressWarnings("ReferenceEquality") // A playbook may import the same play twice.
  private boolean accepts(TaskInstance instance) {
    Task other = instance.task();
    ExecutionOptions options = other.inherited().options();
    // Handlers run between plays.
    return instance.play() == play
        && !ConnectionVars.leadElsewhere(other)
        && options.delegateTo().isEmpty()
        && options.throttle().isEmpty()
        && !options.runOnce()
        && !options.anyErrorsFatal()
        && instance.play().rollout().maxFailPercentage().isEmpty()
        && other.failedWhen().isEmpty()
        // It may be why markers of handlers are removed again, which a later change needs.
        && other.changedWhen().isEmpty()
        && other.retry().isEmpty()
        && other.loop().flatMap(Loop::pause).isEmpty()
        && other.loop().stream().allMatch(loop -> loop.breakWhen().isEmpty())
        && rules.appliesDirectly(instance);
  }

  private boolean add(TaskInstance instance, List<PreparedTask.Item> items) {
    return accepts(instance)
        && items.stream()
            .allMatch(
                item ->
                    switch (item) {
                      case PreparedTask.Item.Skipped _ -> true;
                      case PreparedTask.Item.Ready(ModuleCall<?, ?> call) -> add(call);
                      case PreparedTask.Item.Deferred _, PreparedTask.Item.Invalid _ -> false;
                    });
  }

  /** Returns whether later changes may be added as well. */
  private <S extends Record, T> boolean add(ModuleCall<S, T> call) {
    return planned.size() < MAX_CALLS
        && call.runAs().equals(runAs)
        && call.module() instanceof TaskModule<S, T> module
        && Impact.canBeGrouped(call, module)
        && rules.permits(call)
        && session.cachedState(call).filter(state -> add(call, module, state)).isPresent();
  }

  private <S extends Record, T> boolean add(
      ModuleCall<S, T> call, TaskModule<S, T> module, T state) {
    T later = module.withPendingTexts(call.spec(), state, pending::text);
    boolean onPendingContent = !later.equals(state);
    Plan<T> plan = module.plan(call.spec(), later);
    Impact impact = Impact.of(call, module, later, plan);
    if (pending.mayAffect(impact, onPendingContent)) {
      return false;
    }
    return switch (plan) {
      case Plan.InSync<T> _ -> {
        add(call, later, impact, onPendingContent);
        yield true;
      }
      case Plan.Needed<T>(List<Change> changes, T _) when changes.stream().allMatch(this::fits) -> {
        add(call, later, impact, onPendingContent);
        yield planned.stream().allMatch(this::lasts) && addSteps(call, later, changes);
      }
      case Plan.Needed<T> _,
          Plan.Action<T> _,
          Plan.Waiting<T> _,
          Plan.Blocked<T> _,
          Plan.Refused<T> _ ->
          false;
    };
  }

  /** Its task probes after the whole group: no later change may affect what it finds. */
  private <S extends Record, T> void add(
      ModuleCall<S, T> call, T state, Impact impact, boolean onPendingContent) {
    pending.add(impact, onPendingContent);
    pending.addRead(impact);
    planned.add(new EarlyChange<>(call, state, CallSteps.withoutMarkers(List.of())));
  }

  /** Returns whether an edit still holds after the later edits of the same file. */
  private <S extends Record, T> boolean lasts(EarlyChange<S, T> change) {
    ModuleCall<S, T> call = change.call();
    if (!(call.module() instanceof TaskModule<S, T> module)) {
      return false;
    }
    T later = module.withPendingTexts(call.spec(), change.state(), pending::text);
    return later.equals(change.state())
        || module.plan(call.spec(), later) instanceof Plan.InSync<T>;
  }

  private boolean fits(Change change) {
    for (Step step : change.steps()) {
      if (step instanceof Step.Write write) {
        bytes += write.content().size();
      }
      if (step.splitsRequest() || LoginFiles.mayChange(step)) {
        return false;
      }
    }
    return bytes <= MAX_BYTES;
  }

  private <S extends Record, T> boolean addSteps(
      ModuleCall<S, T> call, T state, List<Change> changes) {
    try {
      CallSteps steps = new CallSteps(rules.markerSteps(call), call.steps(changes));
      found.add(new EarlyChange<>(call, state, steps));
      return true;
    } catch (BadInputException _) {
      // The name of a handler is wrong, which the task itself reports.
      return false;
    }
  }
}
