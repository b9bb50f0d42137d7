package dev.plumb.engine.predict;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileSource;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The arguments of a call that name paths on its host. */
final class PathArguments {

  /**
   * An argument that is set.
   *
   * @param names its name, after those of the records that contain it
   */
  private record SetArgument(List<String> names, Object value) {

    boolean isIn(String name) {
      return names.contains(name);
    }

    SetArgument in(SetArgument folder) {
      return (isIn("creates") || isIn("removes")) && path().isEmpty()
          ? new SetArgument(names, folder.value + "/" + value)
          : this;
    }

    Optional<String> path() {
      return switch (value) {
        case RemotePath path -> Optional.of(path.value());
        case FileSource.OnHost source -> Optional.of(source.path().value());
        case String text when text.startsWith("/") -> Optional.of(text);
        default -> Optional.empty();
      };
    }
  }

  private final List<SetArgument> arguments = new ArrayList<>();

  PathArguments(ModuleCall<?, ?> call) {
    add(List.of(), call.spec());
    // The guards of a command are relative to its working directory.
    arguments.stream()
        .filter(argument -> argument.isIn("chdir"))
        .findFirst()
        .ifPresent(folder -> arguments.replaceAll(argument -> argument.in(folder)));
    arguments.removeIf(argument -> argument.isIn("chdir"));
  }

  private void add(List<String> names, Object value) {
    switch (value) {
      case Optional<?> optional -> optional.ifPresent(inner -> add(names, inner));
      case Collection<?> list -> list.forEach(inner -> add(names, inner));
      case RemotePath _, FileSource _, Value _ -> arguments.add(new SetArgument(names, value));
      case Record structure -> {
        for (RecordComponent component : structure.getClass().getRecordComponents()) {
          List<String> inner = new ArrayList<>(names);
          inner.add(component.getName());
          add(inner, Canonical.component(structure, component));
        }
      }
      default -> arguments.add(new SetArgument(names, value));
    }
  }

  /** Returns the values of each argument that is set, also of those that are no paths. */
  Map<String, List<Object>> byName() {
    return arguments.stream()
        .collect(
            Collectors.groupingBy(
                argument -> argument.names().getFirst(),
                Collectors.mapping(SetArgument::value, Collectors.toList())));
  }

  /** Returns whether an argument with one of these names is set. */
  boolean has(Set<String> names) {
    return arguments.stream().anyMatch(argument -> names.stream().anyMatch(argument::isIn));
  }

  /** Returns whether a directory is copied, or files of the host itself. */
  boolean copyTree() {
    return arguments.stream()
        .map(SetArgument::value)
        .anyMatch(
            value -> value instanceof FileSource.Folder || value instanceof FileSource.OnHost);
  }

  /** Returns all paths, and those that the task may use instead because one is a directory. */
  Set<String> named() {
    Set<String> named = inFolder();
    arguments.forEach(argument -> argument.path().ifPresent(named::add));
    return named;
  }

  /** Returns the paths that the task creates, changes or removes, or may change instead. */
  Set<String> changed() {
    Set<String> changed = inFolder();
    changed.addAll(managed());
    return changed;
  }

  private Set<String> managed() {
    Set<String> names = has(Set.of("dest")) ? Set.of("dest") : Set.of("path", "creates", "removes");
    Set<String> managed = new HashSet<>();
    arguments.stream()
        .filter(argument -> names.stream().anyMatch(argument::isIn))
        .forEach(argument -> argument.path().ifPresent(managed::add));
    return managed;
  }

  /** Returns where a file is copied to if the destination is a directory. */
  private Set<String> inFolder() {
    Set<String> paths = new HashSet<>();
    for (SetArgument argument : arguments) {
      if (argument.value() instanceof FileSource source) {
        managed().forEach(path -> paths.add(path + "/" + source.name()));
      }
    }
    return paths;
  }

  /** Returns the symbolic links that the task creates, with their targets. */
  Map<String, String> links() {
    Map<String, String> links = new HashMap<>();
    if (arguments.stream()
        .anyMatch(
            argument ->
                argument.isIn("state") && argument.value().toString().equalsIgnoreCase("link"))) {
      for (String link : managed()) {
        arguments.stream()
            .filter(argument -> argument.isIn("src"))
            // By name: a symbolic link before ".." is not followed.
            .map(
                target ->
                    Path.of(link).resolveSibling(target.value().toString()).normalize().toString())
            .forEach(target -> links.put(link, target));
      }
    }
    return links;
  }
}
