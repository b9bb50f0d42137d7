package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a safe apply does about services, also after an interruption and in a prune. */
@OnTheLab
@NewHosts("node2")
class SafeApplyLabTest {

  private static final String HOST = "node2";
  private static final String SITE =
      """
      - hosts: node2
        gather_facts: false
        handlers:
          - {name: restart, service: {name: till, state: restarted}}
        tasks:
          - {name: mode, copy: {dest: /run/till/mode, content: bad}, notify: restart}
      """;
  private static final String NEW_UNIT =
      """
      - copy: {dest: /run/systemd/system/%1$s.service, content: "[Service]\\n%2$s\\n"}
      - service: {name: %1$s, state: started}
      """;

  @TempDir Path project;

  @BeforeEach
  void start() throws IOException {
    output(
        HOST,
        """
        mkdir /run/till; cd /run/till; printf good >mode
        echo 'grep -qs good mode* && exec sleep 1d; sleep 2; touch died; exit 1' >run
        printf '[Service]\\nWorkingDirectory=/run/till\\nExecStart=/bin/sh run\\n' >/run/systemd/system/till.service
        systemctl daemon-reload; systemctl start till
        """);
    Files.writeString(
        project.resolve("plumb.yml"),
        "inventory: %s\nproject: till%s\nlock_timeout: 40\n"
            .formatted(LabHosts.inventory(), project.getFileName()));
  }

  private LabHosts.Ran plumb(String line) {
    return LabHosts.launch(project, line.split(" "));
  }

  @Test
  @Tag("gate")
  void keepsAWorkingNewServiceBesideOneThatFails() {
    String tasks =
        NEW_UNIT.formatted("till-app", "ExecStart=/bin/sleep 1d")
            + NEW_UNIT.formatted("till-extra", "ExecStart=/bin/sh -c 'sleep 2; exit 1'");

    assertThat(LabHosts.apply(project, HOST, tasks, "--safe").endedWith(3).out())
        .contains(
            "till-extra.service on node2 is down.",
            "nothing that worked before is broken",
            "plumb undo ");
    assertThat(output(HOST, "systemctl is-active till-app")).isEqualTo("active");
  }

  @Test
  @Tag("gate")
  void keepsAWorkingNewServiceAfterAFailedTask() {
    String tasks = NEW_UNIT.formatted("till-app", "ExecStart=/bin/sleep 1d") + "- fail: {}";

    assertThat(LabHosts.apply(project, HOST, tasks, "--safe").endedWith(3).out())
        .contains("an undo would stop till-app.service");
    assertThat(output(HOST, "systemctl is-active till-app")).isEqualTo("active");
  }

  @Test
  @Tag("gate")
  void leavesARetiredServiceStoppedAfterAFailedTask() {
    String tasks = "- command: systemctl stop till\n- fail: {}";

    LabHosts.apply(project, HOST, tasks, "--safe").endedWith(3);

    assertThat(LabHosts.on(HOST, "systemctl is-active till").out()).contains("inactive");
  }

  @Test
  @NewHosts({"node1", "node2"})
  void letsANewServiceWaitForALaterPlayOnAnotherHost() throws IOException {
    Files.writeString(
        project.resolve("site.yml"),
        "- hosts: node2\n  tasks:\n"
            + NEW_UNIT
                .formatted(
                    "till-app",
                    "Restart=always\\nRestartSec=2\\nExecStart=/bin/sh -c 'sleep 1; test -e /run/till/db && exec sleep 1d'")
                .indent(4)
            + "- hosts: node1\n  tasks:\n    - {command: touch /run/till/db, delegate_to: node2}\n");

    plumb("apply site.yml --undo-on-failure").endedWith(0);

    assertThat(output(HOST, "systemctl is-active till-app")).isEqualTo("active");
  }

  private void interrupt(String site, String signal, String file) throws Exception {
    Files.writeString(project.resolve("site.yml"), site);
    // A process that Java starts may inherit an ignored SIGINT.
    Process apply =
        new ProcessBuilder(
                "env",
                "--default-signal=INT",
                Path.of("plumb").toAbsolutePath().toString(),
                "apply",
                "site.yml",
                "--safe")
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(project.resolve("first").toFile())
            .start();
    output(HOST, "timeout 120 sh -c 'until test -e /run/till/" + file + "; do sleep 0.05; done'");
    new ProcessBuilder("kill", "-s", signal, Long.toString(apply.pid())).start().waitFor();
    apply.waitFor();
  }

  @Test
  @Tag("gate")
  void undoesAnInterruptedRunWhoseHandlerStopsAService() throws Exception {
    interrupt(
        SITE + "    - {shell: touch /run/till/slow; sleep 3, changed_when: false}\n",
        "INT",
        "slow");
    assertThat(project.resolve("first"))
        .content()
        .contains("the run was interrupted", "plumb undo ");

    assertThat(plumb("apply site.yml --safe").endedWith(3).out())
        .contains("till.service on node2 went down, and runs again.");
    assertThat(output(HOST, "cat /run/till/mode")).isEqualTo("good");
  }

  @Test
  @Tag("gate")
  void finishesTheComparisonOfAKilledRun() throws Exception {
    interrupt(SITE, "KILL", "died");

    assertThat(plumb("check site.yml").out()).contains("Warning: Run not finished");
    assertThat(plumb("apply site.yml --safe").endedWith(3).out())
        .contains("till.service on node2 went down, and runs again.");
    assertThat(plumb("check site.yml").out()).doesNotContain("Run not finished");
  }

  @Test
  void namesTheFailedRunWhoseFileAPendingHandlerLoads() throws IOException {
    Files.writeString(
        project.resolve("site.yml"),
        SITE + "    - command: touch /run/built\n    - command: test -e /run/till/mirror\n");
    plumb("apply site.yml --safe").endedWith(3);
    output(HOST, "touch /run/till/mirror");

    String last = plumb("apply site.yml --safe").endedWith(3).out().lines().toList().getLast();

    plumb(last.replaceFirst(".*: plumb ", "")).endedWith(0);
    assertThat(output(HOST, "systemctl is-active till")).isEqualTo("active");
  }

  @ParameterizedTest
  @CsvSource({
    "apply site.yml --safe --prune, 3, 'went down, and runs again.'",
    "prune site.yml --safe --yes, 3, 'went down, and runs again.'",
    "prune site.yml --no-safe --yes, 0, Warning: Service went down"
  })
  void comparesTheServicesOfAPrune(String command, int status, String shown) throws IOException {
    String site =
        SITE.replace("/mode, content: bad}", "/${item}\", content: good}, loop: [%s]")
            .replace("dest: ", "dest: \"");
    output(HOST, "rm /run/till/mode");
    Files.writeString(
        project.resolve("site.yml"), site.formatted("mode-" + project.getFileName() + ", log"));
    plumb("apply site.yml").endedWith(0);
    Files.writeString(project.resolve("site.yml"), site.formatted("log"));
    plumb("apply site.yml").endedWith(0);

    assertThat(plumb(command).endedWith(status).out()).contains(shown);
  }

  @Test
  void namesTheUndoOfAnOutageWithoutSafe() throws IOException {
    Files.writeString(project.resolve("site.yml"), SITE);

    String last = plumb("apply site.yml --no-safe").endedWith(0).out().lines().toList().getLast();

    plumb(last.replaceFirst(".*: plumb ", "")).endedWith(0);
    assertThat(output(HOST, "systemctl is-active till")).isEqualTo("active");
  }

  @Test
  @Tag("gate")
  void comparesTheServicesOfAnUndo() throws IOException {
    output(HOST, "printf bad >/run/till/mode");
    Files.writeString(project.resolve("site.yml"), SITE.replace("bad", "good"));
    plumb("apply site.yml --keep-undo 1").endedWith(0);

    assertThat(plumb("undo last --no-safe").endedWith(0).out())
        .contains("Warning: Service went down");
  }

  @Test
  void namesTheOutageOfARoleInItsTest() throws IOException {
    Files.writeString(
        Files.createDirectories(project.resolve("roles/app/tasks")).resolve("main.yml"),
        "- {copy: {dest: /run/till/mode, content: bad}, notify: restart}");
    Files.writeString(
        Files.createDirectories(project.resolve("roles/app/handlers")).resolve("main.yml"),
        "- {name: restart, service: {name: till, state: restarted}}");

    assertThat(plumb("test roles/app --limit node2 -i " + LabHosts.inventory()).out())
        .contains("till.service on node2 ran before the run");
  }
}
