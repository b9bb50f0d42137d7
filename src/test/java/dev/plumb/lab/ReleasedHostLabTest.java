package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host with all that 0.7.0 has stored on it. The sample's playbooks describe its runs. */
@OnTheLab
@NewHosts(value = "node0", packages = "git")
class ReleasedHostLabTest {

  private static final String HOST = "node0";
  private static final Path SAMPLE = Path.of("src/test/resources/released/0.7.0");
  private static final String RELEASE = "cd /srv/shop; cat code/version settings tool";

  @TempDir Path folder;

  @BeforeEach
  void unpack() throws IOException {
    for (String name : List.of("plumb.yml", "site.yml", "rest.yml")) {
      Files.copy(SAMPLE.resolve("host").resolve(name), folder.resolve(name));
    }
    Path hosts = Files.copy(LabHosts.inventory(), folder.resolve("hosts.yml"));
    // A run within this JVM cannot change its working directory.
    Path settings = folder.resolve("plumb.yml");
    Files.writeString(settings, Files.readString(settings).replace("hosts.yml", hosts.toString()));
    output(
        HOST,
        """
        set -e; echo %s | base64 -d | tar -xzpC /
        systemctl daemon-reload; systemctl start shop plumb-iptables plumb-links
        useradd -u 4711 -M released
        """
            .formatted(
                Base64.getEncoder()
                    .encodeToString(Files.readAllBytes(SAMPLE.resolve("host.tar.gz")))));
  }

  private String plumb(int status, String line) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    String[] words =
        Stream.of((line + " --limit " + HOST).split(" "))
            .map(word -> word.endsWith(".yml") ? folder.resolve(word).toString() : word)
            .toArray(String[]::new);
    int ended = InProcess.runIn(folder, new PrintStream(out, true, StandardCharsets.UTF_8), words);
    return new LabHosts.Ran(ended, out.toString(StandardCharsets.UTF_8)).endedWith(status).out();
  }

  private void edit(String pattern, String replacement) throws IOException {
    Path site = folder.resolve("site.yml");
    Files.writeString(site, Files.readString(site).replaceAll(pattern, replacement));
  }

  @Test
  @Tag("gate")
  void isInSyncAndItsLastRunCanBeUndoneAndItsLeftoversPruned() throws IOException {
    assertThat(plumb(0, "check site.yml -e release=2 --run-queries")).contains("ok=12 changed=0");
    String process = output(HOST, "systemctl show -P MainPID shop");

    plumb(0, "undo last --settle 0");

    assertThat(output(HOST, RELEASE)).isEqualTo("1\nrelease 1\ntool 1");
    assertThat(output(HOST, "systemctl show -P MainPID shop")).isNotIn(process, "0");

    edit(".*name: a (line|chain),.*\n", "");
    plumb(0, "prune site.yml -e release=1 --yes --settle 0");

    assertThat(output(HOST, "ls /srv/shop /etc/plumb/iptables; cat /srv/shop/lines; iptables -S"))
        .contains("settings", "pages")
        .doesNotContain("one", "SHOP");
  }

  @Test
  void tellsDriftFromEditsOfTheProject() throws IOException {
    output(HOST, "echo edited >/srv/shop/pages/index");
    assertThat(plumb(2, "check site.yml -e release=2"))
        .contains("(pages/index) -> as in the archive (drift)");

    output(HOST, "echo edited >/srv/shop/settings");
    edit("tool-\\$\\{release}", "tool-1");

    assertThat(plumb(2, "check site.yml -e release=2"))
        .containsPattern("settings\n +content: .*\\(drift\\)")
        .containsPattern("a download\n +content: an earlier download .*\\(pending\\)");
  }

  @Test
  void finishesTheUserAndTheHandlerOfAFailedRunAndKeepsWhatAnUndoHasKept() {
    plumb(0, "apply rest.yml --tags user");
    plumb(0, "apply rest.yml --tags user");

    assertThat(output(HOST, "stat -c %U /home/released; cat /srv/announced"))
        .isEqualTo("released\nonce");
    assertThat(output(HOST, "cd /var/lib/plumb; cat kept/*/srv/key; ls unfinished"))
        .isEqualTo("5f2a9c41d07be863");
  }

  @Test
  void hasTheResultOfItsJob() {
    String tasks =
        """
        - {async_status: {jid: NrUIvAsufB}, register: job}
        - assert: {that: [job.finished, "job.stdout == 'finished job'"]}
        """;

    LabHosts.apply(folder, HOST, tasks).endedWith(0);
  }
}
