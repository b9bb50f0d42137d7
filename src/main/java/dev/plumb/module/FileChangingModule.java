package dev.plumb.module;

import dev.plumb.change.Plan;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.FoundFile;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A module that changes files, with the obstacles to that as a part of what it finds. */
final class FileChangingModule<S extends Record, T>
    implements TaskModule<S, FileChangingModule.Found<T>>,
        DecoratedModule<S, FileChangingModule.Found<T>, T> {

  /** What the module finds, and what would keep it from changing its files. */
  record Found<T>(T state, List<FileObstacles> obstacles) implements FoundFile {

    @Override
    public Optional<Object> fileIdentity() {
      return state instanceof FoundFile inner ? inner.fileIdentity() : Optional.empty();
    }
  }

  private final TaskModule<S, T> module;
  private final ChangesFiles<S> files;

  private FileChangingModule(TaskModule<S, T> module, ChangesFiles<S> files) {
    this.module = module;
    this.files = files;
  }

  /** Returns a module that also finds obstacles, or the same if it changes no files. */
  @SuppressWarnings("unchecked") // a module names files for its spec type
  static <S extends Record, T> PlumbModule<S, ?> of(PlumbModule<S, T> module) {
    return module instanceof TaskModule<S, T> alone && module instanceof ChangesFiles<?> files
        ? new FileChangingModule<>(alone, (ChangesFiles<S>) files)
        : module;
  }

  @Override
  public TaskModule<S, T> inner() {
    return module;
  }

  @Override
  public T innerState(Found<T> found) {
    return found.state;
  }

  @Override
  public ModuleInfo<S> info() {
    return module.info();
  }

  @Override
  public boolean hasInertProbe() {
    return module.hasInertProbe();
  }

  @Override
  public ArgReader<S> argReader() {
    return module.argReader();
  }

  @Override
  public Set<ModuleTrait> traits(Value args) {
    return module.traits(args);
  }

  @Override
  public Footprint footprint(S spec) {
    return module.footprint(spec);
  }

  @Override
  public Footprint footprint(S spec, Found<T> found) {
    return module.footprint(spec, found.state());
  }

  @Override
  public Findings findings(S spec, Found<T> found) {
    return module.findings(spec, found.state);
  }

  @Override
  public Probe<Found<T>> probe(S spec) {
    return withObstacles(spec, module.probe(spec));
  }

  @Override
  public Probe<Found<T>> probeWithoutResult(S spec) {
    return withObstacles(spec, module.probeWithoutResult(spec));
  }

  @Override
  public Probe<Found<T>> probePromisedReadOnly(S spec) {
    return withObstacles(spec, module.probePromisedReadOnly(spec));
  }

  @Override
  public boolean onlyReads(S spec) {
    return module.onlyReads(spec);
  }

  private Probe<Found<T>> withObstacles(S spec, Probe<T> probe) {
    return probe.and(
        Probe.all(files.targets(spec).stream().map(FileObstacles::probe).toList()), Found::new);
  }

  @Override
  public Found<T> withPendingTexts(
      S spec, Found<T> found, Function<RemotePath, Optional<Bytes>> pending) {
    T state = module.withPendingTexts(spec, found.state, pending);
    return state.equals(found.state) ? found : new Found<>(state, found.obstacles);
  }

  @Override
  public Found<T> withPrerequisites(S spec, Found<T> found, EarlierTasks earlier) {
    List<ChangesFiles.ChangedPath> targets = files.targets(spec);
    List<FileObstacles> obstacles = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      obstacles.add(found.obstacles.get(i).after(earlier, targets.get(i)));
    }
    return new Found<>(module.withPrerequisites(spec, found.state, earlier), obstacles);
  }

  @Override
  public Plan<Found<T>> plan(S spec, Found<T> found) {
    return checked(spec, found, module.plan(asListed(spec, found), found.state));
  }

  @Override
  public Plan<Found<T>> recheck(S spec, Found<T> after) {
    return checked(spec, after, module.recheck(asListed(spec, after), after.state));
  }

  private S asListed(S spec, Found<T> found) {
    S listed = spec;
    for (FileObstacles each : found.obstacles) {
      if (each.names().isPresent()) {
        listed = each.names().get().in(listed);
      }
    }
    return listed;
  }

  private Plan<Found<T>> checked(S spec, Found<T> found, Plan<T> planned) {
    Plan<T> plan = planned;
    List<ChangesFiles.ChangedPath> targets = files.targets(spec);
    for (int i = 0; i < targets.size(); i++) {
      plan = found.obstacles.get(i).check(plan, targets.get(i).path());
    }
    return plan.map(expected -> new Found<>(expected, found.obstacles));
  }

  @Override
  public Map<String, Value> result(S spec, Found<T> found, List<Exec> ran) {
    return module.result(spec, found.state, ran);
  }

  @Override
  public Map<String, Value> result(S spec, Found<T> before, Found<T> found, List<Exec> ran) {
    return module.result(spec, before.state, found.state, ran);
  }

  @Override
  public Map<String, Value> facts(S spec, Found<T> found) {
    return module.facts(spec, found.state);
  }

  @Override
  public List<Effect> effects(S spec) {
    return module.effects(spec);
  }
}
