package dev.plumb.project.ansible;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of plugins that plumb never runs, although they can change what a run does. */
final class IgnoredPlugins {
  private IgnoredPlugins() {}

  /** Returns where Ansible finds them next to a playbook or in a role. */
  static Stream<Path> directories(Path parent) {
    return Stream.of("become", "callback", "connection")
        .map(kind -> parent.resolve(kind + "_plugins"));
  }

  /** Returns a warning with the names of the plugins in a directory, if it has any. */
  static Optional<Diagnostic> warning(Path directory) {
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    String names =
        SourceFiles.below(directory).stream()
            .map(file -> String.valueOf(file.getFileName()))
            .filter(name -> name.endsWith(".py") && !name.equals("__init__.py"))
            .sorted()
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Diagnostic.warning(
                ProblemKind.PLUGINS_NOT_RUN.summary(),
                Place.NONE,
                "plumb runs no callback, connection or become plugins, so results may differ from Ansible's. The directory %s has %s."
                    .formatted(directory, names)));
  }
}
