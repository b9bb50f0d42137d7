package dev.plumb.builtin.cluster.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.cluster.preflight.ObservedHost.PortHolder;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterHarness;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemChecksTest {

  private static final HostName NODE = new HostName("node0");
  private static final String ARGS =
      """
      systems: [debian 12]
      architectures: [x86_64]
      packages: {docker.io: '23'}
      ports: {179: docker}
      sysctl: {net.ipv4.conf.all.rp_filter: ['1', '0']}
      alternative: 'Or set stack: swarm.'
      """;

  private final ClusterHarness<PreflightSpec, ObservedHost> preflight =
      ClusterHarness.of(new PreflightModule());

  private static HostSystem system(String distribution, String release, String architecture) {
    return new HostSystem(distribution, release, architecture, List.of(), Map.of(), List.of());
  }

  /** A host without package lists. */
  private static ObservedHost host(HostSystem system, PortHolder... holders) {
    return Observed.host(
        "node0",
        1000,
        Set.of(),
        List.of(holders),
        Map.of("docker.io", ""),
        Set.of(),
        Map.of(),
        Map.of(),
        system);
  }

  private SystemChecks check(String args, ObservedHost host) {
    return SystemChecks.of(Map.of(NODE, preflight.read(args)), Map.of(NODE, host));
  }

  @Test
  void acceptsANamedReleaseWithoutPackageLists() {
    preflight
        .scenario()
        .host("node0", ARGS, host(system("debian", "12", "x86_64")))
        .plan()
        .isInSync();
  }

  @Test
  void refusesAnotherReleaseAndArchitecture() {
    ObservedHost host = host(system("debian", "13", "aarch64"));

    preflight.scenario().host("node0", ARGS, host).plan().isRefused("Hosts are not ready");
    assertThat(check(ARGS, host).refusals().lines())
        .containsExactly(
            "node0: the system is debian 13, but must be debian 12. Install that. Or set stack: swarm.",
            "node0: the architecture is aarch64, but the programs exist only for x86_64. Use such a"
                + " host. Or set stack: swarm.");
  }

  @Test
  void refusesAnUnknownSystem() {
    assertThat(check(ARGS, host(system("", "", "x86_64"))).refusals().lines())
        .containsExactly(
            "node0: the system is an unknown system, but must be debian 12. Install that. Or set stack: swarm.");
  }

  @Test
  void refusesAnUnknownVersionUnlessTheReleaseIsNamed() {
    ObservedHost host = host(system("ubuntu", "24.04", "x86_64"));
    String unknown =
        "node0: the version of docker.io is unknown: it is not installed, and apt offers none. Run"
            + " \"apt-get update\" there.";

    assertThat(check("{systems: [ubuntu], packages: {docker.io: '23'}}", host).refusals().lines())
        .containsExactly(unknown);
    assertThat(check("{packages: {docker.io: '23'}}", host).warnings().lines())
        .containsExactly(unknown);
  }

  @Test
  void refusesConflictsKernelSettingsAndPacketFilters() {
    HostSystem system =
        new HostSystem(
            "debian",
            "12",
            "x86_64",
            List.of("docker-ce"),
            Map.of("net.ipv4.conf.all.rp_filter", "2"),
            List.of("ufw is enabled"));

    assertThat(check(ARGS, host(system)).refusals().lines())
        .containsExactly(
            "node0: docker-ce is installed, which conflicts with what this run installs. Remove it."
                + " Or set stack: swarm.",
            "node0: net.ipv4.conf.all.rp_filter is 2, but must be 1 or 0. Write"
                + " \"net.ipv4.conf.all.rp_filter = 1\" to /etc/sysctl.d/99-cluster.conf and run"
                + " \"sysctl --system\".",
            "node0: ufw is enabled, so the hosts and their containers may not reach each other. Turn"
                + " it off; or let their packets pass, forwarded ones too, and set"
                + " preflight_packet_filter: false.");
  }

  @Test
  void onlyWarnsAboutTheSystemOfAHostThatRunsItsPart() {
    ObservedHost host =
        host(system("debian", "11", "x86_64"), new PortHolder("179", "13", "bird", "/docker/4f2a"));

    preflight.scenario().host("node0", ARGS, host).plan().isInSync();
    assertThat(
            new PreflightModule()
                .warnings(
                    Map.of(NODE, preflight.read(ARGS + "warnings: ['', No token.]")),
                    Map.of(NODE, host)))
        .extracting(Diagnostic::detail)
        .containsExactly(
            """
            These findings do not stop the run:
                - node0: No token.
                - node0: the system is debian 11, but must be debian 12. Install that. Or set stack: swarm.\
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "10.1.2.3, refuse, 0, 0", "172.31.255.1, refuse, 0, 0", "100.64.0.1, refuse, 0, 0",
    "fd00::1, refuse, 0, 0", "172.32.0.1, refuse, 1, 0", "2001:db8::1, refuse, 1, 0",
    "203.0.113.5, refuse, 1, 0", "203.0.113.5, warn, 0, 1", "203.0.113.5, allow, 0, 0"
  })
  void treatsAPublicAddressAsAsked(String address, String mode, int refusals, int warnings) {
    SystemChecks checks =
        check(
            "{address: '%s', public_address: %s}".formatted(address, mode),
            host(system("debian", "12", "x86_64")));

    assertThat(checks.refusals().lines()).hasSize(refusals);
    assertThat(checks.warnings().lines()).hasSize(warnings);
  }
}
