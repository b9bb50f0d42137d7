package dev.plumb.tool.lint;

import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds given variables that nothing in the project uses, and whose names are near those of others.
 * Each step costs more than the one before, and runs only for the names that remain.
 */
final class MisspeltNames {

  /** Each is compared with all known names. Only a generated inventory has more. */
  private static final int MAX_UNUSED = 2000;

  /** The usual variables of a connection, which no playbook mentions. */
  private static final List<String> CONNECTION =
      List.of(
          "ansible_host",
          "ansible_port",
          "ansible_user",
          "ansible_password",
          "ansible_connection",
          "ansible_private_key_file",
          "ansible_ssh_host",
          "ansible_ssh_port",
          "ansible_ssh_user",
          "ansible_ssh_pass",
          "ansible_ssh_password",
          "ansible_ssh_private_key_file",
          "ansible_ssh_common_args",
          "ansible_ssh_extra_args",
          "ansible_become",
          "ansible_become_user",
          "ansible_become_method",
          "ansible_become_pass",
          "ansible_become_password",
          "ansible_python_interpreter");

  private final LoadedFiles files;
  private final Map<String, Setting> settings;
  private final Optional<Path> project;
  private final NameMentions mentions = new NameMentions();

  MisspeltNames(LoadedFiles files, Map<String, Setting> settings, Optional<Path> project) {
    this.files = files;
    this.settings = settings;
    this.project = project;
  }

  /**
   * Returns the misspelt names, each with the one that it probably means.
   *
   * @param extraNames those of the command line
   * @param withUnknownSettings whether a name counts that only begins as the settings do
   */
  Map<String, Optional<String>> among(
      Map<String, List<Value>> given, Set<String> extraNames, boolean withUnknownSettings) {
    Set<String> unused = new LinkedHashSet<>(given.keySet());
    unused.removeIf(name ->
        CONNECTION.contains(name)
            || settings.containsKey(name)
            || files.declared().contains(name)
            || files.own().contains(name));
    if (unused.isEmpty()) {
      return Map.of();
    }
    files.sources().forEach(source -> mentions.read(source.text()));
    for (List<Value> values : given.values()) {
      values.forEach(value -> value.forEachScalar(this::readTemplate));
    }
    unused.removeIf(mentions::has);
    if (unused.isEmpty()) {
      return Map.of();
    }
    ProjectSearch search = new ProjectSearch(mentions);
    files.templateFolders().forEach(folder -> search.read(folder, () -> false));
    if (files.hasIncludes()) {
      siblingRoles().forEach(role -> search.read(role.resolve("defaults"), () -> false));
    }
    unused.removeIf(mentions::has);
    if (unused.size() > MAX_UNUSED) {
      return Map.of();
    }
    Map<String, Optional<String>> suspects = suspects(unused, extraNames, withUnknownSettings);
    BooleanSupplier isDone =
        () -> {
          suspects.entrySet().removeIf(each -> mayBeUsed(each.getKey(), each.getValue()));
          return suspects.isEmpty();
        };
    if (!isDone.getAsBoolean()) {
      folders(suspects.keySet(), given).forEach(folder -> search.read(folder, isDone));
    }
    return isDone.getAsBoolean() || search.isCutShort() ? Map.of() : suspects;
  }

  /** The lists of settings and of connection variables also have the names that are computed. */
  private boolean mayBeUsed(String name, Optional<String> meant) {
    return mentions.has(name)
        || (meant
                .filter(other -> !settings.containsKey(other) && !CONNECTION.contains(other))
                .isPresent()
            && mentions.hasPartOf(name));
  }

  private void readTemplate(Value value) {
    if (value instanceof Value.Text text && text.template()) {
      mentions.read(text.text());
    }
  }

  private Map<String, Optional<String>> suspects(
      Set<String> unused, Set<String> extraNames, boolean withUnknownSettings) {
    Set<String> known = new LinkedHashSet<>(settings.keySet());
    known.addAll(files.declared());
    known.addAll(mentions.defaults());
    known.addAll(mentions.optional());
    known.addAll(CONNECTION);
    NearNames forInventory = new NearNames(known, settings);
    known.addAll(files.own());
    NearNames forCommandLine = new NearNames(known, settings);
    // Ansible's plugins have many more variables, which differ from plumb's in a short word.
    NearNames forConnection = new NearNames(CONNECTION, Map.of());
    Map<String, Optional<String>> suspects = new LinkedHashMap<>();
    for (String name : unused) {
      NearNames names =
          name.startsWith("ansible_")
              ? forConnection
              : extraNames.contains(name) ? forCommandLine : forInventory;
      Optional<String> meant = names.meantBy(name);
      if (meant.isPresent() || (withUnknownSettings && names.isAmongSettings(name))) {
        suspects.put(name, meant);
      }
    }
    return suspects;
  }

  /** Returns where anything that uses the names can be, the likeliest place first. */
  private List<Path> folders(Set<String> names, Map<String, List<Value>> given) {
    List<Path> folders = new ArrayList<>(files.roles());
    folders.addAll(roleParents());
    for (Path folder : files.playbookFolders()) {
      folders.add(folder);
      if (folder.endsWith("playbooks") && !isInstalled(folder)) {
        folders.add(folder.resolveSibling(""));
      }
    }
    project.ifPresent(folders::add);
    // Other inventories, and the variables of groups without hosts, can refer to a name.
    names.stream()
        .flatMap(name -> given.getOrDefault(name, List.of()).stream())
        .map(value -> value.place().source())
        .map(SourceText::name)
        .distinct()
        .filter(file -> file.contains("_vars/"))
        .map(file -> Path.of(file.substring(0, file.lastIndexOf("_vars/")) + "_vars"))
        .forEach(folders::add);
    return folders;
  }

  /** A linked project reaches plumb's own directory, which is no part of it. */
  private static boolean isInstalled(Path playbooks) {
    return Files.isSymbolicLink(playbooks.resolveSibling(""));
  }

  private List<Path> roleParents() {
    return Stream.concat(
            files.roles().stream()
                .map(role -> role.toAbsolutePath().resolveSibling(""))
                .filter(parent -> parent.endsWith("roles")),
            Stream.concat(files.playbookFolders().stream(), project.stream())
                .map(folder -> folder.resolve("roles")))
        .distinct()
        .toList();
  }

  private List<Path> siblingRoles() {
    List<Path> roles = new ArrayList<>();
    for (Path parent : roleParents()) {
      try (Stream<Path> entries = Files.list(parent)) {
        roles.addAll(entries.sorted().toList());
      } catch (IOException _) {
        // A project need not have this directory.
      }
    }
    return roles;
  }
}
