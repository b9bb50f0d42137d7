package dev.plumb.builtin.cluster.preflight;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The facts of a host that preflight checks.
 *
 * @param hostname the host name that it reports
 * @param addresses the addresses of all links
 * @param ports the holders of the requested ports
 * @param packages the installed or candidate version of each package
 * @param missingKernelFeatures the requested features that the kernel lacks
 * @param freeMebibytes the free space of each directory in MiB
 * @param unreachable the URLs that do not answer, with the error
 * @param missing the requested programs, images and files that it lacks, each after its kind
 * @param hasClusterFile whether an earlier run has set it up
 */
record ObservedHost(
    String hostname,
    HostClock clock,
    Set<String> addresses,
    List<PortHolder> ports,
    Map<String, String> packages,
    Set<String> missingKernelFeatures,
    Map<String, Long> freeMebibytes,
    Map<String, String> unreachable,
    HostSystem system,
    HostNetwork network,
    Set<String> missing,
    boolean hasClusterFile,
    AccessResults trials) {

  ObservedHost with(AccessResults more) {
    return with(clock, more);
  }

  ObservedHost with(HostClock time) {
    return with(time, trials);
  }

  private ObservedHost with(HostClock time, AccessResults more) {
    return new ObservedHost(
        hostname,
        time,
        addresses,
        ports,
        packages,
        missingKernelFeatures,
        freeMebibytes,
        unreachable,
        system,
        network,
        missing,
        hasClusterFile,
        more);
  }

  boolean has(String address) {
    return addresses.contains(address);
  }

  boolean lacks(String kind, String name) {
    return missing.contains(kind + " " + name);
  }

  /** Returns whether the host has been part of the cluster, even if its programs are stopped. */
  boolean belongsToCluster(PreflightSpec spec) {
    return hasClusterFile || runsAUnitOf(spec);
  }

  /** Returns whether the host already runs its part of the cluster. */
  boolean runsAUnitOf(PreflightSpec spec) {
    return ports.stream()
        .anyMatch(holder -> holder.isUnit(spec.ports().getOrDefault(holder.port(), "")));
  }

  /** Without package lists, the version of a package that is not installed is unknown. */
  boolean knowsVersionOf(String name) {
    return packages.getOrDefault(name, "").matches("(\\d+:)?\\d.*");
  }

  /**
   * The process that holds a port.
   *
   * @param pid empty if only root could see it
   * @param groups the control groups of the process, which identify its unit
   */
  record PortHolder(String port, String pid, String program, String groups) {

    boolean isUnit(String unit) {
      return groups.contains("/" + unit + ".service")
          || (unit.equals("docker") && groups.contains("/docker"));
    }

    String describe() {
      return pid.isEmpty() ? "a process of another user" : program + " (process " + pid + ")";
    }
  }
}
