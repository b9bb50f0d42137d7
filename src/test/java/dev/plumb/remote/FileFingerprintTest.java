package dev.plumb.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFingerprintTest {

  @Test
  void changesWithTheContentAndWithTheInode(@TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("file"), new byte[] {1});
    byte[] first = new FileFingerprint(file).digest(new byte[] {1});

    assertThat(new FileFingerprint(file).digest(new byte[] {1})).isEqualTo(first);
    assertThat(new FileFingerprint(file).digest(new byte[] {2})).isNotEqualTo(first);

    FileFingerprint begun = new FileFingerprint(file);
    Files.move(Files.copy(file, folder.resolve("copy")), file, StandardCopyOption.REPLACE_EXISTING);
    assertThat(begun.digest(new byte[] {1})).isNotEqualTo(first);
  }
}
