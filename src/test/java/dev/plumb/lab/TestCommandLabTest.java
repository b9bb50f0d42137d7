package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.lab;
import static dev.plumb.lab.LabHosts.launch;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code plumb test} on the hosts that it creates. */
@OnTheLab
@Tag("long")
class TestCommandLabTest {

  @TempDir Path directory;

  private static List<String> labsOf(String output) {
    return Pattern.compile("role-[0-9a-f]{8}")
        .matcher(output)
        .results()
        .map(found -> found.group())
        .distinct()
        .toList();
  }

  @Test
  void passesForANewProjectAndKeepsItsHost() {
    launch(directory, "init").endedWith(0);

    LabHosts.Ran test = launch(directory, "test", "roles/hello", "--keep");

    String name = labsOf(test.out()).getFirst();
    try {
      assertThat(test.endedWith(0).out())
          .contains("configuration: content of /root/plumb-hello/app.conf changed", "0 not tested");
      // The project's own inventory names the control machine.
      assertThat(test.out()).doesNotContain("localhost");
      assertThat(lab("--name", name, "ssh", "node0", "cat plumb-hello/app.conf").out())
          .contains("host = debian12")
          .doesNotContain("drift");
    } finally {
      lab("--name", name, "down", "--forget").endedWith(0);
    }
  }

  @Test
  void failsOnEachReleaseForAFileThatIsWrittenOnceAndRemovesItsHosts() throws IOException {
    Files.writeString(
        directory.resolve("site.yml"),
        """
        - hosts: web
          tasks:
            - {name: once, copy: {content: a, dest: /etc/once, force: false}}
        """);

    String output =
        launch(directory, "test", "site.yml", "--release", "12,13", "--report", "junit=report.xml")
            .endedWith(3)
            .out();

    assertThat(output)
        .contains(
            "failed   debian12  once: content of /etc/once changed\n      Drift cannot be seen",
            "failed   debian13  once: content of /etc/once changed\n      Drift cannot be seen");
    assertThat(directory.resolve("report.xml")).content().contains("<failure message=\"Drift");
    assertThat(labsOf(output)).hasSize(2).noneMatch(lab("list").out()::contains);
  }
}
