package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotebookSyncTest {

  @Test
  void letsNoOldFileReplaceANewerOne(@TempDir Path folder) throws Exception {
    try (MesosPrograms programs = new MesosPrograms(folder)) {
      assertThat(
              programs.run(
                  "python3",
                  "src/test/resources/notebook/offline_changes.py",
                  "playbooks/roles/notebook/files",
                  folder.toString()))
          .isEqualTo("0: ");
    }
  }
}
