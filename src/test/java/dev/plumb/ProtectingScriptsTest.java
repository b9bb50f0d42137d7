package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.host.lockout.ConfirmedChange;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.shell.ShellQuote;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs each {@link Transcript} that needs no services, and requires one for each protection. */
@Tag("process")
class ProtectingScriptsTest {

  private static final Path RESOURCES = Path.of("src/main/resources/dev/plumb");
  private static final Pattern INCLUDE = Pattern.compile("(?m)^ *# include (\\S+)");

  /** The beginnings of the scripts that protect a host, a secret or a quorum. */
  private static final Pattern PROTECTING =
      Pattern.compile(
          "engine/(?!predict/|task/)|host/lockout/|module/outage/|remote/|restore/|protect/|prune/"
              + "|transport/shell/lock|builtin/(firewall/|docker/undo/|cluster/etcd/(round|tls/certificate)-)");

  @Test
  void hasATranscriptForEachProtectingScript() throws IOException {
    List<Path> run =
        Stream.concat(Transcript.in("sandbox").stream(), Transcript.in("lab").stream())
            .flatMap(transcript -> transcript.scripts().stream())
            .flatMap(script -> withIncludes(Path.of(script)))
            .toList();

    try (Stream<Path> files = Files.walk(RESOURCES)) {
      assertThat(files.map(RESOURCES::relativize))
          .filteredOn(file -> file.toString().endsWith(".sh"))
          .filteredOn(file -> PROTECTING.matcher(file.toString()).lookingAt())
          .isNotEmpty()
          .filteredOn(file -> !run.contains(file))
          .as("scripts that no file in %s runs", Transcript.DIRECTORY)
          .isEmpty();
    }
  }

  private static Stream<Path> withIncludes(Path script) {
    return Stream.concat(
        Stream.of(script),
        INCLUDE
            .matcher(Transcript.read(RESOURCES.resolve(script)))
            .results()
            .map(include -> include.group(1))
            .map(name -> name.contains("/") ? Path.of(name) : script.resolveSibling(name))
            .flatMap(ProtectingScriptsTest::withIncludes));
  }

  @TestFactory
  List<DynamicTest> behavesAsTranscribed(@TempDir Path empty) throws IOException {
    Needs.mounts();
    Needs.programs("/usr/sbin/sshd", "sudo", "setfacl", "ip", "pgrep", "openssl");
    assumeTrue(
        !Files.getFileStore(Path.of("/")).type().equals("overlay")
            && Files.readString(Path.of("/proc/filesystems")).contains("overlay"),
        "needs an overlay over /");
    List<String> sandbox = List.of("bash", Transcript.DIRECTORY + "/sandbox.sh", empty.toString());

    // The cases mostly wait.
    try (ExecutorService some = Executors.newFixedThreadPool(4)) {
      return Transcript.in("sandbox").stream()
          .flatMap(transcript -> transcript.start(some, sandbox, "", trial()))
          .toList();
    }
  }

  private static Map<String, String> trial() {
    List<Step> steps =
        ConfirmedChange.steps(
            Command.of("cat", "rules"),
            Command.shell(". \"$FILE\"")
                .withEnvironment(Map.of("FILE", "./change"))
                .withInput(Bytes.utf8("new\n")),
            Command.of("tee", "rules"),
            Duration.ofMinutes(10));
    Probe<String> probe = ConfirmedChange.afterTrial(Probe.output(Command.of("true")));
    return Map.of(
        "trial-save", line(((Step.Run) steps.get(0)).command()),
        "trial-start", line(((Step.Run) steps.get(1)).command()),
        "trial-confirm", line(((Step.Reconnect) steps.get(2)).command()),
        "trial-probe", line(probe.questions().getFirst()));
  }

  private static String line(Command command) {
    return ShellQuote.line(List.of("printf", "%s", command.input().utf8()))
        + " | "
        + ShellQuote.line(command.words());
  }
}
