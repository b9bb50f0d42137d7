package dev.plumb.builtin.facts;

import dev.plumb.diagnostic.Language;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import dev.plumb.value.Wildcards;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gathers facts: variables that describe a host, with Ansible's names and values.
 *
 * <p>No playbook needs to call it: the facts of a host are gathered when the first one is used.
 */
public final class SetupModule implements ReadOnlyModule<SetupModule.Spec, HostFacts> {

  private static final Pattern INTERFACE =
      Pattern.compile(
          "ansible_(lo|(eth|host|wlan|bond|br|docker|vlan|tun|tap|tunl|wg|team|virbr|ib|dummy)\\d\\w*"
              + "|en[ospx]\\w+|wl[ospx]\\w+|br_\\w+|docker_gwbridge|weave|vxlan\\w+)");

  record Spec(
      @Arg(
              doc = "The facts to keep: names with the wildcards * and ?. Default: all.",
              example = "[\"ansible_distribution*\"]")
          List<String> filter,
      @Arg(
              doc =
                  "Only !local and !min have an effect: they leave out local facts. One probe gathers all others.",
              example = "[network]")
          List<String> gatherSubset,
      @Arg(
              doc =
                  "The directory of the files NAME.fact, which become ansible_local.NAME. Default: /etc/ansible/facts.d.",
              example = "/etc/facts.d")
          Optional<String> factPath,
      @Arg(
              doc = "The time that file systems and LVM have to answer. Default: 10 seconds.",
              example = "30")
          Optional<Duration> gatherTimeout,
      Language language) {

    boolean excludesLocal() {
      List<String> subsets =
          gatherSubset.stream()
              .flatMap(each -> Stream.of(each.split(",")))
              .map(String::strip)
              .toList();
      return (subsets.contains("!local") || subsets.contains("!min")) && !subsets.contains("local");
    }

    boolean includes(String fact) {
      if (fact.equals("ansible_local") && excludesLocal()) {
        return false;
      }
      return filter.isEmpty()
          || filter.stream()
              .map(text ->
                  text.startsWith("ansible_") || text.startsWith("*") ? text : "ansible_" + text)
              .anyMatch(pattern -> Wildcards.compile(pattern).matcher(fact).matches());
    }
  }

  /** The names of all facts except those of single interfaces. */
  public static Set<String> names() {
    return HostFacts.NAMES;
  }

  /**
   * Whether a variable of this name comes from gathering facts: one of {@link #names()}, or that of
   * an interface, such as {@code ansible_eth0}.
   */
  public static boolean isFact(String name) {
    return HostFacts.NAMES.contains(name)
        || (name.startsWith("ansible_") && INTERFACE.matcher(name).matches());
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("setup", Spec.class, "Gathers facts: variables that describe the host.")
        .alias("gather_facts")
        .with(ModuleTrait.GATHERS_FACTS, ModuleTrait.ADDS_FACTS);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE;
  }

  @Override
  public Footprint footprint(Spec spec, HostFacts found) {
    return HostInputs.withSources(
        footprint(spec),
        Stream.of(spec.factPath().orElse("/etc/ansible/facts.d"))
            .filter(_ -> spec.includes("ansible_local")));
  }

  @Override
  public Probe<HostFacts> probe(Spec spec) {
    return FactSections.probe(
            spec.excludesLocal() ? "/dev/null" : spec.factPath().orElse("/etc/ansible/facts.d"),
            spec.gatherTimeout().orElse(Duration.ofSeconds(10)))
        .map(HostFacts::of);
  }

  @Override
  public Map<String, Value> result(Spec spec, HostFacts state, List<Exec> ran) {
    return Map.of("ansible_facts", Value.map(kept(spec, state)));
  }

  /** The facts under their own names, and all of them without {@code ansible_} in ansible_facts. */
  @Override
  public Map<String, Value> facts(Spec spec, HostFacts state) {
    Map<String, Value> kept = kept(spec, state);
    Map<String, Value> plain = new LinkedHashMap<>();
    kept.forEach((name, value) -> plain.put(name.substring("ansible_".length()), value));
    // In Ansible, this one keeps its prefix.
    Optional.ofNullable(kept.get("ansible_local"))
        .ifPresent(local -> plain.put("ansible_local", local));
    Map<String, Value> facts = new LinkedHashMap<>(kept);
    facts.put("ansible_facts", Value.map(plain));
    return facts;
  }

  private static Map<String, Value> kept(Spec spec, HostFacts state) {
    Map<String, Value> kept = new LinkedHashMap<>(state.facts());
    if (AnsibleRule.FACT_VALUES.appliesTo(spec.language())) {
      VirtualizationNames.useAnsibles(kept);
      String discovered = state.distribution().host().first("versioned python");
      if (!discovered.isEmpty() && kept.get("ansible_python") instanceof Value.Entries python) {
        kept.put("ansible_python", python.overriddenBy(Value.object("executable", discovered)));
      }
      kept.replaceAll((_, fact) -> NetworkFacts.withoutZeroMacAddress(fact));
    }
    if (AnsibleRule.DISTRIBUTION_FACTS.appliesTo(spec.language())) {
      state.distribution().correct(kept);
    }
    kept.keySet().removeIf(name -> !spec.includes(name));
    return kept;
  }
}
