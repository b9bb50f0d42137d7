package dev.plumb.builtin.cluster.calico;

import dev.plumb.builtin.cluster.calico.CalicoIpPoolSpec.Ipip;
import dev.plumb.builtin.cluster.calico.PoolsState.Pool;
import dev.plumb.builtin.cluster.calico.PoolsState.Pools;
import dev.plumb.builtin.cluster.calico.PoolsState.Unavailable;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.IpNetwork;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Maintains a pool from which Calico assigns addresses to containers on all hosts. */
public final class CalicoIpPoolModule
    implements ClusterModule<CalicoIpPoolSpec, PoolsState>,
        IndependentHosts,
        Creation.Source<CalicoIpPoolSpec, PoolsState> {

  @Override
  public ModuleInfo<CalicoIpPoolSpec> info() {
    return ModuleInfo.of(
        "calico_ip_pool",
        CalicoIpPoolSpec.class,
        "Maintains a pool from which Calico assigns addresses to containers on all hosts.");
  }

  @Override
  public Probe<PoolsState> probe(CalicoIpPoolSpec spec) {
    return PoolProbe.of(spec);
  }

  /** One for each pool to write or to remove. */
  @Override
  public int rounds(int hosts) {
    return 64;
  }

  @Override
  public ClusterPlan<PoolsState> plan(
      Map<HostName, CalicoIpPoolSpec> specs, Map<HostName, PoolsState> states) {
    Map<HostName, Pools> seen = new TreeMap<>();
    List<Diagnostic> unread = new ArrayList<>();
    for (Map.Entry<HostName, PoolsState> entry : new TreeMap<>(states).entrySet()) {
      switch (entry.getValue()) {
        case Unavailable silent -> unread.add(unavailable(entry.getKey(), silent));
        case Pools pools -> seen.put(entry.getKey(), pools);
      }
    }
    if (unread.isEmpty()) {
      return planWith(specs, seen);
    }
    // A host whose own member of etcd is stopped must not hide what the others miss.
    if (!seen.isEmpty()
        && planWith(specs, seen)
            instanceof ClusterPlan.Needed<PoolsState>(var changes, var expected)) {
      Map<HostName, PoolsState> everywhere = new TreeMap<>(expected);
      PoolsState shared = everywhere.values().iterator().next();
      states.keySet().forEach(host -> everywhere.putIfAbsent(host, shared));
      return new ClusterPlan.Needed<>(changes, everywhere);
    }
    return new ClusterPlan.Blocked<>(unread.getFirst(), true);
  }

  @Override
  public List<Creation> creations(CalicoIpPoolSpec spec, PoolsState found) {
    if (!(found instanceof PoolsState.Pools seen) || spec.state() == Presence.ABSENT) {
      return List.of();
    }
    CalicoIpPoolSpec.Ipip never = CalicoIpPoolSpec.Ipip.NEVER;
    return List.of(
        Creation.of(
                "IPIP is on for the whole cluster already",
                seen.ipip(),
                "The pool stops using the tunnel, but each host keeps its device.")
            .identifiedBy(spec.cidr())
            .with("ipip", spec.ipip(), never, Creation.Found.sameIf(spec.ipip() != never)));
  }

  private static ClusterPlan<PoolsState> planWith(
      Map<HostName, CalicoIpPoolSpec> specs, Map<HostName, Pools> seen) {
    Optional<Diagnostic> twoClusters = conflictingDatastores(seen);
    if (twoClusters.isPresent()) {
      return new ClusterPlan.Blocked<>(twoClusters.get(), false);
    }
    // Any host can change the pools, but only one with docker knows their users.
    Map.Entry<HostName, Pools> first =
        seen.entrySet().stream()
            .min(Comparator.comparing(entry -> entry.getValue().silent().isPresent()))
            .orElseThrow();
    CalicoIpPoolSpec spec = specs.getOrDefault(first.getKey(), specs.values().iterator().next());
    Optional<Diagnostic> two = conflictingSpecs(specs);
    if (two.isPresent()) {
      return new ClusterPlan.Blocked<>(two.get(), false);
    }
    return new Round(spec, first.getKey(), first.getValue(), specs.size() - seen.size()).plan(seen);
  }

  /** One round: each decides on what all hosts see after the previous one. */
  private record Round(CalicoIpPoolSpec spec, HostName host, Pools found, int unseen) {

    ClusterPlan<PoolsState> plan(Map<HostName, Pools> seen) {
      if (spec.state() == Presence.ABSENT) {
        List<Pool> same = withRange(spec.cidr());
        return same.isEmpty() ? new ClusterPlan.InSync<>() : remove(same.getFirst(), seen);
      }
      if (spec.ipip() == Ipip.CROSS_SUBNET && !found.isolated().isEmpty()) {
        return new ClusterPlan.Blocked<>(isolated(found.isolated()), true);
      }
      Optional<Pool> other = spec.only() ? other() : Optional.empty();
      if (other.isPresent() && !(remove(other.get(), seen) instanceof ClusterPlan.Needed)) {
        // Before the new pool is created: after a CIDR typo, neither change is wanted.
        return remove(other.get(), seen);
      }
      for (Pool wanted : spec.pools()) {
        List<Pool> same = withRange(wanted.cidr());
        Optional<Pool> is =
            same.stream().filter(pool -> pool.name().equals(wanted.name())).findFirst();
        if (is.isEmpty() || !is.get().equals(wanted)) {
          return needed(PoolChanges.write(spec, found, is, wanted), with(is, wanted), seen);
        }
        if (same.size() > 1) {
          // Docker finds no pool that is stored with host bits. Its addresses are in the wanted
          // one.
          return delete(same.stream().filter(pool -> !pool.equals(wanted)).findFirst().get(), seen);
        }
      }
      return other.isPresent() ? remove(other.get(), seen) : new ClusterPlan.InSync<>();
    }

    private List<Pool> withRange(IpNetwork range) {
      return found.pools().stream().filter(pool -> pool.cidr().equals(range)).toList();
    }

    /** Returns a pool to remove, the one with the most users first. */
    private Optional<Pool> other() {
      return found.pools().stream()
          .filter(pool -> spec.pools().stream().noneMatch(kept -> kept.cidr().equals(pool.cidr())))
          .filter(pool -> pool.cidr().isV6() == spec.cidr().isV6())
          .max(Comparator.comparingInt(pool -> PoolProbe.users(found, pool.cidr()).size()));
    }

    private Pools with(Optional<Pool> is, Pool wanted) {
      List<Pool> pools = new ArrayList<>(found.pools());
      is.ifPresent(pools::remove);
      pools.add(wanted);
      return new Pools(
          pools,
          found.networks(),
          found.addresses(),
          found.ipip() || wanted.ipip() != Ipip.NEVER,
          found.isolated(),
          found.silent());
    }

    private ClusterPlan<PoolsState> remove(Pool pool, Map<HostName, Pools> seen) {
      if (found.silent().isPresent()) {
        return new ClusterPlan.Blocked<>(
            Diagnostic.error(
                "Users of the pool are unknown",
                "The pool %s cannot be removed, because docker on %s did not list the networks that may use it. It reported:\n    %s"
                    .formatted(pool.name(), host, found.silent().get())),
            true);
      }
      List<String> users = PoolProbe.users(found, pool.cidr());
      if (!users.isEmpty()) {
        return ClusterPlan.refused(
            "Pool is in use",
            """
            The pool %s cannot be removed, because it is used by:
            %s
            Without the pool, Calico would assign these addresses to other containers. Stop the containers and remove the networks first, then \
            run again.%s\
            """
                .formatted(pool.name(), list(users), meanwhile()));
      }
      if (unseen > 0) {
        return ClusterPlan.refused(
            "Not every host could be probed",
            "The pool %s cannot be removed while %d of the hosts cannot be asked for its users. Run again when they answer."
                .formatted(pool.name(), unseen));
      }
      return delete(pool, seen);
    }

    private ClusterPlan<PoolsState> delete(Pool pool, Map<HostName, Pools> seen) {
      List<Pool> rest = new ArrayList<>(found.pools());
      rest.remove(pool);
      return needed(
          List.of(PoolChanges.delete(spec, pool)),
          new Pools(
              rest,
              found.networks(),
              found.addresses(),
              found.ipip(),
              found.isolated(),
              found.silent()),
          seen);
    }

    private String meanwhile() {
      return spec.state() == Presence.ABSENT
          ? ""
          : " To add the pool %s now and keep the other one, set \"only: false\" (in the cluster's playbooks: -e calico_only_pool=false)."
              .formatted(spec.cidr());
    }

    private ClusterPlan<PoolsState> needed(
        List<Change> changes, Pools expected, Map<HostName, Pools> seen) {
      Map<HostName, PoolsState> everywhere = new TreeMap<>();
      seen.keySet().forEach(name -> everywhere.put(name, expected));
      return new ClusterPlan.Needed<>(
          changes.stream().map(change -> new HostChange(host, change)).toList(), everywhere);
    }
  }

  private static String list(List<String> users) {
    int shown = Math.min(users.size(), 5);
    String text = "    " + String.join("\n    ", users.subList(0, shown));
    return users.size() > shown ? text + "\n    and " + (users.size() - shown) + " more" : text;
  }

  private static Diagnostic isolated(List<String> nodes) {
    return Diagnostic.error(
        "Nodes without a subnet",
        """
        With "ipip: cross-subnet", Calico tunnels packets between hosts of different subnets. It knows only a single address of %s, so it would always \
        tunnel. A node learns its subnet when it detects its address: in the task calico_node, set "ip: autodetect" and, if the host has several addresses, \
        "ip_autodetection_method".\
        """
            .formatted(String.join(", ", nodes)));
  }

  private static Diagnostic unavailable(HostName host, Unavailable silent) {
    return Diagnostic.error(
        "Calico's pools cannot be read",
        "calicoctl on %s did not list them. It reported:\n    %s"
            .formatted(host, silent.why().replace("\n", "\n    ")));
  }

  /** Two datastores are two networks that look like one: neither is changed. */
  private static Optional<Diagnostic> conflictingDatastores(Map<HostName, Pools> seen) {
    Map.Entry<HostName, Pools> first = seen.entrySet().iterator().next();
    return seen.entrySet().stream()
        .filter(other -> !names(other.getValue()).equals(names(first.getValue())))
        .findFirst()
        .map(other ->
            Diagnostic.error(
                "Hosts see different pools",
                """
                %s sees the pools %s, %s sees %s. They use different datastores, or the pools are changing right now. \
                Check that etcd_endpoints name members of the same etcd cluster on both, and that no calicoctl.cfg overrides them.\
                """
                    .formatted(
                        first.getKey(),
                        names(first.getValue()),
                        other.getKey(),
                        names(other.getValue()))));
  }

  private static List<String> names(Pools pools) {
    return pools.pools().stream().map(Pool::name).sorted().toList();
  }

  private static Optional<Diagnostic> conflictingSpecs(Map<HostName, CalicoIpPoolSpec> specs) {
    List<String> wishes =
        specs.values().stream().map(CalicoIpPoolModule::describe).distinct().sorted().toList();
    return wishes.size() < 2
        ? Optional.empty()
        : Optional.of(
            Diagnostic.error(
                "Hosts declare different pools",
                "A pool is shared by all hosts, but the task declares %s. Use the same arguments on each host."
                    .formatted(String.join(" and ", wishes))));
  }

  private static String describe(CalicoIpPoolSpec spec) {
    return "%s (ipip %s, nat_outgoing %s, disabled %s, only %s, %s)%s"
        .formatted(
            spec.cidr(),
            PoolProbe.modeName(spec.ipip()),
            spec.natOutgoing(),
            spec.disabled(),
            spec.only(),
            spec.state() == Presence.PRESENT ? "present" : "absent",
            spec.others().isEmpty() ? "" : " with " + spec.others());
  }

  @Override
  public Map<String, Value> result(HostName host, CalicoIpPoolSpec spec, PoolsState state) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("cidr", Value.text(spec.cidr().toString()));
    if (state instanceof Pools pools) {
      result.put(
          "pools",
          Value.list(pools.pools().stream().map(Pool::name).<Value>map(Value::text).toList()));
      result.put("ipip_of_cluster", Value.bool(pools.ipip()));
    }
    return result;
  }
}
