package dev.plumb.cli.command;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.process.ProcessEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The files in the directory {@code tests} of a role, or beside a playbook. */
record TestFiles(Path directory) {
  static TestFiles of(Path subject) {
    return new TestFiles(
        Files.isDirectory(subject) ? subject.resolve("tests") : subject.resolveSibling("tests"));
  }

  /** Returns NAME.yml, or NAME.yaml if only that exists. */
  Path path(String name) {
    Path usual = directory.resolve(name + ".yml");
    return Files.exists(usual) || !Files.exists(other(name)) ? usual : other(name);
  }

  Optional<Path> find(String name) {
    return Optional.of(path(name)).filter(Files::exists);
  }

  private Path other(String name) {
    return directory.resolve(name + ".yaml");
  }

  void warnOfUnread(List<String> names, ProcessEnvironment environment) {
    for (String name : names) {
      if (Files.exists(other(name)) && !path(name).equals(other(name))) {
        environment.printProblems(
            List.of(
                Diagnostic.warning(
                    "File not read",
                    Place.NONE,
                    "The test reads %s, and not %s. Merge the two."
                        .formatted(path(name), other(name)))));
      }
    }
  }
}
