package dev.plumb.builtin.cluster.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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

  @Test
  void leavesOutADisabledPool(@TempDir Path folder) throws IOException {
    String ranges = "flatten(preflight_parts?map(part -> part.ranges![]))?map(range -> range.cidr)";
    String pools = "calico_pools: [{cidr: 10.0.0.0/24, disabled: true}, {cidr: 10.1.0.0/24}]";

    assertThat(value(folder, "mesos", ranges, pools)).contains("<192.0.2.0/24 10.1.0.0/24>");
  }

  @ParameterizedTest
  @CsvSource({
    "7.6.3, notebook/ notebook-7.6.3",
    "7.6, jupyter/ -",
    "7.*, jupyter/ -",
    "'', jupyter/ -"
  })
  void looksForAnExactVersionInTheIndex(String version, String page, @TempDir Path folder)
      throws IOException {
    String inputs =
        "flatten(preflight_parts?map(part -> part.creates![]))?map(one -> one.input + \" \" + (one.lists!\"-\"))";

    assertThat(
            value(
                folder,
                "swarm",
                inputs,
                "jupyter_index_url: 'http://mirror.test/simple/'",
                "jupyter_version: '" + version + "'"))
        .contains("<http://mirror.test/simple/" + page + ">");
  }

  private static String value(Path folder, String stack, String list, String... settings)
      throws IOException {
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
        "docker: {hosts: {a: {ansible_host: 10.0.0.1, ansible_connection: local}}, vars: {%s}}"
            .formatted(String.join(", ", settings)));
    String variables = "{\"stack\": \"%s\", \"preflight_groups\": [\"docker\"]}".formatted(stack);

    return InProcess.output(folder, "check", "-i", folder + "/hosts.yml", "-e", variables);
  }
}
