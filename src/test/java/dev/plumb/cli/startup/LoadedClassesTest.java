package dev.plumb.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Main;
import dev.plumb.process.PlumbProcess;
import dev.plumb.transport.ssh.OpenSshServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class LoadedClassesTest {

  /**
   * The packages of large libraries. BouncyCastle's jar is signed, so no start-up cache has it; one
   * class of it costs each run a third of a second.
   */
  private static final String RARE =
      ".* (org[.]bouncycastle|io[.]nats|io[.]prometheus|com[.]sun[.]net[.]httpserver"
          + "|org[.]apache[.]commons[.]compress|dev[.]plumb[.](fleet|tool[.]watch))[.].*";

  @Test
  void aRunOverSshLoadsNoLibraryThatItDoesNotNeed(@TempDir Path folder) throws Exception {
    Path loaded = folder.resolve("loaded");
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          tasks:
            - file: {path: "${base}", state: directory}
            - copy: {dest: "${base}/text", content: "${inventory_hostname}"}
        """);
    try (OpenSshServer sshd = OpenSshServer.start(Files.createDirectory(folder.resolve("sshd")))) {
      Path key = OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "");
      sshd.authorize(Files.readString(folder.resolve("key.pub")).strip());
      Process plumb =
          PlumbProcess.of(
                  Main.class,
                  folder,
                  List.of("-Xlog:class+load:file=" + loaded),
                  "check",
                  "site.yml",
                  "-i",
                  "127.0.0.1,",
                  "--host-keys",
                  "off",
                  "--private-key",
                  key.toString(),
                  "-e",
                  "ansible_port=%d base=%s".formatted(sshd.port(), folder))
              .start();
      String output = new String(plumb.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(plumb.waitFor()).as(output).isEqualTo(2);
    }

    List<String> classes = Files.readAllLines(loaded);
    assertThat(classes).anyMatch(line -> line.contains(" net.schmizz.sshj.SSHClient "));
    assertThat(classes.stream().filter(line -> line.matches(RARE))).isEmpty();
  }
}
