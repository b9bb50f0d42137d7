package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Python tests of the program that copies the notebook's files. */
class NotebookSyncTest {

  @TempDir Path folder;

  @Test
  void makesThinsAndMergesSnapshots() throws Exception {
    Needs.programs("git");

    assertPasses("test_snapshots.py");
  }

  @Test
  void opensTheCopyAndHistoryOfARelease() throws Exception {
    assertPasses("test_released.py");
  }

  @Test
  @Tag("process")
  @Tag("long")
  void letsOnlyTheNotebooksHostChangeTheCopies() throws Exception {
    assumeThat(run("sh", "-c", "rsync -V && socat -V && unshare --mount --pid --fork true"))
        .withFailMessage("needs rsync, socat and root")
        .startsWith("0: ");

    assertPasses("test_copies.py");
  }

  private void assertPasses(String file) throws Exception {
    Needs.programs("python3");
    assertThat(run("python3", "-Bm", "unittest", "discover", "src/test/resources/notebook", file))
        .startsWith("0: ")
        .containsPattern("Ran [1-9]");
  }

  private String run(String... words) throws Exception {
    try (MesosPrograms programs = new MesosPrograms(folder)) {
      return programs.run(words);
    }
  }
}
