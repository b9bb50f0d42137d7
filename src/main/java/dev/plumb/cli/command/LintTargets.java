package dev.plumb.cli.command;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.project.playbook.read.RolePlay;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the playbooks and roles that an argument of {@code plumb lint} stands for. */
final class LintTargets {

  /** A key of a play, at the top of a file. */
  private static final Pattern PLAY =
      Pattern.compile("(?m)^[- ] (hosts|([\\w.]+\\.)?import_playbook):");

  private LintTargets() {}

  /**
   * Returns a file or a role itself; for another directory, the playbooks and roles in it.
   *
   * @throws BadInputException if a directory has none
   */
  static List<Path> in(Path path) {
    if (!Files.isDirectory(path) || RolePlay.isRole(path)) {
      return List.of(path);
    }
    List<Path> found =
        Stream.of(path, path.resolve("playbooks"), path.resolve("roles"))
            .flatMap(folder -> entries(folder).stream())
            .filter(entry -> RolePlay.isRole(entry) || isPlaybook(entry))
            .map(Path::normalize)
            .toList();
    if (found.isEmpty()) {
      throw new BadInputException(
          "Playbook not found",
          "The directory %s is no role, and contains no playbook and no role.".formatted(path));
    }
    return found;
  }

  /** Returns a playbook, or one next to which the modules of a role are found. */
  static Path asPlaybook(Path target) {
    return Files.isDirectory(target) ? target.resolve("site.yml") : target;
  }

  static boolean isPlaybook(Path file) {
    try {
      return file.toString().matches(".*\\.ya?ml")
          && Files.isRegularFile(file)
          && PLAY.matcher(InputFile.signature(InputFile.bytes(file))).find()
          && isList(file);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /** An inventory has the key {@code hosts}, too. */
  private static boolean isList(Path file) {
    return !(YamlReader.readFile(file, file.toString(), Place.NONE, new Diagnostics()).orElse(null)
        instanceof Value.Entries);
  }

  static List<Path> entries(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(entry -> !String.valueOf(entry.getFileName()).startsWith("."))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw unreadable(folder, e);
    }
  }

  private static BadInputException unreadable(Path path, IOException e) {
    return new BadInputException(
        "File cannot be read", path + " cannot be read: " + e.getMessage() + ".");
  }
}
