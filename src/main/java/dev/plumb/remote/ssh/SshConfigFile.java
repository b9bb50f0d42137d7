package dev.plumb.remote.ssh;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.FileTrust;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A configuration file of OpenSSH, read once for all hosts.
 *
 * @param lines in order
 * @param folder the directory of relative includes
 * @param owners the users who may write it and what it includes, and root; everybody if the list is
 *     empty
 */
record SshConfigFile(List<SshDirective> lines, Path folder, List<String> owners) {

  /**
   * Reads a file.
   *
   * @throws BadInputException if a line is invalid or another user can write the file
   */
  static SshConfigFile read(Path file, Path folder, List<String> owners) {
    List<SshDirective> lines = new ArrayList<>();
    try {
      if (!owners.isEmpty()) {
        requireTrust(file, owners);
      }
      byte[] bytes = InputFile.rawText(file).getBytes(StandardCharsets.ISO_8859_1);
      SourceText source =
          new SourceText(file.toString(), new String(bytes, StandardCharsets.UTF_8));
      int number = 0;
      for (String line : source.lines()) {
        number++;
        if (line.isBlank() || line.strip().startsWith("#")) {
          continue;
        }
        int column = line.length() - line.stripLeading().length() + 1;
        Place place = Place.of(source, number, column);
        lines.add(SshDirective.parse(line, place));
      }
    } catch (IOException e) {
      throw new BadInputException(
          "Ssh configuration not readable", "%s cannot be read: %s.".formatted(file, e));
    }
    return new SshConfigFile(lines, folder, owners);
  }

  private static void requireTrust(Path file, List<String> owners) throws IOException {
    FileTrust.doubt(file, owners)
        .ifPresent(why -> {
          throw new BadInputException(
              "Unsafe ssh configuration",
              "It could make plumb run programs of other users. " + why);
        });
  }
}
