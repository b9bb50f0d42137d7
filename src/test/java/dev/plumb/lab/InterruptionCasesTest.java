package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.PlumbModule;
import dev.plumb.project.catalog.Modules;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps {@link InterruptionsLabTest} complete when modules are added. */
class InterruptionCasesTest {

  /** The modules that need no case, by the reason. */
  private static final Map<String, String> WITHOUT_A_CASE =
      Map.of(
          "They run on the control machine.",
          """
          add_host assert debug fail group_by include_role include_tasks include_vars meta pause
          set_fact set_stats validate_argument_spec
          """,
          "They only read a host, or wait for it.",
          """
          fetch find getent mount_facts openssl_privatekey_info package_facts ping preflight
          service_facts setup slurp stat wait_for wait_for_connection web_health x509_certificate_info
          """,
          "Their single step is the user's own program.",
          "command make shell",
          "Their single step creates or removes one file.",
          "async_status tempfile",
          "Its single step ends the shell and its children by itself.",
          "reboot");

  @Test
  void interruptsEachModuleOrStatesWhyNot() throws IOException {
    List<String> interrupted =
        InterruptionCase.all().stream().map(InterruptionCase::module).toList();
    List<String> withoutACase =
        Modules.all().stream()
            .filter(module -> !interrupted.contains(module.name()))
            .map(PlumbModule::name)
            .toList();

    assertThat(withoutACase)
        .as("modules without a case in interruptions.yml")
        .containsExactlyInAnyOrderElementsOf(
            WITHOUT_A_CASE.values().stream()
                .flatMap(names -> Stream.of(names.strip().split("\\s+")))
                .toList());
  }
}
