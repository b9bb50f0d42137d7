package dev.plumb.builtin.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModprobeFilesTest {

  @Test
  void listsTheOtherFilesThatLoadOrConfigureAModule(@TempDir Path top) throws IOException {
    Files.writeString(top.resolve("dummy.conf"), "dummy\n");
    Files.writeString(top.resolve("load.conf"), "loop\ndummy # for tests\n");
    Files.writeString(top.resolve("options.conf"), "options dummy numdummies=2\n");
    Files.writeString(top.resolve("other.conf"), "#dummy\ndummy2\nblacklist dummy\n");

    Process shell =
        new ProcessBuilder("sh", "-c", ModprobeModule.OTHER_FILES, "sh", "dummy", ".", "")
            .directory(top.toFile())
            .start();

    assertThat(shell.getInputStream()).hasContent("./load.conf\n./options.conf\n");
  }
}
