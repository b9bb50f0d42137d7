package dev.plumb.reversal;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A call of any task module with a state that it found: its things, and what undoes its plan. */
public record ProbedCall<S extends Record, T>(TaskModule<S, T> module, S spec, T state) {

  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  private Optional<Reversible<S, Object>> reversible() {
    return DecoratedModule.innermost(module) instanceof Reversible<?, ?> own
        ? Optional.of((Reversible<S, Object>) own)
        : Optional.empty();
  }

  @SuppressWarnings("unchecked") // As above.
  private static Object inner(TaskModule<?, ?> module, Object state) {
    return module instanceof DecoratedModule<?, ?, ?> outer
        ? inner(outer.inner(), ((DecoratedModule<?, Object, ?>) outer).innerState(state))
        : state;
  }

  /** Returns the things by their identity. Those of which the module states nothing are unknown. */
  public Map<String, Thing> things() {
    Map<String, Thing> things = new LinkedHashMap<>();
    Footprint footprint = module.footprint(spec);
    Findings findings = module.findings(spec, state);
    Consumer<Thing> add = thing -> things.put(thing.id(), thing);
    for (PathUse use : footprint.paths()) {
      if (use.changes() && use.access() != PathUse.Access.AFFECTS) {
        add.accept(
            PathThings.of(use.path(), Optional.ofNullable(findings.paths().get(use.path()))));
      }
    }
    reversible().ifPresent(own -> own.things(spec, inner(module, state)).forEach(add));
    for (ResourceUse use : footprint.resources()) {
      if (reversible().isEmpty() && use.manages() && !use.resource().name().isEmpty()) {
        add.accept(
            Thing.named("", use.resource().kind(), use.resource().name(), true)
                .with(use.access() == ResourceUse.Access.KEEPS ? Thing.UNKNOWN : Thing.ABSENT));
      }
    }
    return things;
  }

  /** Returns whether the module names the parts of files that it manages. */
  public boolean statesThings() {
    return reversible().isPresent();
  }

  public Optional<Thing> replaced() {
    return reversible().flatMap(own -> own.replaced(spec, inner(module, state)));
  }

  /** Returns what an undo of its plan must restore. */
  public UndoScope undoScope() {
    Plan<T> plan = module.plan(spec, state);
    return switch (plan) {
      case Plan.Needed<T>(var changes, T expected) -> undoScope(changes, expected);
      case Plan.Action<T>(var changes, _) -> undoScope(changes, state);
      default -> UndoScope.NOTHING;
    };
  }

  /** Returns what an undo must restore after these changes have led to a state. */
  public UndoScope undoScope(List<Change> changes, T after) {
    return reversible()
        .flatMap(own -> own.undoScope(spec, inner(module, state), inner(module, after)))
        .orElseGet(() -> ofFootprint(changes));
  }

  private UndoScope ofFootprint(List<Change> changes) {
    Footprint footprint = module.footprint(spec);
    UndoScope named = UndoScope.of(footprint);
    if ((footprint.reach() == Footprint.Reach.NAMED_FILES
            || footprint.reach() == Footprint.Reach.NOTHING_ELSE)
        && footprint.resources().stream().noneMatch(ResourceUse::manages)
        && !named.isEmpty()) {
      return named;
    }
    List<Step> steps = changes.stream().flatMap(change -> change.steps().stream()).toList();
    UndoScope written =
        UndoScope.ofFiles(
            steps.stream()
                .flatMap(
                    step ->
                        step instanceof Step.Write write
                            ? Stream.of(write.path())
                            : Stream.empty()));
    return written.completeIf(written.paths().size() == steps.size());
  }

  /** Restores a thing by a call of a module that has it among its things. */
  public static <S extends Record, T> Probe<Restorer.Found> restoring(
      Thing left, TaskModule<S, T> module, Value.Entries args) {
    S spec = StoredArgs.read(module, args);
    return module
        .probeWithoutResult(spec)
        .map(
            state -> {
              ProbedCall<S, T> call = new ProbedCall<>(module, spec, state);
              return new Restorer.Found(
                  call.things().getOrDefault(left.id(), left.with(Thing.UNKNOWN)),
                  module.plan(spec, state),
                  call.undoScope());
            });
  }
}
