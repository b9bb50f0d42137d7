package dev.plumb.protect.undo;

import dev.plumb.remote.RunAs;
import dev.plumb.restore.FileState;
import dev.plumb.restore.FormerFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * If a run has changed a path without a copy, what it has copied or packed on the host may be all
 * that is left of that path. No undo destroys such files.
 */
final class OnlyCopies {

  private final NavigableSet<String> unsaved;
  private final List<FormerFile> files;

  /** The paths that were no directory before the run. */
  private final Set<String> created;

  /** Why each path stays, with all below it. */
  private final Map<String, String> kept = new HashMap<>();

  private OnlyCopies(Collection<UndoLog> logs) {
    unsaved =
        logs.stream()
            .flatMap(log -> log.unsaved().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    files =
        logs.stream()
            .flatMap(log -> log.items().stream())
            .map(UndoLog.Item::restoration)
            .filter(FormerFile.class::isInstance)
            .map(FormerFile.class::cast)
            .toList();
    created =
        files.stream()
            .filter(file -> !file.before().isDirectory())
            .map(FormerFile::path)
            .collect(Collectors.toSet());
  }

  /**
   * Lets a host's logs keep these files, and the links that would lead nowhere.
   *
   * @param gone asks the host which of some paths have lost their content
   */
  static void keep(Map<RunAs, UndoLog> logs, BiFunction<RunAs, List<String>, List<String>> gone) {
    if (logs.values().stream().anyMatch(log -> !log.stays().isEmpty())) {
      OnlyCopies copies = new OnlyCopies(logs.values());
      if (!copies.unsaved.isEmpty()) {
        copies.files.stream()
            .filter(OnlyCopies::hasContentOfHost)
            .forEach(file ->
                copies.keep(file.path(), "which may have the only copy of what was not saved"));
        logs.forEach((as, log) -> copies.judgeLinks(log, paths -> gone.apply(as, paths)));
      }
      logs.forEach((as, log) -> copies.judgeSources(log, paths -> gone.apply(as, paths)));
      logs.values().forEach(log -> log.keep(copies::describe));
    }
  }

  /** No log has what a command has removed. */
  private void judgeSources(UndoLog log, UnaryOperator<List<String>> gone) {
    Set<String> sources = new TreeSet<>(log.copies().keySet());
    files.forEach(file -> sources.remove(file.path()));
    if (sources.isEmpty()) {
      return;
    }
    Map<String, String> orphans = new HashMap<>();
    for (String source : gone.apply(List.copyOf(sources))) {
      log.copies().getOrDefault(source, Set.of()).forEach(copy -> orphans.put(copy, source));
    }
    for (FormerFile file : files) {
      if (hasContentOfHost(file)) {
        withParents(file.path())
            .flatMap(path -> Stream.ofNullable(orphans.get(path)))
            .findFirst()
            .ifPresent(source -> keep(file.path(), "whose source " + source + " is gone"));
      }
    }
  }

  /** A former target that is still there may only have lost a cache, or got another owner. */
  private void judgeLinks(UndoLog log, UnaryOperator<List<String>> gone) {
    Map<String, List<FormerFile>> byTarget = new TreeMap<>();
    for (UndoLog.Item item : log.items()) {
      if (item.restoration() instanceof FormerFile link) {
        target(link, link.before())
            .filter(this::isUnsaved)
            .ifPresent(path -> byTarget.computeIfAbsent(path, _ -> new ArrayList<>()).add(link));
      }
    }
    if (byTarget.isEmpty()) {
      return;
    }
    for (String former : gone.apply(List.copyOf(byTarget.keySet()))) {
      for (FormerFile link : byTarget.getOrDefault(former, List.of())) {
        keep(link.path(), "whose former target was not saved");
        link.after()
            .flatMap(after -> target(link, after))
            .ifPresent(path -> keep(path, "to which " + link.path() + " leads"));
      }
    }
  }

  /** A new directory stays whole: its links and empty directories belong to the copy. */
  private void keep(String path, String why) {
    kept.putIfAbsent(
        withParents(path).filter(created::contains).reduce(path, (_, higher) -> higher), why);
  }

  private Optional<String> describe(FormerFile file) {
    return withParents(file.path())
        .filter(kept::containsKey)
        .findFirst()
        .map(path -> path + ", " + kept.get(path));
  }

  /** What the control machine has sent can be sent again. */
  private static boolean hasContentOfHost(FormerFile file) {
    return file.after()
        .filter(FileState::isFile)
        .map(FileState::content)
        .filter(
            digest -> !digest.equals(file.before().content()) && !file.written().contains(digest))
        .isPresent();
  }

  private static Optional<String> target(FormerFile link, FileState state) {
    return state.type().equals("link")
        ? Optional.of(Path.of(link.path()).resolveSibling(state.content()).normalize().toString())
        : Optional.empty();
  }

  private boolean isUnsaved(String path) {
    // "0" is the character after the slash.
    return withParents(path).anyMatch(unsaved::contains)
        || !unsaved.subSet(path + "/", path + "0").isEmpty();
  }

  private static Stream<String> withParents(String path) {
    return Stream.concat(Stream.of(path), PathHistory.parents(path));
  }
}
