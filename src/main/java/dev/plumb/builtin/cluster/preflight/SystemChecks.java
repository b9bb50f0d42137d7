package dev.plumb.builtin.cluster.preflight;

import dev.plumb.value.HostName;
import dev.plumb.value.IpNetwork;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds hosts on which a bring-up would stop halfway or expose the cluster.
 *
 * @param refusals reasons not to begin
 * @param warnings the same on a host that runs its part already, whose repair must stay possible
 */
record SystemChecks(PreflightFindings refusals, PreflightFindings warnings) {

  /** RFC 1918, RFC 6598, RFC 4193, loopback and link-local addresses. */
  private static final List<IpNetwork> PRIVATE =
      Stream.of(
              "10.0.0.0/8",
              "172.16.0.0/12",
              "192.168.0.0/16",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "169.254.0.0/16",
              "fc00::/7",
              "fe80::/10",
              "::1/128")
          .map(IpNetwork::of)
          .toList();

  static SystemChecks of(Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    SystemChecks checks = new SystemChecks(new PreflightFindings(), new PreflightFindings());
    new TreeMap<>(found)
        .forEach((host, is) -> checks.check(host, Objects.requireNonNull(specs.get(host)), is));
    return checks;
  }

  private void check(HostName host, PreflightSpec spec, ObservedHost is) {
    spec.warnings().forEach(text -> warnings.add(host, text));
    spec.refusals().forEach(text -> refusals.add(host, text));
    PreflightFindings doubts = is.runsAUnitOf(spec) ? warnings : refusals;
    checkPlatform(host, spec, is, doubts);
    HostSystem system = is.system();
    for (String conflict : system.conflicts()) {
      refusals.add(
          host,
          "%s is installed, which conflicts with what this run installs. Remove it. %s"
              .formatted(conflict, spec.remedy()));
    }
    system.sysctl().forEach((name, value) -> checkSysctl(host, spec, name, value));
    for (String filter : system.packetFilters()) {
      doubts.add(
          host,
          ("%s, so the hosts and their containers may not reach each other. Turn it off; or let"
                  + " their packets pass, forwarded ones too, and set preflight_packet_filter:"
                  + " false.")
              .formatted(filter));
    }
    spec.address().filter(SystemChecks::isPublic).ifPresent(at -> checkPublic(host, spec, at));
  }

  private void checkPlatform(
      HostName host, PreflightSpec spec, ObservedHost is, PreflightFindings doubts) {
    HostSystem system = is.system();
    if (!spec.systems().isEmpty() && spec.systems().stream().noneMatch(system::is)) {
      doubts.add(
          host,
          "the system is %s, but must be %s. Install that. %s"
              .formatted(system.describe(), String.join(" or ", spec.systems()), spec.remedy()));
    } else if (spec.systems().stream().noneMatch(system::isRelease)) {
      // Only the release decides which version a host without package lists gets.
      for (String name : spec.packages().keySet()) {
        if (!is.knowsVersionOf(name)) {
          (spec.systems().isEmpty() ? warnings : refusals)
              .add(
                  host,
                  ("the version of %s is unknown: it is not installed, and apt offers none. Run"
                          + " \"apt-get update\" there. %s")
                      .formatted(name, spec.remedy()));
        }
      }
    }
    if (!spec.architectures().isEmpty() && !spec.architectures().contains(system.architecture())) {
      doubts.add(
          host,
          "the architecture is %s, but the programs exist only for %s. Use such a host. %s"
              .formatted(
                  system.architecture(),
                  String.join(" and ", spec.architectures()),
                  spec.remedy()));
    }
  }

  private void checkSysctl(HostName host, PreflightSpec spec, String name, String value) {
    List<String> allowed = spec.sysctl().getOrDefault(name, List.of());
    if (!allowed.isEmpty() && !allowed.contains(value)) {
      refusals.add(
          host,
          ("%s is %s, but must be %s. Write \"%1$s = %4$s\" to /etc/sysctl.d/99-cluster.conf and"
                  + " run \"sysctl --system\".")
              .formatted(name, value, String.join(" or ", allowed), allowed.getFirst()));
    }
  }

  private void checkPublic(HostName host, PreflightSpec spec, String address) {
    String text =
        ("%s has the public address %s, so the traffic of the cluster crosses networks of others."
                + " Set its cluster_address to a private one, or accept that with"
                + " cluster_allow_public: true.")
            .formatted(host, address);
    switch (spec.publicAddress()) {
      case ALLOW -> {}
      case WARN -> warnings.add(text);
      case REFUSE -> refusals.add(text);
    }
  }

  private static boolean isPublic(String address) {
    try {
      IpNetwork parsed = IpNetwork.of(address);
      return PRIVATE.stream().noneMatch(network -> network.contains(parsed));
    } catch (IllegalArgumentException _) {
      // A name is reported as an address that the host does not have.
      return false;
    }
  }
}
