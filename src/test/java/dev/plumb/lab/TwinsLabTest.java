package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.launch;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code plumb test --base} on real twins. */
@OnTheLab
@Tag("long")
class TwinsLabTest {
  private static final String SITE =
      """
      - hosts: all
        become: true
        tasks:
          - {name: old fault, command: "false"}
          - {name: old repeat, command: "true"}
          - name: settings
            copy: {dest: /etc/shop, content: "${greeting} ${db_password} ${password('generated', 20)}", mode: "0600"}
          - {name: no root, copy: {dest: /etc/ssh/sshd_config.d/0.conf, content: "PermitRootLogin no\\n"}}
          - {name: here, command: touch made, delegate_to: localhost, register: made}
          - {name: later, copy: {dest: /etc/later, content: "${made.stdout}"}}
      """;

  private static final String LOST_AT_BOOT =
      """
          - file: {path: /run/shop, state: directory, mode: "0755"}
          - copy:
              dest: /etc/systemd/system/shop.service
              content: "[Service]\\nWorkingDirectory=/run/shop\\nExecStart=sleep 999\\n[Install]\\nWantedBy=multi-user.target\\n"
          - systemd: {name: shop, state: started, enabled: true, daemon_reload: true}
      """;

  @TempDir Path directory;

  @AfterEach
  void forgetTwins() {
    LabHosts.forgetTwins(directory);
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private void commit() {
    LabHosts.run(
            new ProcessBuilder(
                    "sh",
                    "-ec",
                    "git init -qb main; git add .; git -c user.name=a -c user.email=a@example.com commit -qm Begin")
                .directory(directory.toFile()))
        .endedWith(0);
  }

  private String test(int status, String... options) {
    List<String> words =
        new ArrayList<>(
            List.of("test", "site.yml", "--base", "main", "--report", "markdown=test.md"));
    words.addAll(List.of(options));
    return launch(directory, words.toArray(String[]::new)).endedWith(status).out();
  }

  @Test
  void blamesOnlyTheChangeAndLeavesTheControlMachineAlone() throws IOException {
    write("site.yml", SITE);
    write("plumb.yml", "vault_password_file: missing\n");
    write(
        "inventory/hosts.yml",
        "web: {hosts: {web1: , web2: }, vars: {ansible_host: 127.0.0.9, ansible_user: ops, ansible_become_password: '${vault_sudo}', ansible_ssh_private_key_file: /missing, ansible_ssh_common_args: -Jjump, greeting: hello}}");
    write("group_vars/web/vault.yml", "$ANSIBLE_VAULT;1.1;AES256\n00\n");
    write("tests/vars.yml", "db_password: only-for-tests");
    write(
        "tests/verify.yml",
        "- {hosts: web, become: true, tasks: [command: grep -q hello /etc/shop]}");
    commit();

    write("site.yml", SITE + "    - {name: news, copy: {dest: /etc/news, content: today}}\n");
    test(0);
    assertThat(directory.resolve("test.md"))
        .content()
        .contains(
            "# plumb test: passed",
            "&quot;old fault&quot; on web1 fails on main too",
            "&quot;here&quot; on web1 was not run, because it would run on the control machine",
            "&quot;later&quot; on web1 needs the result",
            "These hosts had no twin: web2.",
            "+today")
        .doesNotContain("changed: settings");

    write("site.yml", SITE.replace("${greeting}", "bye"));
    assertThat(test(3)).contains("using the kept state", "tests/verify.yml");
    write("site.yml", SITE + "    - {name: new repeat, command: date}\n");
    assertThat(test(3)).contains("Task changes on every run", "new repeat");
    write("site.yml", SITE + LOST_AT_BOOT);
    assertThat(test(3)).contains("twins: reboot of the change", "shop.service");
    write("site.yml", SITE.replace("command: \"true\"", "command: ture"));
    assertThat(test(3)).contains("ture");
    write("site.yml", SITE.replace("/etc/later", "/etc/latest"));
    assertThat(test(0)).endsWith("Test passed, but a part of the change may be untested.\n");
    assertThat(directory.resolve("test.md")).content().startsWith("# plumb test: not tested");
    write("site.yml", SITE + "    - coppy: {}\n");
    test(5);
    assertThat(directory.resolve("test.md")).content().startsWith("# plumb test").contains("coppy");
    assertThat(directory.resolve("made")).doesNotExist();
    assertThat(directory.resolve("generated")).doesNotExist();
    assertThat(directory.resolve("site.yml")).content().contains("coppy");
  }

  @Test
  void continuesBesideFilesOfAnotherTool() throws IOException {
    write("site.yml", "- {hosts: all, tasks: [ping: ]}");
    write("inventory/hosts.yml", "web: {hosts: {web1: }}");
    write("tests/sources.txt", "deb http://mirror.test/debian stable main\n");
    write("tests/prepare.yml", "- {hosts: all, tasks: [{name: Own, command: /missing}]}");
    commit();

    test(0);
    assertThat(directory.resolve("test.md"))
        .content()
        .startsWith("# plumb test: not tested")
        .contains("tests/prepare.yml has not run whole", "/missing", "sources.txt:1 is ignored");

    write("tests/prepare.yml", "no playbook");
    assertThat(test(0)).contains("tests/prepare.yml has not run whole");
  }

  @Test
  void testsAServiceOnlyOnceItsTwinIsPrepared() throws IOException {
    write("plumb.yml", "inventory: hosts.ini\nansible: true\nhealth: health.yml\n");
    write("ansible.cfg", "[privilege_escalation]\nbecome = True\nbecome_user = root\n");
    write("hosts.ini", "[web]\nweb1 ansible_host=web1.example.test\n");
    write("shop.conf.j2", "# {{ ansible_host }}\nport=8443\n");
    write(
        "health.yml",
        "- {hosts: web, tasks: [{name: Port, command: grep -q port=84 /etc/shop.conf}]}");
    write(
        "site.yml",
        """
        - hosts: web
          tasks:
            - name: Unit
              copy:
                dest: /etc/systemd/system/shop.service
                content: |
                  [Service]
                  ExecStartPre=/bin/sh -n /etc/shop.conf
                  ExecStartPre=/bin/cat /etc/letsencrypt/live/shop.example.com/fullchain.pem
                  ExecStart=/bin/sleep infinity
                  [Install]
                  WantedBy=multi-user.target
            - {name: Enable, systemd: {name: shop, enabled: true, daemon_reload: true}}
            - {name: Settings, template: {src: shop.conf.j2, dest: /etc/shop.conf}, notify: Restart}
            - {name: Time, copy: {content: "{{ ansible_date_time.iso8601_micro }}", dest: /etc/time}}
            - {name: Home, file: {path: /srv/ann, state: directory, owner: ann}}
            - {name: VPN, command: ip address show dev wg0, changed_when: false}
          handlers:
            - {name: Restart, service: {name: shop, state: restarted}}
        """);
    commit();

    write("shop.conf.j2", "# {{ ansible_host }}\nport=8444\n");
    assertThat(test(3, "--fail-untested"))
        .contains(
            "The file shop.conf.j2 is not tested.",
            "web1 has no certificate /etc/letsencrypt/live/shop.example.com/fullchain.pem",
            "web1 has no interface wg0",
            "web1 has no user ann",
            "Not tested: no fault was found");

    String manual = Files.readString(Path.of("docs/guide/twins.md"));
    int recipe = manual.indexOf("# tests/prepare.yml");
    write("tests/prepare.yaml", manual.substring(recipe, manual.indexOf("```", recipe)));
    assertThat(test(0, "--fail-untested")).contains("Test passed.").doesNotContain("Twins lack");
    assertThat(directory.resolve("test.md"))
        .content()
        .contains("+port=8444", "# web1.example.test");

    write("shop.conf.j2", "port=\"8444\n");
    assertThat(test(3)).contains("Test failed.", "Restart");

    write("shop.conf.j2", "port=1\n");
    assertThat(test(3)).contains("Test failed.", "health.yml");
  }
}
