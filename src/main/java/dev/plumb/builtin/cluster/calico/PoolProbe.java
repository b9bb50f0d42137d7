package dev.plumb.builtin.cluster.calico;

import dev.plumb.builtin.cluster.calico.CalicoIpPoolSpec.Ipip;
import dev.plumb.builtin.cluster.calico.PoolsState.Pool;
import dev.plumb.builtin.cluster.calico.PoolsState.Pools;
import dev.plumb.builtin.cluster.calico.PoolsState.Unavailable;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.Presence;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.IpNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Queries calicoctl for pools and addresses, and docker for networks. */
final class PoolProbe {

  private static final ShellScript SCRIPT = ShellScript.of(PoolProbe.class, "pool-probe.sh");

  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private PoolProbe() {}

  static Probe<PoolsState> of(CalicoIpPoolSpec spec) {
    String kept = spec.only() ? spec.cidr().toString() : "none";
    return Probe.of(
        SCRIPT
            .command(
                spec.calicoctl().value(),
                spec.config().value(),
                spec.state() == Presence.ABSENT ? "" : kept,
                spec.cidr().isV6() ? ":" : "[.]",
                modeName(spec.ipip()))
            .withEnvironment(environment(spec))
            .withTimeout(TIMEOUT)
            .concurrent(),
        ended ->
            ended.succeeded()
                ? Reading.of(read(ended))
                : Reading.unreadable("calicoctl could not be run: " + ended.err().strip()));
  }

  static Map<String, String> environment(CalicoIpPoolSpec spec) {
    return spec.certificates().environment(spec.etcdEndpoints());
  }

  static PoolsState read(Exec.Exited ended) {
    Map<String, String> parts = new LinkedHashMap<>();
    for (String part : ("pools\n" + ended.out()).split("(?m)^=== ", -1)) {
      String[] lines = part.split("\n", 2);
      parts.put(lines[0], lines.length > 1 ? lines[1] : "");
    }
    Optional<List<JsonView>> pools = list(parts, "pools");
    Optional<List<JsonView>> endpoints = list(parts, "addresses");
    Optional<List<JsonView>> nodes = list(parts, "nodes");
    if (!parts.containsKey("end") || pools.isEmpty() || endpoints.isEmpty() || nodes.isEmpty()) {
      String last = List.copyOf(parts.values()).getLast().strip();
      return new Unavailable(last.isEmpty() ? ended.err().strip() : last);
    }
    Map<String, String> addresses = new TreeMap<>();
    for (JsonView endpoint : endpoints.get()) {
      JsonView metadata = endpoint.object("metadata");
      for (String network : endpoint.object("spec").texts("ipNetworks")) {
        addresses.put(
            network.replaceFirst("/.*", ""),
            metadata.text("workload") + " on " + metadata.text("node"));
      }
    }
    Map<String, String> networks = new TreeMap<>();
    Optional<List<JsonView>> inspected = list(parts, "networks");
    inspected
        .orElse(List.of())
        .forEach(network ->
            networks.put(
                network.text("Name"),
                network.object("IPAM").objects("Config").stream()
                    .map(config -> config.text("Subnet"))
                    .findFirst()
                    .orElse("")));
    return new Pools(
        pools.get().stream().map(PoolProbe::pool).toList(),
        networks,
        addresses,
        parts.getOrDefault("ipip", "").strip().equals("on"),
        nodes.get().stream()
            .filter(node -> node.object("spec").object("bgp").text("ipv4Address").endsWith("/32"))
            .map(node -> node.object("metadata").text("name"))
            .toList(),
        inspected.isPresent()
            ? Optional.empty()
            : Optional.of(parts.getOrDefault("networks", "").strip()));
  }

  private static Optional<List<JsonView>> list(Map<String, String> parts, String name) {
    return JsonView.parseList(parts.getOrDefault(name, "[]"));
  }

  private static Pool pool(JsonView json) {
    JsonView spec = json.object("spec");
    JsonView ipip = spec.object("ipip");
    return new Pool(
        json.object("metadata").text("cidr"),
        !ipip.isTrue("enabled")
            ? Ipip.NEVER
            : ipip.text("mode").equals("cross-subnet") ? Ipip.CROSS_SUBNET : Ipip.ALWAYS,
        spec.isTrue("nat-outgoing"),
        spec.isTrue("disabled"));
  }

  static String modeName(Ipip ipip) {
    return ipip.name().replace('_', '-').toLowerCase(Locale.ROOT);
  }

  /** Returns what would lose its addresses with this pool. */
  static List<String> users(Pools state, IpNetwork pool) {
    List<String> users = new ArrayList<>();
    new TreeMap<>(state.networks())
        .forEach((name, subnet) -> {
          // A network without a subnet uses any pool: it needs only the last one.
          boolean last = subnet.isEmpty() && state.pools().size() == 1;
          if (last || (!subnet.isEmpty() && IpNetwork.of(subnet).network().equals(pool))) {
            users.add("docker network " + name);
          }
        });
    new TreeMap<>(state.addresses())
        .forEach((address, whose) -> {
          if (pool.contains(IpNetwork.of(address))) {
            users.add("address " + address + " of " + whose);
          }
        });
    return users;
  }
}
