package dev.plumb.builtin.docker;

import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.BlockedByHosts;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.module.internal.Observes;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** As {@link ClientModule}, for a module that plans all hosts together. */
public record ClientClusterModule<S extends Record & DockerClient.Owner, T>(
    ClusterModule<S, T> module)
    implements BlockedByHosts<S, T>, Observes<S>, IndependentHosts, Creation.Source<S, T> {

  @Override
  public ModuleInfo<S> info() {
    return module.info();
  }

  @Override
  public Probe<T> probe(S spec) {
    return spec.client().appliedTo(module.probe(spec));
  }

  @Override
  public ClusterPlan<T> plan(Map<HostName, S> specs, Map<HostName, T> states) {
    return withClients(specs, module.plan(specs, states));
  }

  @Override
  public ClusterPlan<T> planActions(Map<HostName, S> specs, Map<HostName, T> states) {
    return withClients(specs, module.planActions(specs, states));
  }

  private ClusterPlan<T> withClients(Map<HostName, S> specs, ClusterPlan<T> plan) {
    Function<HostName, DockerClient> clients =
        host -> Objects.requireNonNull(specs.get(host)).client();
    return switch (plan) {
      case ClusterPlan.Needed<T>(List<HostChange> changes, Map<HostName, T> expected) ->
          new ClusterPlan.Needed<>(
              changes.stream()
                  .map(one ->
                      new HostChange(
                          one.host(), clients.apply(one.host()).appliedTo(one.change(), clients)))
                  .toList(),
              expected);
      case ClusterPlan.Waiting<T>(HostName host, Step.Await condition, Diagnostic reason) ->
          new ClusterPlan.Waiting<>(host, clients.apply(host).appliedTo(condition), reason);
      case ClusterPlan<T> other -> other;
    };
  }

  @Override
  public SortedMap<HostName, Diagnostic> obstacles(
      Map<HostName, S> specs, Map<HostName, T> states) {
    return module instanceof BlockedByHosts<S, T> inner
        ? inner.obstacles(specs, states)
        : new TreeMap<>();
  }

  @Override
  public int rounds(int hosts) {
    return module.rounds(hosts);
  }

  @Override
  public Map<String, Value> result(HostName host, S spec, T state) {
    return module.result(host, spec, state);
  }

  @Override
  public Map<String, Value> result(HostName host, S spec, T state, List<Change> changes) {
    return module.result(host, spec, state, changes);
  }

  @Override
  public List<Diagnostic> warnings(Map<HostName, S> specs, Map<HostName, T> states) {
    return module.warnings(specs, states);
  }

  @Override
  public List<Creation> creations(S spec, T state) {
    return Creation.all(module, spec, state);
  }

  @Override
  public List<Secret> secrets(T state) {
    return module.secrets(state);
  }

  @Override
  public List<Resource> observed(S spec) {
    return Observes.of(module).observed(spec);
  }

  @Override
  public List<RemotePath> inputs(S spec) {
    return Observes.of(module).inputs(spec);
  }

  @Override
  public Footprint outputs(S spec) {
    return Observes.of(module).outputs(spec);
  }

  @Override
  public boolean hasIndependentHosts(Language language, Value arguments) {
    return IndependentHosts.of(module, language, arguments);
  }
}
