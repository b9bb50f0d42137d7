package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The edits that the role upgrade requires, for what it finds on a host and in the inventory. */
class ClusterUpgradeTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``                           | firewall_in_up: false           | Delete "firewall_in_up: false"
          ``                           | links_in_up: 'no'               | Delete "links_in_up: no"
          ``                           | firewall_ipv6: false            | firewall_ipv6_rules: [{jump: ACCEPT}]
          ``                           | firewall_admit_cluster: false   | add a rule to firewall_rules
          ``                           | container_log_keep_limit: false | container_log_megabytes: 0
          unmarked, mesh off           |                                 | calico_mesh: false
          unmarked, node a drain       | stack: swarm                    | swarm_availability: drain
          unmarked, 'routes {"/x": 1}' |                                 | The proxy also forwards /x
          unmarked, drop-in /a.conf    | cluster_repair_flags: true      | cluster_accepted_drop_ins
          unmarked, max-size           | stack: swarm                    | container_log_megabytes: 0
          unmarked                     | firewall_http_only: true        | http_proxy_public: false
          unmarked | firewall_http_only: true, firewall_rules: [{jump: LOG}] | firewall_admit_cluster: true
          unmarked                     | mesos_agent_resources: 'mem:99' | jupyter_memory: 512
          unmarked                     | upgrade_is_partial: true        | Run plumb up first
          """)
  void namesTheEdit(String found, String settings, String edit) throws IOException {
    assertThat(edits(found, settings)).contains(edit);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          unmarked, mesh on, node a active |
          ``                               | firewall_in_up: true, links_in_up: 'yes', firewall_ipv6: 1, firewall_admit_cluster: auto
          ``                               | firewall_ipv6: null, firewall_http_only: true, upgrade_is_partial: true
          unmarked, mesh off               | calico_mesh: true
          unmarked, node a drain           | swarm_availability: keep
          unmarked, node gone drain        |
          unmarked, 'routes {"/": 1, "/x": 1}' | http_proxy_routes: {x/: 'http://192.0.2.7'}
          unmarked, drop-in /a.conf        | cluster_accepted_drop_ins: /a.conf
          unmarked, max-size               | stack: swarm, container_log_megabytes: 10
          unmarked                         | upgrade_is_partial: true, jupyter_authentication: false, etcd_tls: true, mesos_authentication: true
          """)
  void acceptsWhatIsDecidedOrStaysAsItIs(String found, String settings) throws IOException {
    assertThat(edits(found, settings)).isBlank();
  }

  private String edits(String found, String settings) throws IOException {
    Path roles = Path.of("playbooks/roles").toAbsolutePath();
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: a
          gather_facts: false
          vars: {upgrade_found: {stdout_lines: [%s]}}
          roles: [%s/cluster]
          tasks:
            - debug: {msg: '<<${template("%2$s/upgrade/templates/edits.ftl")}>>'}
        """
            .formatted(found, roles));
    Files.writeString(
        folder.resolve("hosts.yml"),
        "docker: {children: {proxy: {hosts: {a: {ansible_connection: local}}}}, vars: {%s}}"
            .formatted(settings == null ? "" : settings));
    String output = InProcess.output(folder, "check", "-i", folder + "/hosts.yml");

    assertThat(output).contains("<<", ">>");
    return output.substring(output.indexOf("<<") + 2, output.lastIndexOf(">>"));
  }
}
