package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Main;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.PlumbProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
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

  @Test
  void theTasksOfWaitingHostsNeedLittleMemory(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("hosts.yml"),
        "all: {hosts: {'h[1:200]': {ansible_host: 127.0.0.1, ansible_port: 1}}}");
    Files.writeString(
        folder.resolve("site.yml"),
        "- hosts: all\n  tasks:\n"
            + "    - copy: {dest: '/srv/www/site/${inventory_hostname}', content: a}\n"
                .repeat(100));
    Process run =
        PlumbProcess.of(
                Main.class, folder, List.of("-Xmx64m"), "check", "site.yml", "-i", "hosts.yml")
            .start();
    String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(run.waitFor()).as(output).isEqualTo(ExitStatus.UNREACHABLE.number());
  }
}
