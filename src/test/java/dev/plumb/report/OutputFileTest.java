package dev.plumb.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {

  @TempDir private Path folder;

  private static void write(Path file, boolean secret) throws IOException {
    OutputFile.write(file, secret, out -> out.write("new\n".getBytes(StandardCharsets.UTF_8)));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  @Test
  void followsLinksAndKeepsTheFileMode() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "old\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    Path inner = Files.createSymbolicLink(folder.resolve("inner"), Path.of("file"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), inner);
    write(link, true);
    assertThat(link).isSymbolicLink();
    assertThat(inner).isSymbolicLink();
    assertThat(file).hasContent("new");
    assertThat(mode(file)).isEqualTo("rw-r-----");
    assertThat(folder).isDirectoryNotContaining("glob:**unfinished");
  }

  @Test
  void createsTheTargetOfADanglingLink() throws IOException {
    write(Files.createSymbolicLink(folder.resolve("link"), Path.of("target")), true);
    assertThat(folder.resolve("target")).hasContent("new");
    assertThat(mode(folder.resolve("target"))).isEqualTo("rw-------");
  }

  @Test
  void writesToDevices() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("null"), Path.of("/dev/null"));
    write(link, false);
    write(Path.of("/dev/null"), false);
    assertThat(Files.isRegularFile(Path.of("/dev/null"))).isFalse();
    assertThat(link).isSymbolicLink();
  }

  @Test
  void keepsTheOldFileWhenTheDiskIsFull() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "old\n");
    assertThatIOException()
        .isThrownBy(() ->
            OutputFile.write(
                file,
                false,
                _ -> {
                  throw new IOException("No space left on device");
                }));
    assertThat(file).hasContent("old");
    assertThat(folder).isDirectoryNotContaining("glob:**unfinished");
  }

  @Test
  void followsALinkBehindALinkedDirectory() throws IOException {
    Path deep = Files.createDirectories(folder.resolve("x/deep"));
    Files.createSymbolicLink(folder.resolve("d"), deep);
    Files.createSymbolicLink(deep.resolve("report"), Path.of("../target"));

    OutputFile.write(folder.resolve("d/report"), false, out -> out.write('a'));

    assertThat(folder.resolve("x/target")).hasContent("a");
    assertThat(folder.resolve("target")).doesNotExist();
  }
}
