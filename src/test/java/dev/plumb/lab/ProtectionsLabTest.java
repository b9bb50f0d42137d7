package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each protection once, through the launcher, with the settings that {@code init} writes. */
@OnTheLab
@NewHosts("node0")
@Tag("gate")
class ProtectionsLabTest {

  private static final String HOST = "node0";
  private static final String SITE =
      """
      - hosts: node0
        become: true
        handlers:
          - {name: restart, systemd: {name: shop, state: restarted, daemon_reload: true}}
        tasks:
          - {name: program, copy: {dest: /srv/shop.sh, content: exec sleep 1d}, notify: restart}
          - name: unit
            copy:
              dest: /etc/systemd/system/shop.service
              content: "[Service]\\nExecStart=/bin/sh /srv/shop.sh\\n[Install]\\nWantedBy=multi-user.target\\n"
          - {name: service, systemd: {name: shop, state: started, enabled: true}}
      """;
  private static final String BROKEN = SITE.replace("exec sleep 1d", "sleep 1; exit 1");
  private static final String NOTE = "    - {name: note, copy: {dest: /srv/note, content: x}}\n";

  @TempDir Path project;

  @BeforeEach
  void init(@TempDir Path scaffold) throws IOException {
    LabHosts.launch(scaffold, "init", "site").endedWith(0);
    String settings = Files.readString(scaffold.resolve("site/plumb.yml"));
    Files.writeString(
        project.resolve("plumb.yml"),
        settings.replaceAll("(?m)^inventory:.*", "") + "\ninventory: " + LabHosts.inventory());

    Files.copy(scaffold.resolve("site/health.yml"), project.resolve("health.yml"));
    Files.writeString(project.resolve("site.yml"), SITE + NOTE);
  }

  private String plumb(int status, String line) {
    return LabHosts.launch(project, line.split(" ")).endedWith(status).out();
  }

  private void applyAndEdit(String site) throws IOException {
    plumb(0, "apply site.yml");
    Files.writeString(project.resolve("site.yml"), site);
  }

  private static String runningProgram() {
    return LabHosts.output(
        HOST, "xargs -0 </proc/$(systemctl show --value -p MainPID shop)/cmdline");
  }

  @Test
  void takesBackAChangeThatStopsAService() throws IOException {
    applyAndEdit(BROKEN + NOTE);

    assertThat(plumb(3, "apply site.yml")).contains("shop.service", "node0 is undone.");

    assertThat(runningProgram()).isEqualTo("sleep 1d");
  }

  @Test
  void appliesAPlanWithItsRestartOnce() throws IOException {
    applyAndEdit(SITE.replace("1d", "2d") + NOTE);

    plumb(2, "plan site.yml -o site.plan");
    assertThat(runningProgram()).isEqualTo("sleep 1d");
    plumb(0, "apply --plan site.plan");

    assertThat(runningProgram()).isEqualTo("sleep 2d");
    plumb(6, "apply --plan site.plan");
  }

  @Test
  void undoesAPrune() throws IOException {
    applyAndEdit(SITE);

    plumb(0, "prune site.yml --yes");
    assertThat(LabHosts.output(HOST, "ls /srv")).contains("shop.sh").doesNotContain("note");
    plumb(0, "undo last");

    assertThat(LabHosts.output(HOST, "cat /srv/note")).isEqualTo("x");
  }

  @Test
  void findsAnOutageOnATwin() throws IOException {
    String commit =
        "git init -qb main; git add .; git -c user.name=a -c user.email=a@example.com commit -qm Begin";
    LabHosts.run(new ProcessBuilder("sh", "-ec", commit).directory(project.toFile())).endedWith(0);
    Files.writeString(project.resolve("site.yml"), BROKEN + NOTE);

    try {
      assertThat(plumb(3, "test site.yml --base main")).contains("shop.service");
    } finally {
      LabHosts.forgetTwins(project);
    }
  }
}
