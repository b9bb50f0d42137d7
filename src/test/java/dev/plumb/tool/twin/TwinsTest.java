package dev.plumb.tool.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.inventory.InventoryLoader;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TwinsTest {
  private final Inventory inventory;
  private List<List<HostName>> peers = List.of();

  TwinsTest(@TempDir Path folder) throws IOException {
    inventory =
        new InventoryLoader()
            .load(
                Files.writeString(
                    folder.resolve("hosts.ini"),
                    """
                    localhost ansible_connection=local
                    [web]
                    web1 ansible_host=real ansible_become_password=x ansible_ssh_common_args=-Jjump
                    web2
                    web3
                    [canary]
                    web3
                    [db]
                    db1
                    [mail]
                    mail1
                    """));
  }

  private static Target target(String host, Target.Kind kind, String address) {
    return new Target(new HostName(host), kind, address, LoginOptions.NONE, BecomeOptions.SUDO);
  }

  private TwinChoice choice(List<String> edited, String... hosts) {
    List<Target> targets =
        List.of(hosts).stream().map(host -> target(host, Target.Kind.SSH, host)).toList();
    return new TwinChoice(
        inventory, targets, Map.of(new HostName("mail1"), Set.of("exim")), edited, peers);
  }

  @Test
  void prefersTheHostsThatTheChangeConcerns() {
    String[] hosts = {"web1", "web2", "web3", "db1", "mail1"};
    assertThat(choice(List.of("host_vars/web2.yml", "roles/exim/files/a"), hosts).hosts(false))
        .map(HostName::value)
        .containsExactly("web2", "web3", "mail1");
  }

  @Test
  void addsThePeersOfATwinIfAllFit() {
    String[] hosts = {"web1", "web2", "web3", "db1", "mail1"};
    peers = List.of(inventory.groups().get("web"));
    assertThat(chosen(false, hosts)).containsExactly(hosts);
    assertThat(chosen(true, "web1", "db1")).containsExactly("web1", "db1");
    assertThat(choice(List.of(), "web1").peersWithoutTwin(List.of(new HostName("web1"))))
        .map(HostName::value)
        .containsExactly("web2", "web3");
  }

  @Test
  void keepsANameThatLeadsToOneTwin() {
    List<String> addresses = List.of("web1\tone", "db1\ttwo");
    Twins twins =
        Twins.read(addresses, List.of("web1\t22\troot\tweb1 real", "db1\t22\troot\tdb1"), "key");
    assertThat(twins.redirect(inventory).vars().get(new HostName("web1")))
        .asString()
        .contains("ansible_host=real");
    assertThat(twins.login(target("web1", Target.Kind.SSH, "real")).orElseThrow().address())
        .isEqualTo("one");
    Twins shared =
        Twins.read(addresses, List.of("web1\t22\troot\treal", "db1\t22\troot\treal"), "key");
    assertThat(shared.redirect(inventory).vars().get(new HostName("web1")))
        .asString()
        .contains("ansible_host=one");
  }

  private List<String> chosen(boolean isLimited, String... hosts) {
    return choice(List.of(), hosts).hosts(isLimited).stream().map(HostName::value).toList();
  }

  @Test
  void choosesTheHostsThatCoverTheMostGroups() {
    assertThat(chosen(false, "localhost", "web1", "web2", "web3", "db1", "mail1"))
        .containsExactly("web3", "db1", "mail1");
    assertThat(chosen(false, "web1", "web2")).containsExactly("web1");
    assertThat(chosen(true, "web1", "web2")).containsExactly("web1", "web2");
  }

  @Test
  void logsInOnlyAtTheAddressOfATwin() {
    Twins twins = new Twins(Map.of(new HostName("web1"), "twin"), Map.of(), "key");
    Map<HostName, ? extends Map<String, ?>> vars = twins.redirect(inventory).vars();

    assertThat(vars.get(new HostName("web1")))
        .asString()
        .contains("ansible_host=twin", "ansible_become_password=stand-in")
        .doesNotContain("jump");
    assertThat(vars.get(new HostName("web2"))).hasToString("{ansible_host=twin}");
    assertThat(vars.get(new HostName("db1"))).isEmpty();
    assertThat(twins.login(target("web1", Target.Kind.SSH, "twin"))).isPresent();
    assertThat(twins.login(target("web1", Target.Kind.SSH, "real"))).isEmpty();
    assertThat(twins.login(target("web1", Target.Kind.DOCKER, "twin"))).isEmpty();
  }
}
