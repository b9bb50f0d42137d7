package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** The lookup {@code filetree}: everything below directories. The first with a path wins. */
final class FileTreeLookup {

  private final CallArgs args;
  private final ControllerAccess controller;
  private final Map<String, Object> found = new LinkedHashMap<>();

  private FileTreeLookup(CallArgs args, ControllerAccess controller) {
    this.args = args;
    this.controller = controller;
  }

  static List<Object> entries(CallArgs args, Surroundings around) {

    FileTreeLookup tree = new FileTreeLookup(args, around.controller());
    for (Object term : SequenceFilters.flatten(args.list(), 1, true)) {
      around.folders("files").stream()
          .map(folder ->
              PathFilters.join(
                  tree.controller.paths().absolute(Path.of(folder)).toString(),
                  FileLookups.expanded(Py.string(term), around)))
          .filter(root ->
              tree.controller
                  .status(root, true)
                  .filter(status -> status.attributes().isDirectory())
                  .isPresent())
          .findFirst()
          .ifPresent(root -> tree.walk(root, ""));
    }
    return new ArrayList<>(tree.found.values());
  }

  /** Adds the directories in a directory, then its files, then the contents of the former. */
  private void walk(String root, String folder) {
    Map<String, ControllerAccess.PathStatus> children = new TreeMap<>();
    for (String name : controller.names(PathFilters.join(root, folder))) {
      String path = PathFilters.join(folder, name);
      if (!args.flag("exclude")
          || !RegexFilters.search(
              args.string("exclude"), name, CallArgs.of(), Matcher::lookingAt)) {
        controller
            .status(PathFilters.join(root, path), false)
            .filter(status -> !status.attributes().isOther())
            .ifPresent(status -> children.put(path, status));
      }
    }
    List<String> folders =
        children.keySet().stream()
            .filter(path -> Objects.requireNonNull(children.get(path)).attributes().isDirectory())
            .toList();
    Stream.concat(folders.stream(), children.keySet().stream())
        .forEach(path ->
            found.computeIfAbsent(
                path, _ -> entry(root, path, Objects.requireNonNull(children.get(path)))));
    folders.forEach(path -> walk(root, path));
  }

  private Object entry(String root, String path, ControllerAccess.PathStatus status) {
    PosixFileAttributes attributes = status.attributes();
    Map<Object, Object> entry =
        Py.dict(
            "root",
            root,
            "path",
            path,
            "state",
            attributes.isDirectory() ? "directory" : attributes.isSymbolicLink() ? "link" : "file");
    if (!attributes.isDirectory()) {
      entry.put("src", status.link().orElse(PathFilters.join(root, path)));
    }
    try {
      controller
          .paths()
          .attributes(Path.of(root, path))
          .map()
          .forEach((name, value) -> entry.put(name, attribute(name, value.toString())));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "%s cannot be examined: %s.".formatted(Path.of(root, path), e), e);
    }
    return entry;
  }

  private static Object attribute(String name, String value) {
    return switch (name) {
      case "uid", "gid", "size" -> Long.valueOf(value);
      case "mtime", "ctime" -> Double.valueOf(Long.parseLong(value) / 1e3);
      default -> value;
    };
  }
}
