package dev.plumb.engine.predict;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.remote.Command;
import dev.plumb.shell.SimpleCommand;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The tasks of a check that do not show what they change: commands, tasks with unknown arguments,
 * and modules without a footprint. Each is taken to change the paths and resources that it names.
 */
final class UnplannedTasks {
  private final NavigableMap<String, TaskInstance> byWord = new TreeMap<>();

  private final Map<String, TaskInstance> byTree = new TreeMap<>();

  private final Map<Command, TaskInstance> byQuestion = new HashMap<>();

  /** Adds a task that changes the answers to its own questions. */
  void addAnswers(TaskInstance task, List<Command> questions) {
    questions.forEach(question -> byQuestion.put(question, task));
  }

  Optional<Dependency> findAnswer(Command question) {
    return Optional.ofNullable(byQuestion.get(question))
        .map(task -> new Dependency(task, "may change what the same probe finds"));
  }

  /** Adds a task that may change anything at or below the paths in these texts. */
  void addTrees(TaskInstance task, Collection<String> texts) {
    // Of a name with a wildcard or a template, only the directory is known.
    words(texts.stream().map(text -> text.replaceAll("/[^/\\s]*[*?{]\\S*", "")).toList())
        .filter(word -> word.startsWith("/") && !word.startsWith("/dev/"))
        .forEach(path -> {
          byWord.put(path, task);
          byTree.put(path + "/", task);
        });
  }

  private Optional<TaskInstance> changer(String word) {
    return Optional.ofNullable(byWord.get(word))
        .or(() ->
            byTree.entrySet().stream()
                .filter(tree -> word.startsWith(tree.getKey()))
                .map(Map.Entry::getValue)
                .findFirst());
  }

  void add(TaskInstance task, List<String> texts) {
    words(texts).forEach(word -> byWord.put(word, task));
  }

  /** Returns the paths and names in arguments or command lines. */
  static Stream<String> words(List<String> texts) {
    return SimpleCommand.names(texts);
  }

  /** Returns a task that names what another one depends on. */
  Optional<Dependency> find(Footprint footprint) {
    Stream<String> paths =
        footprint.paths().stream()
            .filter(use -> use.access() != PathUse.Access.AFFECTS)
            .flatMap(use ->
                use.tree() ? withNamesBelow(use.path().value()) : Stream.of(use.path().value()));
    Stream<String> resources =
        footprint.resources().stream()
            .filter(ResourceUse::manages)
            .flatMap(use -> names(use.resource()));
    return find(Stream.concat(paths, resources));
  }

  /** Returns the words that stand for a resource: a unit is also named without its type. */
  static Stream<String> names(Resource resource) {
    return Stream.of(resource.name(), resource.name().replaceFirst("\\.service$", ""));
  }

  Stream<String> withNamesBelow(String path) {
    return Stream.concat(Stream.of(path), byWord.subMap(path + "/", path + "0").keySet().stream());
  }

  /**
   * Returns a task that names a path, a directory above it or, if asked for, something below it.
   */
  Optional<Dependency> findAround(String path, boolean below) {
    return find(
        Stream.concat(
            below ? withNamesBelow(path) : Stream.of(path),
            IntStream.range(1, path.length())
                .filter(end -> path.charAt(end) == '/')
                .mapToObj(end -> path.substring(0, end))));
  }

  Optional<Dependency> find(Stream<String> words) {
    return words
        .flatMap(
            word -> changer(word).stream().map(task -> new Dependency(task, "may change " + word)))
        .findFirst();
  }
}
