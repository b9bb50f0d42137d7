package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a release has left of a safe apply that was killed. */
class ReleasedSafeApplyTest extends ReleasedHost {

  private static final Path BASE = Path.of("/tmp/plumb-released-safe");
  private static final String RUN = "20270102-075049-058";

  ReleasedSafeApplyTest(@TempDir Path top) throws IOException {
    super(
        top,
        "0.6.0/safe",
        BASE,
        "printf new >settings; printf data >backup; printf 5f2a9c41d07be863 >only; printf 7c1d0e52b94af386 >key; touch store");
  }

  @Test
  void namesTheUnfinishedRun() {
    sh("printf data >" + BASE + "/data");

    assertThat(plumb(0, "check site.yml -i hosts.ini"))
        .contains("Run not finished", "plumb undo " + RUN)
        .doesNotContain("unreadable");
  }

  @Test
  void undoesItButKeepsItsNewKeysAndTheCopyOfALostFile() {
    Needs.root();

    assertThat(plumb(0, "undo " + RUN + " --partial -i hosts.ini")).doesNotContain("damaged");

    assertThat(BASE.resolve("settings")).hasContent("old");
    assertThat(BASE.toFile().list()).contains("only", "key", "backup");
  }

  @ParameterizedTest
  @CsvSource({"undo/*/due, plumb_due 2", "young, plumb_young 2"})
  void advisesAnUpgradeForANewerFormatAndLeavesItAlone(String file, String format) {
    sh("printf data >%s/data; echo %s | tee %s/%s".formatted(BASE, format, STATE, file));

    assertThat(plumb(0, "apply site.yml -i hosts.ini")).contains("the format 2", "Upgrade plumb");
    sh("grep -x '%s' %s/%s".formatted(format, STATE, file));
  }
}
