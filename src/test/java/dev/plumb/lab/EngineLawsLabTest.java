package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks that depend on users, mounts, units and time. */
@OnTheLab
class EngineLawsLabTest {
  private static final String HOST = "node0";
  private final Path folder;

  EngineLawsLabTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @BeforeEach
  void prepare() {
    LabHosts.on(HOST, "mkdir /srv/laws && useradd -m lawsapp").endedWith(0);
  }

  @AfterEach
  void remove() {
    LabHosts.on(HOST, "userdel -rf lawsapp; rm -rf /srv/laws /etc/systemd/system/laws*")
        .endedWith(0);
  }

  private void apply(String tasks) {
    LabHosts.apply(folder, HOST, tasks, "--ansible").endedWith(0);
  }

  @Test
  void startsANewShellAfterAUserHasChanged() {
    apply(
        """
        - {stat: {path: /}, become: true, become_user: lawsapp}
        - user: {name: lawsapp, groups: staff}
        - {shell: id -Gn | grep staff, become: true, become_user: lawsapp}
        - user: {name: lawsapp, state: absent, remove: true}
        """);
  }

  @Test
  void usesNoShellThatARememberedProbeStarted() throws IOException {
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: node0
          tasks:
            - user: {name: lawsapp, groups: staff}
            - {file: {path: ~/app, state: directory}, become: true, become_user: lawsapp}
            - {shell: id -Gn | grep staff, become: true, become_user: lawsapp}
        """);
    String inventory = LabHosts.inventory().toString();
    LabHosts.launch(folder, "check", "site.yml", "-i", inventory).endedWith(2);
    LabHosts.launch(folder, "apply", "site.yml", "-i", inventory).endedWith(0);
  }

  @Test
  void probesAgainAfterADelegatedWait() {
    apply(
        """
        - shell: (sleep 1; touch /srv/laws/ready; timeout 60 python3 -c "import socket; socket.create_server(('', 4871)).accept()") >/dev/null 2>&1 &
        - {wait_for: {host: %s, port: 4871}, delegate_to: node1}
        - {stat: {path: /srv/laws/ready}, register: ready, failed_when: not ready.stat.exists}
        """
            .formatted(LabHosts.address(HOST)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- user: {name: lawsapp, uid: 41778}\n- file: {path: /srv/laws, owner: lawsapp}",
        "- group: {name: lawsapp, gid: 41778}\n- file: {path: /srv/laws, group: lawsapp}",
        "- apt_repository: {repo: 'deb file:/srv/laws ./', update_cache: false}\n- apt: {update_cache: true}"
      })
  void callsNothingOkThatAnEarlierChangeUndoes(String tasks) {
    LabHosts.on(HOST, "chown lawsapp: /srv/laws").endedWith(0);
    assertThat(LabHosts.check(folder, HOST, tasks, "--ansible").endedWith(2).count("ok")).isZero();
  }

  @Test
  void keepsTheFilesThatAMountHasHidden() {
    apply(
        """
        - shell: touch /srv/laws/hidden && mount -t tmpfs tmpfs /srv/laws
        - mount: {path: /srv/laws, state: absent}
        - command: test -f /srv/laws/hidden
        """);
  }

  @Test
  void stopsAndDisablesAUnitByItsAlias() {
    apply(
        """
        - copy:
            dest: /etc/systemd/system/laws.service
            content: "[Service]\\nExecStart=/bin/sleep 600\\n[Install]\\nAlias=laws-alias.service\\n"
        - command: systemctl enable --now laws
        - service: {name: laws-alias, state: stopped, enabled: false}
        - shell: "! systemctl is-active laws && ! systemctl is-enabled laws"
        """);
  }

  @Test
  void gathersTheEnvironmentOfTheLogin() {
    apply("- setup:\n- assert: {that: ansible_env.LC_ALL is undefined}");
  }
}
