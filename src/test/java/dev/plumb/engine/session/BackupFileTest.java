package dev.plumb.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupFileTest {

  private static Step write(boolean backup) {
    return new Step.Write(
        new RemotePath("/f"),
        Content.utf8("x"),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        backup,
        true);
  }

  @Test
  void isTheLastLineOfAStepThatKeepsTheOldContent() {
    Step copy = new Step.Run(Command.of("x").withEnvironment(Map.of("PLUMB_BACKUP", "yes")));
    List<Exec> ran = List.of(Exec.Exited.of(0, "valid\n/f.1~\n", ""));

    assertThat(BackupFile.addTo(Map.of(), List.of(write(true)), ran))
        .containsEntry("backup_file", Value.text("/f.1~"))
        .containsEntry("backup", Value.text("/f.1~"));
    assertThat(BackupFile.addTo(Map.of(), List.of(copy), ran)).containsKey("backup_file");
    assertThat(BackupFile.addTo(Map.of(), List.of(write(false)), ran)).isEmpty();
  }
}
