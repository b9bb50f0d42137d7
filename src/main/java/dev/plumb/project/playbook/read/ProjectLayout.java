package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Where the parts of a project are, and in which language. Thread-safe. */
public interface ProjectLayout {

  /** Returns a project in plumb's own language, with roles in some directories. */
  static ProjectLayout withRoles(List<Path> folders) {
    List<Path> copy = List.copyOf(folders);
    return () -> copy;
  }

  /** Returns where to search for roles that {@code roles} beside the playbook does not contain. */
  List<Path> roleFolders();

  default Language language(Path file) {
    return Language.FREEMARKER;
  }

  /**
   * Returns the directory of an installed collection.
   *
   * @param name {@code NAMESPACE.NAME}
   */
  default Optional<Path> collection(String name) {
    return Optional.empty();
  }

  /**
   * Returns whether a mapping in a variable is merged with a weaker one, instead of replacing it.
   */
  default boolean mergesMappings() {
    return false;
  }

  /** Returns whether a play sees the variables of its roles, if a setting decides that. */
  default Optional<Boolean> sharesRoleVariables() {
    return Optional.empty();
  }

  /** Returns whether a task of Ansible content fails if it notifies an unknown handler. */
  default boolean requiresHandlers() {
    return true;
  }

  /** Returns the keywords of plays that do not set them. */
  default Value.Entries playKeywords() {
    return Value.Entries.EMPTY;
  }

  /** Notes the directory of a playbook or a role, which may contain plugins of Ansible. */
  default void visit(Path folder) {}

  /** Returns how to get a role that does not exist, in full sentences. */
  default Optional<String> remedyForRole(String name) {
    return Optional.empty();
  }

  /** Returns how to get a module that plumb does not have, in full sentences. */
  default Optional<String> remedyForModule(String name) {
    return Optional.empty();
  }

  /**
   * Returns whether a collection, or for {@code ansible.legacy} a directory {@code library}, has a
   * module that must run.
   *
   * @param isReserved whether plumb has a module of that name that does not yield
   */
  default boolean hasOwnModule(String fullName, boolean isReserved) {
    return false;
  }

  /** Returns whether {@code module_defaults} for a group apply to a module. */
  default boolean isInActionGroup(String module, String group) {
    return List.of(module.split("[._]")).contains(group);
  }

  /** What a directory belongs to. An import is a playbook in another directory than the first. */
  enum FolderUse {
    PLAYBOOK,
    IMPORT,
    ROLE
  }

  /** Returns a warning for the variables and plugins in a directory that only Ansible reads. */
  default List<Diagnostic> ignoredContent(Path folder, FolderUse origin) {
    return List.of();
  }

  /** Returns whether Ansible has a module that plumb lacks, so that its name is no mistake. */
  default boolean knowsModule(String name) {
    return false;
  }
}
