package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A check shows the versions that apt installs, and the lines of the system's files. */
@OnTheLab
class PreviewLabTest {

  private static final String HOST = "node0";
  private static final String FUNCTIONS = ". /root/saved-plans.sh; ";

  @TempDir Path directory;

  @BeforeEach
  void offersTwoVersions() throws IOException {
    LabHosts.output(
        HOST,
        "cat >/root/saved-plans.sh <<'END'\n"
            + SavedPlanCase.functions()
            + "END\n"
            + FUNCTIONS
            + "need repository; only_repository");
  }

  @AfterEach
  void restoresTheSources() {
    LabHosts.output(HOST, FUNCTIONS + "clean_up");
  }

  private String check(String tasks, String... options) {
    return LabHosts.check(directory, HOST, tasks, options).endedWith(2).out();
  }

  @Test
  void showsTheVersionThatIsInstalled() {
    assertThat(check("- package: {name: [plan-new, plan-lib]}"))
        .contains("plan-new: absent -> installed, version 2 (")
        .contains("plan-lib: absent -> installed, version 1 (");
    assertThat(check("- apt: {name: plan-new, update_cache: true}"))
        .contains("plan-new: absent -> installed, version 2 or newer");

    LabHosts.output(HOST, "apt-get install -qq plan-new=1");

    assertThat(check("- apt: {upgrade: dist}")).contains("-> upgraded: plan-new 1 to 2");
  }

  @Test
  void warnsThatUpdatedListsMayHaveAnUpgrade() {
    LabHosts.output(HOST, "apt-get install -qq plan-new");
    String latest = "- apt: {name: plan-new, state: latest%s}";

    assertThat(
            LabHosts.check(directory, HOST, latest.formatted(", update_cache: true"))
                .endedWith(0)
                .out())
        .contains("Upgrades not known");
    assertThat(LabHosts.check(directory, HOST, latest.formatted("")).endedWith(0).out())
        .doesNotContain("Upgrades not known");
  }

  @Test
  void showsNoVersionAfterAPendingPinOrSource() {
    String packages =
        """
        - apt: {name: plan-new, state: latest}
        - apt: {name: plan-lib}
        """;
    for (String first :
        new String[] {
          "copy: {dest: /etc/apt/preferences.d/plan, content: \"Package: plan-new\\nPin: version 1\\nPin-Priority: 1001\\n\"}",
          "apt_repository: {repo: 'deb [trusted=yes] copy:/srv/other ./', filename: plan}",
          "shell: echo 'Package:' >/etc/apt/preferences.d/plan"
        }) {
      assertThat(check("- " + first + "\n" + packages, "-v"))
          .contains("the version that apt prefers by then", "-> installed")
          .doesNotContain("-> 2", "version 1", "version 2");
    }
  }

  @Test
  void showsTheLinesOfSystemFiles() {
    LabHosts.output(HOST, "echo 'deb copy:/srv/old ./' >/etc/apt/sources.list.d/plan-old.list");
    String tasks =
        """
        - hostname: {name: plan-host}
        - apt_repository: {repo: 'deb copy:/srv/old ./', state: absent, update_cache: false}
        - apt_repository: {repo: 'deb https://example.com/a1b2c3d4e5f6g7h8i9/deb stable main', filename: plan, update_cache: false}
        - deb822_repository: {name: plan, uris: 'https://example.com/deb', suites: stable, components: main}
        """;

    assertThat(check(tasks, "-D"))
        .contains(
            "-node0\n",
            "+plan-host\n",
            "-deb copy:/srv/old ./\n",
            "+deb https://example.com/********/deb stable main\n",
            "+URIs: https://example.com/deb\n")
        .doesNotContain("a1b2c3");
  }

  @Test
  void showsNoOtherJobOfACrontabAndNoPrivateSource() {
    LabHosts.output(
        HOST,
        "echo '@yearly true hush' | crontab -u games -; umask 077; printf 'Types: deb\\nURIs: copy:/hush\\nSuites: ./\\n' >/etc/apt/sources.list.d/plan.sources");
    String tasks =
        """
        - cron: {name: next, user: games, special_time: yearly, job: 'true'}
        - deb822_repository: {name: plan, uris: 'copy:/srv/new', suites: ./, mode: '0600'}
        """;
    try {
      assertThat(check(tasks, "-D"))
          .contains("+@yearly true\n", "other users cannot read it")
          .doesNotContain("hush");
    } finally {
      LabHosts.output(HOST, "crontab -r -u games; rm /etc/apt/sources.list.d/plan.sources");
    }
  }
}
