package dev.plumb.engine.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.value.Content;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalFilesTest {

  private static final String ENCRYPTED = "$ANSIBLE_VAULT;1.1;AES256\n6162";

  @TempDir private Path folder;

  private final LocalFiles files =
      new LocalFiles(
          (_, _) -> {},
          (text, _) -> text.equals(ENCRYPTED) ? "ab" : "?",
          ControlPaths.LOCAL,
          SkippedRules.NONE);
  private Play play;
  private Task task;

  @BeforeEach
  void playbook() throws IOException {
    Path site = Files.writeString(folder.resolve("site.yml"), "- {hosts: all, tasks: [debug: ]}\n");
    play = new PlaybookLoader(new ModuleRegistry(Modules.all())).load(site).plays().getFirst();
    task = play.tasks().getFirst();
    Files.createDirectories(folder.resolve("files/tree"));
    Files.writeString(folder.resolve("files/tree/secret"), ENCRYPTED);
    Files.createSymbolicLink(folder.resolve("files/tree/link"), Path.of("secret"));
    Files.createSymbolicLink(folder.resolve("files/tree/circle"), Path.of("."));
  }

  @Test
  void decryptsFilesAndTemplates() {
    assertThat(files.file("tree/secret", task, play, Place.NONE)).isEqualTo(Content.utf8("ab"));
    assertThat(files.template("files/tree/secret", task, play, Place.NONE).text()).isEqualTo("ab");
  }

  @Test
  void rejectsAnEmptyName() {
    assertThatThrownBy(() -> files.source("", task, play, Place.NONE, true))
        .hasMessageContaining("The name of the file is empty.");
  }

  @Test
  void leavesFilesEncryptedOnRequest() {
    assertThat(files.source("tree/secret", task, play, Place.NONE, false))
        .isInstanceOfSatisfying(
            FileSource.Upload.class,
            found ->
                assertThat(found.content().sha256()).isEqualTo(Content.utf8(ENCRYPTED).sha256()));
  }

  @Test
  void readsADirectoryWithTheTargetsOfItsLinks() {
    assertThat(files.source("tree/", task, play, Place.NONE, true))
        .isInstanceOfSatisfying(
            FileSource.Folder.class,
            found -> {
              assertThat(found.name()).isEqualTo("tree");
              assertThat(found.contents()).isTrue();
              assertThat(found.tree().entries())
                  .containsExactly(
                      new FileTree.Entry.Link("circle", "."),
                      new FileTree.Entry.File("link", Content.utf8("ab"), false),
                      new FileTree.Entry.File("secret", Content.utf8("ab"), false));
            });
  }
}
