package dev.plumb.builtin.docker.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A host with the files of the first release is in sync. */
class ReleasedDropInTest {

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/released/hosts", name));
  }

  @Test
  void keepsADropInThatDiffersOnlyInItsComment() throws IOException {
    String shown =
        "# /lib/systemd/system/docker.service\n[Service]\n# "
            + DaemonUnit.DROP_IN
            + "\n"
            + sample("zz-plumb-flags.conf");

    assertThat(DaemonUnit.parse(shown, "").text(DaemonUnit.DROP_IN).orElseThrow())
        .startsWith("# Written by plumb: settings of dockerd on its command line.\n[Service]\n");
  }
}
