package dev.plumb.transport;

import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.plumb.remote.Exec;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several new files in one request, which the host stages together where that is safe. */
class StagedWritesTest {

  private static final Exec DONE = Exec.Exited.of(0, "", "");
  private static final String TEXT = "it's $HOME `x` \\n %s \u00e4\u2603\t\r\n\n";

  /** Everybody can write to /tmp. */
  static final class InPrivateDirectory implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
        throws IOException {
      return Files.createTempDirectory(
              Path.of(System.getenv().getOrDefault("PLUMB_TEST_DIRECTORY", "target")), "new-files")
          .toRealPath();
    }
  }

  @TempDir(factory = InPrivateDirectory.class)
  Path directory;

  @TempDir Path programs;

  @BeforeEach
  void recordCallsOfChmod() throws IOException {
    for (Path above = directory; above != null; above = above.getParent()) {
      Set<PosixFilePermission> mode = Files.getPosixFilePermissions(above);
      assumeFalse(
          mode.contains(GROUP_WRITE) || mode.contains(OTHERS_WRITE),
          "other users can write to " + above);
    }
    program("chmod", "echo >>\"$0.calls\"; exec /bin/chmod \"$@\"");
  }

  private void program(String name, String line) throws IOException {
    Path program = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + line + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private List<Exec> write(String shell, String... names) {
    List<Step> steps =
        Stream.of(names)
            .<Step>map(name ->
                Step.Write.of(
                    RemotePath.of(directory + "/" + name),
                    Content.utf8(name + TEXT),
                    Optional.of(FileMode.of("0640"))))
            .toList();
    try (ShellHost host = EveryShellTest.host(shell, Map.of("PATH", programs + ":/usr/bin:/bin"))) {
      return host.send(new Request(RunAs.LOGIN, steps, List.of())).steps();
    }
  }

  private int callsOfChmod() throws IOException {
    return Files.readAllLines(programs.resolve("chmod.calls")).size();
  }

  private void assertWritten(String... names) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      assertThat(all.filter(Files::isRegularFile))
          .containsExactlyInAnyOrderElementsOf(Stream.of(names).map(directory::resolve).toList());
    }
    for (String name : names) {
      assertThat(Files.readString(directory.resolve(name))).isEqualTo(name + TEXT);
      assertThat(Files.getPosixFilePermissions(directory.resolve(name)))
          .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }
  }

  @ParameterizedTest
  @FieldSource("dev.plumb.transport.EveryShellTest#SHELLS")
  void stagesStagedWritesTogetherAndReplacesOthersByThemselves(String shell) throws IOException {
    Files.writeString(directory.resolve("old"), "old");

    assertThat(write(shell, "a", "old", "b", "c")).containsExactly(DONE, DONE, DONE, DONE);

    assertWritten("a", "old", "b", "c");
    // BusyBox runs its own chmod.
    if (!shell.contains("busybox")) {
      assertThat(callsOfChmod()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rwxrwx---", "rwx---rwx"})
  void stagesEachByItselfBelowADirectoryOfOthers(String mode) throws IOException {
    Files.createDirectories(directory.resolve("shared/own"));
    Files.setPosixFilePermissions(
        directory.resolve("shared/own"), PosixFilePermissions.fromString("rwx------"));
    Files.setPosixFilePermissions(
        directory.resolve("shared"), PosixFilePermissions.fromString(mode));

    assertThat(write("/bin/sh", "shared/own/a", "shared/own/b")).containsExactly(DONE, DONE);

    assertWritten("shared/own/a", "shared/own/b");
    assertThat(callsOfChmod()).isEqualTo(2);
  }

  @Test
  void stagesEachByItselfBehindALink() throws IOException {
    Files.createSymbolicLink(directory.resolve("link"), Path.of("."));

    assertThat(write("/bin/sh", "link/a", "link/b")).containsExactly(DONE, DONE);

    assertThat(callsOfChmod()).isEqualTo(2);
  }

  @Test
  void leavesNothingOfTheFilesAfterAFailure() throws IOException {
    Files.createDirectory(directory.resolve("b"));

    assertThat(write("/bin/sh", "a", "b", "c"))
        .containsExactly(
            DONE, Exec.Exited.of(1, "", "plumb: " + directory + "/b is a directory\n"));

    assertWritten("a");
  }

  @Test
  void reportsAMissingDirectoryForItsOwnFile() throws IOException {
    assertThat(write("/bin/sh", "a", "none/b", "c"))
        .containsExactly(
            DONE,
            Exec.Exited.of(1, "", "plumb: the directory " + directory + "/none does not exist\n"));

    assertWritten("a");
  }

  @Test
  void placesNoFileWhoseStagingWasKilled() throws IOException {
    program("sync", "kill -s KILL $$");

    assertThat(write("/bin/sh", "a", "b")).singleElement().matches(end -> !end.exitedWithZero());

    assertWritten();
  }
}
