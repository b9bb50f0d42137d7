package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A firewall that a run switches off. */
@OnTheLab(hosts = "node0", packages = "ufw")
class FirewallUndoLabTest {

  private static final String HOST = "node0";
  private static final String ENABLE =
      "{ ufw allow 22/tcp && ufw --force enable; } >/dev/null && ufw status verbose";

  @TempDir Path folder;

  @Test
  @Tag("gate")
  void comesBackAfterAFailureBehindAReset() {
    comesBackAfterAFailure("ufw: {state: reset}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ufw: {state: disabled}", "command: ufw disable"})
  void comesBackAfterAFailure(String task) {
    String before = output(HOST, ENABLE);

    String out =
        LabHosts.apply(folder, HOST, "- " + task + "\n- fail: {}", "--safe").endedWith(3).out();

    assertThat(out).contains("the firewall on node0 failed, and works again.");
    assertThat(output(HOST, "ufw status verbose")).isEqualTo(before);
  }

  @Test
  @Tag("gate")
  void comesBackAfterAFailureOfAnotherHost() throws IOException {
    String before = output(HOST, ENABLE);
    Path playbook =
        Files.writeString(
            folder.resolve("play.yml"),
            """
            - hosts: node0,localhost
              gather_facts: false
              any_errors_fatal: true
              tasks:
                - {ufw: {state: disabled}, when: inventory_hostname == "node0"}
                - {command: "false", when: inventory_hostname == "localhost"}
                - {ufw: {state: enabled}, when: inventory_hostname == "node0"}
            """);

    String out = LabHosts.plumb("apply", playbook.toString(), "--safe").endedWith(3).out();

    assertThat(out).contains("the firewall on node0 failed, and works again.");
    assertThat(output(HOST, "ufw status verbose")).isEqualTo(before);
  }

  @Test
  void staysOffAfterARunThatSucceeds() {
    output(HOST, ENABLE);

    LabHosts.apply(folder, HOST, "- ufw: {state: disabled}", "--safe").endedWith(0);

    assertThat(output(HOST, "ufw status")).isEqualTo("Status: inactive");
  }
}
