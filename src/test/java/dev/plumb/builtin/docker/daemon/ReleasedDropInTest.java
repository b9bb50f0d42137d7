package dev.plumb.builtin.docker.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ClusterHarness;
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
        "# /lib/systemd/system/docker.service\n[Service]\nExecStart=/usr/sbin/dockerd\n# "
            + DaemonUnit.DROP_IN
            + "\n"
            + sample("zz-plumb-flags.conf");

    DaemonUnit found = DaemonUnit.parse(shown, "");
    ClusterHarness<DaemonSpec, DaemonState> daemon = ClusterHarness.of(new DockerDaemonModule());

    assertThat(DesiredConfig.unit(daemon.read("flags: {}"), found)).isEqualTo(found);
    assertThat(DesiredConfig.unit(daemon.read("flags: {debug: true}"), found).words())
        .contains("--debug=true");
  }
}
