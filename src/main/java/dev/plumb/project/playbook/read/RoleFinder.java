package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.dialect.AnsibleRule;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the directories of roles. */
final class RoleFinder {

  private static final Pattern IN_COLLECTION =
      Pattern.compile("/ansible_collections/(\\w+)/(\\w+)/roles/\\w+$");

  private final LoadContext loading;
  private final Path playbookFolder;

  RoleFinder(LoadContext loading, Path playbookFolder) {
    this.loading = loading;
    this.playbookFolder = playbookFolder;
  }

  /** Reads the keyword {@code collections}; reports names that are invalid. */
  static List<String> collections(Fields fields) {
    List<String> valid = new ArrayList<>();
    for (String name : fields.names("collections")) {
      if (name.matches("\\w+\\.\\w+")) {
        valid.add(name);
      } else {
        fields.reportError(
            "Invalid keyword value",
            fields.keyPlace("collections"),
            "The name of a collection must be NAMESPACE.NAME, but was \"%s\".".formatted(name));
      }
    }
    return valid;
  }

  /**
   * Returns the collections of a role: the one that contains it, then those of its {@code meta}.
   */
  static List<String> collections(Path role, Fields meta) {
    List<String> all = new ArrayList<>(collections(meta));
    Matcher own = IN_COLLECTION.matcher(role.toString());
    if (own.find()) {
      all.addFirst(own.group(1) + "." + own.group(2));
    }
    return all;
  }

  boolean exists(String name, InheritedKeywords around) {
    return folders(name, around).stream().anyMatch(Files::isDirectory);
  }

  /** Returns the directory of a role; reports a role that does not exist. */
  Optional<Path> find(String name, InheritedKeywords around, Place asked) {
    List<Path> folders = folders(name, around);
    for (Path folder : folders) {
      if (Files.isDirectory(folder)) {
        return Optional.of(folder);
      }
    }
    StringBuilder looked = new StringBuilder();
    folders.forEach(folder -> looked.append("\n    ").append(folder));
    loading
        .problems()
        .addError(
            "Role not found",
            asked,
            "There is no role \"%s\". Searched in:%s%s%s"
                .formatted(
                    name,
                    looked,
                    loading.layout().remedyForRole(name).map(remedy -> "\n" + remedy).orElse(""),
                    DidYouMean.suggestion(name, knownNames())));
    return Optional.empty();
  }

  /**
   * A role may be beside the one that requires it, beside the playbook, or in a collection beside
   * the playbook.
   */
  private List<Path> folders(String name, InheritedKeywords around) {
    List<Path> parents = new ArrayList<>();
    around.collections().forEach(collection -> parents.add(rolesOf(collection)));
    parents.add(playbookFolder.resolve("roles"));
    parents.addAll(loading.layout().roleFolders());
    around.role().ifPresent(role -> parents.add(Path.of(role.folder()).resolveSibling("")));
    parents.add(playbookFolder);
    List<Path> found = new ArrayList<>();
    Path named = name.startsWith("/") ? loading.paths().locate(Path.of(name)) : Path.of(name);
    parents.forEach(folder -> found.add(folder.resolve(named)));
    if (name.matches("\\w+\\.\\w+\\.\\w+")) {
      int dot = name.lastIndexOf('.');
      found.add(rolesOf(name.substring(0, dot)).resolve(name.substring(dot + 1)));
    }
    if (AnsibleRule.ROLE_IN_WORKING_DIRECTORY.appliesTo(loading.layout().language(playbookFolder))
        && found.stream().map(Path::normalize).noneMatch(Files::isDirectory)) {
      Stream.of(loading.paths().locate(Path.of(name)))
          .filter(Files::isDirectory)
          .forEach(found::add);
    }
    return found.stream().map(Path::normalize).distinct().toList();
  }

  private Path rolesOf(String collection) {
    Path beside =
        playbookFolder.resolve("collections/ansible_collections", collection.replace('.', '/'));
    return (Files.isDirectory(beside)
            ? beside
            : loading.layout().collection(collection).orElse(beside))
        .resolve("roles");
  }

  private Set<String> knownNames() {
    Set<String> names = new TreeSet<>();
    List<Path> folders = new ArrayList<>(loading.layout().roleFolders());
    folders.add(playbookFolder.resolve("roles"));
    for (Path folder : folders) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, Files::isDirectory)) {
        for (Path entry : entries) {
          names.add(String.valueOf(entry.getFileName()));
        }
      } catch (IOException _) {
        // Only a suggestion is lost.
      }
    }
    return names;
  }
}
