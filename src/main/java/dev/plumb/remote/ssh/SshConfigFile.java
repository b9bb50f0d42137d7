package dev.plumb.remote.ssh;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.FileTrust;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/**
 * A configuration file of OpenSSH, read once for all hosts.
 *
 * @param lines in order
 */
record SshConfigFile(List<Line> lines) {

  private static final int MAX_DEPTH = 16;

  /** A line, and the files that it includes. */
  record Line(SshDirective directive, List<SshConfigFile> included) {}

  /**
   * Reads a file and what it includes.
   *
   * @param folder the directory of relative includes
   * @param owners the users who may write the file, and root; everybody if the list is empty
   * @throws BadInputException if a line is invalid or another user can write the file
   */
  static SshConfigFile read(Path file, Path folder, Path home, List<String> owners) {
    return read(file, folder, home, owners, 0);
  }

  private static SshConfigFile read(
      Path file, Path folder, Path home, List<String> owners, int depth) {
    List<Line> lines = new ArrayList<>();
    try {
      if (!owners.isEmpty()) {
        requireTrust(file, owners);
      }
      SourceText source = new SourceText(file.toString(), InputFile.rawText(file));
      int number = 0;
      for (String line : source.lines()) {
        number++;
        if (line.isBlank() || line.strip().startsWith("#")) {
          continue;
        }
        int column = line.length() - line.stripLeading().length() + 1;
        Place place = Place.of(source, number, column);
        SshDirective directive = SshDirective.parse(line, place);
        List<SshConfigFile> included = new ArrayList<>();
        if (directive.keyword().equals("include")) {
          if (depth == MAX_DEPTH) {
            throw SshDirective.invalid(place, "Files include each other in a loop.");
          }
          for (String pattern : directive.arguments()) {
            for (Path each : matching(pattern, folder, home)) {
              included.add(read(each, folder, home, owners, depth + 1));
            }
          }
        }
        lines.add(new Line(directive, included));
      }
    } catch (IOException e) {
      throw new BadInputException(
          "Ssh configuration not readable", "%s cannot be read: %s.".formatted(file, e));
    }
    return new SshConfigFile(lines);
  }

  private static void requireTrust(Path file, List<String> owners) throws IOException {
    FileTrust.doubt(file, owners)
        .ifPresent(
            why -> {
              throw new BadInputException(
                  "Unsafe ssh configuration",
                  "It could make plumb run programs of other users. " + why);
            });
  }

  /** Returns the files that match a pattern in the last part of a path, in order. */
  private static List<Path> matching(String pattern, Path folder, Path home) throws IOException {
    if (pattern.indexOf(0) >= 0) {
      return List.of();
    }
    Path path =
        pattern.startsWith("~/") ? home.resolve(pattern.substring(2)) : folder.resolve(pattern);
    Path parent = path.getParent();
    if (parent == null || !Files.isDirectory(parent)) {
      return List.of();
    }
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found =
        Files.newDirectoryStream(parent, String.valueOf(path.getFileName()))) {
      found.forEach(
          file -> {
            if (Files.isRegularFile(file)) {
              files.add(file);
            }
          });
    } catch (PatternSyntaxException _) {
      // As in glob(3), a bracket without its partner stands for itself.
      return Files.isRegularFile(path) ? List.of(path) : List.of();
    }
    files.sort(null);
    return files;
  }
}
