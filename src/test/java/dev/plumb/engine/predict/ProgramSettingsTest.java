package dev.plumb.engine.predict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramSettingsTest {

  @Test
  void findsTheProgramsOfALineButNotItsArguments() {
    assertThat(ProgramSettings.programs(List.of("/usr/sbin/sshd", "-T"))).containsExactly("sshd");
    assertThat(
            ProgramSettings.programs(
                List.of("/bin/sh", "-c", "sudo fail2ban-client status nginx | grep -v a")))
        .containsExactly("fail2ban", "grep");
    assertThat(ProgramSettings.programs(List.of("nginx", "-v"))).isEmpty();
    assertThat(ProgramSettings.programs(List.of("/bin/sh", "-c", "nginx -v; LANG=C sshd -T")))
        .containsExactly("sshd");
    assertThat(ProgramSettings.programs(List.of("sudo", "-u", "bind", "named-checkconf")))
        .containsExactly("named");
  }

  @Test
  void relatesAProgramToTheNamesAtTheTopOfEtc() {
    assertThat(ProgramSettings.belongsTo("/etc/ssh/sshd_config.d/a.conf", "sshd")).isTrue();
    assertThat(ProgramSettings.belongsTo("/etc/nftables.conf", "nft")).isTrue();
    assertThat(ProgramSettings.belongsTo("/etc/fail2ban/jail.d/sshd.conf", "sshd")).isFalse();
  }
}
