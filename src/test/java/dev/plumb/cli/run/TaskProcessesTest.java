package dev.plumb.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The environment and the time limit of the processes that a task starts. */
@Tag("process")
class TaskProcessesTest {

  @TempDir Path folder;

  private Map<String, String> apply(String playbook) throws IOException {
    Files.writeString(folder.resolve("site.yml"), playbook.replace("DIR", folder.toString()));
    return InProcess.taskStatuses(folder, "apply");
  }

  @Test
  void findsSystemProgramsWithAnyPath() throws IOException {
    Files.writeString(folder.resolve("s.sh"), "#!/bin/sh\necho $PATH >$1\n");

    Map<String, String> statuses =
        apply(
            """
            - hosts: all
              gather_facts: false
              environment: {PATH: /opt/x, XDG_STATE_HOME: DIR}
              tasks:
                - {name: copy, copy: {content: a, dest: DIR/copy}}
                - {name: shell, shell: {cmd: echo $PATH >shell, chdir: DIR, creates: DIR/sh*l}}
                - {name: guard, shell: {cmd: exit 1, creates: DIR/sh*l}}
                - {name: script, script: s.sh DIR/script}
                - {name: job, shell: echo $PATH >DIR/job, async: 60, poll: 0, register: job}
                - name: wait
                  async_status: {jid: "${job.ansible_job_id}"}
                  register: result
                  until: result.finished
                  retries: 30
                  delay: 1
            """);

    assertThat(statuses).doesNotContainValue("failed").containsKey("wait");
    assertThat(folder.resolve("shell")).hasContent("/opt/x");
    assertThat(folder.resolve("script")).hasContent("/opt/x");
    assertThat(folder.resolve("job")).hasContent("/opt/x");
  }

  @Test
  @Tag("long")
  void killsJobsThatIgnoreTheirLimit() throws IOException {
    apply(
        """
        - hosts: all
          gather_facts: false
          environment: {XDG_STATE_HOME: DIR}
          tasks:
            - {name: job, shell: "trap '' TERM; sleep 18; touch DIR/job", async: 1, poll: 0}
            - {name: child, shell: "(trap '' TERM; sleep 18; touch DIR/child); true", async: 1, poll: 0}
            - {name: delayed, shell: sleep 3; touch DIR/end, async: 1, poll: 0}
            - {name: wait, command: sleep 19}
        """);

    assertThat(folder.resolve("end")).exists();

    assertThat(folder.resolve("job")).doesNotExist();
    assertThat(folder.resolve("child")).doesNotExist();
  }
}
