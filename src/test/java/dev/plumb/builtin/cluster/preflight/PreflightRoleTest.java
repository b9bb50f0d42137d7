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
    assertThat(value(folder, stack, "preflight_ports?keys?sort")).contains("<" + ports + ">");
  }

  @ParameterizedTest
  @CsvSource({"mesos, debian 12", "swarm, debian 12 debian 13 ubuntu 24.04 ubuntu 26.04"})
  void acceptsUbuntuOnlyForTheSwarm(String stack, String systems, @TempDir Path folder)
      throws IOException {
    assertThat(value(folder, stack, "preflight_systems")).contains("<" + systems + ">");
  }

  private static String value(Path folder, String stack, String list) throws IOException {
    Files.createSymbolicLink(folder.resolve("roles"), Path.of("playbooks/roles").toAbsolutePath());
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          roles: [{role: preflight, when: false}]
          tasks:
            - debug: {msg: '<${%s?join(" ")}>'}
        """
            .formatted(list));
    Files.writeString(
        folder.resolve("hosts.yml"),
        "docker: {hosts: {a: {ansible_host: 10.0.0.1, ansible_connection: local}}}");
    String variables = "{\"stack\": \"%s\", \"preflight_groups\": [\"docker\"]}".formatted(stack);

    return InProcess.output(folder, "check", "-i", folder + "/hosts.yml", "-e", variables);
  }
}
