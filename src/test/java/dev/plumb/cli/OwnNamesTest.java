package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.language.function.FunctionLibrary;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.module.internal.YieldingNames;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.playbook.PlaybookKeywords;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name that plumb adds breaks no project that has it already. */
class OwnNamesTest extends TeamFixture {

  OwnNamesTest(@TempDir Path top) {
    super(top);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rolling_service", "ansible.legacy.rolling_service", "lookahead"})
  void runsTheModuleOfTheProject(String key) {
    String name = key.replaceFirst(".*\\.", "");
    at.write("modules/" + name + ".yml", NOTE);

    apply(key + ": {path: ~note}", "{ping: {}, lookahead: false}");

    assertThat(files()).contains("note");
    assertThat(at.plumb("doc", name)).isZero();
    assertThat(at.output()).contains("Keeps a note");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rolling_service", "lookahead"})
  void runsTheModuleOfALibraryInBothLanguages(String name) {
    at.write(
        "library/" + name,
        onHost("#!/bin/sh\n# WANT_JSON\nprintf x >>~runs; echo '{\"changed\": true}'\n"));
    declare(name + ": {colour: red}");

    plumb(0, "apply site.yml --ansible-plugins");
    plumb(0, "apply site.yml --ansible-plugins --ansible");

    assertThat(top.resolve("h/runs")).hasContent("xx");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lookahead: 40", "lookahead: false", "look_ahead: 40"})
  void passesTheParameterOfARole(String parameter) {
    at.write(
        "roles/encoder/tasks/main.yml", "- assert: {that: " + parameter.replace(":", " ==") + "}");
    at.write("roles/outer/meta/main.yml", "dependencies: [{role: encoder, " + parameter + "}]");
    at.write(
        "site.yml",
        "- {hosts: all, roles: [{role: encoder, "
            + parameter
            + "}]}\n- {hosts: all, roles: [outer]}");

    assertThat(plumb(0, "apply site.yml")).contains("ok=2");
    assertThat(plumb(0, "apply site.yml --ansible")).contains("failed=0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"copy", "systemd", "when"})
  void refusesAReservedName(String name) {
    at.write("modules/" + name + ".yml", NOTE);
    declare("a");

    assertThat(plumb(5, "check site.yml")).contains("Module name not available");
  }

  @ParameterizedTest
  @ValueSource(strings = {"library", "action_plugins"})
  void passesOverAPluginWithAReservedName(String directory) {
    at.write(
        directory + "/copy",
        onHost("#!/bin/sh\n# WANT_JSON\nprintf x >>~runs; echo '{\"changed\": true}'\n"));
    declare("copy: {dest: ~copied, content: x}");

    plumb(0, "apply site.yml --ansible-plugins");

    assertThat(files()).contains("copied").doesNotContain("runs");
  }

  @Test
  void reservesNoFurtherName() {
    Stream<String> names =
        Stream.of(
                Modules.all().stream().flatMap(module -> module.info().names().stream()),
                PlaybookKeywords.NAMES.stream(),
                PlaybookKeywords.ROLE.stream(),
                Stream.of(JinjaPlugins.Kind.values())
                    .flatMap(kind -> FunctionLibrary.names(kind).stream()))
            .flatMap(each -> each);

    assertThat(names.filter(name -> !YieldingNames.contains(name)).count())
        .as("A project may have a new name already: add it to YieldingNames")
        .isEqualTo(525);
  }
}
