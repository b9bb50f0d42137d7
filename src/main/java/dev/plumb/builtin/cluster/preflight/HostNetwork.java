package dev.plumb.builtin.cluster.preflight;

import dev.plumb.value.IpNetwork;
import java.util.List;
import java.util.Set;

/**
 * How a host is connected.
 *
 * @param listening the ports that have a socket, such as "tcp/179"
 * @param admitted the sources that the cluster's own packet filter lets pass; empty without it
 */
record HostNetwork(List<Link> links, Set<String> listening, List<IpNetwork> admitted) {

  /** An address of a link, with the prefix of its network. */
  record Link(String name, IpNetwork address) {

    /** Calico and Weave give their links addresses of the pools. */
    boolean carriesContainers() {
      return name.matches("(cali|tunl|weave|vethwe|datapath).*");
    }
  }

  /**
   * Returns whether the cluster's own filter drops packets from there until this run changes it.
   */
  boolean admitsLater(String source) {
    return !admitted.isEmpty()
        && admitted.stream().noneMatch(network -> network.contains(IpNetwork.of(source)));
  }
}
