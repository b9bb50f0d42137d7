package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.LabHosts.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Modules for databases, keys, limits and archives with the real programs, on node0. */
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

  @TempDir Path folder;

  @AfterAll
  static void removesThePrograms() {
    output(
        "node0",
        "DEBIAN_FRONTEND=noninteractive apt-get -qq -y purge 'mariadb*' 'postgresql*' apache2 >&2;"
            + " rm -rf /srv/everyday");
  }

  private Ran plumb(String verb) throws IOException {
    return plumb(verb, "all");
  }

  private Ran plumb(String verb, String tag) throws IOException {
    Path site = folder.resolve("site.yml");
    Files.copy(PLAYBOOK, site, StandardCopyOption.REPLACE_EXISTING);
    return LabHosts.plumb(verb, site.toString(), "-l", "node0", "--diff", "-t", tag);
  }

  @Test
  void isInSyncAfterAnApply() throws IOException {
    plumb("check").endedWith(2);
    // Without their programs, the modules could change nothing.
    plumb("apply", "programs").endedWith(0);
    String before = output("node0", STATE);
    plumb("check").endedWith(2);
    assertThat(output("node0", STATE)).isEqualTo(before);
    assertThat(folder.resolve("fetched")).doesNotExist();
    plumb("apply").endedWith(0);

    Ran second = plumb("apply").endedWith(0);
    assertThat(second.count("changed")).as(second.out()).isZero();
    plumb("check").endedWith(0);

    assertThat(folder.resolve("fetched/node0/etc/hostname")).hasContent("node0");
    assertThat(output("node0", "mysql -uapp -psecret -e 'SELECT 1' app && locale -a"))
        .contains("1", "de_DE.utf8");
  }
}
