package dev.plumb.builtin.cluster.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightRoleTest {

  @ParameterizedTest
  @CsvSource({"mesos, 179 22000 7946", "swarm, 22000 2377 7946"})
  void checksThePortsOfDocker(String stack, String ports, @TempDir Path folder) throws IOException {
    Files.createSymbolicLink(folder.resolve("roles"), Path.of("playbooks/roles").toAbsolutePath());
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          roles: [{role: preflight, when: false}]
          tasks:
            - debug: {msg: '<${preflight_ports?keys?sort?join(" ")}>'}
        """);
    String variables = "{\"stack\": \"%s\", \"preflight_groups\": [\"docker\"]}".formatted(stack);

    assertThat(InProcess.output(folder, "check", "-e", variables)).contains("<" + ports + ">");
  }
}
