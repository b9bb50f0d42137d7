package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A renamed unit or file stays until its successor has worked. */
@OnTheLab
@NewHosts("node2")
class RenameLabTest {

  private static final String HOST = "node2";
  private static final String ALONE = "flock -n /run/renamed.lock sleep 1d";
  private static final String START =
      "{name: start, systemd: {name: 'renamed-${v}', state: started, daemon_reload: true}}";

  @TempDir Path folder;

  private static String on(String script) {
    return LabHosts.output(HOST, script);
  }

  private static String running() {
    return on("systemctl list-units --plain --no-legend --state=running 'renamed-*' | cut -d. -f1");
  }

  private void deployBlue(String program, String tasks) throws IOException {
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: node2
          tasks:
            - {name: unit, copy: {dest: '/etc/systemd/system/renamed-${v}.service', content: "[Service]\\nExecStart=%s\\n"}}
            - block: [%s]
        """
            .formatted(program, tasks));
    deploy(0, "blue");
  }

  private String deploy(int status, String words) {
    String apply =
        "echo $$ >pid; exec env --default-signal=INT %s apply site.yml -i %s --prune -e v=%s"
            .formatted(Path.of("plumb").toAbsolutePath(), LabHosts.inventory(), words);
    return LabHosts.run(new ProcessBuilder("sh", "-c", apply).directory(folder.toFile()))
        .endedWith(status)
        .out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"green", "green --safe"})
  void neverStopsTheLiveReleaseForOneThatFailsItsTrial(String words) throws IOException {
    deployBlue("sleep 1d", START + ", {command: 'test ${v} = blue', changed_when: false}");
    String process = on("systemctl show -p MainPID renamed-blue");

    deploy(3, words);

    assertThat(on("systemctl show -p MainPID renamed-blue")).isEqualTo(process);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ALONE + "\\nRestart=always\\nRestartSec=30",
        "sh -c 'sleep 2; exec " + ALONE + "'",
        "sh -c 'sleep 1; exec " + ALONE + "'\\nRestart=always",
        "sh -c 'sleep 1; " + ALONE + " || true'"
      })
  void startsASuccessorAgainThatCannotRunBesideTheFormerUnit(String program) throws IOException {
    deployBlue(program, START);

    deploy(0, "green --safe");

    assertThat(running()).isEqualTo("renamed-green");
  }

  @Test
  @Tag("gate")
  void bringsTheFormerUnitBackIfTheSuccessorRunsButFailsItsTrial() throws IOException {
    deployBlue(ALONE, START + ", {command: 'test ${v} = blue', changed_when: false}");

    deploy(3, "green");

    assertThat(running()).isEqualTo("renamed-blue");
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 1", "false, 60"})
  void leavesTheFormerUnitRunningAfterAnInterruption(boolean isEarly, int seconds)
      throws IOException {
    String signal =
        "{shell: 'kill -INT $(cat pid); sleep %d', delegate_to: localhost, when: v == 'green'}"
            .formatted(seconds);
    deployBlue(ALONE, isEarly ? signal + ", " + START : START + ", " + signal);

    deploy(130, "green");

    assertThat(running()).isEqualTo("renamed-blue");
  }

  @Test
  @Tag("gate")
  void removesNothingWithoutACopy() throws IOException {
    deployBlue(ALONE, START);
    on(
        "mkdir -p /var/lib/plumb/undo && mount -t tmpfs -o size=4k,mode=700 full /var/lib/plumb/undo && echo >/var/lib/plumb/undo/.log");
    try {
      assertThat(deploy(3, "green")).contains("No copy could be saved");
    } finally {
      on("umount /var/lib/plumb/undo");
    }

    assertThat(running()).isEqualTo("renamed-blue");
    on("test -s /etc/systemd/system/renamed-blue.service");
  }

  @Test
  @Tag("gate")
  void restartsAServiceThatDiesOfBothFiles() throws IOException {
    on(
        """
        mkdir /etc/renamed; echo 'sleep 1; [ $(ls /etc/renamed | wc -l) = 1 ] && exec sleep 1d' >/run/renamed.sh
        printf '[Service]\\nExecStart=sh /run/renamed.sh\\n' >/etc/systemd/system/renamed-app.service; systemctl daemon-reload
        """);
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: node2
          tasks: [{name: site, copy: {dest: '/etc/renamed/${v}', content: x}, notify: restart}]
          handlers: [{name: restart, service: {name: renamed-app, state: restarted}}]
        """);
    deploy(0, "blue");

    deploy(0, "green --safe");

    assertThat(running() + " " + on("ls /etc/renamed")).isEqualTo("renamed-app green");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sleep 1d\\nRuntimeDirectory=renamed.shared",
        "touch /run/renamed.shared\\nType=oneshot\\nRemainAfterExit=yes\\nExecStop=rm /run/renamed.shared",
        "sh -c 'trap \\\"rm /run/renamed.shared; exit 0\\\" TERM; systemd-socket-activate -al /run/renamed.shared true'",
        "sh -c 'sleep 8; touch /run/renamed.shared; exec systemd-socket-activate -al 8477 true'"
      })
  void leavesASuccessorAllThatItSharesWithTheFormerUnit(String program) throws IOException {
    on("rm -rf /run/renamed.shared");
    deployBlue(program, START + ", {wait_for: {path: /run/renamed.shared}}, {command: sleep 4}");

    deploy(0, "green");

    assertThat(on("test -e /run/renamed.shared && systemctl is-active renamed-blue renamed-green"))
        .isEqualTo("inactive\nactive");
  }

  @Test
  void restartsAUnitWithOnlyItsNewDropIn() throws IOException {
    on(
        """
        cd /etc/systemd/system; mkdir renamed-app.service.d
        printf '[Service]\\nExecStart=sleep 1d\\nExecStartPre=sh -c "printenv V >/run/renamed.v"\\n' >renamed-app.service
        """);
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: node2
          tasks:
            - {name: drop-in, copy: {dest: '/etc/systemd/system/renamed-app.service.d/${v}.conf', content: "[Service]\\nEnvironment=V=${v}"}}
            - systemd: {name: renamed-app, state: restarted, daemon_reload: true}
        """);
    deploy(0, "override");

    deploy(0, "10-first");

    assertThat(on("cat /run/renamed.v")).isEqualTo("10-first");
  }

  @Test
  @Tag("gate")
  void neverStopsTheLiveReleaseForOneThatCrashesOnItsOwnPort() throws IOException {
    deployBlue(
        "sh -c 'test ${v} = blue && exec systemd-socket-activate -al 848${v?length} true'", START);
    String process = on("systemctl show -p MainPID renamed-blue");

    deploy(3, "green --safe");

    assertThat(on("systemctl show -p MainPID renamed-blue")).isEqualTo(process);
  }

  @Test
  void runsTheJobOfARenamedTimerOnce() throws IOException {
    deployBlue(
        "sh -c 'echo ${v} >>/run/renamed.jobs'",
        """
        {name: timer, copy: {dest: '/etc/systemd/system/renamed-${v}.timer', content: "[Timer]\\nOnActiveSec=1d"}}, \
        {systemd: {name: 'renamed-${v}.timer', state: started, daemon_reload: true}}, \
        {systemd: {name: 'renamed-${v}', state: restarted}}\
        """);

    deploy(0, "green");

    assertThat(on("cat /run/renamed.jobs; rm /run/renamed.jobs")).isEqualTo("blue\ngreen");
  }
}
