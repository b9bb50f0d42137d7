package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.PastedSpaces;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.engine.event.Event;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.ProjectDirectory;
import dev.plumb.report.OutputFile;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The hosts that a run did not finish, one name per line, for {@code --limit @FILE}. Kept below the
 * working directory.
 */
public final class RetryFile {

  private static final Path FILE = Path.of(".plumb", "retry");

  private RetryFile() {}

  /** Writes the file after a run, or deletes it if every host succeeded; returns a hint. */
  public static Optional<String> write(Event.RunEnded ended, ProcessEnvironment environment) {
    TreeSet<String> unfinished = new TreeSet<>();
    ended
        .hosts()
        .forEach((host, counts) -> {
          if (counts.isUnfinished()) {
            unfinished.add(host.value());
          }
        });
    ended.stopped().stream().map(HostName::value).forEach(unfinished::add);
    ended.notAttempted().stream().map(HostName::value).forEach(unfinished::add);
    Path file = environment.workingDirectory().resolve(FILE);
    try {
      if (unfinished.isEmpty()) {
        Files.deleteIfExists(file);
        return Optional.empty();
      }
      OutputFile.write(
          ProjectDirectory.create("", environment).resolve("retry"),
          false,
          out -> out.write(Bytes.utf8(String.join("\n", unfinished) + "\n").toArray()));
      boolean narrows =
          !ended.hosts().keySet().stream().map(HostName::value).allMatch(unfinished::contains);
      // A run ends with one piece of advice.
      return Optional.of("To continue with the unfinished hosts only:\n    --limit @" + FILE)
          .filter(_ -> ended.notUndone().isEmpty() && narrows);
    } catch (IOException e) {
      // The run counts more than this file, and its recap names the hosts.
      return Optional.of(FILE + " lists the hosts of an earlier run: " + e.getMessage() + ".")
          .filter(_ -> Files.exists(file));
    }
  }

  /** Resolves the pattern of {@code --limit}: itself, or the host names in the file after @. */
  static String pattern(String limit, ProcessEnvironment environment) {
    if (limit.matches("(?s)[\\s,:]*|\\s*[,:]\\s*[!&].*")) {
      throw Flags.invalid(
          "--limit",
          "names no host, perhaps because a variable is empty. For all hosts, pass --limit all");
    }
    if (!limit.startsWith("@")) {
      return limit;
    }
    Path file = environment.workingDirectory().resolve(limit.substring(1));
    try {
      List<String> names =
          InputFile.text(file)
              .lines()
              .map(PastedSpaces::strip)
              .filter(line -> !line.isEmpty() && !line.startsWith("#"))
              .toList();
      if (!names.isEmpty()) {
        return String.join(",", names);
      }
      throw Flags.invalid("--limit", "must name a file with host names, but " + file + " has none");
    } catch (IOException e) {
      throw new BadInputException(
          "Limit file not readable",
          "The option --limit names the file "
              + file
              + ", which "
              + (e instanceof TextDecoder.NotTextException
                  ? e.getMessage()
                  : "is missing or not readable."));
    }
  }
}
