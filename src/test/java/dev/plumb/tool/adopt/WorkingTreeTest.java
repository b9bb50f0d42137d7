package dev.plumb.tool.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.TestEnvironments;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkingTreeTest {

  private final Path root;
  private final WorkingTree tree;

  WorkingTreeTest(@TempDir Path root) {
    this.root = root;
    tree =
        new WorkingTree(
            root,
            TestEnvironments.of(System.out, System.err, false, Map.of(), root, Optional.empty()));
  }

  private Path write(String name) throws IOException {
    Files.createDirectories(root.resolve(name).resolveSibling(""));
    return Files.writeString(root.resolve(name), "old");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "group_vars/all",
        "host_vars/a",
        "vars/a.json",
        "r/defaults/main.yml",
        "r/tasks/main.yaml",
        "r/handlers/main.yml",
        "r/files/a r/.git",
        "r/files/a r/meta/.galaxy_install_info",
        "r/files/a r/MANIFEST.json r/FILES.json"
      })
  void replacesNoVariablesTasksOrInstalledFiles(String files) throws IOException {
    List<String> names = List.of(files.split(" "));
    for (String name : names) {
      write(name);
    }

    assertThatThrownBy(() -> tree.replaceable(root.resolve(names.getFirst())))
        .hasMessageMatching(".*(rewrites no variables|next installation).*");
  }

  @Test
  void overwritesNothingThatSomebodyHasWrittenMeanwhile() throws IOException {
    Path file = write("a");

    tree.replace(file, Bytes.utf8("older"), Bytes.utf8("new"));
    assertThatThrownBy(tree::write).isInstanceOf(BadInputException.class);
    tree.create(file, Bytes.utf8("new"));
    assertThatThrownBy(tree::write).isInstanceOf(BadInputException.class);

    assertThat(file).hasContent("old");
  }

  @Test
  void showsAndOpensNoPrivateText() throws IOException {
    Bytes text = Bytes.utf8("swordfish");
    tree.keepPrivate(text);
    tree.create(root.resolve("a"), text);
    tree.replace(write("b"), Bytes.utf8("old"), text);
    tree.replace(root.resolve("b"), Bytes.utf8("old"), Bytes.utf8("swordfish and more"));
    tree.replace(
        Files.writeString(root.resolve("c"), "token=swordfish"),
        Bytes.utf8("token=swordfish"),
        Bytes.utf8("new"));

    assertThat(tree.diff(new Secrets(new Redaction())))
        .contains("+new")
        .noneMatch(line -> line.contains("swordfish"));
    assertThat(tree.write()).isPresent();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("a"))))
        .isEqualTo("rw-------");
  }
}
