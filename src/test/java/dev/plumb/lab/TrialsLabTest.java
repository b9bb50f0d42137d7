package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes that a host takes back unless they are confirmed, and the locks of their runs. */
@OnTheLab
@NewHosts(value = "node2", packages = "ufw")
@Tag("long")
class TrialsLabTest {

  private static final String HOST = "node2";
  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
  private static final String END_OF_TRIAL =
      "while pgrep -f '[p]lumb-trial' >/dev/null; do sleep 0.5; done";
  private static final String COPY = "- copy: {dest: /srv/trial, content: x, mode: '0644'}";

  @TempDir Path folder;

  @BeforeEach
  void admitSsh() {
    output(HOST, "ufw allow 22/tcp");
  }

  /** Delays a program when a trial runs it. */
  private static void slowDown(String program) {
    output(
        HOST,
        """
        real=$(command -v NAME)
        printf '#!/bin/sh\\n[ -z "$PLUMB_BEGAN" ] || { touch /run/slowed; sleep 5; }\\nexec %s "$@"\\n' "$real" >/usr/local/sbin/NAME
        chmod +x /usr/local/sbin/NAME
        """
            .replace("NAME", program));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ufw              | true                                               | ufw: {state: enabled}
          iptables-restore | true                                               | iptables: {chain: INPUT, protocol: tcp, destination_port: 22, syn: match, match: limit, limit: 1/day, limit_burst: 1, jump: DROP, allow_lockout_risk: true}
          sync             | echo KEY >>/root/.ssh/authorized_keys              | authorized_key: {user: root, key: KEY, state: absent}
          iptables-restore | true                                               | iptables_chain: {chain: INPUT, rules: [{protocol: tcp, destination_port: 22, syn: match, match: limit, limit: 1/day, limit_burst: 1, jump: DROP}], persist: false, allow_lockout_risk: true}
          firewall-cmd     | systemctl start firewalld                          | firewalld: {service: dhcpv6-client, state: disabled}
          """)
  @NewHosts(
      value = "node2",
      packages = {"ufw", "firewalld"})
  void confirmsAChangeOnASlowHost(String program, String before, String task) {
    output(HOST, "systemctl stop firewalld; " + before.replace("KEY", KEY));
    slowDown(program);

    LabHosts.Ran run = LabHosts.apply(folder, HOST, "- " + task.replace("KEY", KEY)).endedWith(0);

    assertThat(run.count("changed")).isOne();
    output(HOST, END_OF_TRIAL + "; test -e /run/slowed");
    LabHosts.check(folder, HOST, "- " + task.replace("KEY", KEY)).endedWith(0);
  }

  @Test
  void staysBelowTheLimitOnLoginsThatASlowChangeSets() {
    output(
        HOST,
        """
        ufw limit 22/tcp
        printf '#!/bin/sh\\n[ "$1" != start ] || sleep 14\\n' >/etc/ufw/after.init; chmod +x /etc/ufw/after.init
        """);
    try {
      LabHosts.apply(folder, HOST, "- ufw: {state: enabled}").endedWith(0);
    } finally {
      output(HOST, "ufw allow 22/tcp; chmod -x /etc/ufw/after.init");
    }
  }

  @Test
  @Tag("gate")
  void takesBackASlowChangeThatLocksPlumbOut() {
    slowDown("iptables-restore");

    LabHosts.apply(
            folder,
            HOST,
            "- iptables: {chain: INPUT, protocol: tcp, destination_port: 22, syn: match, jump: DROP,"
                + " allow_lockout_risk: true, lockout_timer: 5}")
        .endedWith(3);

    assertThat(output(HOST, END_OF_TRIAL + "; iptables -S INPUT")).doesNotContain("--dport 22");
  }

  @Test
  void rollsBackASlowChangeOfTheLink() {
    slowDown("ip");

    LabHosts.Ran run =
        LabHosts.apply(
            folder,
            HOST,
            "- network_link: {name: host0, up: false, allow_lockout_risk: true, lockout_timer: 5}");

    assertThat(run.endedWith(3).out()).contains("The host has taken the change back");
    assertThat(output(HOST, END_OF_TRIAL + "; ip -br link show host0")).contains(" UP ");
  }

  @Test
  @Tag("gate")
  void reportsAChangeThatAwaitsItsRollbackAsPending() {
    output(HOST, "echo " + KEY + " >>/root/.ssh/authorized_keys");
    String task = "- authorized_key: {user: root, key: " + KEY + ", state: absent}";
    // As if the first run had ended before its confirmation.
    output(
        HOST,
        """
        printf '#!/bin/sh\\ncase $* in *decided) [ "$PLUMB_BEGAN" ] || exit 1; esac\\nexec /bin/mkdir "$@"\\n' >/usr/local/sbin/mkdir
        chmod +x /usr/local/sbin/mkdir
        """);
    LabHosts.apply(folder, HOST, task).endedWith(3);
    output(HOST, "rm /usr/local/sbin/mkdir");

    LabHosts.check(folder, HOST, task).endedWith(2);
    LabHosts.apply(folder, HOST, task).endedWith(0);
  }

  @Test
  @Tag("gate")
  void confirmsAChangeOfAnOrdinaryUser() {
    output(HOST, "echo " + KEY + " >>~deploy/.ssh/authorized_keys");
    String task = "- authorized_key: {user: deploy, key: " + KEY + ", state: absent}";

    LabHosts.apply(folder, HOST, task, "-e", "ansible_user=deploy").endedWith(0);

    assertThat(output(HOST, END_OF_TRIAL + "; cat ~deploy/.ssh/authorized_keys"))
        .doesNotContain(KEY);
  }

  @Test
  @Tag("gate")
  void releasesTheLockOfAConnectionWhoseEndIsFiltered() {
    String[] login = {"-e", "ansible_user=deploy", "-b"};
    output(
        HOST,
        "iptables -I INPUT -p tcp --dport 22 --tcp-flags FIN FIN -j DROP;"
            + " iptables -I INPUT -p tcp --dport 22 --tcp-flags RST RST -j DROP");

    LabHosts.apply(folder, HOST, "- ufw: {state: enabled, policy: deny}", login).endedWith(0);

    LabHosts.apply(folder, HOST, COPY, login).endedWith(0);
  }
}
