package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trees whose entries are changed and saved together end as they would one by one. */
@Tag("slow")
class LargeTreesTest {
  private static final List<String> NAMES =
      List.of(
          "a", "b b", ".c", "-d", "e*", "é", "g\\h", "sub/a", "sub/b", "sub/c", "sub/x/y", "z ");

  private final Path root;
  private final LocalCheckout project;

  LargeTreesTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.project = new LocalCheckout(root);
  }

  private void fill(String directory, String text) throws IOException {
    for (String name : NAMES) {
      Path file = root.resolve(directory).resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, text + name);
    }
  }

  private void apply(String task) throws IOException {
    project.declare(task.replace("@", root.toString()));
    assertThat(project.run("apply")).as(project::output).isZero();
    assertThat(project.run("check")).as(project::output).isZero();
  }

  private void undo() {
    assertThat(
            project.plumb(
                "undo", "last", "-i", "localhost,", "-c", "local", "--lock-timeout", "600"))
        .as(project::output)
        .isZero();
  }

  /** Returns the path, owner, mode and text of each entry. */
  private List<String> state() throws IOException {
    try (Stream<Path> all = Files.walk(root.resolve("tree"))) {
      List<String> lines = new ArrayList<>();
      for (Path each : all.sorted().toList()) {
        lines.add(
            "%s %s %o %s"
                .formatted(
                    each,
                    Files.getOwner(each).getName(),
                    (int) Files.getAttribute(each, "unix:mode") & 07777,
                    Files.isRegularFile(each) ? Files.readString(each) : ""));
      }
      return lines;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {src: @/new/, dest: @/tree/}",
        "synchronize: {src: @/new/, dest: @/tree/, perms: false}"
      })
  void replacesChangedFilesWithTheirOwnersAndModes(String task) throws IOException {
    Needs.root();
    fill("tree", "old ");
    fill("new", "new ");
    Files.setAttribute(root.resolve("tree/a"), "unix:uid", 1);
    Files.setAttribute(root.resolve("tree/sub/b"), "unix:mode", 0600);
    List<String> before = state();

    apply(task);
    assertThat(state())
        .isEqualTo(before.stream().map(line -> line.replace(" old ", " new ")).toList());

    undo();
    assertThat(state()).isEqualTo(before);
  }

  @Test
  void givesATreeAwayAndTakesItBack() throws IOException {
    Needs.root();
    fill("tree", "old ");
    Files.createLink(root.resolve("tree/sub/x/same"), root.resolve("tree/a"));
    String task =
        "file: {path: @/tree, state: directory, recurse: true, owner: daemon, mode: 'u=rwX,g=rX,o='}";

    apply(task);
    assertThat(state()).allMatch(line -> line.matches(".* daemon (750 |640 old .*)"));

    Files.delete(root.resolve("tree/sub/x/same"));
    List<String> given = state();
    apply(task.replace("g=rX", "g="));
    assertThat(state()).allMatch(line -> line.matches(".* daemon (700 |600 old .*)"));

    undo();
    assertThat(state()).isEqualTo(given);
  }

  @Test
  void givesAwayOnlyWhatDiffersInAnotherUsersTree() throws IOException {
    Needs.root();
    fill("tree", "old ");
    String task = "file: {path: @/tree, state: directory, recurse: true, owner: daemon}";
    apply(task);
    Files.setAttribute(root.resolve("tree/a"), "unix:mode", 04755);
    List<String> given = state();
    Files.setAttribute(root.resolve("tree/sub/x/y"), "unix:uid", 0);
    Files.setAttribute(root.resolve("tree/b b"), "unix:uid", 2);

    apply(task);

    assertThat(state()).isEqualTo(given);
  }

  @Test
  void unpacksOnlyTheFilesThatDiffer() throws Exception {
    fill("new", "old ");
    Files.createDirectories(root.resolve("tree"));
    String task = "unarchive: {src: @/new.tar, dest: @/tree, remote_src: true}";
    String pack = "tar -cf new.tar --mtime=2020-01-01 -C new .";
    shell(pack);
    apply(task);
    List<String> before = state();
    Object inode = Files.getAttribute(root.resolve("tree/b b"), "unix:ino");
    // Neither the size nor the time shows the first of these.
    shell("printf 'new a' >new/a; chmod 600 new/sub/b; chmod 700 new/sub/x; " + pack);

    apply(task);

    shell("diff -r new tree && test \"$(stat -c %a tree/sub/b tree/sub/x | xargs)\" = '600 700'");
    assertThat(Files.getAttribute(root.resolve("tree/b b"), "unix:ino")).isEqualTo(inode);
    undo();
    assertThat(state()).isEqualTo(before);
  }

  private void shell(String script) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("sh", "-c", script).directory(root.toFile()).start().waitFor())
        .as(script)
        .isZero();
  }

  @Test
  void bringsBackARemovedTree() throws IOException {
    fill("tree", "old ");
    List<String> before = state();

    apply("file: {path: @/tree, state: absent}");
    undo();

    assertThat(state()).isEqualTo(before);
  }
}
