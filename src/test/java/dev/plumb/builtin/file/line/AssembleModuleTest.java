package dev.plumb.builtin.file.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssembleModuleTest {

  private final ModuleHarness<AssembleModule.Spec, AssembleModule.Found> assemble =
      // The probe includes functions that can create a directory, and does not call them so.
      ModuleHarness.of(new AssembleModule()).withReadOnly("/bin/sh");

  private final Path folder;

  AssembleModuleTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @BeforeEach
  void writeFragments() throws IOException {
    Path fragments = Files.createDirectories(folder.resolve("d"));
    Files.writeString(fragments.resolve("b x.conf"), "b\n");
    Files.writeString(fragments.resolve("a.conf"), "a");
    Files.writeString(fragments.resolve(".hidden"), "h\0\n");
    Files.createDirectories(fragments.resolve("sub"));
  }

  private void apply(String more) {
    LocalModuleRunner.in(folder)
        .apply(assemble, "{src: %1$s/d, dest: %1$s/out%2$s}".formatted(folder, more));
  }

  @Test
  void joinsFragmentsByName() {
    apply("");
    assertThat(folder.resolve("out")).hasContent("h\0\na\nb\n");
  }

  @Test
  void choosesAndSeparatesFragments() {
    apply(", ignore_hidden: true, delimiter: '# -'");
    assertThat(folder.resolve("out")).hasContent("a\n# -\nb\n");
    apply(", regexp: '^a'");
    assertThat(folder.resolve("out")).hasContent("a");
  }

  @Test
  void needsTheDirectory() {
    new ModuleHarness.Planned<>(
            LocalModuleRunner.in(folder)
                .check(assemble, "{src: %1$s/none, dest: %1$s/out}".formatted(folder)))
        .isBlocked("Directory does not exist")
        .fixableByEarlierTask();
  }
}
