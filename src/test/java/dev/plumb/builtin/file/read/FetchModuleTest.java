package dev.plumb.builtin.file.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FetchModuleTest {

  private final ModuleHarness<FetchModule.Spec, FetchModule.Found> fetch =
      ModuleHarness.of(new FetchModule());
  private final Path folder;
  private final LocalModuleRunner local;

  FetchModuleTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.local = LocalModuleRunner.in(folder);
    Files.writeString(folder.resolve("key.pub"), "ssh-ed25519 AAAA\n");
  }

  @Test
  void keepsCopiesOfDifferentHostsApart() {
    String task = "{src: %s/key.pub, dest: %s/all}".formatted(folder, folder);

    assertThat(local.apply(fetch, task))
        .containsEntry("dest", Value.text(folder + "/all/host" + folder + "/key.pub"))
        .containsEntry("checksum", Value.text("b5753e24d2102956bbaa6c13afea2231064bf401"));
    assertThat(folder.resolve("all/host" + folder + "/key.pub")).hasContent("ssh-ed25519 AAAA\n");
    plan(task).isInSync();
  }

  @Test
  void copiesToAFileOrIntoADirectory() {
    local.apply(fetch, "{src: %s/key.pub, dest: %s/my.pub, flat: true}".formatted(folder, folder));
    local.apply(fetch, "{src: %s/key.pub, dest: %s/keys/, flat: true}".formatted(folder, folder));

    assertThat(folder.resolve("my.pub")).hasContent("ssh-ed25519 AAAA\n");
    assertThat(folder.resolve("keys/key.pub")).hasContent("ssh-ed25519 AAAA\n");
    plan("{src: %s/key.pub, dest: %s/keys, flat: true}".formatted(folder, folder))
        .isBlocked("Destination is a directory");
  }

  @Test
  void failsIfThereIsNoFile() {
    plan("{src: /none, dest: x}").isBlocked("File does not exist").fixableByEarlierTask();
    plan("{src: %s, dest: x}".formatted(folder)).isBlocked("Something else is in its place");
    plan("{src: /none, dest: x, fail_on_missing: false}").isInSync();
  }

  private ModuleHarness.Planned<FetchModule.Found> plan(String task) {
    return fetch.plan(task, LocalModuleRunner.probe(fetch, fetch.read(task)));
  }
}
