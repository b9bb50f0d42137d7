package dev.plumb.builtin.cluster.secret;

import dev.plumb.builtin.cluster.secret.SecretFile.Stored;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.internal.Observes;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Keeps one secret in a file on all hosts. The hosts are its only store, so a check from any
 * control machine gives the same result.
 */
public final class ClusterSecretModule
    implements ClusterModule<ClusterSecretSpec, SecretFile>, Observes<ClusterSecretSpec> {

  /** Represents, in an expected state, the secret that a step generates. */
  private static final Secret GENERATED = Secret.of("known after apply");

  @Override
  public ModuleInfo<ClusterSecretSpec> info() {
    return ModuleInfo.of(
        "cluster_secret",
        ClusterSecretSpec.class,
        "Keeps the same secret in a file on all hosts: generates it once, and copies it to hosts"
            + " that lack it. The result has it as secret, masked in all output.");
  }

  @Override
  public Probe<SecretFile> probe(ClusterSecretSpec spec) {
    return SecretFile.probe(spec.path());
  }

  @Override
  public ClusterPlan<SecretFile> plan(
      Map<HostName, ClusterSecretSpec> specs, Map<HostName, SecretFile> states) {
    if (specs.values().stream().map(ClusterSecretSpec::value).distinct().count() > 1) {
      return blocked(
          "Hosts declare different secrets",
          "The argument \"value\" must be the same on all hosts of the task.");
    }
    SortedMap<HostName, Stored> stored = new TreeMap<>();
    states.forEach((host, file) -> {
      if (file instanceof Stored one) {
        stored.put(host, one);
      }
    });
    Optional<Secret> declared = specs.values().iterator().next().value();
    if (declared.isPresent()) {
      return spread(specs, states, declared.get(), spec -> SecretFile.store(spec, declared.get()));
    }
    if (stored.isEmpty()) {
      return generate(specs, states);
    }
    Map.Entry<HostName, Stored> source = source(stored);
    HostName from = source.getKey();
    return spread(
        specs,
        states,
        source.getValue().secret(),
        spec -> SecretFile.copy(spec, from, spec(specs, from).path()));
  }

  /** Returns a host with the most common secret. In a tie the oldest wins: an edit is newer. */
  private static Map.Entry<HostName, Stored> source(SortedMap<HostName, Stored> stored) {
    Comparator<Stored> byHolders =
        Comparator.comparingLong(
            one -> stored.values().stream().filter(it -> it.secret().equals(one.secret())).count());
    return stored.entrySet().stream()
        .min(Map.Entry.comparingByValue(byHolders.reversed().thenComparingLong(Stored::written)))
        .orElseThrow();
  }

  private static ClusterPlan<SecretFile> generate(
      Map<HostName, ClusterSecretSpec> specs, Map<HostName, SecretFile> states) {
    HostName first = new TreeSet<>(states.keySet()).first();
    ClusterSecretSpec spec = spec(specs, first);
    Set<String> unknown = new TreeSet<>(spec.hosts());
    specs.keySet().forEach(host -> unknown.add(host.value()));
    states.keySet().forEach(host -> unknown.remove(host.value()));
    if (unknown.size() >= states.size()) {
      return blocked(
          "Secret may exist on other hosts",
          ("No host of this run has %s, but these hosts were not probed: %s. A new secret could"
                  + " differ from theirs. Run again when they are reachable, and without --limit.")
              .formatted(spec.path(), String.join(", ", unknown)));
    }
    Map<HostName, SecretFile> expected = new TreeMap<>(states);
    expected.put(first, new Stored(GENERATED, spec.mode(), 0));
    return new ClusterPlan.Needed<>(
        List.of(
            new HostChange(
                first, Change.of("secret", "absent", "generated", SecretFile.generate(spec)))),
        expected);
  }

  private static ClusterPlan<SecretFile> spread(
      Map<HostName, ClusterSecretSpec> specs,
      Map<HostName, SecretFile> states,
      Secret secret,
      Function<ClusterSecretSpec, Step> write) {
    List<HostChange> changes = new ArrayList<>();
    Map<HostName, SecretFile> expected = new TreeMap<>(states);
    for (HostName host : new TreeSet<>(states.keySet())) {
      ClusterSecretSpec spec = spec(specs, host);
      Step step = write.apply(spec);
      Optional<Change> change =
          switch (Objects.requireNonNull(states.get(host))) {
            case SecretFile.Missing _ -> Optional.of(Change.of("secret", "absent", "shared", step));
            case Stored file when !file.secret().equals(secret) ->
                Optional.of(Change.of("secret", "different", "shared", step));
            case Stored file when !file.mode().equals(spec.mode()) ->
                Optional.of(Change.of("mode", "0" + file.mode(), "0" + spec.mode(), step));
            case Stored _ -> Optional.empty();
          };
      if (change.isPresent()) {
        changes.add(new HostChange(host, change.get()));
        expected.put(host, new Stored(secret, spec.mode(), 0));
      }
    }
    return changes.isEmpty()
        ? new ClusterPlan.InSync<>()
        : new ClusterPlan.Needed<>(changes, expected);
  }

  private static ClusterSecretSpec spec(Map<HostName, ClusterSecretSpec> specs, HostName host) {
    return Objects.requireNonNull(specs.get(host));
  }

  private static ClusterPlan<SecretFile> blocked(String summary, String detail) {
    return new ClusterPlan.Blocked<>(Diagnostic.error(summary, detail), false);
  }

  @Override
  public int rounds(int hosts) {
    return 2;
  }

  @Override
  public List<Secret> secrets(SecretFile state) {
    return state instanceof Stored file ? List.of(file.secret()) : List.of();
  }

  @Override
  public Map<String, Value> result(HostName host, ClusterSecretSpec spec, SecretFile state) {
    return state instanceof Stored file
        ? Map.of("secret", Value.text(file.secret().reveal()))
        : Map.of();
  }

  @Override
  public Footprint outputs(ClusterSecretSpec spec) {
    return Footprint.NONE.affects(spec.path());
  }
}
