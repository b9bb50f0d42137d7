package dev.plumb.value;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that git may keep encrypted, as with git-crypt or transcrypt. It starts git only
 * where a file of attributes names a filter.
 */
final class GitFilters {

  /** A filter can have any name, so each other one may encrypt. The first three mean none. */
  private static final Set<String> PLAIN =
      Set.of("unspecified", "unset", "set", "lfs", "annex", "fat", "nbstripout");

  /** Keeps a command line within the system's limit. */
  private static final int MAX_ARGUMENTS = 500;

  private final Map<Path, Optional<Path>> directories = new HashMap<>();

  private GitFilters() {}

  /** Returns those of some files that may be encrypted. They need not exist yet. */
  static Set<Path> encrypted(Collection<Path> files) {
    GitFilters filters = new GitFilters();
    Map<Path, List<Path>> doubtful = new HashMap<>();
    for (Path file : files) {
      filters
          .withFilter(real(file).getParent())
          .ifPresent(top -> doubtful.computeIfAbsent(top, _ -> new ArrayList<>()).add(file));
    }
    Set<Path> found = new HashSet<>();
    doubtful.forEach((top, all) -> {
      for (int i = 0; i < all.size(); i += MAX_ARGUMENTS) {
        found.addAll(ask(top, all.subList(i, Math.min(all.size(), i + MAX_ARGUMENTS))));
      }
    });
    return found;
  }

  private static Path real(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException _) {
      return file.toAbsolutePath().normalize();
    }
  }

  /** Returns the nearest directory of the same repository whose attributes name a filter. */
  private Optional<Path> withFilter(@Nullable Path directory) {
    if (directory == null) {
      return Optional.empty();
    }
    if (!directories.containsKey(directory)) {
      Optional<Path> found =
          Optional.of(directory)
              .filter(each ->
                  namesFilter(each.resolve(".gitattributes"))
                      || namesFilter(each.resolve(".git/info/attributes")));
      directories.put(
          directory,
          found.isPresent() || Files.exists(directory.resolve(".git"))
              ? found
              : withFilter(directory.getParent()));
    }
    return directories.getOrDefault(directory, Optional.empty());
  }

  private static boolean namesFilter(Path attributes) {
    try {
      return Files.isRegularFile(attributes)
          && Files.readAllLines(attributes, StandardCharsets.ISO_8859_1).stream()
              .filter(line -> !line.stripLeading().startsWith("#"))
              .flatMap(line -> Stream.of(line.split("\\s+", -1)))
              .anyMatch(word ->
                  word.startsWith("filter=")
                      && !PLAIN.contains(word.substring("filter=".length())));
    } catch (IOException _) {
      return true;
    }
  }

  /** Returns the files with such a filter, or all if git fails. */
  private static List<Path> ask(Path directory, List<Path> files) {
    ProcessBuilder git =
        new ProcessBuilder("git", "-C", directory.toString(), "check-attr", "-z", "filter", "--")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    files.forEach(file -> git.command().add(real(file).toString()));
    // A hook of git has these for its own repository and working directory.
    git.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
    try {
      Process process = git.start();
      process.getOutputStream().close();
      // The path, the attribute and its value, for each file in turn.
      String[] fields =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
              .split("\0", -1);
      if (process.onExit().join().exitValue() != 0 || fields.length != 3 * files.size() + 1) {
        return files;
      }
      return IntStream.range(0, files.size())
          .filter(i -> !PLAIN.contains(fields[3 * i + 2]))
          .mapToObj(files::get)
          .toList();
    } catch (IOException _) {
      return files;
    }
  }
}
