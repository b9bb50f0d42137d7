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

/** Rules of ufw that no task declares any more. */
@OnTheLab(withDefaults = true, hosts = "node0", packages = "ufw")
class UfwPruneLabTest {

  private static final String HOST = "node0";
  private static final String RULES = "ufw show added";

  @TempDir Path folder;

  @Test
  void removesOnlyANamedRuleAndAnUndoPutsItBackInItsPlace() throws IOException {
    output(HOST, "ufw --force reset");
    String kept = "rule: deny, port: '81'";
    declare(
        "rule: allow, from_ip: 127.0.0.8",
        "rule: limit, from_ip: 127.0.0.9, port: '80,443', proto: tcp, log: true, comment: old web",
        "rule: allow, name: WWW Full, direction: in",
        kept,
        "rule: reject, route: true, interface_in: lo, to_ip: '::9'",
        "rule: allow, from_ip: '::8'");
    plumb(0, "apply", "site.yml");
    output(HOST, "ufw allow from 127.0.0.7");
    String before = output(HOST, RULES);
    declare(kept);

    assertThat(plumb(0, "apply", "site.yml", "--prune")).contains("127.0.0.9", "--also");
    assertThat(output(HOST, RULES)).isEqualTo(before);

    plumb(0, "prune", "site.yml", "-y", "--also", "*127.0.0.9*");
    assertThat(output(HOST, RULES)).contains("127.0.0.8").doesNotContain("127.0.0.9");
    plumb(0, "undo", "last");
    assertThat(output(HOST, RULES)).isEqualTo(before);

    plumb(0, "prune", "site.yml", "-y", "--also", "ufw rule *");
    assertThat(output(HOST, RULES).lines().skip(1))
        .containsExactly("ufw deny 81", "ufw allow from 127.0.0.7");
    plumb(0, "undo", "last");
    assertThat(output(HOST, RULES)).isEqualTo(before);
  }

  @Test
  @Tag("gate")
  void keepsTheRuleThatAdmitsTheLogin() throws IOException {
    output(HOST, "ufw --force reset");
    declare("rule: allow, port: '22', proto: tcp", "state: enabled");
    plumb(0, "apply", "site.yml");
    declare("state: enabled");
    plumb(0, "apply", "site.yml", "--prune");

    plumb(3, "prune", "site.yml", "-y", "--also", "ufw rule *");

    assertThat(output(HOST, RULES)).contains("ufw allow 22/tcp");
  }

  private void declare(String... tasks) throws IOException {
    Files.writeString(
        folder.resolve("plumb.yml"), "keep_undo: 5\ninventory: " + LabHosts.inventory());
    Files.writeString(
        folder.resolve("site.yml"),
        Stream.of(tasks)
            .map("  - ufw: {%s}\n"::formatted)
            .reduce("- hosts: node0\n  gather_facts: false\n  tasks:\n", String::concat));
  }

  private String plumb(int status, String... words) {
    return LabHosts.launch(folder, words).endedWith(status).out();
  }
}
