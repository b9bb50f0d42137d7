package dev.plumb.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ClusterHarness;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleHarness;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.project.catalog.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each built-in module states its effects, or is known to have none. */
class StatedEffectsTest {

  private static final String CHANGE_NO_HOST =
      """
      add_host assert debug fail fetch find getent group_by include_role include_tasks include_vars
      meta mount_facts openssl_privatekey_info package_facts pause ping preflight service_facts
      set_fact set_stats setup slurp stat validate_argument_spec wait_for wait_for_connection web_health
      x509_certificate_info
      """;

  /** A rule of sudo or a key in their files is found without them. */
  private static final String WRITE_FILES =
      """
      assemble blockinfile copy get_url ini_file known_hosts lineinfile pam_limits pamd replace
      tempfile template unarchive xml
      """;

  private static final String ONLY_ADD_OR_SET =
      """
      debconf docker_image_build docker_image_pull dpkg_selections git_config hostname seboolean
      timezone
      """;

  /** Nothing but words says what they do, and a plan shows those. */
  private static final String RUN_THE_USERS_CODE = "async_status command make script shell uri";

  @Test
  void decidesEachModule() {
    assertThat(
            Modules.all().stream()
                .filter(module -> !StatesEffects.class.isAssignableFrom(module.info().spec()))
                .map(PlumbModule::name))
        .as("modules whose spec does not implement StatesEffects")
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(CHANGE_NO_HOST, WRITE_FILES, ONLY_ADD_OR_SET, RUN_THE_USERS_CODE)
                .flatMap(names -> Stream.of(names.strip().split("\\s+")))
                .toList());
  }

  @TestFactory
  Stream<DynamicTest> statesWhatTheArgumentsAllow() throws IOException {
    List<PlumbModule<?, ?>> modules = Modules.all();
    return Files.readAllLines(Path.of("src/test/resources/effects.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line ->
            DynamicTest.dynamicTest(
                line,
                () -> {
                  String[] cells = line.split(" \\| ?", -1);
                  PlumbModule<?, ?> module =
                      modules.stream()
                          .filter(each -> each.name().equals(cells[0]))
                          .findFirst()
                          .orElseThrow();
                  assertThat(String.join("; ", possible(module, cells[1])))
                      .as(line)
                      .isEqualTo(cells[2]);
                }));
  }

  private static <S extends Record, T> List<String> possible(
      PlumbModule<S, T> module, String yaml) {
    S spec =
        switch (module) {
          case TaskModule<S, T> alone -> ModuleHarness.of(alone).read(yaml);
          case ClusterModule<S, T> cluster -> ClusterHarness.of(cluster).read(yaml);
        };
    return EffectsOfPlans.words(
        spec,
        () ->
            module instanceof TaskModule<S, T> alone ? alone.footprint(spec) : Footprint.UNDECLARED,
        List.of(),
        Optional.empty());
  }
}
