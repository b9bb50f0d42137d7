package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Safe applies that run validators on the real files, because their check has had no verdict. */
@OnTheLab
@NewHosts("node2")
class DueValidationLabTest {

  private static final String HOST = "node2";
  private static final String COMMAND = "- command: sh -c true\n";
  private static final String JOB =
      "- {name: job, copy: {dest: /etc/cron.d/due, mode: '0644', content: \"@daily duke %s\\n\"}}\n";
  private static final String ACCOUNT = "- shell: echo duke | xargs useradd\n";

  @TempDir Path folder;

  private String apply(int status, String tasks) {
    return LabHosts.apply(folder, HOST, tasks, "--safe", "-v").endedWith(status).out();
  }

  @Test
  void acceptsWhatACommandBrings() {
    assertThat(
            apply(
                0,
                JOB.formatted("true")
                    + ACCOUNT
                    + "- copy: {dest: /srv/due, content: x, validate: sh -c 'id duke' %s}"))
        .contains("Validations: 2 passed.")
        .doesNotContain("Not validated");
  }

  @Test
  void failsTheTaskOfAFileThatStillMissesSomething() {
    assertThat(apply(3, JOB.formatted("true") + COMMAND))
        .contains(
            "rejects the changed files",
            "no such user: duke",
            "play.yml:4",
            "Validations: 1 failed.")
        .doesNotContain("--no-safe");
  }

  @Test
  @NewHosts({"node1", "node2"})
  @Tag("gate")
  void stopsARollingPlayAtTheFirstRejection() throws IOException {
    Path play =
        Files.writeString(
            folder.resolve("rolling.yml"),
            "- hosts: node1,node2\n  serial: 1\n  tasks:\n"
                + (JOB.formatted("true") + COMMAND).indent(4));
    try {
      assertThat(LabHosts.plumb("apply", play.toString(), "--safe", "-v").endedWith(3).out())
          .contains("no such user: duke", "Validations: 1 failed, 1 not validated.");
      output(HOST, "test ! -e /etc/cron.d/due");
    } finally {
      output("node1", "rm -f /etc/cron.d/due");
    }
  }

  @Test
  @Tag("gate")
  void namesTheWayOutOfAnEarlyRejection() {
    assertThat(apply(3, JOB.formatted("true")))
        .contains("If the files are right, apply them with --no-safe.", "Validations: 1 failed.");
    output(HOST, "test ! -e /etc/cron.d/due");
  }

  @Test
  void validatesTheFilesOfTasksThatTheCheckHasNotReached() {
    assertThat(apply(3, "- {fail: {}, when: ansible_check_mode}\n" + JOB.formatted("true")))
        .contains("no such user: duke");
  }

  @Test
  void onlyWarnsOfWhatTheProgramAccepts() {
    assertThat(
            apply(
                0,
                ACCOUNT + "- {fail: {}, when: ansible_check_mode}\n" + JOB.formatted("date +%F")))
        .contains("the program works with the files", "cron ends the command");
  }

  @Test
  void passesOverAFileThatALaterTaskRemoves() {
    assertThat(
            apply(
                0,
                """
                - {fail: {}, when: ansible_check_mode}
                - copy: {dest: /etc/systemd/system/due.service, content: "[Service]\\nExecStart=/no/such\\n"}
                - file: {path: /etc/systemd/system/due.service, state: absent}
                """))
        .doesNotContain("Validations:");
  }

  @Test
  void believesAServiceThatRunsWithItsFiles() {
    assertThat(
            apply(
                0,
                COMMAND
                    + """
                    - copy: {dest: /etc/systemd/system/due.service, content: "[Service]\\nExecStart=/bin/sleep 983\\nExecReload=/no/such\\n"}
                    - copy: {dest: /etc/systemd/system/due@.service, content: "[Service]\\nExecStart=/srv/%i/run\\n"}
                    - systemd: {name: due, state: started, daemon_reload: true}
                    """))
        .contains("the service has loaded its files and runs", "Validations: 2 not validated.");
  }

  @Tag("long")
  @Test
  @NewHosts(value = "node2", packages = "nginx-light")
  @Tag("gate")
  void keepsARunningServiceFromFilesThatItWouldFailAt() {
    String site =
        COMMAND
            + "- copy: {dest: /etc/nginx/conf.d/due.conf, content: \"include /srv/due.conf;\\n\"}\n";
    String process = "systemctl show -p MainPID nginx";
    String before = output(HOST, process);
    assertThat(apply(3, site + "- service: {name: nginx, state: restarted}"))
        .contains("/srv/due.conf", "The service still runs", "Validations: 1 failed.");
    assertThat(output(HOST, process)).isEqualTo(before);

    output(HOST, "test ! -e /etc/nginx/conf.d/due.conf");
    assertThat(
            apply(
                0,
                site
                    + """
                    - {service: {name: nginx, state: reloaded}, ignore_errors: true}
                    - systemd: {name: nginx, state: reloaded, no_block: true}
                    - command: systemctl start nginx
                    - shell: cd /srv && touch due.conf && systemctl reload nginx
                    """))
        .contains("Validations: 1 passed.");
  }

  @Tag("long")
  @Test
  void blamesNoTaskForAnErrorThatCameWithAPackage() {
    String file =
        "- copy: {dest: /etc/logrotate.d/due, content: \"/srv/due.log {\\n daily\\n}\\n\"}\n";
    String edit = "- lineinfile: {path: /etc/logrotate.conf, line: '# due'}\n";
    String broken =
        """
        - apt: {name: logrotate, update_cache: true}
        - shell: cd /etc && cp logrotate.d/apt logrotate.d/due-twice
        """;
    String purge = "rm -f /etc/logrotate.d/due*; apt-get purge -y logrotate";
    try {
      assertThat(apply(0, broken + edit + file)).contains("had this error already");
      output(HOST, purge);
      assertThat(apply(0, file + broken)).contains("without the new files too");
      output(HOST, purge);
      assertThat(apply(3, broken + file.replace("daily", "create 640 duke adm")))
          .contains("unknown user");
    } finally {
      output(HOST, purge);
    }
  }
}
