package dev.plumb.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSaverTest {

  private static final Exec OK = Exec.Exited.of(0, "", "");

  private final Path file;

  FileSaverTest(@TempDir Path folder) {
    this.file = folder.resolve("a/b");
  }

  private Exec save(String text, Optional<Sha256> expected, Exec end) {
    return FileSaver.save(
        new Step.Save(Command.of("cat", "/b"), file.toString(), expected),
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
        () -> end);
  }

  @Test
  void createsTheDirectoryAndKeepsTheModeOfAnOldFile() throws IOException {
    assertThat(save("1", Optional.of(Bytes.utf8("1").sha256()), OK)).isEqualTo(OK);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertThat(save("2", Optional.empty(), OK)).isEqualTo(OK);

    assertThat(file).hasContent("2");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-r-----");
  }

  @Test
  void replacesALinkAndNotItsTarget() throws IOException {
    Path target = Files.writeString(file.resolveSibling("../target").normalize(), "old");
    Files.createDirectory(file.getParent());
    Files.createSymbolicLink(file, target);

    save("new", Optional.empty(), OK);

    assertThat(file).hasContent("new");
    assertThat(target).hasContent("old");
  }

  @Test
  void leavesTheOldFileAfterAFailure() throws IOException {
    save("old", Optional.empty(), OK);
    Exec failed = Exec.Exited.of(1, "", "cat: /b: Input/output error\n");

    assertThat(save("ne", Optional.empty(), failed)).isEqualTo(failed);
    assertThat(save("other", Optional.of(Bytes.utf8("new").sha256()), OK))
        .isEqualTo(Exec.Exited.of(1, "", "The file on the host changed while it was copied."));

    try (Stream<Path> all = Files.list(file.getParent())) {
      assertThat(all).containsExactly(file);
    }
    assertThat(file).hasContent("old");
  }
}
