package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks shell code with shellcheck, where it is installed; CI installs it. */
@Tag("process")
class ShellcheckTest {

  private static final Path RESOURCES = Path.of("src/main/resources/dev/plumb");
  private static final String SHELLS = "\\b(ba|da|k)?sh\\b";
  private static final Pattern PART = Pattern.compile("\\s*# (?:include|runs after) (\\S+\\.sh)");

  /**
   * What scripts for hosts do on purpose: {@code a= b=}, {@code A && B || fail}, code in single
   * quotes, variables of a subshell, library functions that a script does not call, and {@code test
   * -ef} (POSIX.1-2024).
   */
  private static final String IDIOMS =
      "--exclude=SC1007,SC2015,SC2016,SC2030,SC2031,SC2317,SC2329,SC3013";

  @Test
  void findsNothingInTheScriptsForHosts(@TempDir Path directory) throws Throwable {
    List<Path> scripts = shellFiles().stream().filter(ShellcheckTest::isForHosts).toList();
    Set<Path> parts = new HashSet<>();
    for (Path script : scripts) {
      Path assembled = directory.resolve(RESOURCES.relativize(script));
      Files.createDirectories(assembled.getParent());
      Files.write(assembled, assemble(script, parts));
    }
    // A part is checked within each script that has it.
    List<Path> whole =
        scripts.stream()
            .filter(script -> !parts.contains(script))
            .map(script -> directory.resolve(RESOURCES.relativize(script)))
            .toList();

    assertThat(parts).contains(RESOURCES.resolve("remote/place.sh"));
    List<Path> inputs = Stream.concat(scripts.stream(), parts.stream().sorted()).toList();
    Linter.unlessPassed(
        getClass(),
        "shellcheck",
        inputs,
        () ->
            Linter.findsNothing(
                List.of("shellcheck", "--format=gcc", "--shell=sh", IDIOMS), whole));
  }

  @Test
  void findsNothingInOtherShellFiles() throws Throwable {
    List<Path> files = shellFiles().stream().filter(file -> !isForHosts(file)).toList();

    assertThat(files).contains(Path.of("plumb"), Path.of(".ci/run"), Path.of("lab/lab"));
    List<Path> inputs = new ArrayList<>(Linter.withExempt(".sh", SHELLS));
    inputs.removeIf(ShellcheckTest::isForHosts);
    inputs.addAll(Linter.withExempt(".shellcheckrc", "shellcheck"));
    Linter.unlessPassed(
        getClass(),
        "shellcheck",
        inputs,
        () ->
            Linter.findsNothing(
                List.of("shellcheck", "--external-sources", "--source-path=SCRIPTDIR:lab"), files));
  }

  private static List<Path> shellFiles() throws IOException {
    return Linter.files(".sh", SHELLS);
  }

  private static boolean isForHosts(Path file) {
    return file.startsWith(RESOURCES) && !Linter.firstLine(file).startsWith("#!");
  }

  /** As {@code ShellScript}, but with the comments, which include directives for shellcheck. */
  private static List<String> assemble(Path script, Set<Path> parts) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(script)) {
      Matcher named = PART.matcher(line);
      if (named.matches()) {
        String name = named.group(1);
        Path part = name.contains("/") ? RESOURCES.resolve(name) : script.resolveSibling(name);
        parts.add(part);
        lines.addAll(assemble(part, parts));
      } else {
        lines.add(line);
      }
    }
    return lines;
  }
}
