package dev.plumb.engine.lookahead;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Rounds;
import dev.plumb.remote.RunAs;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Builds the requests of one call, and adds to them the probes of the calls that follow it. It
 * prepares these calls only if a request is needed, and never under the monitor of the session.
 *
 * @param session the session that the call uses
 * @param current the task of the call
 * @param rest the following items of that task
 * @param throughActions whether to look past a call that acts without a probe. In an apply, such a
 *     call invalidates the probes after it.
 */
public record Lookahead(
    HostSession session,
    UpcomingTasks upcoming,
    TaskInstance current,
    List<PreparedTask.Item> rest,
    boolean throughActions) {

  /** Returns the state of the call, from the cache or probed together with upcoming calls. */
  public <S extends Record, T> Reading<T> probe(ModuleCall<S, T> call) {
    return completed(
        call, session.takeKnown(call).orElseGet(() -> session.probe(call, uncachedCalls(call))));
  }

  @SuppressWarnings("unchecked") // The next round has the type of the present one.
  private <T> Reading<T> completed(ModuleCall<?, T> call, Reading<T> reading) {
    return reading instanceof Reading.Observed<T>(Rounds<?> rounds) && rounds.next().isPresent()
        ? completed(call, session.probeFurther(call, (Probe<T>) rounds.next().get()))
        : reading;
  }

  /** Returns the state of the call after its steps. Usually their batch has probed it. */
  public <S extends Record, T> Reading<T> reprobe(ModuleCall<S, T> call) {
    return session.takeReprobed(call).orElseGet(() -> session.probe(call, uncachedCalls(call)));
  }

  private List<ModuleCall<?, ?>> uncachedCalls(ModuleCall<?, ?> call) {
    Speculation speculation = new Speculation(session, upcoming, current);
    return calls(
        session.lookaheadSize(),
        _ -> true,
        session::isCached,
        (next, items) -> speculation.pass(next, items, call.runAs()));
  }

  /**
   * Returns the batch that runs steps and then probes upcoming calls.
   *
   * @param reprobe whether it also probes the call itself
   */
  public Batch batch(ModuleCall<?, ?> call, CallSteps steps, Batch.Group group, boolean reprobe) {
    List<ModuleCall<?, ?>> probes = new ArrayList<>();
    if (reprobe) {
      probes.add(call);
    }
    // A request has one user, and its steps invalidate the whole cache.
    List<ModuleCall<?, ?>> following =
        calls(
            session.lookaheadSizeAfter(call, group.changes().size()),
            call.runAs()::equals,
            _ -> false,
            (_, _) -> List.of());
    probes.addAll(group.changes().isEmpty() ? following : upToNextGroup(following, group));
    return new Batch(call, steps, group, probes);
  }

  /**
   * Leaves out the calls whose probes the next change would invalidate: those that follow a call
   * that differs too, and that cannot join its group. A wrong guess costs one round trip.
   */
  private List<ModuleCall<?, ?>> upToNextGroup(List<ModuleCall<?, ?>> calls, Batch.Group group) {
    ModuleCall<?, ?> last = group.changes().getLast().call();
    boolean afterGroup = false;
    boolean expectsChange = false;
    for (int i = 0; i < calls.size(); i++) {
      ModuleCall<?, ?> call = calls.get(i);
      if (expectsChange && !canJoinGroup(call)) {
        return calls.subList(0, i);
      }
      expectsChange = expectsChange || (afterGroup && differs(call));
      afterGroup |= call.instance() == last.instance() && call.index() == last.index();
    }
    return calls;
  }

  private static <S extends Record, T> boolean canJoinGroup(ModuleCall<S, T> call) {
    return call.module() instanceof TaskModule<S, T> module
        && Forecast.startingWith(call, module).isPresent();
  }

  /** Counts only calls that can join a group: a query may succeed once its files are written. */
  private <S extends Record, T> boolean differs(ModuleCall<S, T> call) {
    try {
      return canJoinGroup(call)
          && call.module() instanceof TaskModule<S, T> module
          && session
              .cachedState(call)
              .filter(state -> !(module.plan(call.spec(), state) instanceof Plan.InSync<T>))
              .isPresent();
    } catch (BadInputException _) {
      // The call reports it in its own turn.
      return false;
    }
  }

  /**
   * Returns the upcoming calls that are worth probing now.
   *
   * @param users the search ends at the first call of another user
   * @param probable returns the calls that a deferred task will probably have
   */
  private List<ModuleCall<?, ?>> calls(
      int most,
      Predicate<RunAs> users,
      Predicate<ModuleCall<?, ?>> isCached,
      BiFunction<TaskInstance, List<PreparedTask.Item>, List<ModuleCall<?, ?>>> probable) {
    List<ModuleCall<?, ?>> calls = new ArrayList<>();
    if (current.task().inherited().options().delegateTo().isPresent()) {
      return calls;
    }
    visit((next, items) -> {
      // A change over another connection does not invalidate the probes of this one.
      if (ConnectionVars.leadElsewhere(next.task())) {
        return false;
      }
      for (PreparedTask.Item item : items) {
        if (calls.size() >= most) {
          return false;
        }
        if (item instanceof PreparedTask.Item.Deferred deferred) {
          // It may turn out in sync, so the search continues after it.
          session.meter().deferred(next, deferred.reason());
        }
        if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
          if ((!throughActions && (call.actsWithoutProbing() || call.query().waitsForTurn()))
              || !users.test(call.runAs())) {
            return false;
          }
          // Calls on other machines are probed when they run.
          if (call.delegate().isEmpty()
              && !call.query().waitsForTurn()
              && call.hasQuestions()
              && !isCached.test(call)) {
            calls.add(call);
          }
        }
      }
      probable.apply(next, items).stream()
          .filter(isCached.negate())
          .limit((long) most - calls.size())
          .forEach(calls::add);
      return true;
    });
    return calls;
  }

  /**
   * Visits the rest of the current task and the following tasks, while the visitor returns true.
   */
  void visit(BiPredicate<TaskInstance, List<PreparedTask.Item>> visitor) {
    if (upcoming.areVisible() && visitor.test(current, rest)) {
      upcoming.visitAfter(current, visitor);
    }
  }
}
