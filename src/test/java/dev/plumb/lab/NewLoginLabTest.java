package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The login at the end of a safe apply, under real packet filters. */
@OnTheLab
@NewHosts("node1")
class NewLoginLabTest {

  private static final String HOST = "node1";
  private static final String FIREWALL =
      """
      - hosts: node1
        gather_facts: false
        tasks:
          - {copy: {src: rules, dest: /run/rules.v4}, notify: load}
        handlers:
          - {name: load, command: iptables-restore /run/rules.v4}
      """;

  /** What "ufw limit" does. */
  private static final String LIMIT =
      """
      iptables -A INPUT -p tcp --dport 22 --syn -m recent --set
      iptables -A INPUT -p tcp --dport 22 --syn -m recent --update --seconds %d --hitcount %d -j REJECT
      """;

  @TempDir Path folder;

  private LabHosts.Ran firewall(int port, String... options) throws IOException {
    Files.writeString(
        folder.resolve("rules"),
        """
        *filter
        :INPUT ACCEPT [0:0]
        -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT
        -A INPUT -p tcp --dport %d -j ACCEPT
        -A INPUT -p tcp --syn -j REJECT --reject-with tcp-reset
        COMMIT
        """
            .formatted(port));
    Path site = Files.writeString(folder.resolve("site.yml"), FIREWALL);
    return LabHosts.plumb(
        Stream.concat(Stream.of("apply", site.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  @Tag("gate")
  void undoesRulesThatCloseThePort() throws IOException {
    firewall(22, "--safe").endedWith(0);

    assertThat(firewall(2222, "--safe").endedWith(3).out())
        .contains("Error: Login lost", "the login on node1 failed, and works again.");
    assertThat(output(HOST, "iptables -S")).contains("--dport 22 ");
  }

  @Test
  @Tag("gate")
  void takesBackFirstRulesThatNoHandlerCanUnload() throws IOException {
    assertThat(firewall(2222, "--safe").endedWith(3).out())
        .contains("Packet filter restored", "the login on node1 failed, and works again.");
    assertThat(output(HOST, "iptables -S")).doesNotContain("REJECT");
  }

  @Test
  @Tag("long")
  void waitsForARateLimitBeforeItBlamesTheSettingsOfSshd() {
    String tasks =
        """
        - command: iptables -A INPUT -p tcp --syn -m recent --set
        - command: iptables -A INPUT -p tcp --syn -m recent --update --seconds 15 --hitcount 2 -j REJECT
        - wait_for_connection:
        - copy: {dest: /etc/ssh/sshd_config.d/limited.conf, content: "MaxSessions 11\\n"}
        """;

    LabHosts.apply(folder, HOST, tasks).endedWith(0);
  }

  @Test
  @Tag("gate")
  void keepsTheLastConnectionInSpiteOfAReset() {
    String tasks =
        "- command: iptables -A INPUT -p tcp --syn -j REJECT\n- meta: reset_connection\n- ping:";

    assertThat(LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(3).out())
        .contains("the login on node1 failed, and works again.");
  }

  @Test
  void keepsTheLastConnectionWhileItWaitsForANewOne() {
    String tasks =
        "- command: iptables -A INPUT -p tcp --syn -j REJECT\n- wait_for_connection: {timeout: 1}";

    assertThat(LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(3).out())
        .contains("No connection", "the login on node1 failed, and works again.");
  }

  @Test
  @Tag("long")
  @NewHosts({"node1", "node2"})
  void stopsARolloutThatEndsTheOpenConnectionToo() throws IOException {
    Path site =
        Files.writeString(
            folder.resolve("site.yml"),
            """
            - hosts: node1:node2
              serial: 1
              gather_facts: false
              tasks:
                - shell: setsid sh -c 'sleep 0.5; iptables -A INPUT -p tcp -j REJECT --reject-with tcp-reset' >/dev/null 2>&1 &
                  when: inventory_hostname == 'node1'
                - {command: sleep 1, delegate_to: localhost}
            """);

    assertThat(LabHosts.plumb("apply", site.toString(), "--safe").endedWith(3).out())
        .contains("Change cut the way in", "Not attempted because other hosts failed: node2");
  }

  @Test
  @Tag("gate")
  void opensThePortAgainAfterAnInterruption() throws Exception {
    Path site =
        Files.writeString(
            folder.resolve("site.yml"),
            """
            - hosts: node1
              tasks:
                - command: iptables -A INPUT -p tcp --syn -j REJECT
                - {shell: "kill -INT $(cat pid); sleep 1", delegate_to: localhost}
            """);
    String apply =
        "echo $$ >pid; exec env --default-signal=INT %s apply %s --safe -i %s"
            .formatted(Path.of("plumb").toAbsolutePath(), site, LabHosts.inventory());

    LabHosts.run(new ProcessBuilder("sh", "-c", apply).directory(folder.toFile())).endedWith(130);

    assertThat(output(HOST, "iptables -S")).doesNotContain("REJECT");
  }

  @Test
  @Tag("gate")
  void undoesAModeThatMakesSshdIgnoreTheKeys() {
    String tasks = "- {file: {path: /home/deploy, mode: '0777'}, become: true}";

    LabHosts.apply(folder, HOST, tasks, "--safe", "-e", "ansible_user=deploy").endedWith(3);

    assertThat(output("deploy@" + HOST, "sudo id -un")).isEqualTo("root");
  }

  @Test
  void waitsForARateLimit() {
    output(HOST, LIMIT.formatted(15, 2));

    assertThat(
            LabHosts.apply(folder, HOST, "- copy: {dest: /run/note, content: x}", "--safe")
                .endedWith(0)
                .out())
        .doesNotContain("Warning");
  }

  @Test
  void asksForASecondFactorOnlyOnce() throws Exception {
    output(
        HOST,
        "printf 'KbdInteractiveAuthentication yes\\nMatch User admin\\nAuthenticationMethods publickey,keyboard-interactive\\n' >/etc/ssh/sshd_config.d/00.conf; systemctl restart ssh");
    Files.writeString(
        folder.resolve("site.yml"),
        "- {hosts: node1, tasks: [{copy: {dest: ~/note, content: x}}]}");
    Path shown = folder.resolve("terminal");
    String apply =
        "%s apply site.yml --safe -e ansible_user=admin -i %s"
            .formatted(Path.of("plumb").toAbsolutePath(), LabHosts.inventory());
    Process terminal =
        new ProcessBuilder("timeout", "120", "script", "-qec", apply, "/dev/null")
            .directory(folder.toFile())
            .redirectOutput(shown.toFile())
            .start();
    while (terminal.isAlive() && !Files.readString(shown).contains("Password:")) {
      LabHosts.pause(100);
    }

    terminal.outputWriter().append("plumb-lab\n").flush();

    assertThat(terminal.waitFor()).as(Files.readString(shown)).isZero();
    assertThat(Files.readString(shown)).containsOnlyOnce("Password:").doesNotContain("Warning");
    assertThat(output(HOST, "journalctl -u ssh")).doesNotContain("authentication failure");
  }

  @Test
  @Tag("gate")
  void followsAPortThatMovesWithoutTheSettingsOfSshd() {
    String tasks =
        """
        - copy: {dest: /etc/default/ssh, content: "SSHD_OPTS=-p2222\\n"}
        - service: {name: ssh, state: restarted}
        """;

    assertThat(LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(0).out())
        .contains("ansible_port: 2222");
  }

  @Test
  void respectsAPlaybookThatMeansToEndTheAccess() {
    String tasks = "- {command: iptables -A INPUT -p tcp --syn -j REJECT, allow_lockout: true}";

    LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"root", "deploy"})
  void prunesKeysWithoutALoginForEach(String user) throws IOException {
    output(
        HOST,
        "for n in 1 2 3 4 5 6; do ssh-keygen -qt ed25519 -N '' -C former -f /run/key$n; done; cat /run/key?.pub >>~%s/.ssh/authorized_keys\n"
                .formatted(user)
            + LIMIT.formatted(30, 6));
    Path site =
        Files.writeString(
            folder.resolve("site.yml"),
            """
            - hosts: node1
              vars: {plumb_exclusive: {authorized_keys: [%s]}}
              tasks:
                - authorized_key: {user: %1$s, key: "${file(ansible_ssh_private_key_file + '.pub')}"}
            """
                .formatted(user));

    String shown = LabHosts.plumb("apply", site.toString(), "--prune").endedWith(0).out();

    assertThat(shown.lines().filter(line -> line.startsWith("changed") && line.contains("former")))
        .hasSize(6);
  }

  private LabHosts.Ran withAgent(String preparation, String tasks) throws IOException {
    LabHosts.run(
            new ProcessBuilder(
                    "sh",
                    "-ec",
                    "for each in key ca; do ssh-keygen -qt ed25519 -N '' -f $each; done")
                .directory(folder.toFile()))
        .endedWith(0);
    output(
        HOST,
        "echo '%s' >>~/.ssh/authorized_keys"
            .formatted(
                preparation.isEmpty()
                    ? Files.readString(folder.resolve("key.pub"))
                    : "cert-authority " + Files.readString(folder.resolve("ca.pub"))));
    Files.write(
        folder.resolve("hosts.yml"),
        Files.readAllLines(LabHosts.inventory()).stream()
            .filter(line -> !line.contains("private_key_file"))
            .toList());
    Files.writeString(
        folder.resolve("site.yml"),
        "- {hosts: node1, tasks: [{copy: {dest: /run/note, content: new}}, %s]}".formatted(tasks));
    String apply =
        "%s\nssh-add -q key; %s apply site.yml --safe -i hosts.yml"
            .formatted(preparation, Path.of("plumb").toAbsolutePath());
    return LabHosts.run(
        new ProcessBuilder("ssh-agent", "sh", "-ec", apply).directory(folder.toFile()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | ssh-add -D | /run/other",
        "'' | ssh-add -D | /etc/ssh/sshd_config.d/other.conf",
        "'' | ssh-add -c key | /run/other",
        "ssh-keygen -qs ca -I test -n root -V -1m:+40s key.pub | sleep 40 | /run/other"
      })
  void onlyWarnsIfTheControlMachineCannotUseItsKeyAnyMore(
      String preparation, String loss, String file) throws IOException {
    String tasks =
        "{copy: {dest: %s, content: '#'}}, {command: %s, delegate_to: localhost}"
            .formatted(file, loss);

    assertThat(withAgent(preparation, tasks).endedWith(0).out()).contains("Login not verified");

    assertThat(output(HOST, "cat /run/note " + file)).isEqualTo("new#");
  }

  @Test
  @Tag("gate")
  void undoesALockoutOfAKeyThatTheAgentStillHas() throws IOException {
    withAgent("", "{file: {path: /root, mode: '0777'}}").endedWith(3);

    assertThat(output(HOST, "stat -c %a /root")).isEqualTo("700");
  }
}
