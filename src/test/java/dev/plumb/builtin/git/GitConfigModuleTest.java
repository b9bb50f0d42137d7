package dev.plumb.builtin.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitConfigModuleTest {

  private final ModuleHarness<GitConfigModule.Spec, List<String>> config =
      ModuleHarness.of(new GitConfigModule()).withReadOnly("git").withReadOnly("/bin/sh");

  @Test
  void setsAndRemovesASetting(@TempDir Path folder) {
    Needs.programs("git");
    String setting = "{scope: file, file: %s/config, name: remote.x.fetch, ".formatted(folder);
    LocalModuleRunner local = LocalModuleRunner.in(folder);

    assertThat(local.apply(config, setting + "value: \"a b\\nc\"}"))
        .containsEntry("config_value", Value.text("a b\nc"));
    local.apply(config, setting + "value: d, add_mode: add}");
    assertThat(LocalModuleRunner.probe(config, config.read(setting + "value: d}")))
        .containsExactly("a b\nc", "d");
    local.apply(config, setting + "value: e}");
    assertThat(folder.resolve("config")).hasContent("[remote \"x\"]\n\tfetch = e\n");
    local.apply(config, setting + "state: absent}");
    assertThat(folder.resolve("config")).isEmptyFile();
  }

  @Test
  void requiresTheRepositoryOfALocalSetting() {
    config.rejects(
        "{name: a.b, value: c, scope: local}",
        "Invalid arguments: The module git_config must have \"repo\" with the scope local, \"file\""
            + " with the scope file, and neither with others.");
  }

  @Test
  void returnsAnsiblesDiffInAnsibleContent() {
    GitConfigModule module = new GitConfigModule();
    var spec =
        ModuleHarness.of(module)
            .inAnsibleContent()
            .read("{name: user.name, value: Ann, scope: global}");

    assertThat(module.result(spec, List.of(), List.of("Ann"), List.of()))
        .containsEntry("diff", Value.object("before", "\n", "after", "Ann\n"));
  }
}
