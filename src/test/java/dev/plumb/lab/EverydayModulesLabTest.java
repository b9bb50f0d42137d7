package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.LabHosts.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Modules for files, users, databases, keys and archives with the real programs of a new host. */
@OnTheLab
@Tag("long")
class EverydayModulesLabTest {

  private static final Path PLAYBOOK = Path.of("src/test/resources/generated/everyday.yml");

  private static final String STATE =
      """
      find /etc /root /srv/everyday /usr/lib/locale -printf '%p %C@\\n' &&
        mysql -e 'SHOW DATABASES; SELECT * FROM mysql.global_priv' &&
        su - postgres -c "psql -c 'TABLE pg_roles' -c 'SELECT datname, datacl FROM pg_database'"
      """;

  /** Ubuntu has these by default since 25.10. */
  private static final String RUST_PROGRAMS =
      """
      DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends rust-coreutils sudo-rs &&
        ln -s /usr/lib/cargo/bin/coreutils/* /usr/lib/cargo/bin/sudo /usr/local/bin
      """;

  @TempDir Path folder;

  @Test
  void areInSyncAfterAnApplyOnDebian12() throws IOException {
    try (SeparateHost host = new SeparateHost("12")) {
      installPrograms(host);
      converges(host);
    }
  }

  @Test
  void areInSyncAfterAnApplyOnDebian13WithUutilsAndSudoRs() throws IOException {
    try (SeparateHost host = new SeparateHost("13")) {
      installPrograms(host);
      host.output(RUST_PROGRAMS);
      String[] withSudo = {
        "-e", "ansible_user=admin ansible_become=true ansible_become_password=plumb-lab"
      };
      Files.writeString(
          folder.resolve("versions.yml"),
          """
          - hosts: node0
            gather_facts: false
            tasks:
              - shell: test $(id -u) = 0 && test $(command -v stat) -ef /usr/bin/coreutils
          """);
      host.plumb("apply", folder.resolve("versions.yml").toString(), withSudo[0], withSudo[1])
          .endedWith(0);
      assertThat(host.output("su - admin -c 'sudo --version' 2>&1")).contains("sudo-rs");

      converges(host, withSudo);
    }
  }

  private void installPrograms(SeparateHost host) throws IOException {
    Files.copy(PLAYBOOK, folder.resolve("site.yml"));
    // As on an image that was made a moment ago: the directory is new, and has no lists.
    host.output("touch /var/lib/apt/lists");
    plumb(host, "check").endedWith(2);
    // Without their programs, the modules could change nothing.
    plumb(host, "apply", "-t", "programs").endedWith(0);
  }

  private void converges(SeparateHost host, String... more) {
    String before = host.output(STATE);
    plumb(host, "check", more).endedWith(2);
    assertThat(host.output(STATE)).isEqualTo(before);
    assertThat(folder.resolve("fetched")).doesNotExist();
    plumb(host, "apply", more).endedWith(0);

    Ran second = plumb(host, "apply", more).endedWith(0);
    assertThat(second.count("changed")).as(second.out()).isZero();
    plumb(host, "check", more).endedWith(0);

    assertThat(folder.resolve("fetched/node0/etc/hostname")).hasContent("node0");
    assertThat(host.output("mysql -uapp -psecret -e 'SELECT 1' app && locale -a"))
        .contains("1", "de_DE.utf8");
    assertThat(host.output("cd /srv/everyday/files && cat link download unpacked/file"))
        .isEqualTo("a=2\n# BEGIN\nb=1\n# END\nnode0\na");
    // A boot sets the value again.
    assertThat(
            host.output(
                "sysctl -q net.ipv4.ip_default_ttl=64 && systemctl restart systemd-sysctl"
                    + " && sysctl -n net.ipv4.ip_default_ttl"))
        .isEqualTo("63");
  }

  private Ran plumb(SeparateHost host, String verb, String... more) {
    Stream<String> words = Stream.of(verb, folder.resolve("site.yml").toString(), "--diff");
    return host.plumb(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
  }
}
