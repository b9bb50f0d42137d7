package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.LabHosts.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks and applies on a host that has sources of packages, but no lists. */
@OnTheLab
class NewHostLabTest {

  private static final String HOST = "node0";
  private static final String FUNCTIONS = ". /root/saved-plans.sh; ";

  @TempDir Path directory;

  @BeforeEach
  void removesTheLists() throws IOException {
    LabHosts.output(
        HOST,
        "cat >/root/saved-plans.sh <<'END'\n"
            + SavedPlanCase.functions()
            + "END\n"
            + FUNCTIONS
            + "need repository; only_repository; rm /var/lib/apt/lists/*_Packages*");
  }

  @AfterEach
  void restoresTheSources() {
    LabHosts.output(HOST, FUNCTIONS + "clean_up");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"update_cache: true", "update_cache: true, upgrade: dist", "cache_valid_time: 60"})
  void predictsAnInstallationAfterAnUpdate(String first) {
    Ran check =
        LabHosts.check(directory, HOST, "- apt: {%s}\n- package: {name: plan-lib}".formatted(first))
            .endedWith(2);

    assertThat(check.out())
        .contains("plan-lib: absent -> installed")
        .doesNotContain("update_cache");
    assertThat(check.count("unknown")).isEqualTo(first.contains("upgrade") ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apt: {name: plan-lib}",
        "package: {name: plan-lib, state: latest}",
        "apt: {name: 'plan-l*'}"
      })
  void fetchesMissingLists(String task) {
    LabHosts.check(directory, HOST, "- " + task).endedWith(2);
    LabHosts.apply(directory, HOST, "- " + task).endedWith(0);

    assertThat(LabHosts.output(HOST, "cat /etc/plan-lib/settings")).isEqualTo("1");
  }

  @Test
  void fetchesNoListsAgainstTheTask() {
    Ran refused = LabHosts.apply(directory, HOST, "- apt: {name: plan-lib, update_cache: false}");

    assertThat(refused.endedWith(3).out()).contains("No such package");
  }

  @Test
  void namesTheInstallationThatATaskWaitsFor() {
    String tasks =
        """
        - {name: the application, apt: {name: plan-app, update_cache: true}}
        - {name: a tool, apt: {name: tool}}
        - {name: start, service: {name: plan-app, state: started}}
        - {name: settings, lineinfile: {path: /etc/plan-app/settings, line: a}}
        """;

    assertThat(LabHosts.check(directory, HOST, tasks).endedWith(2).out())
        .contains(
            "unknown       node0  start; settings: known after applying \"the application\"\n")
        .doesNotContain("not found", "does not exist");
    assertThat(LabHosts.check(directory, HOST, tasks, "-v").out()).contains("now: Unit not found");
  }

  @Test
  void asksAptOnceForAllDirectories() throws IOException {
    LabHosts.output(HOST, "apt-get update -qq");
    Path report = directory.resolve("report.json");
    String tasks =
        """
        - apt: {name: %s}
        - {file: {path: "/etc/${item}/missing", state: absent}, loop: [ssh, apt, dpkg, systemd]}
        """;

    LabHosts.check(directory, HOST, tasks.formatted("bash"), "--report", "json=" + report)
        .endedWith(0);
    int without = LabHosts.roundTrips(report, HOST);
    Ran check =
        LabHosts.check(directory, HOST, tasks.formatted("plan-app"), "--report", "json=" + report);

    assertThat(LabHosts.roundTrips(report, HOST))
        .as(Files.readString(report))
        .isEqualTo(without + 1);
    assertThat(check.out()).doesNotContain("item ssh", "item dpkg");
  }
}
