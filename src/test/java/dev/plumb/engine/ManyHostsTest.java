package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.process.PlumbProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyHostsTest {

  /**
   * The connections are not simulated: {@code bench/scale} measures them. For more hosts: {@code
   * -Dplumb.hosts=5000}.
   */
  @Test
  void aThousandHostsNeedLittleMemory(@TempDir Path folder) throws Exception {
    int hosts = Integer.getInteger("plumb.hosts", 1000);
    Process run =
        PlumbProcess.of(
                ManyHosts.class,
                folder,
                List.of("-Xmx" + 48 * hosts / 1000 + "m"),
                folder.toString(),
                "" + hosts)
            .start();
    String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(run.waitFor()).as(output).isZero();
    assertThat(output.strip()).endsWith("" + 10 * hosts);
  }
}
