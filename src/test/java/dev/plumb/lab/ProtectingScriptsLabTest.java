package dev.plumb.lab;

import dev.plumb.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs each {@link Transcript} that needs systemd, a packet filter or a daemon. */
@OnTheLab(
    hosts = "node2",
    packages = {"busybox-static", "docker.io", "logrotate", "nftables", "nginx-light"})
@Tag("gate")
class ProtectingScriptsLabTest {

  @TestFactory
  Stream<DynamicTest> behavesAsTranscribed() throws IOException {
    LabHosts.output("node2", "systemctl stop nginx");
    List<String> shell =
        List.of(
            "lab/lab",
            "--name",
            LabHosts.NAME,
            "ssh",
            "node2",
            "cat >/opt/input && bash /opt/input");
    String prelude = Files.readString(Transcript.DIRECTORY.resolve("lab.sh"));

    return Transcript.in("lab").stream()
        .flatMap(transcript -> transcript.start(Runnable::run, shell, prelude, Map.of()));
  }
}
