package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A host that loses plumb restores its way in by itself. */
@OnTheLab(withDefaults = true)
@NewHosts(
    value = "node2",
    packages = {"ifupdown", "nftables"})
class WayInLabTest {

  private static final String RELEASE = "- copy: {dest: /srv/release, content: new}\n";
  private static final String NETWORK = "/etc/systemd/network/10-host0.network";
  private static final String STATE =
      "cat /etc/nftables.conf /etc/network/interfaces /etc/systemd/network/* /etc/ssh/sshd_config.d/*; ip -4 -br address; ip route; nft list ruleset";

  /** The last task of each cuts the connection. */
  enum Cut {
    ADDRESS(
        """
        - lineinfile: {path: %s, regexp: ^Address=, line: Address=192.0.2.9/24}
        - shell: ip address flush dev host0; systemctl restart systemd-networkd
        """
            .formatted(NETWORK)),
    IFUPDOWN(
        """
        - copy: {dest: /etc/network/interfaces, content: "auto host0\\niface host0 inet static\\n address 192.0.2.9/24\\n"}
        - shell: ip address flush dev host0; ifup host0
        """),
    ROUTE("- shell: ip route add blackhole GATEWAY\n"),
    FIREWALL(
        """
        - copy:
            dest: /etc/nftables.conf
            content: "table inet filter { chain input { type filter hook input priority 0; policy drop; }; }\\n"
        - shell: nft -f /etc/nftables.conf
        """);

    final String tasks;

    Cut(String tasks) {
      this.tasks = tasks;
    }
  }

  @TempDir Path project;

  private static String tasks(Cut cut) {
    return RELEASE + cut.tasks.replace("GATEWAY", LabHosts.gateway());
  }

  @ParameterizedTest
  @EnumSource
  void comesBackWhilePlumbWaits(Cut cut) {
    String before = output("node2", STATE);

    assertThat(LabHosts.apply(project, "node2", tasks(cut)).endedWith(3).out())
        .contains("Change cut the way in", "So it has restored");

    assertThat(output("node2", STATE)).isEqualTo(before);
    assertThat(output("node2", "cat /srv/release; ls -d /run/plumb-way-in* 2>/dev/null; true"))
        .isEqualTo("new");
  }

  @ParameterizedTest
  @EnumSource(names = {"ADDRESS", "ROUTE", "FIREWALL"})
  void comesBackAfterPlumbIsKilled(Cut cut) throws Exception {
    String before = output("node2", STATE);

    killWhen(tasks(cut), () -> !answers());

    assertThat(answers()).isFalse();
    for (int i = 0; i < 100 && !answers(); i++) {
      LabHosts.pause(1000);
    }
    assertThat(
            output(
                "node2",
                "until ls /run/plumb-way-in.*/restored >/dev/null 2>&1; do sleep 1; done; "
                    + STATE))
        .isEqualTo(before);
    assertThat(output("node2", "cat /srv/release")).isEqualTo("new");
  }

  @Test
  void restoresSshdAfterPlumbIsKilled() throws Exception {
    killWhen(
        """
        - copy: {dest: /etc/ssh/sshd_config.d/00.conf, content: "ListenAddress 127.0.0.1\\n"}
        - service: {name: ssh, state: restarted}
        - command: sleep 20
        """,
        () -> !answers());

    for (int i = 0; i < 100 && !answers(); i++) {
      LabHosts.pause(1000);
    }
    output("node2", "test ! -e /etc/ssh/sshd_config.d/00.conf");
  }

  @Test
  void keepsAGoodChangeThroughALongTaskAndAReboot() {
    LabHosts.apply(
            project,
            "node2",
            """
            - copy: {dest: /etc/ssh/sshd_config.d/00.conf, content: "MaxAuthTries 5\\n"}
            - command: sleep 55
            - reboot:
            - command: nft add table inet own
            """)
        .endedWith(0);

    output("node2", "test -e /etc/ssh/sshd_config.d/00.conf && ! ls /run/plumb-way-in*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- set_fact: {ansible_host: NEXT}\n- wait_for_connection: {delay: 3}\n- command: 'true'",
        "- {wait_for: {host: NEXT, port: 22}, delegate_to: localhost}",
        "- pause: {seconds: 9}\n- add_host: {name: moved, ansible_host: NEXT}"
      })
  void keepsAnAddressThatThePlaybookNames(String tasks) throws IOException {
    String former = LabHosts.address("node2");
    String next = former.replaceFirst("\\d+$", "99");
    Path known = LabHosts.directory().resolve("known_hosts");
    String keys = Files.readString(known);
    Files.writeString(known, keys + keys.replace(former, next));
    String move =
        """
        - replace: {path: %s, regexp: '%s/', replace: NEXT/}
        - {shell: sleep 1; ip address flush dev host0; systemctl restart systemd-networkd, async: 60, poll: 0}
        """
            .formatted(NETWORK, former);

    assertThat(
            LabHosts.apply(project, "node2", (move + tasks).replace("NEXT", next))
                .endedWith(0)
                .out())
        .containsOnlyOnce("Warning")
        .contains("ansible_host: " + next);

    assertThat(
            LabHosts.apply(
                    project,
                    "node2",
                    "- {shell: '! ls /run/plumb-way-in*', changed_when: false}\n- command: 'true'",
                    "-e",
                    "ansible_host=" + next)
                .endedWith(0)
                .out())
        .doesNotContain("Warning");
  }

  private static boolean answers() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(LabHosts.address("node2"), 22), 1000);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void killWhen(String tasks, BooleanSupplier isCut) throws Exception {
    Files.writeString(project.resolve("site.yml"), "- hosts: node2\n  tasks:\n" + tasks.indent(4));
    Process plumb =
        new ProcessBuilder(
                Path.of("plumb").toAbsolutePath().toString(),
                "apply",
                "site.yml",
                "-i",
                LabHosts.inventory().toString())
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(project.resolve("out").toFile())
            .start();
    while (plumb.isAlive() && !isCut.getAsBoolean()) {
      LabHosts.pause(300);
    }
    assertThat(plumb.isAlive()).as(Files.readString(project.resolve("out"))).isTrue();
    plumb.descendants().forEach(ProcessHandle::destroyForcibly);
    plumb.destroyForcibly().waitFor();
  }
}
