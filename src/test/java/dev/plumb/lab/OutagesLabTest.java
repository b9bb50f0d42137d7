package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Services that an apply leaves down, under the real systemd. */
@OnTheLab
@NewHosts("node2")
class OutagesLabTest {

  private static final String HOST = "node2";
  private static final String BREAK =
      """
      - {name: settings, copy: {dest: /run/shop.sh, content: "echo no such port; sleep 1; exit 1"}}
      - {name: restart, service: {name: shop, state: restarted}}
      """;

  @TempDir Path folder;

  @BeforeEach
  void start() {
    output(
        HOST,
        """
        cd /run/systemd/system; echo 'exec sleep 1d' >/run/shop.sh
        printf '[Service]\\nExecStart=/bin/sh /run/shop.sh\\n' >shop.service
        printf '[Unit]\\nBindsTo=shop.service\\nAfter=shop.service\\n[Service]\\nExecStart=/bin/sleep 1d\\n' >mailer.service
        systemctl daemon-reload; systemctl start shop mailer
        """);
  }

  @Test
  void warnsInEachReportAndKeepsTheStatus() throws IOException {
    List<String> formats =
        List.of(
            "json",
            "jsonl",
            "markdown",
            "html",
            "junit",
            "github",
            "gitlab",
            "sarif",
            "prometheus");
    List<String> options = new ArrayList<>(List.of("--ansible"));
    formats.forEach(each -> options.add("--report=" + each + "=" + folder.resolve(each)));

    LabHosts.Ran apply = LabHosts.apply(folder, HOST, BREAK, options.toArray(String[]::new));

    assertThat(apply.endedWith(0).out())
        .contains(
            "Warning: Service went down",
            "shop.service on node2 ran before the run, and has failed (exit status 1).",
            "mailer.service on node2 ran before the run, and was stopped with a unit that it requires.",
            "no such port",
            "1 host changed; 2 services down.");
    for (String format : formats) {
      assertThat(Files.readString(folder.resolve(format))).as(format).contains("shop.service");
    }
  }

  @Test
  @Tag("gate")
  void takesAnOutageBackAndStartsWhatNoTaskNames() {
    LabHosts.Ran apply = LabHosts.apply(folder, HOST, BREAK, "--ansible", "--undo-on-failure");

    assertThat(apply.endedWith(3).out())
        .contains("node2 is undone.", "mailer.service on node2 went down, and runs again.");
    assertThat(output(HOST, "systemctl is-active shop mailer")).isEqualTo("active\nactive");
  }

  @Test
  @Tag("gate")
  void startsWhatACommandHasStoppedForATaskThatFails() {
    String tasks =
        "- command: systemctl stop mailer\n- command: 'false'\n- command: systemctl start mailer";

    assertThat(LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(3).out())
        .contains("mailer.service on node2 went down, and runs again.");
  }

  @Test
  @Tag("gate")
  void hidesALogThatMayQuoteATaskWithNoLog() {
    output(HOST, "echo 'cat /run/db.env; exit 1' >/run/shop.new; mv /run/shop.new /run/shop.sh");
    String tasks =
        "- {copy: {dest: /run/db.env, content: hunter2}, no_log: true}\n- command: systemctl restart shop";

    assertThat(LabHosts.apply(folder, HOST, tasks).endedWith(0).out())
        .contains("Its log is hidden")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          copy: {dest: /run/db.env, content: hunter2}    | started with --token ********
          command: {cmd: 'false', creates: /run/db.env} | Its log is hidden
          """)
  @Tag("gate")
  void keepsAFileWithNoLogThatIsInSyncOutOfTheLog(String task, String shown) {
    output(
        HOST,
        "cd /run; printf hunter2 >db.env; echo 'echo started with --token hunter3; cat /run/db.env; sleep 1; exit 1' >shop.new; mv shop.new shop.sh");
    String tasks = "- {" + task + ", no_log: true}\n- command: systemctl restart shop";

    assertThat(LabHosts.apply(folder, HOST, tasks).endedWith(0).out())
        .contains(shown)
        .doesNotContain("hunter");
  }

  @Test
  void acceptsThatATaskDeclaresADeadServiceStopped() {
    String tasks =
        """
        - shell: echo exit 1 >/run/shop.sh; systemctl restart shop; sleep 0.5
        - {service: {name: "${item}", state: stopped}, loop: [shop, mailer]}
        """;

    assertThat(LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(0).out())
        .doesNotContain("Service");
  }

  @Test
  @Tag("long")
  @NewHosts({"node1", "node2"})
  @Tag("gate")
  void stopsARepairAtADeadService() throws IOException {
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: node2:node1
          serial: 1
          gather_facts: false
          tasks:
            - {copy: {dest: /run/shop.conf, content: declared}, notify: restart}
          handlers:
            - {name: restart, service: {name: shop, state: restarted}, when: inventory_hostname == "node2"}
        """);
    String inventory = LabHosts.inventory().toString();
    LabHosts.launch(folder, "apply", "site.yml", "-i", inventory).endedWith(0);
    output(
        HOST,
        "echo edited >/run/shop.conf; echo 'sleep 2; exit 1' >/run/shop.new; mv /run/shop.new /run/shop.sh");
    output("node1", "echo edited >/run/shop.conf");
    Process watcher =
        new ProcessBuilder(
                Path.of("plumb").toAbsolutePath().toString(),
                "watch",
                "site.yml",
                "-i",
                inventory,
                "--repair",
                "--every",
                "2s")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(
              watcher
                  .inputReader()
                  .lines()
                  .takeWhile(line ->
                      !line.contains("a repair has left") && !line.contains("2 hosts in sync"))
                  .toList())
          .contains("Error: Service went down");
      assertThat(output("node1", "cat /run/shop.conf; rm /run/shop.conf")).isEqualTo("edited");
    } finally {
      watcher.destroy();
    }
  }

  @Test
  @Tag("long")
  void namesWhatAnUndoCannotBringBack() {
    LabHosts.Ran apply =
        LabHosts.apply(
            folder,
            HOST,
            "- {name: edit, shell: 'echo exit 1 >/run/shop.sh; systemctl restart shop'}",
            "--safe");

    assertThat(apply.endedWith(3).out())
        .contains(
            "mailer.service on node2 is down.",
            "shop.service on node2 is down. Remove the cause, then run there: systemctl restart shop.service");
  }

  @Test
  void takesOneRoundTripOnAChangedHostAndNoneOnAnother() {
    String tasks = "- service: {name: mailer, state: stopped}";

    String changed = LabHosts.apply(folder, HOST, tasks, "--safe", "-vv").endedWith(0).out();
    String inSync = LabHosts.apply(folder, HOST, tasks, "-vv").endedWith(0).out();

    assertThat(changed).containsOnlyOnce("comparison of services").doesNotContain("went down");
    assertThat(inSync).doesNotContain("the services", "comparison of services");
  }

  /** {@code -Dplumb.record=true} writes the output. */
  @Test
  @Tag("long")
  @NewHosts({"node0", "node1", "node2"})
  void printsWhatTheGuideShows() throws IOException {
    Path file = Path.of("docs/guide/safe-apply.md");
    String page = Files.readString(file);
    Matcher parts =
        Pattern.compile("(?s)# web.yml\n(.*?)```.*?\\$ plumb apply web.yml (.*?)\n(.*?)```")
            .matcher(page);
    assertThat(parts.find()).isTrue();
    String playbook = Files.writeString(folder.resolve("web.yml"), parts.group(1)).toString();
    try {
      LabHosts.plumb("apply", playbook).endedWith(0);
      String shown =
          LabHosts.plumb(("apply --safe " + playbook + " " + parts.group(2)).split(" "))
              .endedWith(3)
              .out()
              .replace(folder + "/", "")
              .replaceAll("ed in [0-9.]+ s", "ed in 14.2 s");
      if (Boolean.getBoolean("plumb.record")) {
        Files.writeString(
            file, page.substring(0, parts.start(3)) + shown + page.substring(parts.end(3)));
      } else {
        assertThat(shown).isEqualTo(parts.group(3));
      }
      assertThat(output("node0", "curl -s -o /dev/null -w '%{http_code}' localhost:8080"))
          .isEqualTo("200");
    } finally {
      for (String host : List.of("node0", "node1")) {
        LabHosts.on(
            host,
            "systemctl stop web; rm /etc/systemd/system/web.service; systemctl daemon-reload");
      }
    }
  }
}
