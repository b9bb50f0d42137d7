package dev.plumb.builtin.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.builtin.command.MakeModule.TargetState;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MakeModuleTest {

  private final ModuleHarness<MakeModule.Spec, TargetState> make =
      ModuleHarness.of(new MakeModule()).withReadOnly("make");

  @Test
  void makesATargetThatIsOutdated(@TempDir Path folder) throws IOException {
    Needs.programs("make");
    Files.writeString(folder.resolve("Makefile"), "app: source\n\techo $(WORD) >app\n");
    Files.writeString(folder.resolve("source"), "");
    String task = "{chdir: %s, target: app, params: {WORD: hello}}".formatted(folder);

    assertThat(LocalModuleRunner.in(folder).apply(make, task))
        .containsEntry("stdout", Value.text("echo hello >app\n"));
    assertThat(folder.resolve("app")).hasContent("hello\n");
    make.plan(task, LocalModuleRunner.probe(make, make.read(task))).isInSync();
  }
}
