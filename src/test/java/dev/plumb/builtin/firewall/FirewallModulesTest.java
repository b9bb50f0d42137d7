package dev.plumb.builtin.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirewallModulesTest {

  private final ModuleHarness<FirewalldModule.Spec, FirewalldModule.State> firewalld =
      ModuleHarness.of(new FirewalldModule()).withReadOnly("firewall-cmd");
  private final ModuleHarness<UfwModule.Spec, UfwModule.State> ufw =
      ModuleHarness.of(new UfwModule()).withReadOnly("/bin/sh").withReadOnly("ufw");

  @Test
  void opensAPort() {
    firewalld
        .plan(
            "{port: 80/tcp, zone: public, state: enabled, permanent: true, immediate: true}",
            new FirewalldModule.State(false, false))
        .needs(
            """
            running: disabled -> enabled
              run firewall-cmd --zone=public --add-port=80/tcp
            permanent: disabled -> enabled
              run firewall-cmd --permanent --zone=public --add-port=80/tcp
            """);
  }

  @Test
  void confirmsARemovalOverANewConnection() {
    assertReconnects(
        firewalld
            .plan(
                "{service: ssh, state: disabled, immediate: true}",
                new FirewalldModule.State(true, false))
            .plan());
    assertReconnects(
        ufw.plan(
                "{rule: limit, port: 22, delete: true}", new UfwModule.State(true, Map.of(), false))
            .plan());
    assertReconnects(ufw.plan("state: enabled", new UfwModule.State(false, Map.of(), true)).plan());
  }

  private static void assertReconnects(Plan<?> plan) {
    assertThat(((Plan.Needed<?>) plan).changes().getFirst().steps())
        .last()
        .isInstanceOf(Step.Reconnect.class);
  }

  @Test
  void readsAnswersOfFirewalld() {
    assertThat(
            FirewalldModule.parse(
                Exec.Exited.of(
                    1, "You most likely need to use --zone=internal option.\n\nno\n", "")))
        .isEqualTo(Reading.of(false));
    assertThat(FirewalldModule.parse(Exec.Exited.of(252, "", "FirewallD is not running\n")))
        .isEqualTo(Reading.unreadable("firewalld could not be asked: FirewallD is not running"));
  }

  @Test
  void addsARule() {
    ufw.plan(
            "{rule: allow, port: 22, proto: tcp, from_ip: 192.0.2.0/24, comment: ssh}",
            new UfwModule.State(true, Map.of(), false))
        .describes("rule: absent -> allow from 192.0.2.0/24 to any port 22 proto tcp comment ssh")
        .needs(
            """
            rule: absent -> present
              run ufw allow from 192.0.2.0/24 to any port 22 proto tcp comment ssh
            """);
  }

  @Test
  void setsAPolicyWhileDisabled() {
    ufw.plan(
            "{default: deny, direction: incoming}",
            new UfwModule.State(false, Map.of("incoming", "allow"), true))
        .needs(
            """
            incoming policy: allow -> deny
              run ufw default deny incoming
            """);
  }

  @Test
  void readsAnswersOfUfw() {
    assertThat(
            UfwModule.parse(
                Exec.Exited.of(
                    0, "Status: active\nINPUT DROP\nOUTPUT ACCEPT\nAPPLICATION SKIP\n", "")))
        .isEqualTo(
            Reading.of(
                new UfwModule.State(true, Map.of("incoming", "deny", "outgoing", "allow"), true)));
    assertThat(UfwModule.parseRule(Exec.Exited.of(0, "same\n", ""))).isEqualTo(Reading.of(true));
    assertThat(UfwModule.parseRule(Exec.Exited.of(1, "", "ERROR: Bad port\n")))
        .isEqualTo(Reading.unreadable("ufw rejects the rule: ERROR: Bad port"));
  }

  @Test
  void confirmsWhatMayBlockItsOwnAddress() {
    for (String added : List.of("source: 0.0.0.0/0", "interface: eth0", "rich_rule: rule drop")) {
      assertReconnects(
          firewalld
              .plan(
                  "{zone: drop, state: enabled, " + added + "}",
                  new FirewalldModule.State(false, true))
              .plan());
    }
  }

  @Test
  void setsTheLoggingLevel() {
    UfwModule.State low = new UfwModule.State(true, Map.of("logging", "low"), true);
    ufw.plan("logging: 'on'", low).isInSync();
    ufw.plan("logging: off", low).needs("logging: low -> off\n  run ufw logging off\n");
  }

  @Test
  void doesNotEnableTheFirewallForAReload() {
    ufw.plan("state: reloaded", new UfwModule.State(false, Map.of(), true)).isInSync();
  }

  @Test
  void countsPositionsFromTheRulesOfAnIpVersion() {
    UfwModule.State found = new UfwModule.State(true, Map.of("ipv4", "3", "ipv6", "2"), false);
    ModuleHarness<UfwModule.Spec, UfwModule.State> rules = ModuleHarness.of(new UfwModule());
    String task = "{rule: allow, port: 22, insert: %d, insert_relative_to: %s}";
    assertThat(rules.read(task.formatted(-1, "last-ipv4")).position(found)).contains(2);
    assertThat(rules.read(task.formatted(0, "first-ipv6")).position(found)).contains(4);
    assertThat(rules.read(task.formatted(1, "last-ipv6")).position(found)).isEmpty();
  }

  @Test
  void movesAnInterfaceWithoutTheDaemon() {
    assertThat(
            ModuleHarness.of(new FirewalldModule())
                .inAnsibleContent()
                .read("{zone: dmz, interface: eth1, state: enabled, permanent: true}")
                .command("add", true)
                .words()
                .toString())
        .contains("firewall-offline-cmd", "--change-interface=eth1");
  }
}
