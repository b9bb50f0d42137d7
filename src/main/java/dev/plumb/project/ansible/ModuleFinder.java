package dev.plumb.project.ansible;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds the files of Ansible's modules, in Ansible's order. Thread-safe. */
final class ModuleFinder {

  private static final Pattern NAME = Pattern.compile("[\\w-]+|\\w+(\\.\\w+){2,}");
  private static final Pattern BUILTIN = Pattern.compile("^ansible\\.(builtin|legacy)\\.");

  /** Documentation, backups, and programs for Windows. */
  private static final Pattern NO_MODULE =
      Pattern.compile(".*(\\.(ya?ml|md|rst|txt|pyc|bak|swp|orig|ps1)|~)");

  private static final int MAX_REDIRECTS = 10;

  /** What a name stands for. */
  sealed interface Lookup {

    /**
     * @param pythonName its name as a module of Python
     */
    record Program(Path file, String pythonName) implements Lookup {}

    /** Code that runs within Ansible on the control machine. */
    record ActionPlugin(Path file) implements Lookup {}

    record NoCollection(String collection) implements Lookup {}

    record Removed(String advice) implements Lookup {}

    record NotFound() implements Lookup {}
  }

  private final Locations locations;
  private final Map<Path, Value> routings = new ConcurrentHashMap<>();

  ModuleFinder(Locations locations) {
    this.locations = locations;
  }

  /**
   * @param redirects whether to follow modules that have moved, which takes time
   */
  Lookup find(String name, boolean redirects) {
    return find(name, redirects ? MAX_REDIRECTS : 0);
  }

  private Lookup find(String written, int redirects) {
    String name = BUILTIN.matcher(written).replaceFirst("");
    if (!NAME.matcher(name).matches()) {
      return new Lookup.NotFound();
    }
    if (!name.contains(".")) {
      return own("action", name)
          .<Lookup>map(Lookup.ActionPlugin::new)
          .or(() ->
              own("modules", name).map(file -> new Lookup.Program(file, "ansible.modules." + name)))
          .filter(_ -> !written.startsWith("ansible.builtin."))
          .or(() ->
              locations
                  .installation()
                  .map(InstalledAnsible::core)
                  .map(core ->
                      inPackage(
                          core,
                          "modules",
                          "ansible.modules.",
                          "config/ansible_builtin_runtime.yml",
                          name,
                          redirects)))
          .orElseGet(Lookup.NotFound::new);
    }
    String[] parts = name.split("\\.", 3);
    String collection = parts[0] + "." + parts[1];
    String python = "ansible_collections." + collection + ".plugins.modules.";
    return locations
        .collection(collection)
        .map(folder ->
            inPackage(folder, "plugins/modules", python, "meta/runtime.yml", parts[2], redirects))
        .orElseGet(() -> new Lookup.NoCollection(collection));
  }

  /** Searches ansible-core or a collection. */
  private Lookup inPackage(
      Path root, String modules, String python, String routing, String name, int redirects) {
    String file = name.replace('.', '/') + ".py";
    Path action = root.resolve("plugins/action").resolve(file);
    Path module = root.resolve(modules).resolve(file);
    Function<String, Optional<Value>> route =
        path ->
            redirects == 0
                ? Optional.empty()
                : route(root.resolve(routing), "plugin_routing " + path.formatted(name));
    if (route.apply("modules %s tombstone").isPresent()) {
      return new Lookup.Removed(
          route.apply("modules %s tombstone warning_text").map(Value::toString).orElse(""));
    }
    if (Files.exists(action)) {
      return new Lookup.ActionPlugin(action);
    }
    if (route
        .apply("action %s redirect")
        .or(() -> route.apply("modules %s action_plugin"))
        .isPresent()) {
      return new Lookup.ActionPlugin(root.resolve(routing));
    }
    return route
        .apply("modules %s redirect")
        .map(target -> find(target.toString(), redirects - 1))
        .orElseGet(() ->
            Files.exists(module) && !isForWindows(module)
                ? new Lookup.Program(module, python + name)
                : new Lookup.NotFound());
  }

  /** The file of Python then has only the documentation. */
  private static boolean isForWindows(Path module) {
    return Files.exists(Path.of(module.toString().replaceFirst("\\.py$", ".ps1")));
  }

  /**
   * @param keys separated by spaces
   */
  private Optional<Value> route(Path file, String keys) {
    Optional<Value> found =
        Optional.of(
            routings.computeIfAbsent(
                file,
                _ ->
                    YamlReader.readData(
                            new SourceText(file.toString(), SourceFiles.text(file)),
                            new Diagnostics())
                        .orElse(Value.nothing())));
    for (String key : keys.split(" ", -1)) {
      found =
          found.flatMap(value ->
              value instanceof Value.Entries entries ? entries.get(key) : Optional.empty());
    }
    return found;
  }

  /** Searches the directories of the project and its roles. */
  private Optional<Path> own(String kind, String name) {
    return locations.plugins(kind).stream()
        .flatMap(folder -> SourceFiles.below(folder).stream())
        .filter(
            file -> String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "").equals(name))
        .filter(file -> !NO_MODULE.matcher(file.toString()).matches())
        .findFirst();
  }

  /**
   * Returns whether a collection, or for {@code ansible.legacy} the project, has a module's file.
   */
  boolean isOwn(String fullName, boolean isReserved) {
    String name = BUILTIN.matcher(fullName).replaceFirst("");
    if (!name.contains(".")) {
      return isReserved
          ? own("modules", name).filter(locations::isSearchedByAnsible).isPresent()
          : own("modules", name).or(() -> own("action", name)).isPresent();
    }
    Lookup found = find(name, 0);
    return found instanceof Lookup.Program || found instanceof Lookup.ActionPlugin;
  }

  /**
   * Returns the short names of the modules in a group; empty if no installed collection defines it.
   */
  Optional<Set<String>> actionGroup(String group) {
    return actionGroup(group, new HashSet<>());
  }

  private Optional<Set<String>> actionGroup(String group, Set<String> seen) {
    String collection = group.replaceFirst("\\.?\\w+$", "");
    if (collection.isEmpty()
        || !seen.add(group)
        || !(locations
                .collection(collection)
                .flatMap(folder ->
                    route(folder.resolve("meta/runtime.yml"), "action_groups " + lastWord(group)))
                .orElse(null)
            instanceof Value.Items entries)) {
      return Optional.empty();
    }
    Set<String> members = new HashSet<>();
    for (Value entry : entries.list()) {
      if (entry instanceof Value.Entries more) {
        // Its only key is "metadata", whose only key is "extend_group".
        more.forEachScalar(other ->
            actionGroup((other.toString().contains(".") ? "" : collection + ".") + other, seen)
                .ifPresent(members::addAll));
      } else {
        members.add(lastWord(entry.toString()));
      }
    }
    return Optional.of(members);
  }

  private static String lastWord(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /**
   * Returns the name to which a plugin has moved.
   *
   * @param kind its key in {@code plugin_routing}
   * @param collection empty for ansible-core
   */
  Optional<String> redirect(String kind, Optional<String> collection, String name) {
    Optional<Path> routing =
        collection.isPresent()
            ? collection
                .flatMap(locations::collection)
                .map(root -> root.resolve("meta/runtime.yml"))
            : locations
                .installation()
                .map(ansible -> ansible.core().resolve("config/ansible_builtin_runtime.yml"));
    return routing
        .flatMap(file -> route(file, "plugin_routing %s %s redirect".formatted(kind, name)))
        .map(Value::toString);
  }
}
