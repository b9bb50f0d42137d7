package dev.plumb.cli.command;

import dev.plumb.diagnostic.BadInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files of a new cluster project, by their relative paths. */
final class ClusterProject {

  private static final List<String> COPIED =
      List.of("playbooks", "templates", "inventory/group_vars", "inventory/hosts.yml");

  private final SortedMap<Path, byte[]> files = new TreeMap<>();

  private ClusterProject() {}

  /** Reads the project from the directory of the launcher; every installed form has it there. */
  static ClusterProject shippedWith(Optional<Path> launcherDirectory) {
    Path home = launcherDirectory.orElseThrow(() -> incomplete("plumb runs without its launcher"));
    ClusterProject project = new ClusterProject();
    try {
      for (String top : COPIED) {
        try (Stream<Path> tree = Files.walk(home.resolve(top))) {
          for (Path file : tree.filter(ClusterProject::isSource).toList()) {
            project.files.put(home.relativize(file), Files.readAllBytes(file));
          }
        }
      }
      project.files.put(Path.of("cluster.md"), Files.readAllBytes(home.resolve("docs/cluster.md")));
    } catch (IOException e) {
      throw incomplete(e.getMessage() + " cannot be read");
    }
    project.add("plumb.yml", "# Defaults for options.\ninventory: inventory/hosts.yml\n");
    return project;
  }

  private static boolean isSource(Path file) {
    return Files.isRegularFile(file) && !file.toString().endsWith(".pyc");
  }

  private static BadInputException incomplete(String cause) {
    return new BadInputException(
        "Cluster project not found",
        "The files of the cluster belong beside the launcher, but %s. Install plumb again."
            .formatted(cause));
  }

  private void add(String path, String text) {
    files.put(Path.of(path), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes all files, or none if one of them exists. Returns their number. */
  int writeTo(Path directory) {
    List<Path> taken =
        files.keySet().stream()
            .filter(file -> Files.exists(directory.resolve(file), LinkOption.NOFOLLOW_LINKS))
            .toList();
    if (!taken.isEmpty()) {
      throw new BadInputException(
          "Project exists",
          "%s exists%s, and plumb init replaces no file. Name another directory."
              .formatted(
                  directory.resolve(taken.getFirst()),
                  taken.size() == 1 ? "" : " with " + (taken.size() - 1) + " more of its files"));
    }
    try {
      for (Map.Entry<Path, byte[]> file : files.entrySet()) {
        Path target = directory.resolve(file.getKey());
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.write(target, file.getValue(), StandardOpenOption.CREATE_NEW);
      }
    } catch (IOException e) {
      throw new BadInputException(
          "Project not written",
          "plumb cannot write %s. Name a directory that you can write to."
              .formatted(e.getMessage()));
    }
    return files.size();
  }
}
