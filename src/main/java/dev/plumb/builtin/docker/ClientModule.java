package dev.plumb.builtin.docker;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs the commands of a docker module for the daemon that its task names. */
public record ClientModule<S extends Record & DockerClient.Owner, T>(TaskModule<S, T> module)
    implements TaskModule<S, T>, DecoratedModule<S, T, T> {

  @Override
  public TaskModule<S, T> inner() {
    return module;
  }

  @Override
  public T innerState(T state) {
    return state;
  }

  @Override
  public ModuleInfo<S> info() {
    return module.info();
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
  public Footprint footprint(S spec, T found) {
    return module.footprint(spec, found);
  }

  @Override
  public Probe<T> probe(S spec) {
    return spec.client().appliedTo(module.probe(spec));
  }

  @Override
  public Probe<T> probeWithoutResult(S spec) {
    return spec.client().appliedTo(module.probeWithoutResult(spec));
  }

  @Override
  public T withPrerequisites(S spec, T found, EarlierTasks earlier) {
    return module.withPrerequisites(spec, found, earlier);
  }

  @Override
  public Findings findings(S spec, T state) {
    return module.findings(spec, state);
  }

  @Override
  public Plan<T> plan(S spec, T state) {
    return applied(spec.client(), module.plan(spec, state));
  }

  @Override
  public Plan<T> recheck(S spec, T after) {
    return applied(spec.client(), module.recheck(spec, after));
  }

  @Override
  public Map<String, Value> result(S spec, T state, List<Exec> ran) {
    return module.result(spec, state, ran);
  }

  @Override
  public Map<String, Value> result(S spec, T before, T state, List<Exec> ran) {
    return module.result(spec, before, state, ran);
  }

  private static <T> Plan<T> applied(DockerClient client, Plan<T> plan) {
    return switch (plan) {
      case Plan.Needed<T> needed ->
          new Plan.Needed<>(client.appliedTo(needed.changes()), needed.expected());
      case Plan.Action<T> action ->
          new Plan.Action<>(client.appliedTo(action.changes()), action.checkVerdict());
      case Plan.Waiting<T>(Step.Await condition, Diagnostic reason, boolean holdsNow) ->
          new Plan.Waiting<>(client.appliedTo(condition), reason, holdsNow);
      case Plan.InSync<T> _, Plan.Waiting<T> _, Plan.Blocked<T> _, Plan.Refused<T> _ -> plan;
    };
  }
}
