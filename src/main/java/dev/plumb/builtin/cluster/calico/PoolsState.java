package dev.plumb.builtin.cluster.calico;

import dev.plumb.builtin.cluster.calico.CalicoIpPoolSpec.Ipip;
import dev.plumb.value.IpNetwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Calico's pools as seen from a host. Hosts with the same datastore see the same pools. */
sealed interface PoolsState {

  /** calicoctl is missing or cannot reach the datastore. */
  record Unavailable(String why) implements PoolsState {}

  /**
   * The pools and their users.
   *
   * @param pools in calicoctl's order
   * @param networks docker networks with addresses of Calico: name and subnet, which is empty if
   *     they use any pool
   * @param addresses of running containers, with their users
   * @param ipip whether IPIP is on for the whole cluster
   * @param isolated the nodes whose subnet Calico does not have; asked for only when it matters
   * @param silent why docker did not list its networks, if so
   */
  record Pools(
      List<Pool> pools,
      Map<String, String> networks,
      Map<String, String> addresses,
      boolean ipip,
      List<String> isolated,
      Optional<String> silent)
      implements PoolsState {
    public Pools {
      pools = List.copyOf(pools);
      networks = Map.copyOf(networks);
      addresses = Map.copyOf(addresses);
      isolated = List.copyOf(isolated);
    }
  }

  /**
   * A pool.
   *
   * @param name its CIDR as stored by Calico, host bits included
   */
  record Pool(String name, Ipip ipip, boolean natOutgoing, boolean disabled) {
    IpNetwork cidr() {
      return IpNetwork.of(name).network();
    }
  }
}
