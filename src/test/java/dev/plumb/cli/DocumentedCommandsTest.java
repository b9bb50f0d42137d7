package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.text.QuotedWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/**
 * Each command of plumb in the documentation has options and arguments that plumb accepts, and is
 * in the list of {@code system-tests/release/docs}, which runs those that need no special setup.
 */
class DocumentedCommandsTest {

  /** A line of code, or code in a sentence. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^ {4,}|^\\$ |^ +(?:- )?run: |`)(?:\\./)?plumb ([a-z][^\\n`|;&>]*)");

  private static final Path LIST = Path.of("lab/lib/documented-commands");

  @Test
  void areAcceptedAndListed() throws IOException {
    List<String> problems = new ArrayList<>();
    Set<String> run =
        Files.readAllLines(LIST).stream()
            .filter(line -> line.indexOf(" => ") > 0) // at 0, a preparation
            .map(line -> line.substring(0, line.indexOf(" => ")))
            .collect(Collectors.toSet());
    Set<String> documented = new HashSet<>();
    int commands = 0;
    for (Path page : pages()) {
      String text = Files.readString(page);
      Matcher found = COMMAND.matcher(text);
      while (found.find()) {
        String line =
            found
                .group(1)
                .replaceFirst("\\s+(#.*|\\\\)$| / .*", "")
                .replaceAll("[\\[\\]]", "")
                .strip();
        if (isCommand(line)) {
          commands++;
          try {
            Cli.commandLine(line.split(" ")[0])
                .parseArgs(QuotedWords.split(line).toArray(String[]::new));
            documented.add(line);
          } catch (MissingParameterException _) {
            // A sentence that only names the command.
          } catch (ParameterException e) {
            problems.add(page + ": plumb " + line + ": " + e.getMessage());
          }
        }
      }
    }

    assertThat(problems).isEmpty();
    assertThat(commands).isGreaterThan(50);
    assertThat(run).as(LIST.toString()).containsExactlyInAnyOrderElementsOf(documented);
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(Path.of("docs"))) {
      return Stream.concat(
              Stream.of(
                      "README.md",
                      "CONTRIBUTING.md",
                      "SECURITY.md",
                      "lab/README.md",
                      "lab/reference.md",
                      "system-tests/README.md",
                      "bench/README.md")
                  .map(Path::of),
              docs.filter(path -> path.toString().matches(".*\\.(md|yml|sh|service|cron)"))
                  .filter(path -> !path.startsWith("docs/adr"))
                  // Generated from the parser.
                  .filter(path -> !path.endsWith("commands.md")))
          .toList();
    }
  }

  /** Prose may begin a line with the name, too. */
  private static boolean isCommand(String line) {
    return Cli.commandLine("").getSubcommands().containsKey(line.split(" ")[0]);
  }
}
