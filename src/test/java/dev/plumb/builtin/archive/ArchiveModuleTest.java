package dev.plumb.builtin.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.change.Plan;
import dev.plumb.module.Interrupted;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveModuleTest {

  private final ModuleHarness<ArchiveModule.Spec, ArchiveModule.Found> archive =
      ModuleHarness.of(new ArchiveModule()).withReadOnly("/bin/sh");

  @TempDir private Path folder;

  @BeforeEach
  void someFiles() throws IOException {
    Files.createDirectories(folder.resolve("app/cache"));
    Files.writeString(folder.resolve("app/a b"), "1");
    Files.writeString(folder.resolve("app/cache/c"), "2");
    Files.writeString(folder.resolve("x.conf"), "3");
  }

  private void apply(String text) {
    LocalModuleRunner.in(folder).apply(archive, task(text));
  }

  private String task(String text) {
    return text.replace("DIR", folder.toString());
  }

  private static String output(String... words) {
    return ((Exec.Exited) LocalModuleRunner.run(Command.of(words))).out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "bz2", "xz", "tar", "zip"})
  void packsFilesAndFindsOutWhenTheyChange(String format) throws IOException {
    Needs.programs(
        switch (format) {
          case "bz2" -> new String[] {"bzip2"};
          case "zip" -> new String[] {"zip", "unzip"};
          case "xz" -> new String[] {"xz"};
          default -> new String[0];
        });
    String task =
        "{path: [DIR/app, 'DIR/*.conf'], exclude_path: DIR/app/cache, dest: DIR/out, format: %s}"
            .formatted(format);

    apply(task);
    String names =
        format.equals("zip")
            ? output("unzip", "-Z1", folder + "/out")
            : output("tar", "-tf", folder + "/out");
    Files.writeString(folder.resolve("x.conf"), "4");

    assertThat(names).isEqualTo("app/\napp/a b\nx.conf\n");
    archive
        .plan(task(task), LocalModuleRunner.probe(archive, archive.read(task(task))))
        .needs(
            """
            archive: outdated -> current
              run archive %s/app %s/out
            """
                .formatted(folder, folder));
  }

  @Test
  void packsNamesWithSpaces() throws IOException {
    Files.writeString(folder.resolve("x y.conf"), "5");

    apply("{path: ['DIR/x y.conf', DIR/x.conf], dest: DIR/out, format: tar}");

    assertThat(output("tar", "-tf", folder + "/out")).isEqualTo("x y.conf\nx.conf\n");
  }

  @Test
  void compressesASingleFile() {
    apply("{path: DIR/x.conf, dest: DIR/x.gz}");

    assertThat(output("gzip", "-dc", folder + "/x.gz")).isEqualTo("3");
  }

  @Test
  void removesWhatItPacked() {
    apply("{path: DIR/app, dest: DIR/app.tgz, remove: true, mode: '0600'}");
    apply("{path: DIR/app, dest: DIR/app.tgz, remove: true, mode: '0600'}");

    assertThat(folder.resolve("app")).doesNotExist();
    assertThat(output("tar", "-xOf", folder + "/app.tgz", "app/a b")).isEqualTo("1");
    String none = task("{path: DIR/none, dest: DIR/none.tgz}");
    archive
        .plan(none, LocalModuleRunner.probe(archive, archive.read(none)))
        .isBlocked("Nothing to pack")
        .fixableByEarlierTask();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'DIR/*.conf'", "[DIR/x.conf, DIR/none]"})
  void packsATarIfSeveralFilesCouldMatch(String path) {
    apply("{path: %s, dest: DIR/out}".formatted(path));

    assertThat(output("tar", "-tf", folder + "/out")).isEqualTo("x.conf\n");
  }

  @Test
  void refusesALinkToADirectory() throws IOException {
    Files.createSymbolicLink(folder.resolve("link"), Path.of("app"));

    new ModuleHarness.Planned<>(
            LocalModuleRunner.in(folder).check(archive, task("{path: DIR/link/, dest: DIR/out}")))
        .isBlocked("Path is a symbolic link");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\nb", "a\rb", ".plumb-x"})
  void neverRemovesWhatItDidNotPack(String name) throws IOException {
    Path file = Files.writeString(folder.resolve("app/" + name), "1");
    LocalModuleRunner runner = LocalModuleRunner.in(folder);

    runner.run(
        runner.check(archive, task("{path: DIR/app, dest: DIR/out, format: zip, remove: true}")));

    assertThat(file).exists();
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void refusesAMatchWithALineBreak() throws IOException {
    Files.writeString(folder.resolve("app/x\n"), "1");

    assertThat(
            LocalModuleRunner.in(folder).check(archive, task("{path: 'DIR/app/*', dest: DIR/out}")))
        .isInstanceOf(Plan.Blocked.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DIR/app/cache", "DIR/app/cache/c"})
  void matchesExcludedPathsNameByName(String path) {
    apply(
        "{path: %s, exclude_path: 'DIR/app/*c', dest: DIR/out, format: tar, remove: true}"
            .formatted(path));

    assertThat(output("tar", "-xOf", folder + "/out")).isEqualTo("2");
  }

  @Test
  void excludesWithAWildcardAboveThePath() {
    apply("{path: DIR/app/cache, exclude_path: 'DIR/*/cache/c', dest: DIR/out}");

    assertThat(output("tar", "-tf", folder + "/out")).isEqualTo("cache/\n");
  }

  @Test
  void keepsTheArchiveAfterAnInterruptedRemoval() throws IOException {
    String task = task("{path: [DIR/app, DIR/x.conf], dest: DIR/out, format: tar, remove: true}");
    LocalModuleRunner local = LocalModuleRunner.in(folder);
    Interrupted.run(
        local.check(archive, task), folder, "rm", "real \"$@\"; [ \"$1\" != -rf ] || stop");
    assertThat(folder.resolve("app")).doesNotExist();

    Files.createDirectory(folder.resolve("app"));
    Files.writeString(folder.resolve("app/new"), "4");
    assertThat(local.check(archive, task)).isInstanceOf(Plan.Refused.class);
    Files.delete(folder.resolve("app/new"));
    local.apply(archive, task);

    assertThat(output("tar", "-tf", folder + "/out")).contains("app/a b", "x.conf");
    assertThat(folder.resolve("x.conf")).doesNotExist();
  }
}
