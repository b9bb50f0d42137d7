package dev.plumb.builtin.cluster.etcd.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.cluster.etcd.tls.HostCertificates.Flag;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterHarness;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The decisions; {@code system-tests/cluster/etcd tls} runs the steps with openssl and etcd. */
class EtcdCertificatesModuleTest {

  private static final String CLIENT = "data_dir: /data\nmember_hosts: [a, b]\n";
  private static final String MEMBER = CLIENT + "addresses: [10.0.0.1]\n";
  private static final Map<String, String> NO_CLIENT = Map.of("client", "absent");
  private static final Map<String, String> NOTHING =
      Map.of("client", "absent", "member-etcd", "absent");

  private final ClusterHarness<CertificatesSpec, HostCertificates> harness =
      ClusterHarness.of(new EtcdCertificatesModule());

  @Test
  void createsOneCaAndGivesItsKeyToMembersOnly() {
    var planned =
        harness
            .scenario()
            .host("a", MEMBER, has("", NOTHING, Flag.DATA))
            .host("b", MEMBER, has("", NOTHING))
            .host("c", CLIENT, has("", NO_CLIENT))
            .plan();

    assertThat(changes(planned))
        .containsExactly(
            "a: CA: absent -> created",
            "a: client.crt: absent -> issued",
            "a: member-etcd.crt: absent -> issued",
            "b: CA: absent -> copied from a",
            "b: client.crt: absent -> issued",
            "b: member-etcd.crt: absent -> issued",
            "c: CA: absent -> copied from a",
            "c: client.crt: absent -> issued");
    assertThat(steps(planned, "b: CA")).contains("ca.key");
    assertThat(steps(planned, "c: CA")).doesNotContain("ca.key");
  }

  @Test
  void takesTheCaOfTheMemberWithData() {
    assertThat(changes(pair(has("other", Map.of(), Flag.CA_KEY), working()).plan()))
        .containsExactly(
            "a: CA: another -> copied from b",
            "a: client.crt: of another CA -> issued",
            "a: member-etcd.crt: of another CA -> issued");
  }

  @Test
  void keepsTheAddressInUseInANewCertificate() {
    HostCertificates moving =
        new HostCertificates(
            true,
            Optional.of("ours"),
            working().flags(),
            Map.of("member-etcd", "not valid for 10.0.0.1"),
            Map.of(),
            List.of("10.9.9.9"));

    assertThat(steps(pair(moving, working()).plan(), "a: member-etcd.crt"))
        .endsWith("IP:10.0.0.1,IP:10.9.9.9]");
  }

  @Test
  void createsNoCaWhileAMemberIsNotProbed() {
    harness
        .scenario()
        .host("a", MEMBER, has("", NOTHING))
        .plan()
        .isRefused("CA is on hosts that were not probed");
  }

  @Test
  void replacesALostCaOnlyOnRequestAndWithStoppedMembers() {
    HostCertificates stopped = has("", NOTHING, Flag.DATA, Flag.TRUSTS);
    HostCertificates running = has("", NOTHING, Flag.DATA, Flag.TRUSTS, Flag.RUNNING);
    String allowed = MEMBER + "allow_new_ca: true";

    pair(stopped, stopped).plan().isRefused("CA is lost");
    harness
        .scenario()
        .host("a", allowed, stopped)
        .host("b", allowed, running)
        .plan()
        .isRefused("CA is lost");
    assertThat(
            changes(
                harness.scenario().host("a", allowed, stopped).host("b", allowed, stopped).plan()))
        .startsWith("a: CA: absent -> created");
  }

  @Test
  void refusesTwoCasAndAnExpiredOne() {
    pair(working(), has("other", Map.of(), Flag.DATA))
        .plan()
        .isRefused("Members have different CAs");
    HostCertificates expired = has("ours", Map.of(), Flag.CA_EXPIRED);
    pair(expired, expired).plan().isRefused("CA has expired");
  }

  @Test
  void needsTheKeyOfTheCaOnlyToIssue() {
    pair(has("own", Map.of()), has("own", Map.of())).plan().isInSync();
    pair(has("own", Map.of()), has("own", Map.of("client", "expiring")))
        .plan()
        .isRefused("Key of the CA is missing");
  }

  @Test
  void makesAKeyPrivateAgain() {
    HostCertificates open =
        new HostCertificates(
            true,
            Optional.of("ours"),
            working().flags(),
            Map.of(),
            Map.of("ca.key", "644 root"),
            List.of());

    assertThat(changes(pair(open, working()).plan()))
        .containsExactly("a: mode and owner of /etc/etcd/tls/ca.key: 644 root -> 600 root");
  }

  @Test
  void changesNothingWhileAHostLacksOpenssl() {
    HostCertificates bare =
        new HostCertificates(false, Optional.empty(), Set.of(), NOTHING, Map.of(), List.of());

    pair(working(), bare).plan().isBlocked("openssl is not installed");
  }

  @Test
  void createsNoCaWithoutAMember() {
    harness
        .scenario()
        .host("c", "data_dir: /data", has("", NO_CLIENT))
        .plan()
        .isRefused("No host for the CA");
  }

  @Test
  void prefersANewCaToThatOfAClientIfItSeesAllMembers() {
    var planned =
        pair(has("", NOTHING), has("", NOTHING)).host("c", CLIENT, has("old", Map.of())).plan();

    assertThat(changes(planned)).contains("a: CA: absent -> created");
  }

  private ClusterHarness<CertificatesSpec, HostCertificates>.Scenario pair(
      HostCertificates a, HostCertificates b) {
    return harness.scenario().host("a", MEMBER, a).host("b", MEMBER, b);
  }

  private static HostCertificates working() {
    return has("ours", Map.of(), Flag.CA_KEY, Flag.DATA, Flag.TRUSTS, Flag.RUNNING);
  }

  private static HostCertificates has(String ca, Map<String, String> faults, Flag... flags) {
    return new HostCertificates(
        true,
        Optional.of(ca).filter(c -> !c.isEmpty()),
        Set.of(flags),
        faults,
        Map.of(),
        List.of());
  }

  private static List<HostChange> all(ClusterHarness.Planned<HostCertificates> planned) {
    return planned.rounds().stream()
        .flatMap(round ->
            round instanceof ClusterPlan.Needed<HostCertificates> needed
                ? needed.changes().stream()
                : Stream.empty())
        .toList();
  }

  private static List<String> changes(ClusterHarness.Planned<HostCertificates> planned) {
    return all(planned).stream().map(c -> c.host() + ": " + c.change().describe()).toList();
  }

  private static String steps(ClusterHarness.Planned<HostCertificates> planned, String which) {
    return all(planned).stream()
        .filter(c -> which.equals(c.host() + ": " + c.change().property()))
        .findFirst()
        .orElseThrow()
        .change()
        .steps()
        .toString();
  }

  private List<String> warnings(HostCertificates state) {
    HostName host = HostName.of("a");
    return new EtcdCertificatesModule()
        .warnings(Map.of(host, harness.read(MEMBER)), Map.of(host, state)).stream()
            .map(Diagnostic::summary)
            .toList();
  }

  @Test
  void warnsOfACaThatEndsSoonAndOfARestart() {
    assertThat(warnings(working())).isEmpty();
    assertThat(warnings(has("", NOTHING))).isEmpty();
    assertThat(warnings(has("ours", Map.of(), Flag.CA_EXPIRING)))
        .containsExactly("CA expires soon");
    assertThat(warnings(has("ours", Map.of("client", "expiring"), Flag.TRUSTS)))
        .containsExactly("New certificate restarts its clients");
  }
}
