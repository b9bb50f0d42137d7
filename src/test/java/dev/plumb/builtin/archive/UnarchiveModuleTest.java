package dev.plumb.builtin.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.Needs;
import dev.plumb.builtin.archive.UnarchiveModule.Comparison;
import dev.plumb.builtin.archive.UnarchiveModule.Found;
import dev.plumb.change.Plan;
import dev.plumb.module.Interrupted;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnarchiveModuleTest {

  private final ModuleHarness<UnarchiveModule.Spec, Found> unarchive =
      ModuleHarness.of(new UnarchiveModule()).withReadOnly("/bin/sh");

  private static Found found(Comparison directory) {
    return new Found(directory, List.of());
  }

  @Test
  void unpacksAnArchiveOfTheHost() {
    unarchive
        .plan(
            "{src: /a.tgz, remote_src: true, dest: /opt, owner: app, extra_opts: --strip-components=1}",
            found(Comparison.DIFFERENT))
        .describes("files: not unpacked from this archive -> as in the archive")
        .needs(
            """
            files: absent or different -> as in the archive
              run unpack /opt /a.tgz \t\t--strip-components=1\t\tapp\t  app    --strip-components=1
            """);
  }

  @Test
  void trustsNoListThatIsEmptyCutOrNewer(@TempDir Path folder) throws IOException {
    Files.createDirectories(folder.resolve("app"));
    Files.writeString(folder.resolve("app/a"), "1");
    Files.writeString(folder.resolve("app/b"), "2");
    LocalModuleRunner.run(
        Command.of("tar", "-C", folder.toString(), "-czf", folder + "/app.tgz", "app"));
    Files.createDirectory(folder.resolve("to"));
    UnarchiveModule module = new UnarchiveModule();
    UnarchiveModule.Spec spec =
        unarchive.read("{src: %1$s/app.tgz, remote_src: true, dest: %1$s/to}".formatted(folder));
    Plan<Found> plan = module.plan(spec, found(Comparison.DIFFERENT));
    Step step = ((Plan.Needed<Found>) plan).changes().getFirst().steps().getFirst();
    LocalModuleRunner.run(((Step.Run) step).command());
    String list =
        StateFolder.find("/archives")
            + "s=$(sha256sum <\"$1/app.tgz\"); k=$(printf '%s\\n' \"$1/to\" \"${s%% *}\" \"$2\" | sha256sum); l=$d/${k%% *}; ";
    Function<String, String> after =
        damage -> {
          LocalModuleRunner.run(Command.shell(list + damage, folder.toString(), spec.options()));
          return LocalModuleRunner.probe(unarchive, spec).directory().toString();
        };

    try {
      assertThat(after.apply("cp \"$l\" \"$1/list\"")).contains("SAME");
      assertThat(after.apply("sed -i '$d' \"$l\"")).contains("DIFFERENT");
      assertThatThrownBy(() -> after.apply("echo 2 x >\"$l.format\""))
          .hasMessageContaining("format 2");
      // Release 0.1.0 wrote no file with the format.
      assertThat(after.apply("rm \"$l.format\"; cp \"$1/list\" \"$l\"")).contains("SAME");
      assertThat(after.apply(": >\"$l\"")).contains("DIFFERENT");
    } finally {
      LocalModuleRunner.run(
          Command.shell(list + "rm -f \"$l\"*", folder.toString(), spec.options()));
    }
  }

  @Test
  void needsItsDirectoryAndArchive() {
    unarchive.plan("{src: a.tgz, dest: /opt}", found(Comparison.SAME)).isInSync();
    unarchive.plan("{src: a.tgz, dest: /opt}", found(Comparison.CREATED)).isInSync();
    unarchive
        .plan("{src: a.tgz, dest: /opt}", found(Comparison.NO_DIRECTORY))
        .isBlocked("Directory does not exist")
        .fixableByEarlierTask();
    unarchive
        .plan("{src: /a.tgz, remote_src: true, dest: /opt}", found(Comparison.NO_ARCHIVE))
        .isBlocked("File does not exist")
        .fixableByEarlierTask();
  }

  @Test
  void listsWhatIsInTheArchive(@TempDir Path folder) throws IOException {
    Files.createDirectories(folder.resolve("app/a b"));
    Files.writeString(folder.resolve("app/a b/c"), "1");
    LocalModuleRunner.run(
        Command.of("tar", "-C", folder.toString(), "-czf", folder + "/app.tgz", "app"));
    Files.createDirectory(folder.resolve("to"));

    assertThat(
            LocalModuleRunner.in(folder)
                .apply(
                    unarchive,
                    "{src: DIR/app.tgz, remote_src: true, dest: DIR/to, list_files: true}"
                        .replace("DIR", folder.toString()))
                .get("files"))
        .hasToString("[app/, app/a b/, app/a b/c]");
    assertThat(folder.resolve("to/app/a b/c")).hasContent("1");
  }

  @Test
  void keepsNewerFiles(@TempDir Path folder) throws IOException {
    Files.createDirectories(folder.resolve("app"));
    for (String name : List.of("old", "new", "missing")) {
      Files.writeString(folder.resolve("app/" + name), "archive");
    }
    LocalModuleRunner.run(
        Command.of("tar", "-C", folder.toString(), "-czf", folder + "/app.tgz", "app"));
    Files.createDirectories(folder.resolve("to/app"));
    for (String name : List.of("old", "new")) {
      Files.writeString(folder.resolve("to/app/" + name), "host");
    }
    Files.setLastModifiedTime(folder.resolve("to/app/old"), FileTime.fromMillis(0));
    Files.setLastModifiedTime(
        folder.resolve("to/app/new"), FileTime.from(Instant.now().plusSeconds(60)));

    LocalModuleRunner.in(folder)
        .apply(
            unarchive,
            "{src: DIR/app.tgz, remote_src: true, dest: DIR/to, keep_newer: true}"
                .replace("DIR", folder.toString()));

    assertThat(folder.resolve("to/app/old")).hasContent("archive");
    assertThat(folder.resolve("to/app/missing")).hasContent("archive");
    assertThat(folder.resolve("to/app/new")).hasContent("host");
  }

  private static String shell(Path folder, String line) {
    Exec.Exited ended =
        (Exec.Exited) LocalModuleRunner.run(Command.shell(line).inFolder(folder.toString()));
    assertThat(ended.succeeded()).as(ended.err()).isTrue();
    return ended.out();
  }

  private static String task(Path folder, String more) {
    return "{src: %1$s/a, remote_src: true, dest: %1$s/to, %2$s}".formatted(folder, more);
  }

  private void apply(Path folder, String more) {
    LocalModuleRunner.in(folder).apply(unarchive, task(folder, more));
  }

  @Test
  void managesOddNamesAndImpliedDirectories(@TempDir Path folder) {
    shell(
        folder,
        """
        mkdir -p to deep/a/b
        echo 1 | tee "deep/a/b/$(printf 'caf\\303\\251')" 'deep/a/b/x\\y'
        tar -cf a deep/a/b/*
        """);

    apply(folder, "mode: '0710'");
    shell(folder, "for f in to/deep/a/b/*; do echo 2 >\"$f\"; done");
    apply(folder, "mode: '0710'");

    assertThat(shell(folder, "find to/deep ! -perm 710; cat to/deep/a/b/*")).isEqualTo("1\n1\n");
  }

  @Test
  void passesOptionsToUnzip(@TempDir Path folder) {
    Needs.programs("zip", "unzip");
    shell(folder, "mkdir to app && touch app/x app/y && zip -qr a.zip app && mv a.zip a");

    apply(folder, "extra_opts: [-j], exclude: [app/y]");

    assertThat(shell(folder, "ls to")).isEqualTo("x\n");
  }

  @Test
  void unpacksOnlyDirectoriesAndLinks(@TempDir Path folder) {
    shell(folder, "mkdir -p to app/empty && ln -s none app/link && tar -cf a app");

    apply(folder, "extra_opts: ['--strip-components', '1']");
    shell(folder, "rm to/link");
    apply(folder, "extra_opts: ['--strip-components', '1']");

    assertThat(shell(folder, "ls to")).isEqualTo("empty\nlink\n");
  }

  @Test
  void unpacksReadOnlyDirectoriesWithoutRoot(@TempDir Path folder) {
    Needs.root();
    shell(
        folder,
        "mkdir -p to app/sub && touch app/sub/x && chmod -R 555 app && tar -cf a app && chown -R 65534 .");
    Plan.Needed<Found> plan =
        (Plan.Needed<Found>) unarchive.plan(task(folder, ""), found(Comparison.DIFFERENT)).plan();
    List<String> words =
        new ArrayList<>(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    words.addAll(((Step.Run) plan.changes().getFirst().steps().getFirst()).command().words());
    Command unpack = Command.of(words).withEnvironment(Map.of("XDG_STATE_HOME", folder + "/state"));

    assertThat(LocalModuleRunner.run(unpack)).isEqualTo(Exec.Exited.of(0, "", ""));
    assertThat(LocalModuleRunner.run(unpack)).isEqualTo(Exec.Exited.of(0, "", ""));

    assertThat(shell(folder, "find to -mindepth 1 -printf '%m %P\\n'"))
        .isEqualTo("555 app\n555 app/sub\n555 app/sub/x\n");
  }

  @Test
  void finishesAnInterruptedMoveAlthoughCreatesExists(@TempDir Path folder) throws IOException {
    LocalModuleRunner.run(
        Command.shell("mkdir from to && touch from/a from/b && tar -C from -cf x.tar a b")
            .inFolder(folder.toString()));
    String task =
        "{src: DIR/x.tar, remote_src: true, dest: DIR/to, creates: DIR/to/a}"
            .replace("DIR", folder.toString());
    LocalModuleRunner local = LocalModuleRunner.in(folder);
    Interrupted.run(local.check(unarchive, task), folder, "mv", "real \"$3\" .; stop");
    assertThat(folder.resolve("to/a")).exists();
    assertThat(folder.resolve("to/b")).doesNotExist();

    local.apply(unarchive, task);

    assertThat(folder.resolve("to").toFile().list()).containsExactlyInAnyOrder("a", "b");
  }

  @ParameterizedTest
  @CsvSource({"0644, 644", "0755, 755", "640, 640", "400, 400"})
  void readsAModeWithoutQuotes(String written, String mode, @TempDir Path folder) {
    shell(folder, "mkdir to && touch x && tar -cf a x");

    apply(folder, "mode: " + written);

    assertThat(shell(folder, "stat -c %a to/x")).isEqualTo(mode + "\n");
  }
}
