package dev.plumb.engine.undo;

import dev.plumb.restore.FileState;
import dev.plumb.restore.FormerFile;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * If a run has changed a path without a copy, what it has copied or packed on the host may be all
 * that is left of that path. No undo takes such files away.
 */
final class OnlyCopies {

  private OnlyCopies() {}

  /** Moves these files, and the links that would lead nowhere, to what stays of a host's logs. */
  static void keep(Collection<UndoLog> logs) {
    NavigableSet<String> unsaved =
        logs.stream()
            .flatMap(log -> log.unsaved().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    if (unsaved.isEmpty()) {
      return;
    }
    for (UndoLog log : logs) {
      Set<String> kept = new HashSet<>();
      files(log).filter(OnlyCopies::hasContentOfHost).forEach(file -> kept.add(file.path()));
      Set<String> above = kept.stream().flatMap(PathHistory::parents).collect(Collectors.toSet());
      Set<String> directories =
          files(log)
              .filter(file -> !file.before().isDirectory() && above.contains(file.path()))
              .map(FormerFile::path)
              .collect(Collectors.toSet());
      // A new directory stays whole: its links and empty directories belong to the copy.
      files(log)
          .map(FormerFile::path)
          .filter(
              path ->
                  directories.contains(path)
                      || PathHistory.parents(path).anyMatch(directories::contains))
          .forEach(kept::add);
      new TreeSet<>(kept)
          .stream()
              .filter(path -> PathHistory.parents(path).noneMatch(kept::contains))
              .forEach(
                  path ->
                      log.stays()
                          .add(path + ", which may have the only copy of what was not saved"));
      files(log)
          .filter(file -> ledTo(file, unsaved))
          .forEach(
              link -> {
                kept.add(link.path());
                log.stays().add(link.path() + ", whose former target was not saved");
              });
      log.items()
          .removeIf(
              item -> item.restoration() instanceof FormerFile file && kept.contains(file.path()));
    }
  }

  private static Stream<FormerFile> files(UndoLog log) {
    return log.items().stream()
        .map(UndoLog.Item::restoration)
        .filter(FormerFile.class::isInstance)
        .map(FormerFile.class::cast);
  }

  /** What the control machine has sent can be sent again. */
  private static boolean hasContentOfHost(FormerFile file) {
    return file.after()
        .filter(FileState::isFile)
        .filter(
            after ->
                !after.content().equals(file.before().content())
                    && !file.written().contains(after.content()))
        .isPresent();
  }

  private static boolean ledTo(FormerFile link, NavigableSet<String> paths) {
    if (!link.before().type().equals("link")) {
      return false;
    }
    String target =
        Path.of(link.path()).resolveSibling(link.before().content()).normalize().toString();
    // "0" is the character after the slash.
    return paths.contains(target)
        || !paths.subSet(target + "/", target + "0").isEmpty()
        || PathHistory.parents(target).anyMatch(paths::contains);
  }
}
