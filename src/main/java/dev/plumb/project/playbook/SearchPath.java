package dev.plumb.project.playbook;

import dev.plumb.diagnostic.Language;
import dev.plumb.language.dialect.AnsibleRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The candidate paths of a task's files and templates: in its role, beside its file, beside the
 * playbook; in each first in the folder {@code files} or {@code templates}. It opens no file.
 */
public final class SearchPath {

  private final List<Path> folders;

  private SearchPath(List<Path> folders) {
    this.folders = folders;
  }

  /**
   * @param roles the innermost first
   */
  public static SearchPath of(List<Role> roles, String taskFolder, String playbookFile) {
    List<Path> folders = new ArrayList<>();
    roles.forEach(role -> folders.add(Path.of(role.folder())));
    folders.add(Path.of(taskFolder));
    folders.addAll(playbookFolders(playbookFile));
    return new SearchPath(folders);
  }

  public static SearchPath of(Task task, String playbookFile) {
    return of(
        roles(task.location().role(), task.language()), task.location().folder(), playbookFile);
  }

  /** Returns the roles in which the files of a role's task are searched. */
  public static List<Role> roles(Optional<Role> role, Language language) {
    return role.map(own ->
            AnsibleRule.FILES_OF_PARENT_ROLES.appliesTo(language)
                ? own.withParents().toList()
                : List.of(own))
        .orElse(List.of());
  }

  /** Returns the folders, in order. */
  public List<String> folders() {
    // A role at the top of its project has the empty path.
    return folders.stream()
        .map(Path::toString)
        .map(name -> name.isEmpty() ? "." : name)
        .distinct()
        .toList();
  }

  /** Returns the candidate paths of a file, in order. */
  public List<Path> files(String name) {
    return candidates("files", name);
  }

  /** Returns the candidate paths of a template, in order. */
  public List<Path> templates(String name) {
    return candidates("templates", name);
  }

  /** Returns the candidate paths of a file of a kind, which is also the name of its folder. */
  public List<Path> candidates(String part, String name) {
    Set<Path> paths = new LinkedHashSet<>();
    for (Path folder : folders) {
      paths.add(folder.resolve(part).resolve(name).normalize());
      paths.add(folder.resolve(name).normalize());
    }
    return List.copyOf(paths);
  }

  /** Returns the candidates beside the playbook's folder, which a project's playbooks share. */
  public static List<Path> shared(String playbookFile, String part, String name) {
    return playbookFolders(playbookFile).stream()
        .map(folder -> folder.resolve("..").resolve(part).resolve(name).normalize())
        .toList();
  }

  /** Returns the folder of a playbook and, if that is a link, its target. */
  private static List<Path> playbookFolders(String playbookFile) {
    Path folder = Path.of(parentFolder(Path.of(playbookFile)));
    try {
      return Files.isSymbolicLink(folder)
          ? List.of(folder, folder.resolveSibling(Files.readSymbolicLink(folder)))
          : List.of(folder);
    } catch (IOException _) {
      return List.of(folder);
    }
  }

  /** Returns the folder of a file. */
  public static String parentFolder(Path file) {
    Path parent = file.getParent();
    return parent == null ? "." : parent.toString();
  }
}
