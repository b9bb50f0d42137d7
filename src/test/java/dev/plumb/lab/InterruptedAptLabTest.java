package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The module apt on a host whose dpkg was killed, as by a power failure. */
@OnTheLab
@Tag("long")
class InterruptedAptLabTest {

  private static final Path SCRIPT = Path.of("src/test/resources/generated/interrupted-apt.sh");

  @TempDir Path folder;

  @AfterAll
  static void removeThePackages() {
    output(
        "node1",
        "rm -rf /etc/apt/apt.conf.d/99demo /srv/demo /usr/sbin/policy-rc.d; dpkg --configure -a;"
            + " dpkg --purge --force-remove-reinstreq demo-app demo-lib demo-other");
  }

  private static void interrupt(String how) throws IOException {
    output("node1", "set -- " + how + "\n" + Files.readString(SCRIPT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          demo-lib preinst install  | name: demo-app                  | demo-app 1, demo-lib 1
          demo-lib postinst install | name: demo-other                | demo-app 1, demo-lib 1, demo-other 1
          demo-app postinst install | name: demo-lib                  | demo-app 1, demo-lib 1
          demo-app postinst install | autoclean: true                 | demo-app 1, demo-lib 1
          demo-app postinst install | deb: /srv/demo/demo-other-1.deb | demo-app 1, demo-lib 1, demo-other 1
          demo-other preinst file   | deb: /srv/demo/demo-other-1.deb | demo-other 1
          demo-other preinst older  | name: demo-other=1              | demo-other 1
          demo-lib preinst upgrade  | upgrade: dist                   | demo-app 2, demo-lib 2
          demo-lib postinst upgrade | upgrade: dist                   | demo-app 2, demo-lib 2
          demo-lib preinst upgrade  | name: demo-app, state: absent   | demo-lib 2
          demo-app postrm remove    | name: demo-lib                  | demo-lib 1
          """)
  void finishesTheInstallation(String how, String arguments, String installed) throws IOException {
    interrupt(how);
    String task = "- apt: {" + arguments + "}";

    LabHosts.check(folder, "node1", task).endedWith(2);
    LabHosts.apply(folder, "node1", task).endedWith(0);

    String states = "dpkg-query -W -f '${db:Status-Abbrev}${Package} ${Version}\\n' 'demo-*'";
    assertThat(output("node1", states + " | grep -v '^.[nc]' | sed 's/^ii //'").lines())
        .containsExactly(installed.split(", "));
    LabHosts.check(folder, "node1", task).endedWith(0);
  }

  @Test
  void removesAFileThatIsUnpackedInPart() throws IOException {
    interrupt("demo-other preinst file");
    String task = "- apt: {name: demo-other, state: absent}";

    LabHosts.apply(folder, "node1", task).endedWith(0);

    LabHosts.check(folder, "node1", task).endedWith(0);
  }

  @Test
  void ignoresADpkgWithAnotherDatabase() throws IOException {
    interrupt("demo-app postinst install");
    output(
        "node1",
        """
        cp /bin/sleep /srv/demo/dpkg
        setsid unshare -m sh -c 'mount -t tmpfs none /var/lib/dpkg && exec /srv/demo/dpkg 600' </dev/null >/dev/null 2>&1 &
        timeout 60 sh -c 'until pgrep -x dpkg; do sleep 0.1; done'
        """);
    try {
      LabHosts.check(folder, "node1", "- apt: {name: demo-lib}").endedWith(2);
    } finally {
      output("node1", "kill $(pgrep -x dpkg)");
    }
  }

  @Test
  void failsInTheCheckOfAnUpgradeThatWouldFail() throws IOException {
    interrupt("demo-app postinst install");
    output("node1", "dpkg --configure -a && dpkg --purge --force-depends demo-lib");

    LabHosts.check(folder, "node1", "- apt: {upgrade: dist}").endedWith(3);
  }

  @Test
  void updatesTheListsWithoutWritingToTmp() {
    output("node1", "rm -f /etc/apt/apt.conf.d/99demo; dpkg --configure -a");
    output("node1", "mount --bind -o ro /tmp /tmp");
    try {
      LabHosts.apply(folder, "node1", "- apt: {update_cache: true}").endedWith(0);
    } finally {
      output("node1", "umount --lazy /tmp");
    }
  }

  @Test
  void keepsADependencyMarkedAsAutomatic() throws IOException {
    interrupt("demo-lib preinst install");

    LabHosts.apply(folder, "node1", "- apt: {name: demo-app}").endedWith(0);

    assertThat(output("node1", "apt-mark showauto 'demo-*'").lines()).containsExactly("demo-lib");
  }

  @ParameterizedTest
  @ValueSource(strings = {"name: demo-lib", "name: demo-other, policy_rc_d: 101"})
  void removesThePolicyThatAKilledRunLeft(String arguments) throws IOException {
    interrupt("demo-lib postinst install");
    output("node1", "echo 'kill -9 $(pgrep -f policy-rc.d); false' >/srv/demo/hook");
    output(
        "node1", "echo 'DPkg::Pre-Invoke {\"sh /srv/demo/hook\"};' >>/etc/apt/apt.conf.d/99demo");
    output("node1", "dpkg --configure -a && : >/srv/demo/kill-demo-other-postinst");
    LabHosts.apply(folder, "node1", "- apt: {name: demo-other, policy_rc_d: 101}").endedWith(3);
    output("node1", "test -e /usr/sbin/policy-rc.d && : >/srv/demo/hook");
    output("node1", "! apt-get -y install demo-other");

    LabHosts.apply(folder, "node1", "- apt: {" + arguments + "}").endedWith(0);

    output("node1", "test ! -e /usr/sbin/policy-rc.d");
  }
}
