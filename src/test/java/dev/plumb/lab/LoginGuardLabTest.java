package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static dev.plumb.lab.LabHosts.plumb;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.LabHosts.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnTheLab
@NewHosts({"node0", "node1", "node2"})
class LoginGuardLabTest {

  private static final String STATE =
      "cd /etc; getent passwd deploy; find ssh/sshd_config* sudoers* pam.d ~deploy/.ssh -type f | sort | xargs sha256sum";

  private static final List<String> HOSTS = List.of("node0", "node1", "node2");

  @TempDir Path folder;

  /** Logs in as deploy, so that a test that fails leaves the login of root. */
  private Ran apply(String plays) throws IOException {
    Path playbook = Files.writeString(folder.resolve("site.yml"), plays);
    return plumb("apply", playbook.toString(), "-b", "-e", "ansible_user=deploy");
  }

  private static List<String> states() {
    return HOSTS.stream().map(host -> output(host, STATE)).toList();
  }

  @Test
  @Tag("gate")
  void restoresWhatPreventsALogin() throws IOException {
    List<String> before = states();

    Ran run =
        apply(
            """
            - hosts: node0
              tasks:
                - copy: {dest: /run/login-guard, content: grouped with the next task}
                - copy: {dest: /etc/ssh/sshd_config.d/deny.conf, content: "DenyUsers deploy\\n"}
                  notify: reload
              handlers:
                - {name: reload, service: {name: ssh, state: reloaded}}
            - hosts: node1
              tasks:
                - lineinfile: {path: /etc/sudoers, line: "deploy ALL=(ALL) !ALL"}
            - hosts: node2
              tasks:
                - user: {name: deploy, shell: /usr/sbin/nologin}
                - file: {path: /home/deploy/.ssh/authorized_keys, state: absent}
                - shell: sed -i '1i account requisite pam_deny.so' /etc/pam.d/sudo
            """);

    assertThat(run.endedWith(6).out()).contains("Change locks plumb out", "3 hosts refused");
    assertThat(states()).isEqualTo(before);
  }

  @Test
  @NewHosts("node0")
  @Tag("gate")
  void protectsTheLoginRunsScriptsAndCopiesTreesWithoutTar() throws IOException {
    Path tree = Files.createDirectories(folder.resolve("tree/" + "long".repeat(30) + "/ü"));
    for (int i = 0; i < 12; i++) {
      Files.write(tree.resolve("-a\n" + i + " \n"), new byte[i * 256]);
    }
    Files.writeString(folder.resolve("run.sh"), "#!/bin/sh\ntouch /run/no-tar/ran\n");
    String before = output("node0", STATE);
    output("node0", "mv /usr/bin/tar /root/tar");
    try {
      Ran run =
          apply(
              """
              - hosts: node0
                tasks:
                  - copy: {src: tree/, dest: /run/no-tar/}
                  - script: run.sh
                  - lineinfile: {path: /etc/sudoers, line: "deploy ALL=(ALL) !ALL"}
              """);

      assertThat(run.endedWith(6).out()).contains("Change locks plumb out");
      assertThat(output("node0", STATE)).isEqualTo(before);
      assertThat(output("node0", "cd /run/no-tar && test -e ran && cat long*/ü/-a* | wc -c"))
          .isEqualTo(String.valueOf(66 * 256));
    } finally {
      output("node0", "mv /root/tar /usr/bin/tar; rm -rf /run/no-tar");
    }
  }

  @Test
  @NewHosts("node0")
  void removesSeveralKeysInARow() throws IOException {
    output("node0", "printf 'ssh-rsa AAAA%s\\n' a b c >/run/several-keys");

    apply(
            """
            - hosts: node0
              tasks:
                - authorized_key: {user: root, path: /run/several-keys, key: "ssh-rsa AAAA${item}", state: absent}
                  loop: [a, b, c]
            """)
        .endedWith(0);

    assertThat(output("node0", "cat /run/several-keys")).isEmpty();
  }

  @Test
  @Tag("gate")
  void keepsHarmlessAndAllowedChanges() throws IOException {
    try {
      apply(
              """
              - {hosts: node0, tasks: [{copy: {dest: /etc/sudoers.d/zz, content: "# harmless\\n", mode: "0440"}}]}
              - hosts: node1
                allow_lockout: true
                tasks: [{copy: {dest: /etc/sudoers.d/zz, content: "deploy ALL=(ALL) !ALL\\n", mode: "0440"}}]
              """)
          .endedWith(0);

      assertThat(output("node0", "cat /etc/sudoers.d/zz")).isEqualTo("# harmless");
      assertThat(output("node1", "cat /etc/sudoers.d/zz")).startsWith("deploy");
    } finally {
      HOSTS.forEach(host -> output(host, "rm -f /etc/sudoers.d/zz"));
    }
  }
}
