package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.PlumbModule;
import dev.plumb.project.catalog.Modules;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the cases of {@link PlansApplyLabTest} complete. */
class SavedPlanCasesTest {

  /** The modules that change a host and have no case, by the reason. */
  static final Map<String, String> NOT_RUN =
      Map.of(
          "They need a cluster, whose own suite applies plans.",
          """
          calico_ip_pool calico_node cluster_secret docker_swarm docker_swarm_service
          etcd_certificates etcd_member http_proxy mesos_agent mesos_master weave zookeeper
          """,
          "They act in each run, whatever their inputs are.",
          "async_status mysql_replication reboot tempfile",
          "It needs a kernel of its own.",
          "modprobe",
          "It needs the Snap Store for any input but its own arguments.",
          "snap");

  private static final String CHANGE_NO_HOST =
      """
      add_host assert debug fail fetch find group_by include_role include_tasks include_vars meta
      mount_facts openssl_privatekey_info pause ping preflight set_fact set_stats slurp
      validate_argument_spec wait_for wait_for_connection web_health x509_certificate_info
      """;

  @Test
  void plansEachModuleOrStatesWhyNot() throws IOException {
    List<String> planned =
        SavedPlanCase.all().stream().flatMap(each -> each.modules().stream()).toList();

    assertThat(
            Modules.all().stream().map(PlumbModule::name).filter(name -> !planned.contains(name)))
        .as("modules without a case in saved-plans/cases.yml")
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(NOT_RUN.values().stream(), Stream.of(CHANGE_NO_HOST))
                .flatMap(names -> Stream.of(names.strip().split("\\s+")))
                .toList());
  }

  @Test
  void statesTheEffectsOfEachCase() throws IOException {
    assertThat(SavedPlanCase.all())
        .as("cases without the key \"effects\"")
        .allMatch(each -> each.has("effects"));
  }
}
