package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An apply uses the answers of its check only while nothing can have outdated them. */
class CheckedAnswersTest {

  private static final String REMOVAL = "- file: {path: @/flag, state: absent}\n";

  private final Path folder;
  private final Project project;

  CheckedAnswersTest(@TempDir Path folder) {
    this.folder = folder;
    this.project = new Project(folder);
  }

  private void apply(String tasks, String... options) {
    assertThat(project.run("apply", tasks.replace("@", folder.toString()), options))
        .as(project::output)
        .isZero();
  }

  @Test
  void sendsNoProbeToAHostInSync() {
    apply(REMOVAL, "-vv");

    assertThat(project.output()).contains("no round trip").doesNotContain("first probes");
  }

  @Test
  void probesAgainWithoutLookahead() {
    apply(REMOVAL, "-vv", "--no-lookahead");

    assertThat(project.output()).contains("first probes").doesNotContain("no round trip");
  }

  @Test
  void asksAgainAfterAChange() {
    apply("- command: touch @/flag\n" + REMOVAL);

    assertThat(project.file("flag")).doesNotExist();
  }

  @Test
  void asksAgainAfterAChangeOfAnotherHost() {
    apply("- {command: touch @/flag, when: inventory_hostname == 'a'}\n" + REMOVAL, "-i", "a,b");

    assertThat(project.file("flag")).doesNotExist();
  }

  @Test
  void asksAgainAfterAPause() {
    project.typed.add("");
    project.atPrompt = () -> project.write("flag", "");

    apply("- pause: {prompt: go on}\n" + REMOVAL);

    assertThat(project.file("flag")).doesNotExist();
  }
}
