package dev.plumb.builtin.docker.network;

import dev.plumb.builtin.docker.network.NetworkState.Existing;
import dev.plumb.change.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The differences between a network and its declaration. */
final class NetworkDrift {

  private NetworkDrift() {}

  /** Returns the differences as changes without steps. What is not declared does not differ. */
  static List<Change> of(NetworkSpec spec, Existing found) {
    List<Change> drift = new ArrayList<>();
    compare(drift, "driver", found.driver(), spec.driver());
    compareEntries(drift, "driver_options", found.options(), spec.driverOptions());
    compare(drift, "ipam_driver", found.ipamDriver(), spec.ipamDriver());
    compareEntries(drift, "ipam_driver_options", found.ipamOptions(), spec.ipamDriverOptions());
    if (!spec.blocks().isEmpty() && !allSatisfied(spec.blocks(), found.blocks())) {
      drift.add(Change.of("ipam_config", found.blocks(), spec.blocks()));
    }
    compare(drift, "internal", found.internal(), spec.internal());
    compare(drift, "attachable", found.attachable(), spec.attachable());
    compare(drift, "enable_ipv6", found.ipv6(), spec.enableIpv6());
    compareEntries(drift, "labels", found.labels(), spec.labels());
    return drift;
  }

  private static <T> void compare(
      List<Change> drift, String field, T found, Optional<? extends T> declared) {
    declared.ifPresent(value -> Change.addDifference(drift, field, found, value));
  }

  /** Compares the declared entries; drivers and other programs add some. */
  private static void compareEntries(
      List<Change> drift,
      String field,
      Map<String, String> found,
      Optional<Map<String, String>> declared) {
    Map<String, String> comparable = new TreeMap<>(found);
    comparable.keySet().retainAll(declared.orElse(Map.of()).keySet());
    compare(drift, field, comparable, declared.map(TreeMap::new));
  }

  private static boolean allSatisfied(List<IpamBlock> declared, List<IpamBlock> found) {
    // docker adds a block of IPv4 by itself.
    boolean onlyIpv6 = declared.stream().allMatch(NetworkDrift::isIpv6);
    return declared.size() == found.stream().filter(block -> !onlyIpv6 || isIpv6(block)).count()
        && declared.stream().allMatch(block -> found.stream().anyMatch(block::isSatisfiedBy));
  }

  private static boolean isIpv6(IpamBlock block) {
    return block.subnet().contains(":");
  }
}
