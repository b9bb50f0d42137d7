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
import java.util.SortedMap;
import java.util.TreeMap;

/** The files that {@code plumb init} writes, by their relative paths. */
final class NewFiles {

  private final SortedMap<Path, byte[]> files = new TreeMap<>();

  void add(Path path, byte[] content) {
    files.put(path, content);
  }

  void add(String path, String text) {
    add(Path.of(path), text.getBytes(StandardCharsets.UTF_8));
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
