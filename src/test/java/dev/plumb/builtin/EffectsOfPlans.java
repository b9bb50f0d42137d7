package dev.plumb.builtin;

import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.change.Plan;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleHarness;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatesEffects;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The effects that a module states for its own plan, as a report words them. */
public final class EffectsOfPlans {

  private EffectsOfPlans() {}

  public static <S extends Record, T> List<String> effects(
      ModuleHarness<S, T> harness, String yaml, T state) {
    S spec = harness.read(yaml);
    TaskModule<S, T> module = harness.module();
    List<Change> changes =
        switch (module.plan(spec, state)) {
          case Plan.Needed<T> needed -> needed.changes();
          case Plan.Action<T> action -> action.changes();
          case Plan<T> other -> throw new AssertionError("The plan has no changes: " + other);
        };
    return words(spec, () -> module.footprint(spec), changes, Optional.of(state));
  }

  /** For the first round of a plan with one changing host. */
  public static List<String> effects(Record spec, ClusterPlan<?> plan) {
    List<Change> changes =
        ((ClusterPlan.Needed<?>) plan).changes().stream().map(HostChange::change).toList();
    return words(spec, () -> Footprint.UNDECLARED, changes, Optional.empty());
  }

  static List<String> words(
      Record spec, Supplier<Footprint> footprint, List<Change> changes, Optional<?> found) {
    return StatesEffects.of(spec, footprint, changes, found).orElseThrow().stream()
        .map(effect -> effect.describe(!changes.isEmpty()))
        .toList();
  }
}
