package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BringUpOutputTest {
  @Test
  void printsALineForEachPlayOnNewHostsAndLaterEachChange(@TempDir Path folder) {
    Project project = new Project(folder);
    String task = "- {name: greeting, copy: {dest: " + folder + "/NAME, content: a, mode: '0644'}}";

    assertThat(project.run("up", task)).isZero();
    assertThat(project.output())
        .containsPattern("(?m)^changed +[\\d.]+ s  .* on ")
        .doesNotContain("greeting");

    project.run("up", task.replace("NAME", "second"));
    assertThat(project.output()).contains("greeting").doesNotContain("absent");

    project.run("up", task.replace("'0644'", "'0600'"));
    assertThat(project.output()).contains("mode: 0644 -> 0600");
    project.run("up", task.replace("NAME", "other"), "-v");
    assertThat(project.output()).contains("mode: absent -> 0644");
  }

  @Test
  void printsMessagesAndFailuresOfAFirstRun(@TempDir Path folder) {
    Project project = new Project(folder);

    int status =
        project.run(
            "up",
            """
            - {name: greeting, copy: {dest: %s/file, content: a}}
            - debug: {msg: open the page}
            - {name: last step, command: "false"}
            """
                .formatted(folder));

    assertThat(status).isEqualTo(3);
    assertThat(project.output()).contains("open the page").containsPattern("failed .* last step");
  }
}
