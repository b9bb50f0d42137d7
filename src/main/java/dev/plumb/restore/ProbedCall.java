package dev.plumb.restore;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.NamesItsFiles;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A call of any task module with a state that it found: its things, and what undoes its plan. */
public record ProbedCall<S extends Record, T>(
    TaskModule<S, T> module, S spec, T state, Map<RemotePath, Findings.Entry> observed) {

  public ProbedCall(TaskModule<S, T> module, S spec, T state) {
    this(module, spec, state, Map.of());
  }

  /** Adds what the engine has found at the {@link #unstatedPaths}. */
  public ProbedCall<S, T> with(Map<RemotePath, Findings.Entry> paths) {
    return new ProbedCall<>(module, spec, state, paths);
  }

  /** Returns the paths that a call may create, and of which its module states nothing. */
  public static List<PathUse> unstatedPaths(
      PlumbModule<?, ?> module, Footprint footprint, Findings findings) {
    return DecoratedModule.innermost(module) instanceof Reversible<?, ?>
        ? List.of()
        : footprint.paths().stream()
            .filter(use ->
                use.changes()
                    && use.access() != PathUse.Access.AFFECTS
                    && use.access() != PathUse.Access.ADJUSTS
                    && !findings.paths().containsKey(use.path()))
            .toList();
  }

  /**
   * Returns whether a prune may remove a file or link. What is made from a tree can be its backup.
   */
  public static boolean isRemovable(PathUse use, PlumbModule<?, ?> module, Footprint footprint) {
    return (use.access() == PathUse.Access.WRITES || use.access() == PathUse.Access.LINK)
        && changesOnlyItsPaths(module, footprint)
        && footprint.paths().stream().noneMatch(PathUse::tree);
  }

  /** Returns whether the paths of a footprint are all that an undo or a prune must take back. */
  public static boolean changesOnlyItsPaths(PlumbModule<?, ?> module, Footprint footprint) {
    boolean namesFiles =
        switch (footprint.reach()) {
          case NAMED_FILES, NOTHING_ELSE -> true;
          case OTHER_FILES -> module instanceof NamesItsFiles;
          case INSTALLS_PACKAGES, UNDECLARED -> false;
        };
    return namesFiles
        && footprint.resources().stream().noneMatch(ResourceUse::manages)
        && footprint.paths().stream().anyMatch(PathUse::changes);
  }

  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  private Optional<Reversible<S, Object>> reversible() {
    return DecoratedModule.innermost(module) instanceof Reversible<?, ?> own
        ? Optional.of((Reversible<S, Object>) own)
        : Optional.empty();
  }

  @SuppressWarnings("unchecked") // As above.
  private Optional<Undoable<S, Object>> undoable() {
    return DecoratedModule.innermost(module) instanceof Undoable<?, ?> own
        ? Optional.of((Undoable<S, Object>) own)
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
    return things(module.footprint(spec), module.findings(spec, state));
  }

  /**
   * As {@link #things()}, but the state of the footprint's paths may be unknown, which is cheaper.
   */
  public Map<String, Thing> declaredThings(Footprint footprint) {
    return things(footprint, Findings.NONE);
  }

  private Map<String, Thing> things(Footprint footprint, Findings findings) {
    Map<String, Thing> things = new LinkedHashMap<>();
    Consumer<Thing> add = thing -> things.put(thing.id(), thing);
    for (PathUse use : footprint.paths()) {
      if (use.changes() && use.access() != PathUse.Access.AFFECTS) {
        add.accept(
            PathThings.of(
                use.path(),
                Optional.ofNullable(
                    findings.paths().getOrDefault(use.path(), observed.get(use.path())))));
      }
    }
    reversible().ifPresent(own -> own.things(spec, inner(module, state)).forEach(add));
    for (ResourceUse use : footprint.resources()) {
      if (!statesThings() && use.manages() && !use.resource().name().isEmpty()) {
        add.accept(
            Thing.named("", use.resource().kind(), use.resource().name(), true)
                .with(use.access() == ResourceUse.Access.KEEPS ? Thing.UNKNOWN : Thing.ABSENT));
      }
    }
    return things;
  }

  /** Returns those of its things that are parts of files. */
  public Collection<Thing> parts() {
    Map<String, Thing> parts = new LinkedHashMap<>();
    for (Thing thing :
        reversible().map(own -> own.things(spec, inner(module, state))).orElse(List.of())) {
      if (thing.isInFile()) {
        parts.put(thing.id(), thing);
      }
    }
    return parts.values();
  }

  /** Returns whether the module names the parts of files that it manages. */
  public boolean statesThings() {
    return reversible().filter(Reversible::statesThings).isPresent();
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
    return undoable()
        .flatMap(own -> own.undoScope(spec, inner(module, state), inner(module, after)))
        .orElseGet(() -> ofFootprint(changes));
  }

  private UndoScope ofFootprint(List<Change> changes) {
    Footprint footprint = module.footprint(spec);
    List<Step> steps = changes.stream().flatMap(change -> change.steps().stream()).toList();
    List<RemotePath> files =
        steps.stream()
            .flatMap(
                step -> step instanceof Step.Write write ? Stream.of(write.path()) : Stream.empty())
            .toList();
    if (changesOnlyItsPaths(module, footprint)) {
      return UndoScope.of(
          module instanceof NamesItsFiles
              ? footprint.with(PathUse.Access.WRITES, files.stream())
              : footprint);
    }
    UndoScope written = UndoScope.ofFiles(files.stream());
    return written.completeIf(written.paths().size() == steps.size());
  }

  /** Restores a thing by a call of a module that has it among its things. */
  public static <S extends Record, T> Probe<Restorer.Found> restoring(
      Thing left, TaskModule<S, T> module, Value.Entries args) {
    S spec = StoredArgs.read(module, args);
    return module
        .probeWithoutResult(spec)
        .map(state -> new ProbedCall<>(module, spec, state).found(left));
  }

  private Restorer.Found found(Thing left) {
    return new Restorer.Found(
        things().getOrDefault(left.id(), left.with(Thing.UNKNOWN)),
        module.plan(spec, state),
        undoScope(),
        text ->
            Optional.of(module.withPendingTexts(spec, state, _ -> Optional.of(text)))
                .filter(later -> !later.equals(state))
                .map(later -> new ProbedCall<>(module, spec, later).found(left)));
  }
}
