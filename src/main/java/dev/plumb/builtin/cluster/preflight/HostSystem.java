package dev.plumb.builtin.cluster.preflight;

import java.util.List;
import java.util.Map;

/**
 * What decides whether programs can run on a host at all.
 *
 * @param distribution the ID of os-release, empty if the host has no such file
 * @param release its VERSION_ID
 * @param architecture as {@code uname -m} prints it
 * @param conflicts the requested packages and files that exist
 * @param sysctl the values of the requested kernel settings that exist
 * @param packetFilters descriptions of those that drop what no rule accepts
 */
record HostSystem(
    String distribution,
    String release,
    String architecture,
    List<String> conflicts,
    Map<String, String> sysctl,
    List<String> packetFilters) {

  /** Returns whether the text names this distribution or this release. */
  boolean is(String system) {
    return system.equalsIgnoreCase(distribution) || isRelease(system);
  }

  boolean isRelease(String system) {
    return system.equalsIgnoreCase(distribution + " " + release);
  }

  String describe() {
    return distribution.isEmpty() ? "an unknown system" : (distribution + " " + release).strip();
  }
}
