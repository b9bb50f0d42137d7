package dev.plumb.project.inventory;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A {@code group_vars} or {@code host_vars} folder. For each name, it contains {@code NAME}, {@code
 * NAME.yml}, {@code NAME.yaml} or {@code NAME.json}, or a folder {@code NAME} of such files, which
 * are read in order of their names.
 */
final class VarsFolder {

  private static final List<String> ENDINGS = List.of("", ".yml", ".yaml", ".json");

  /** Limits the search for misspelt names; a folder of several large inventories has more. */
  private static final int MAX_PAIRS = 20_000;

  private final Map<String, Path> entries;
  private final Decryption decryption;
  private final InventoryRules rules;
  private final Diagnostics problems;
  private final Set<Path> warned = new HashSet<>();

  VarsFolder(Path folder, Decryption decryption, InventoryRules rules, Diagnostics problems) {
    this.rules = rules;
    this.entries = list(folder);
    this.decryption = decryption;
    this.problems = problems;
  }

  /** Reports each file that no host gets, if its name is near a group or host that has no file. */
  void refuseMisspelt(Set<String> owners) {
    Map<String, Path> unread = new TreeMap<>();
    entries.forEach((name, path) -> unread.put(name.replaceFirst("\\.(ya?ml|json)$", ""), path));
    List<String> without = owners.stream().filter(name -> unread.remove(name) == null).toList();
    if ((long) unread.size() * without.size() > MAX_PAIRS) {
      return;
    }
    unread.forEach((name, path) ->
        Misspelling.of(name, without, false)
            .filter(_ ->
                rules.language(path) != Language.JINJA2
                    && !name.matches("\\..*|.*(~|\\.(bak|orig|old|example|sample|md))"))
            .ifPresent(meant ->
                problems.addError(
                    "Variables not read",
                    "No host gets %s, because the inventory has no \"%s\". Rename it to %3$s.yml. If it is for another inventory, add an empty %3$s.yml, or declare its group here without hosts."
                        .formatted(path, name, meant))));
  }

  /** Returns the variables of a name; empty if there is no file. */
  Map<String, Value> vars(String name, List<Map<String, Value>> files) {
    Map<String, Value> vars = new LinkedHashMap<>();
    List<Path> paths =
        ENDINGS.stream()
            .map(ending -> entries.get(name + ending))
            .filter(Objects::nonNull)
            .toList();
    for (int i = 0; i < paths.size(); i++) {
      if (i > 0 && isIgnored(paths.get(i), paths.getFirst() + " comes first")) {
        continue;
      }
      read(
          paths.get(i),
          file -> {
            files.add(file);
            rules.override(vars, file);
          });
    }
    return vars;
  }

  /** Returns whether what Ansible skips is skipped, which it is in Ansible content. */
  private boolean isIgnored(Path path, String reason) {
    boolean ignored = rules.language(path) == Language.JINJA2;
    if (ignored && warned.add(path)) {
      problems.add(
          Diagnostic.warning(
              "Variables not read",
              Place.NONE,
              "As in Ansible, %s is not read, because %s. Delete it, or move its variables."
                  .formatted(path, reason)));
    }
    return ignored;
  }

  private void read(Path path, Consumer<Map<String, Value>> vars) {
    if (Files.isDirectory(path)) {
      list(path)
          .forEach((name, inner) -> {
            boolean isFolder = Files.isDirectory(inner);
            if (isFolder
                && (name.contains(".") || name.endsWith("~"))
                && hasVarsFile(inner)
                && isIgnored(inner, "the directory's name has a dot or ends with ~")) {
              return;
            }
            if (isFolder || isVarsFile(name)) {
              read(inner, vars);
            }
          });
      return;
    }
    switch (YamlReader.readFile(
            path, path.toString(), Place.NONE, problems, decryption, rules.language(path))
        .orElse(null)) {
      case Value.Entries entries -> vars.accept(entries.map());
      case Value.Null _ -> {}
      case null -> {}
      case Value other ->
          problems.addError(
              "Invalid variables file",
              other.place(),
              "A variables file must be a mapping of names to values, but this is "
                  + other.kind()
                  + ".");
    }
  }

  private static boolean hasVarsFile(Path folder) {
    return list(folder).keySet().stream().anyMatch(VarsFolder::isVarsFile);
  }

  private static boolean isVarsFile(String name) {
    int dot = name.lastIndexOf('.');
    return !name.startsWith(".")
        && !name.endsWith("~")
        && ENDINGS.contains(dot < 0 ? "" : name.substring(dot));
  }

  /** Lists a folder by name; empty if it does not exist. */
  private static Map<String, Path> list(Path folder) {
    Map<String, Path> found = new TreeMap<>();
    if (!Files.isDirectory(folder)) {
      return found;
    }
    List<Path> paths = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
      stream.forEach(paths::add);
    } catch (IOException _) {
      // A folder that was removed concurrently counts as absent.
      return found;
    }
    paths.forEach(path -> found.put(String.valueOf(path.getFileName()), path));
    return found;
  }
}
