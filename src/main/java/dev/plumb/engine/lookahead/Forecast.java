package dev.plumb.engine.lookahead;

import dev.plumb.change.Plan;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.PathUse;
import dev.plumb.module.SharesState;
import dev.plumb.module.TaskModule;
import dev.plumb.value.RemotePath;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What calls will find after the changes of a {@link ChangeGroup}. */
sealed interface Forecast {

  /** Returns the forecast for a group that begins with a call, if it can have one. */
  static <S extends Record, T> Optional<Forecast> startingWith(
      ModuleCall<S, T> call, TaskModule<S, T> module) {
    if (module instanceof SharesState<?, ?> shared) {
      return Optional.of(new OfSharedState(shared));
    }
    return Impact.canBeGrouped(call, module) ? Optional.of(new OfFiles()) : Optional.empty();
  }

  /** Returns whether a call is of the kind that the group consists of. */
  <S extends Record, T> boolean covers(ModuleCall<S, T> call, TaskModule<S, T> module);

  /** Returns what a call will find instead of a state, if that is known. */
  <S extends Record, T> Optional<T> state(ModuleCall<S, T> call, TaskModule<S, T> module, T found);

  /**
   * Adds a plan, unless the changes before it may affect it in a way that its state does not show.
   *
   * @param isForecast whether the state differs from what the probe found
   */
  <S extends Record, T> boolean add(
      ModuleCall<S, T> call, TaskModule<S, T> module, T state, Plan<T> plan, boolean isForecast);

  /** For calls that only change the files that they name. */
  final class OfFiles implements Forecast {

    private final PendingChanges pending = new PendingChanges();

    /** Their tasks would not find their content after a later edit. */
    private final Set<RemotePath> writtenWhole = new HashSet<>();

    private boolean hasEdit;

    private static boolean has(Impact impact, PathUse.Access access) {
      return impact.footprint().paths().stream().anyMatch(use -> use.access() == access);
    }

    @Override
    public <S extends Record, T> boolean covers(ModuleCall<S, T> call, TaskModule<S, T> module) {
      return Impact.canBeGrouped(call, module);
    }

    @Override
    public <S extends Record, T> Optional<T> state(
        ModuleCall<S, T> call, TaskModule<S, T> module, T found) {
      return Optional.of(module.withPendingTexts(call.spec(), found, pending::text));
    }

    @Override
    public <S extends Record, T> boolean add(
        ModuleCall<S, T> call, TaskModule<S, T> module, T state, Plan<T> plan, boolean isForecast) {
      Impact impact = Impact.of(call, module, state, plan);
      if (pending.mayAffect(impact, isForecast)
          || !Collections.disjoint(writtenWhole, impact.paths())) {
        return false;
      }
      // The edited path may be a link to the removed one.
      if (hasEdit && !impact.changes().isEmpty() && has(impact, PathUse.Access.REMOVES)) {
        return false;
      }
      hasEdit |= has(impact, PathUse.Access.EDITS);
      impact.paths().stream().filter(impact::writesWhole).forEach(writtenWhole::add);
      pending.add(impact, isForecast);
      // Its task probes after the whole group: no later change may affect what it finds.
      pending.addRead(impact);
      return true;
    }
  }

  /** For calls of one module that {@link SharesState}. */
  final class OfSharedState implements Forecast {

    private record Expected(Record spec, Object state) {}

    private final SharesState<?, ?> shared;
    private @Nullable Expected last;

    private OfSharedState(SharesState<?, ?> shared) {
      this.shared = shared;
    }

    @Override
    public <S extends Record, T> boolean covers(ModuleCall<S, T> call, TaskModule<S, T> module) {
      return shared.equals(module);
    }

    @Override
    @SuppressWarnings("unchecked") // All calls have the same module.
    public <S extends Record, T> Optional<T> state(
        ModuleCall<S, T> call, TaskModule<S, T> module, T found) {
      return last == null
          ? Optional.of(found)
          : ((SharesState<S, T>) shared).after(call.spec(), found, (S) last.spec, (T) last.state);
    }

    @Override
    public <S extends Record, T> boolean add(
        ModuleCall<S, T> call, TaskModule<S, T> module, T state, Plan<T> plan, boolean isForecast) {
      if (plan instanceof Plan.Needed<T>(_, T expected)) {
        last = new Expected(call.spec(), expected);
      }
      return true;
    }
  }
}
