package org.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.files.TextFile;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoticeModuleTest {

  private final ModuleHarness<NoticeModule.Spec, TextFile> module =
      ModuleHarness.of(new NoticeModule());

  /** The runner also checks that nothing outside the footprint changes. */
  @Test
  void writesTheNotice(@TempDir Path directory) {
    Path target = directory.resolve("motd");

    LocalModuleRunner.in(directory).apply(module, "{target: " + target + ", text: Hello}");

    assertThat(target).hasContent("*** Hello ***");
  }
}
