package dev.plumb.host.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.local.LocalHost;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The probes of files, answered by the real programs of each implementation that is installed. */
@ParameterizedClass
@ValueSource(strings = {"gnu", "busybox", "uutils"})
@Tag("slow")
class EveryCoreutilsTest {

  @Parameter String implementation = "";

  @TempDir private Path temp;

  private final LocalHost host =
      new LocalHost(
          new Target(
              new HostName("here"),
              Target.Kind.LOCAL,
              "here",
              LoginOptions.NONE,
              BecomeOptions.SUDO),
          new OutputMemory());

  @BeforeEach
  void provideThePrograms() throws IOException {
    Files.writeString(temp.resolve("file"), "a\n");
    Files.createSymbolicLink(temp.resolve("loop"), Path.of("loop"));
    Path bin = Files.createDirectory(temp.resolve("bin"));
    for (String name : List.of("stat", "cat", "ls", "md5sum")) {
      Path program =
          switch (implementation) {
            case "busybox" -> Path.of("/usr/bin/busybox");
            case "uutils" ->
                Path.of(System.getProperty("plumb.uutils", "/usr/lib/cargo/bin/coreutils"), name);
            default -> Path.of("/usr/bin", name);
          };
      assumeTrue(Files.isExecutable(program), program + " is not installed");
      String applet = implementation.equals("busybox") ? name : "";
      Files.writeString(
          bin.resolve(name), "#!/bin/sh\nexec %s %s \"$@\"\n".formatted(program, applet));
      Files.setPosixFilePermissions(
          bin.resolve(name), PosixFilePermissions.fromString("rwx------"));
    }
  }

  @AfterEach
  void close() {
    host.close();
  }

  private List<Exec> ask(List<Command> questions) {
    Map<String, String> path = Map.of("PATH", temp + "/bin:/usr/bin:/bin");
    return host.send(
            Request.ask(
                RunAs.LOGIN, questions.stream().map(one -> one.withEnvironment(path)).toList()))
        .answers();
  }

  private <T> Reading<T> read(Probe<T> probe) {
    return probe.read(ask(probe.questions()));
  }

  private RemotePath path(String name) {
    return RemotePath.of(temp + "/" + name);
  }

  @Test
  void distinguishesAnAbsenceFromAFailure() {
    assertThat(read(FileEntry.probe(temp + "/no"))).isEqualTo(Reading.of(new FileEntry.Missing()));
    assertThat(read(FileEntry.probe(temp + "/file/x")))
        .isEqualTo(Reading.of(new FileEntry.Obstructed()));
    assertThat(read(FileEntry.probe(temp + "/loop/x"))).isInstanceOf(Reading.Unreadable.class);
    assertThat(read(TextFile.probe(path("no")))).isEqualTo(Reading.of(new TextFile.Missing()));
    assertThat(read(TextFile.probe(path("loop")))).isInstanceOf(Reading.Unreadable.class);
    assertThat(read(FolderEntries.probe(path("no")))).isEqualTo(Reading.of(List.of()));
    assertThat(read(FolderEntries.probe(path("file/x")))).isEqualTo(Reading.of(List.of()));
    assertThat(read(FolderEntries.probe(path("loop/x")))).isInstanceOf(Reading.Unreadable.class);
  }

  @Test
  void distinguishesThemInScripts() {
    List<Command> questions =
        List.of("file", "no", "file/x", "loop/x").stream()
            .map(name -> Command.shell(FileErrors.EXISTS + "exists \"$1\"", temp + "/" + name))
            .toList();

    assertThat(ask(questions))
        .extracting(answer -> ((Exec.Exited) answer).status())
        .containsExactly(0, 1, 1, 2);
  }

  @Test
  void takesDigestsOfFilesBetweenOtherPaths() {
    Probe<List<Optional<String>>> digests =
        Probe.all(
            List.of("no", "bin", "file", "loop", "file/x").stream()
                .map(name -> DigestAlgorithm.MD5.probe(path(name)))
                .toList());

    assertThat(read(digests))
        .isEqualTo(
            Reading.of(
                List.of(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of("60b725f10c9c85c70d97880dfe8191b3"),
                    Optional.empty(),
                    Optional.empty())));
  }

  @Test
  void readsTheTargetsOfLinksWhateverTheyContain() {
    List<String> texts =
        List.of("a", "it's", "a\"b'c", "'", "a -> b", "a\nb\tc", "ü:€", "$x\\n", "'$'\\n''");
    for (String name : texts) {
      for (String target : texts) {
        String link = temp + "/" + name;
        ask(List.of(Command.of("ln", "-sfT", "--", target, link)));

        assertThat(read(FileEntry.probe(link).map(FileEntry::describe)))
            .as(name)
            .isEqualTo(Reading.of("link to " + target));
      }
    }
  }
}
