package dev.plumb.project.ansible;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files in which a project lists what ansible-galaxy must install.
 *
 * @param folders the project, its playbooks and its roles
 */
record Requirements(Collection<Path> folders) {

  private static final List<String> PLACES = List.of("", "roles", "collections", "meta");

  /** Returns how to install a role, if the project requires it or it has a name of Galaxy. */
  Optional<String> forRole(String name) {
    if (name.matches("\\w+\\.\\w+\\.\\w+")) {
      return Optional.of(forCollection(name.substring(0, name.lastIndexOf('.'))));
    }
    return command(name)
        .or(() ->
            Optional.of("ansible-galaxy role install " + name)
                .filter(_ -> name.matches("[\\w-]+\\.[\\w-]+")))
        .map(command -> "To install it, run:\n    " + command);
  }

  String forCollection(String name) {
    return "To install the collection %s, run:\n    %s"
        .formatted(name, command(name).orElse("ansible-galaxy collection install " + name));
  }

  private Optional<String> command(String name) {
    Pattern word = Pattern.compile("(?m)^[^#\n]*(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w-])");
    return folders.stream()
        .flatMap(folder -> PLACES.stream().map(folder::resolve))
        .flatMap(folder ->
            Stream.of(folder.resolve("requirements.yml"), folder.resolve("requirements.yaml")))
        .filter(file -> word.matcher(SourceFiles.text(file)).find())
        .findFirst()
        .map(file -> "ansible-galaxy install -r " + file.normalize());
  }
}
