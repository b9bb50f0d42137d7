package dev.plumb.builtin.file.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileReadingTest {

  private final ModuleHarness<SlurpModule.Spec, TextFile> slurp =
      ModuleHarness.of(new SlurpModule());
  private final ModuleHarness<FindSpec, FoundFiles> find =
      ModuleHarness.of(new FindModule()).withReadOnly("/bin/sh");
  private final ModuleHarness<TempFileModule.Spec, FileEntry> tempfile =
      ModuleHarness.of(new TempFileModule());

  private final Path folder;

  FileReadingTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void slurpsAFileAsBase64() throws IOException {
    Files.write(folder.resolve("f"), new byte[] {0, (byte) 0xff});

    assertThat(LocalModuleRunner.in(folder).apply(slurp, "src: " + folder + "/f"))
        .containsEntry("content", Value.text("AP8="));
    slurp
        .plan("src: /f", new TextFile.Missing())
        .isBlocked("File does not exist")
        .fixableByEarlierTask();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          patterns: '*.log'                              | a.log, old b.log
          {patterns: 'a.*,*.txt'}                        | a.log, c.txt
          {patterns: ['\\w+[.]log'], use_regex: true}    | a.log
          {patterns: '*.log', excludes: 'old*'}          | a.log
          {patterns: '*.log', recurse: true}             | a.log, old b.log, d.log
          {patterns: '*.log', recurse: true, depth: 1}   | a.log, old b.log
          file_type: directory                           | sub
          {file_type: any, hidden: true}                 | .h, a.log, c.txt, old b.log, sub
          {age: 2d}                                      | old b.log
          {age: -1h, patterns: '*.log'}                  | a.log
          {size: 1k}                                     | c.txt
          {size: 1k, file_type: directory}               | sub
          {patterns: '[!a]*.[l-t]*'}                     | c.txt, old b.log
          {contains: 'c{3}', get_checksum: true}         | c.txt
          {contains: 'x', patterns: '*.log'}             |
          {contains: '[ab]$', read_whole_file: true}     | a.log, old b.log
          """)
  void findsFiles(String args, @Nullable String names) throws IOException {
    Files.writeString(folder.resolve("a.log"), "a");
    Files.writeString(folder.resolve(".h"), "a");
    Files.writeString(folder.resolve("c.txt"), "c".repeat(2000));
    Files.writeString(folder.resolve("old b.log"), "b");
    Files.setLastModifiedTime(
        folder.resolve("old b.log"), FileTime.from(Instant.parse("2020-01-01T00:00:00Z")));
    Files.writeString(Files.createDirectory(folder.resolve("sub")).resolve("d.log"), "d");

    Map<String, Value> found =
        LocalModuleRunner.in(folder)
            .apply(find, "{paths: %s, %s}".formatted(folder, args.replaceAll("^\\{|}$", "")));

    assertThat(
            ((Value.Items) Objects.requireNonNull(found.get("files")))
                .list().stream()
                    .map(file -> ((Value.Entries) file).get("path").orElseThrow().toString())
                    .map(path -> path.substring(path.lastIndexOf('/') + 1))
                    .collect(Collectors.joining(", ")))
        .isEqualTo(Objects.requireNonNullElse(names, ""));
  }

  @Test
  void skipsMissingDirectoriesButNotUnreadableOnes() {
    FindSpec spec = find.read("paths: /x");

    assertThat(
            FoundFiles.parse(
                    spec, Exec.Exited.of(1, "17\0", "find: '/x': No such file or directory\n"))
                .map(FoundFiles::skipped))
        .isEqualTo(Reading.of(Map.of("/x", Value.text("No such file or directory"))));
    assertThat(FoundFiles.parse(spec, Exec.Exited.of(1, "17\0", "find: '/x': Permission denied\n")))
        .isInstanceOf(Reading.Unreadable.class);
    assertThat(
            FoundFiles.parse(spec, Exec.Exited.of(1, "17\0", "find: '/x': Input/output error\n")))
        .isInstanceOf(Reading.Unreadable.class);
    find.rejects(
        "{paths: /x, age: 2y}",
        "Invalid arguments: The module find must have a limit such as \"10d\", but was given"
            + " \"2y\".");
  }

  @Test
  void createsATemporaryDirectory() {
    Map<String, Value> made =
        LocalModuleRunner.in(folder)
            .apply(
                tempfile, "{path: %s, state: directory, prefix: a., suffix: .d}".formatted(folder));

    assertThat(folder.resolve(name(made))).isDirectory();
    assertThat(name(made)).matches("a\\.\\w{8}\\.d");
  }

  @Test
  void createsNothingInAMissingDirectory() {
    tempfile
        .plan("path: /srv/none", new FileEntry.Missing())
        .isBlocked("Directory does not exist")
        .fixableByEarlierTask()
        .withDetail(
            """
            There is no directory /srv/none on the host. A task before this one can create it:
                file: path=/srv/none state=directory\
            """);
  }

  private static String name(Map<String, Value> made) {
    return Objects.requireNonNull(made.get("path")).toString().replaceFirst(".*/", "");
  }
}
