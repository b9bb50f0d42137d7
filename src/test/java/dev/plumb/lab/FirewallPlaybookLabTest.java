package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.on;
import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** playbooks/firewall.yml opens nothing that its settings do not name. */
@OnTheLab
@NewHosts("node0")
class FirewallPlaybookLabTest {
  private static final String REFUSED = "firewall_refuse: [192.0.2.7]";
  private static final String HTTP_ONLY = "firewall_http_only: true";

  @TempDir Path folder;

  private static LabHosts.Ran firewall(String command, String settings) {
    return LabHosts.plumb(
        command, "playbooks/firewall.yml", "-l", "node0", "-e", "{" + settings + "}");
  }

  private static void converge(String settings) {
    firewall("apply", settings).endedWith(0);
    firewall("check", settings).endedWith(0);
  }

  private static void assertPolicies(String policy) {
    assertThat(output("node0", "{ iptables -S; ip6tables -S; } | sed -n 's/^-P INPUT //p'").lines())
        .containsExactly(policy, policy);
  }

  @Test
  @Tag("gate")
  void leavesAPolicyThatTheOwnerHasSet() {
    output(
        "node0",
        "for each in iptables ip6tables; do $each -A INPUT -p tcp --dport 22 -j ACCEPT; $each -P INPUT DROP; done");

    converge(REFUSED);
    assertPolicies("DROP");
    converge(HTTP_ONLY);
    converge("");

    assertPolicies("DROP");
    assertThat(output("node0", "cat /etc/plumb/iptables/*")).doesNotContain("ACCEPT");
  }

  @Test
  void doesNotTakeTheOwnersRulesForItsOwn() {
    output("node0", "iptables -A INPUT -p tcp --dport 22 -j ACCEPT; iptables -P INPUT DROP");

    converge(
        """
        firewall_persist: false, firewall_rules: [{in_interface: lo, jump: ACCEPT}, \
        {ctstate: [ESTABLISHED], jump: ACCEPT}, {protocol: tcp, destination_port: 443, jump: ACCEPT}]\
        """);
    converge("firewall_persist: false");

    assertThat(output("node0", "iptables -S INPUT")).contains("-P INPUT DROP");
  }

  @ParameterizedTest
  @ValueSource(strings = {"firewall_persist: true", "firewall_persist: false"})
  void takesItsOwnPolicyBack(String persistence) {
    converge(persistence + ", " + HTTP_ONLY);
    assertPolicies("DROP");

    converge(persistence);

    assertPolicies("ACCEPT");
    assertThat(output("node0", "ip6tables -S")).doesNotContain("plumb");
  }

  @Test
  void keepsTheSavedPolicyOfAReleaseUntilTheOwnerClosesTheHost() {
    LabHosts.apply(
            folder,
            "node0",
            "- iptables_chain: {chain: INPUT, policy: ACCEPT, rules: [{source: 192.0.2.7, jump: REJECT}]}")
        .endedWith(0);
    assertThat(firewall("check", REFUSED).endedWith(2).out())
        .contains("chain plumb-published: absent", "changed=1");

    output("node0", "iptables -A INPUT -p tcp --dport 22 -j ACCEPT; iptables -P INPUT DROP");
    converge(REFUSED);

    assertThat(output("node0", "iptables -S INPUT; cat /etc/plumb/iptables/*"))
        .contains("-P INPUT DROP")
        .doesNotContain("-P INPUT ACCEPT");
  }

  @Test
  @NewHosts({"node0", "node1"})
  void closesThePortsForIpv6ButFindsItsNeighbours() {
    output("node1", "ip address add fd00:41::2/64 dev host0 nodad");
    output(
        "node0",
        """
        ip address add fd00:41::1/64 dev host0 nodad
        systemd-run -q --socket-property=ListenStream=80 --socket-property=ListenStream=81 sleep 1d
        """);

    converge(HTTP_ONLY);
    assertThat(openPorts()).isEqualTo("22 80");
    converge(HTTP_ONLY + ", firewall_managed_from: [192.168.0.0/16]");
    assertThat(openPorts()).isEqualTo("80");
    converge(HTTP_ONLY + ", firewall_ipv6_rules: [{jump: ACCEPT}]");
    assertThat(openPorts()).isEqualTo("22 80 81");
    converge("firewall_refuse: [192.0.2.7, 'fd00:41::2']");
    assertThat(openPorts()).isEmpty();
    converge("firewall_no_ping: ['fd00:41::2']");
    assertThat(openPorts()).isEqualTo("22 80 81");
    assertThat(on("node1", "ping -c 1 -W 3 fd00:41::1").status()).isOne();
  }

  private static String openPorts() {
    return output(
        "node1",
        "ip -6 neighbour flush all; for port in 22 80 81; do timeout 5 bash -c \"</dev/tcp/fd00:41::1/$port\" 2>/dev/null && echo $port; done | xargs");
  }
}
