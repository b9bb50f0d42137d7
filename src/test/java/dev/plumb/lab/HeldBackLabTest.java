package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run must leave alone because something else on the host may need it. */
@OnTheLab
@Tag("gate")
@NewHosts("node2")
class HeldBackLabTest {

  private static final String HOST = "node2";

  /** Both tasks are postponed, and in sync after the repair. */
  private static final String START_AND_COPY =
      """
      - service: {name: till, state: started}
      - copy: {src: /srv/data/, dest: /srv/copy, remote_src: true}
      """;

  @TempDir Path folder;

  /** The last task looks before an undo can bring anything back. */
  @Test
  void destroysNothingWhileATaskWaitsForADeadService() throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("tree")).resolve("new"), "");
    LabHosts.output(
        HOST,
        """
        cd /mnt; touch removed deleted; useradd ann; mkdir tree; touch tree/extra
        printf '[Service]\\nExecStartPre=/bin/false\\nExecStart=/bin/true\\n' >/etc/systemd/system/till.service
        ! systemctl start till
        """);
    String tasks =
        """
        - service: {name: till, state: started}
        - copy: {dest: /mnt/repair, content: x}
        - file: {path: /mnt/removed, state: absent}
        - synchronize: {src: tree/, dest: /mnt/tree, delete: true}
        - command: rm /mnt/deleted
        - user: {name: ann, state: absent}
        - {find: {paths: /mnt, recurse: true}, register: found}
        - debug: {msg: "found ${found.files?map(file -> file.path)?sort?join(' ')}"}
        """;

    assertThat(LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(3).out())
        .contains(
            "postponed, because till.service is down",
            "found /mnt/deleted /mnt/removed /mnt/repair /mnt/tree/extra");
    assertThat(LabHosts.output(HOST, "id -un ann")).isEqualTo("ann");
  }

  @Test
  void prunesNoProgramThatSystemdOrCronStarts() {
    LabHosts.apply(
            folder,
            HOST,
            "- {copy: {dest: '/mnt/${item}', content: x}, loop: [unit, drop-in, job, system, user, unused]}")
        .endedWith(0);
    LabHosts.output(
        HOST,
        """
        cd /etc/systemd/system; mkdir till.service.d
        echo ExecStart=/mnt/unit >till.service
        echo ExecStop=/mnt/drop-in >till.service.d/stop.conf
        echo '@yearly root /mnt/job' >/etc/cron.d/till
        echo '@yearly root /mnt/system' >>/etc/crontab
        echo '@yearly /mnt/user' | crontab -u nobody -
        """);
    LabHosts.apply(folder, HOST, "- copy: {dest: /etc/till, content: x}").endedWith(0);

    LabHosts.plumb("prune", folder.resolve("play.yml").toString(), "-y").endedWith(0);

    assertThat(LabHosts.output(HOST, "ls /mnt").lines())
        .containsExactly("drop-in", "job", "system", "unit", "user");
  }

  @Test
  void prunesNoAccountAndNoFileWithAnotherMode() {
    LabHosts.apply(
            folder,
            HOST,
            """
            - group: {name: crew}
            - user: {name: ann, create_home: false}
            - user: {name: nobody, groups: [staff], append: true}
            - {copy: {dest: '/mnt/${item}', content: x, mode: '0644'}, loop: [closed, unused]}
            """)
        .endedWith(0);
    LabHosts.output(HOST, "chmod 600 /mnt/closed");
    LabHosts.apply(folder, HOST, "- copy: {dest: /etc/till, content: x}").endedWith(0);

    LabHosts.plumb("prune", folder.resolve("play.yml").toString(), "-y").endedWith(0);

    assertThat(
            LabHosts.output(HOST, "ls /mnt; id -un ann; id -Gn nobody; grep -o ^crew /etc/group")
                .lines())
        .containsExactly("closed", "ann", "nogroup staff", "crew");
  }

  @Test
  void prunesNoAccessThatASkippedTaskDeclares() throws IOException {
    String key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDZQuPeGe5yUisSPwzhoaX1mAulbzMmb5jGrzsApAGK";
    LabHosts.output(
        HOST,
        """
        groupadd crew; for name in ann bob eve; do useradd -m -G crew $name; done
        mkdir ~ann/.ssh; for end in 'a module' 'b line' 'c added'; do echo "%s$end"; done >~ann/.ssh/authorized_keys
        chown -R ann: ~ann/.ssh
        """
            .formatted(key));
    Path play =
        Files.writeString(
            folder.resolve("play.yml"),
            """
            - hosts: node2
              vars: {plumb_exclusive: {groups: [crew], authorized_keys: [ann]}}
              tasks:
                - when: false
                  block:
                    - user: {name: ann, groups: [crew]}
                    - user: {name: bob, groups: 'staff,crew'}
                    - user: {name: eve, groups: [staff]}
                    - authorized_key: {user: ann, key: %1$sa}
                    - lineinfile: {path: /home/ann/.ssh/authorized_keys, line: %1$sb}
            """
                .formatted(key));

    LabHosts.plumb("prune", play.toString(), "-y").endedWith(0);

    assertThat(
            LabHosts.output(
                    HOST,
                    "getent group crew | cut -d: -f4; cut -d' ' -f3 ~ann/.ssh/authorized_keys")
                .lines())
        .containsExactly("ann,bob", "module", "line");
  }

  /** Lets three services fail. Returns a playbook that repairs till after these tasks. */
  private String repairAfter(String tasks) throws IOException {
    LabHosts.output(
        HOST,
        """
        mkdir /srv/data /srv/copy; cd /etc/systemd/system
        printf '[Service]\\nExecStartPre=/bin/test -e /mnt/good\\nExecStart=/bin/sleep 1d\\n' | tee unneeded.service postgresql.service >till.service
        ! systemctl start till unneeded postgresql
        """);
    return Files.writeString(
            folder.resolve("play.yml"),
            """
            - hosts: node2
              tasks:
            %s
                - {copy: {dest: /mnt/good, content: x}, notify: restart}
              handlers:
                - {name: restart, command: systemctl restart till}
            """
                .formatted(tasks.indent(4)))
        .toString();
  }

  @Test
  void failsForAPostponedTaskAfterAHandlerHasRepairedItsService() throws IOException {
    String play = repairAfter(START_AND_COPY + "- shell: touch /mnt/migrated");

    assertThat(LabHosts.plumb("apply", play, "--safe").endedWith(3).out())
        .contains("has yet to run. Apply again.");
    assertThat(LabHosts.output(HOST, "ls /mnt; systemctl is-active till").lines())
        .containsExactly("good", "active");

    LabHosts.plumb("apply", play, "--safe").endedWith(0);
    assertThat(LabHosts.output(HOST, "ls /mnt; systemctl is-failed unneeded").lines())
        .containsExactly("good", "migrated", "failed");
  }

  @Test
  void repairsInOneApplyBesideCommandsThatAreEarlierReadOnlyOrDone() throws IOException {
    String play =
        repairAfter(
            "- command: touch /mnt/earlier\n"
                + START_AND_COPY
                + """
                - {command: echo read, changed_when: false, check_mode: false, register: answer}
                - copy: {dest: '/mnt/${answer.stdout}', content: x}
                - command: {cmd: touch /mnt/again, creates: /mnt/earlier}
                - command: {cmd: touch /mnt/again, removes: /mnt/gone}
                - {command: touch /mnt/skipped, when: false}
                """);

    assertThat(LabHosts.plumb("apply", play, "--safe").endedWith(0).out())
        .contains("postponed, because till.service is down");
    assertThat(LabHosts.output(HOST, "ls /mnt; systemctl is-active till").lines())
        .containsExactly("earlier", "good", "read", "active");
  }

  @Test
  void runsTheCommandsOfARepairWhileNoDataWaits() throws IOException {
    String play =
        repairAfter(
            """
            - service: {name: till, state: started}
            - file: {path: /mnt/gone, state: absent}
            - shell: printf x >/mnt/good
            - command: systemctl restart till
            """);

    assertThat(LabHosts.plumb("apply", play, "--safe").endedWith(0).out())
        .contains("postponed, because till.service is down");
    assertThat(LabHosts.output(HOST, "systemctl is-active till")).isEqualTo("active");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgresql_db: {name: shop, state: dump, target: /srv/shop.sql}",
        "postgresql_db: {name: shop, state: restore, target: /etc/hostname}"
      })
  void runsNoCommandBehindDataThatWaits(String copy) throws IOException {
    String play =
        repairAfter(
            """
            - postgresql_user: {name: ann}
            - command: touch /mnt/before
            - %s
            - command: touch /mnt/after
            """
                .formatted(copy));

    LabHosts.plumb("apply", play, "--safe").endedWith(3);

    assertThat(LabHosts.output(HOST, "ls /mnt").lines()).containsExactly("before", "good");
  }

  @Test
  void failsForACommandThatTheRepairMakesDue() throws IOException {
    String play =
        repairAfter(
            START_AND_COPY
                + """
                - command: {cmd: touch /mnt/migrated, onlyif: systemctl is-active till}
                """);

    assertThat(LabHosts.plumb("apply", play, "--safe").endedWith(3).out())
        .contains("has yet to run. Apply again.");
  }
}
