package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A daemon on two hosts, whose settings are shell commands that run before it serves. */
@OnTheLab
@NewHosts({"node1", "node2"})
class DaemonFallbackLabTest {

  private static final String PLAY =
      """
      - copy: {dest: /etc/sample.conf, content: "${setting!'true'}", mode: '0640', group: adm}
      - copy:
          dest: /etc/systemd/system/sample.service
          content: |
            [Service]
            RuntimeDirectory=sample
            ExecStart=/bin/sh -c '. /etc/sample.conf; touch /run/sample/${port!80}; exec sleep infinity'
            Restart=${restart!"always"}
            [Install]
            WantedBy=multi-user.target
      - {file: {path: /etc/systemd/system/sample.service.d, state: directory}, when: 'drop_in??'}
      - copy: {dest: /etc/systemd/system/sample.service.d/new.conf, content: "[Service]\\n${drop_in!''}\\n"}
        when: drop_in??
      - rolling_service:
          name: sample
          restart_when_newer: [/etc/sample.conf, /etc/systemd/system/sample.service, /etc/systemd/system/sample.service.d/new.conf]
          serves: [test, -e, "/run/sample/${port!80}"]
          patience: 10
        when: '!killed??'
      """;

  // The daemon prints 42, which its files do not contain.
  private static final String REASON = "echo no such value: $((6 * 7))";
  private static final String BAD = "{setting: '" + REASON + "; exit 1'}";

  private static final String FILES =
      "cd /etc; find sample.conf systemd/system/sample.service* -type f -printf '%p %m %g\\n' -exec cat {} ';'";
  private static final String PROCESS = "systemctl show -p ActiveState,InvocationID sample";

  @TempDir Path folder;

  private LabHosts.Ran apply(String... variables) {
    return LabHosts.apply(
        folder,
        "node1:node2",
        PLAY,
        Stream.of(variables).flatMap(each -> Stream.of("-e", each)).toArray(String[]::new));
  }

  private static List<String> whatMustStay() {
    return List.of(
        output("node1", FILES + "; systemctl is-active sample; ls /run/sample"),
        output("node2", FILES + "; " + PROCESS));
  }

  private String takesBack(List<String> before, String... variables) {
    String error = apply(variables).endedWith(3).out();

    assertThat(whatMustStay()).as(error).isEqualTo(before);
    LabHosts.check(folder, "node1:node2", PLAY).endedWith(0);
    return error.replaceAll("\\s+", " ");
  }

  @Test
  @Tag("gate")
  void restoresTheFilesOfADaemonThatHitsItsStartLimit() {
    apply().endedWith(0);

    assertThat(takesBack(whatMustStay(), BAD))
        .contains("Daemon failed with its new files", "no such value: 42")
        .contains("plumb has restored these files, and the daemon runs with them: /etc/sample.conf")
        .contains("restored without a restart: /etc/sample.conf");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{setting: '(sleep 3; " + REASON + "; kill -9 $$) &'}",
        "{setting: '" + REASON + "; exit 0', restart: 'no'}",
        "{setting: '" + REASON + "; exec sleep infinity', port: 81}",
        "{drop_in: 'ExecStartPre=/bin/sh -c \"echo no such value: $$((6 * 7)); false\"'}"
      })
  void failsTheSameWayEachTime(String bad) {
    apply().endedWith(0);
    List<String> before = whatMustStay();

    assertThat(takesBack(before, bad)).contains("no such value: 42");
    assertThat(takesBack(before, bad)).contains("no such value: 42");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "true",
        "systemctl restart sample; until systemctl is-failed --quiet sample; do sleep 0.2; done"
      })
  void continuesAfterARunThatWroteTheFilesAndDied(String lastStep) {
    apply().endedWith(0);
    List<String> before = whatMustStay();
    apply(BAD, "killed=yes").endedWith(0);
    output("node1", lastStep);

    assertThat(takesBack(before, BAD)).contains("no such value: 42");
  }

  @Tag("long")
  @Test
  void leavesADaemonAloneIfTheRunEndsBeforeItsFirstChange() {
    apply().endedWith(0);
    String process = output("node1", PROCESS);
    output(
        "node1",
        """
        install /dev/stdin /usr/local/bin/date <<'END'
        #!/bin/sh
        [ "$1" != -d ] || { rm "$0"; kill -KILL 0; }
        exec /bin/date "$@"
        END\
        """);

    assertThat(apply("{setting: ': second'}").endedWith(3).out())
        .contains("keep the files of sample.service")
        .doesNotContain("Daemon failed");
    assertThat(output("node1", PROCESS)).isEqualTo(process);
    apply("{setting: ': second'}").endedWith(0);
  }

  /** node1 runs with the new files when plumb looks, so only node2 is due for a restart. */
  @Tag("long")
  @Test
  void startsADaemonThatFailsDuringTheRestartOfAnother() {
    String late = "{setting: '" + REASON + "; sleep 12; exit 1', restart: 'no'}";
    apply().endedWith(0);
    List<String> before = whatMustStay();
    apply(late, "killed=yes").endedWith(0);
    output("node1", "sleep 1; systemctl daemon-reload; systemctl restart sample");

    apply(late).endedWith(3);

    assertThat(whatMustStay().getFirst()).isEqualTo(before.getFirst());
    LabHosts.check(folder, "node1:node2", PLAY).endedWith(0);
  }

  @Tag("long")
  @Test
  @Tag("gate")
  void returnsToTheLastFilesThatWorked() {
    apply().endedWith(0);
    apply("{setting: ': second'}").endedWith(0);

    apply(BAD).endedWith(3);

    assertThat(output("node1", "cat /etc/sample.conf")).contains("second");
  }

  @Tag("long")
  @Test
  void copiesTheFilesOfADaemonThatAnEarlierReleaseStarted() {
    apply().endedWith(0);
    List.of("node1", "node2")
        .forEach(host -> output(host, "rm -r /var/lib/plumb/daemons/sample.service"));

    assertThat(apply().endedWith(0).count("changed")).isZero();

    takesBack(whatMustStay(), BAD);
  }

  @Tag("long")
  @Test
  void quotesTheReasonAtAFirstInstallation() {
    assertThat(apply(BAD).endedWith(3).out())
        .contains("no such value: 42", "no former files of sample.service");

    apply().endedWith(0);
  }

  @Tag("long")
  @Test
  void predictsTheRestartForTheFileOfAnEarlierTask() {
    apply().endedWith(0);

    assertThat(LabHosts.check(folder, "node1:node2", PLAY, "-e", BAD).endedWith(2).out())
        .contains("known after apply: an earlier task changes the content of /etc/sample.conf");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"0.5.0", "0.7.0"})
  void restoresTheFilesThatAReleaseHasKept(String release) throws IOException {
    byte[] kept =
        Files.readAllBytes(Path.of("src/test/resources/released", release, "daemons.tar"));
    apply(BAD, "killed=yes").endedWith(0);
    output(
        "node1",
        "systemctl enable sample; echo %s | base64 -d | tar -xC /var/lib/plumb"
            .formatted(Base64.getEncoder().encodeToString(kept)));

    LabHosts.apply(folder, "node1", PLAY, "-e", BAD).endedWith(3);

    assertThat(output("node1", "systemctl is-active sample; cat /etc/sample.conf"))
        .isEqualTo("active\n: released");
  }
}
