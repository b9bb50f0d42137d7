package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a prune keeps of units and accounts, and the record of a user without a home. */
@OnTheLab
@NewHosts("node1")
class TeamLabTest {

  private static final String HOST = "node1";
  private static final String KEPT = "- copy: {dest: /srv/team/kept, content: x}\n";

  @TempDir Path folder;

  @BeforeEach
  void start() {
    LabHosts.output(HOST, "install -d -o www-data /srv/team");
  }

  private static String unit(String name, String program) {
    return "- copy: {dest: /etc/systemd/system/%s, content: \"[Service]\\nExecStart=%s\\n\"}\n"
        .formatted(name, program);
  }

  /** Applies tasks, and then prunes with others. */
  private String prune(String before, String after) {
    LabHosts.apply(folder, HOST, before).endedWith(0);
    LabHosts.apply(folder, HOST, after).endedWith(0);
    return LabHosts.plumb("prune", folder.resolve("play.yml").toString(), "--yes", "-v")
        .endedWith(0)
        .out();
  }

  @Test
  @Tag("gate")
  void keepsTheProgramOfAUnitThatItRestores() {
    String shop =
        "- copy: {dest: /srv/team/shop.sh, content: exec sleep 1d}\n"
            + unit("team-shop.service", "/bin/sh /srv/team/shop.sh")
            + "- service: {name: team-shop, state: started}\n";
    String health =
        "- {command: systemctl is-active team-shop, changed_when: false, check_mode: false}\n";

    assertThat(prune(KEPT + shop, KEPT + health)).contains("Leftover restored");

    LabHosts.output(HOST, "test -e /srv/team/shop.sh && systemctl is-active team-shop");
  }

  @Test
  @Tag("gate")
  void stopsAnInstanceWithItsTemplateAndKeepsWhatGoesOnlyByName() {
    String declaredUnit = unit("team-job.service", "/bin/sleep 1d");
    String dropped =
        unit("team-worker@.service", "/bin/sleep 1d")
            + "- {service: {name: '${item}', state: started}, loop: [team-worker@1, team-job]}\n- group: {name: team}\n";

    assertThat(prune(declaredUnit + dropped, declaredUnit))
        .contains(
            "team-job.service (stays: its unit file stays",
            "group team (stays: a prune removes it only on request");

    assertThat(
            LabHosts.output(
                HOST,
                "systemctl is-active team-worker@1 team-job; ls /etc/systemd/system/team-*; getent group team | cut -d: -f1"))
        .isEqualTo("inactive\nactive\n/etc/systemd/system/team-job.service\nteam");
  }

  @Test
  @NewHosts({"node1", "node2"})
  @Tag("gate")
  void keepsWhatAnotherConnectionHasMade() throws IOException {
    String plays =
        "- {hosts: %s, vars: {ansible_host: %s}, tasks: [{file: {path: '/run/team-${item}', state: directory}, loop: [%%s]}]}\n- {hosts: %1$s, tasks: [ping: {}]}"
            .formatted(HOST, LabHosts.address("node2"));
    String site = Files.writeString(folder.resolve("site.yml"), plays.formatted("a, b")).toString();
    LabHosts.plumb("apply", site).endedWith(0);
    Files.writeString(Path.of(site), plays.formatted("a"));

    assertThat(LabHosts.plumb("prune", site, "--yes").endedWith(0).out())
        .contains("another connection");

    LabHosts.output("node2", "rmdir /run/team-a /run/team-b");
  }

  @Test
  @Tag("gate")
  void recordsAndUndoesForAUserWhoCannotWriteToItsHome() {
    String task =
        "- {copy: {dest: /srv/team/settings, content: %s}, become: true, become_user: www-data}";
    LabHosts.apply(folder, HOST, task.formatted("one")).endedWith(0);
    LabHosts.apply(folder, HOST, task.formatted("two"), "--keep-undo", "1").endedWith(0);
    LabHosts.output(HOST, "echo edited >/srv/team/settings");

    LabHosts.check(folder, HOST, task.formatted("two"), "--drift-only").endedWith(2);

    LabHosts.output(HOST, "printf two >/srv/team/settings");
    LabHosts.plumb("undo", "last", "--limit", HOST).endedWith(0);
    assertThat(LabHosts.output(HOST, "cat /srv/team/settings")).isEqualTo("one");
  }

  @Test
  @NewHosts({"node0", "node1", "node2"})
  void namesTheFailedRunThatAnUndoneOneHasContinued() throws IOException {
    String site =
        Files.writeString(
                folder.resolve("retried.yml"),
                """
                - hosts: node1,node2
                  serial: 1
                  tasks:
                    - {copy: {dest: /run/team-release, content: "${release}"}, notify: reload}
                    - {command: "${gate}", changed_when: false}
                  handlers: [{name: reload, service: {name: ssh, state: reloaded}}]
                """)
            .toString();
    LabHosts.plumb("apply", site, "-e", "release=a gate=true").endedWith(0);
    LabHosts.plumb("apply", site, "-e", "release=b gate=false", "--keep-undo", "2").endedWith(3);
    LabHosts.plumb("apply", site, "-e", "release=b gate=true", "--keep-undo", "2").endedWith(0);

    String out = LabHosts.plumb("undo", "last").endedWith(0).out();

    assertThat(out).contains("Changes of a failed run stay");
    assertThat(LabHosts.output("node1", "cat /run/team-release")).isEqualTo("b");
    String failed = out.replaceFirst("(?s).*plumb undo (\\S+).*", "$1");
    assertThat(LabHosts.plumb("undo", failed).endedWith(0).out()).doesNotContain("Warning");
    assertThat(LabHosts.output("node1", "cat /run/team-release; rm /run/team-release"))
        .isEqualTo("a");
    assertThat(LabHosts.output("node2", "cat /run/team-release; rm /run/team-release"))
        .isEqualTo("a");
  }

  @Test
  @Tag("gate")
  void removesAnUndeclaredSettingOfSshdOnlyByName() throws IOException {
    String file = "/etc/ssh/sshd_config.d/team/a.conf";
    String site =
        Files.writeString(
                folder.resolve("site.yml"),
                "[{hosts: %s, vars: {plumb_exclusive: {directories: [/etc/ssh/sshd_config.d/team]}}, tasks: [%s]}]"
                    .formatted(HOST, "file: {path: /etc/ssh/sshd_config.d/team, state: directory}"))
            .toString();
    LabHosts.plumb("apply", site).endedWith(0);
    LabHosts.output(HOST, "echo 'Port 22' >" + file);

    LabHosts.plumb("check", site).endedWith(2);
    LabHosts.plumb("apply", site, "--prune");
    LabHosts.output(HOST, "test -e " + file);
    LabHosts.plumb("prune", site, "--yes", "--also", file).endedWith(0);

    LabHosts.output(HOST, "rmdir /etc/ssh/sshd_config.d/team");
  }

  @Test
  @Tag("gate")
  void removesAdditionsButNotItsOwnLoginKeyOrSudo() throws IOException {
    String site =
        Files.writeString(
                folder.resolve("site.yml"),
                """
                - hosts: %s
                  become: true
                  vars:
                    ansible_user: deploy
                    plumb_exclusive:
                      directories: [/etc/sudoers.d]
                      groups: [team]
                      authorized_keys: [deploy]
                      crontabs: [daemon]
                      accounts: true
                      except: [admin]
                  tasks:
                    - group: {name: team}
                    - cron: {name: declared, user: daemon, job: /bin/true}
                    - blockinfile: {path: /home/deploy/.ssh/authorized_keys, block: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 ann}
                    - {command: 'true', register: ran, changed_when: false, check_mode: false}
                    - {file: {path: /home/deploy/.ssh/authorized_keys, mode: '0600'}, when: ran.changed}
                """
                    .formatted(HOST))
            .toString();
    assertThat(LabHosts.plumb("apply", site).endedWith(0).out()).doesNotContain("undeclared");
    LabHosts.plumb("check", site).endedWith(0);
    String state =
        "cat /etc/sudoers.d/* ~deploy/.ssh/authorized_keys; getent group team; crontab -u daemon -l";
    String before = LabHosts.output(HOST, state);
    LabHosts.output(
        HOST,
        """
        useradd -NMou 0 team; gpasswd -a bin team; echo 'bin ALL=(ALL) ALL' >/etc/sudoers.d/team
        echo 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDZQuPeGe5yUisSPwzhoaX1mAulbzMmb5jGrzsApAGKb eve' >>~deploy/.ssh/authorized_keys
        (crontab -u daemon -l; echo '0 0 * * * /bin/false') | crontab -u daemon -
        """);

    assertThat(LabHosts.plumb("check", site, "--drift-only").endedWith(2).out())
        .contains("user team", "bin in team", "/etc/sudoers.d/team", "key eve", "/bin/false")
        .doesNotContain("sudoers.d/deploy", "user deploy", "/bin/true");
    LabHosts.output(HOST, "printf 'bin, deploy ALL=(ALL) NOPASSWD: ALL\\n' >/etc/sudoers.d/shared");
    assertThat(
            LabHosts.plumb("prune", site, "--yes", "--also", "team", "--also", "*shared")
                .endedWith(0)
                .out())
        .contains("plumb's login may need it");

    LabHosts.output(HOST, "rm /etc/sudoers.d/shared && ! id team");
    assertThat(LabHosts.output(HOST, state)).isEqualTo(before);
    LabHosts.output(
        HOST,
        "crontab -u daemon -r; sed -i '/^team:/s/$/gone/' /etc/group; useradd -Mrg team primary");

    // A member without an account cannot be added again, which must not fail the undo.
    assertThat(LabHosts.plumb("apply", site, "--prune", "--keep-undo", "1").endedWith(0).out())
        .contains("primary in team");
    LabHosts.plumb("undo", "last", "--limit", HOST).endedWith(0);
    assertThat(
            LabHosts.output(
                HOST,
                "getent group team; crontab -u daemon -r; userdel primary; sed -i '/BEGIN/,/END/d' ~deploy/.ssh/authorized_keys"))
        .doesNotContain("gone");
  }
}
