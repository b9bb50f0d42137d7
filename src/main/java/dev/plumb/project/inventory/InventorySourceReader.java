package dev.plumb.project.inventory;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import dev.plumb.yaml.SourceFile;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the sources of {@code -i}: lists of names, YAML or INI files, executables, folders of
 * these.
 */
final class InventorySourceReader {

  private static final List<String> YAML = List.of(".yml", ".yaml", ".json");

  /** Suffixes of other files in inventory folders; the same that Ansible ignores. */
  private static final List<String> IGNORED_SUFFIXES =
      List.of(
          ".pyc", ".pyo", ".swp", ".bak", "~", ".rpm", ".md", ".txt", ".rst", ".orig", ".ini",
          ".cfg", ".retry");

  private static final Set<String> IGNORED_NAMES =
      Set.of("group_vars", "host_vars", "vars_plugins");

  /**
   * A line that is only valid in YAML or JSON: a name and a colon, followed by nothing or a
   * mapping.
   */
  private static final Pattern YAML_LINE =
      Pattern.compile("---.*|\\{.*|(?:[^\\s\\[\\]:='\"]+|\"[^\"]*\"|'[^']*'):(?:\\s.*)?");

  /** A section, or a host with its variables. */
  private static final Pattern INI_START =
      Pattern.compile("\\[[\\w.:-]+]\\s*(#.*)?|(?!null$)\\w\\S*(\\s+(\\w+=|#).*)?");

  private final GroupTree tree;
  private final Diagnostics problems;
  private final Decryption decryption;
  private final InventoryRules rules;
  private final YamlInventoryReader reader;
  private final Set<Path> folders = new LinkedHashSet<>();
  private final List<String> sources = new ArrayList<>();

  InventorySourceReader(
      GroupTree tree, Decryption decryption, InventoryRules rules, Diagnostics problems) {
    this.rules = rules;
    this.tree = tree;
    this.decryption = decryption;
    this.problems = problems;
    this.reader = new YamlInventoryReader(tree, problems);
  }

  /**
   * Returns the folders of the sources, which may contain {@code group_vars} and {@code host_vars}.
   */
  List<Path> folders() {
    return List.copyOf(folders);
  }

  void read(String source) {
    if (source.contains(",") && !Files.exists(Path.of(source))) {
      sources.add(source);
      for (String name : source.split(",")) {
        if (!name.isBlank()) {
          reader.host(tree.group(GroupTree.UNGROUPED), name.strip(), Map.of(), Place.NONE);
        }
      }
      return;
    }
    Path path = Path.of(source);
    Path parent = path.getParent();
    Path folder = Files.isDirectory(path) ? path : parent == null ? Path.of("") : parent;
    folders.add(folder.normalize());
    read(path);
  }

  private void read(Path path) {
    if (Files.isDirectory(path)) {
      entries(path).forEach(this::read);
      return;
    }
    sources.add(path.toAbsolutePath().toString());
    String name = String.valueOf(path.getFileName());
    boolean yaml = YAML.stream().anyMatch(name::endsWith);
    if (name.endsWith(".toml") && rules.language(path) == Language.JINJA2) {
      runPlugin(path, Place.of(new SourceText(path.toString(), ""), 1, 1));
      return;
    }
    if (!yaml && InventoryScript.isScript(path)) {
      runProgram(path, List.of(path.toAbsolutePath().toString()));
      return;
    }
    Optional<SourceText> source =
        SourceFile.read(path, path.toString(), Place.NONE, problems, decryption)
            .map(text -> text.in(rules.language(path)));
    if (source.isEmpty()) {
      return;
    }
    // As in Ansible, the content decides where the name does not fit it.
    if (looksLikeYaml(source.get())
        ? yaml || name.indexOf('.') < 0 || !Files.isRegularFile(path)
        : (yaml || !Files.isRegularFile(path)) && !looksLikeIni(source.get())) {
      YamlReader.read(source.get(), problems, decryption).ifPresent(value -> readYaml(path, value));
    } else {
      readIni(source.get());
    }
  }

  private void runProgram(Path file, List<String> command) {
    new InventoryScript(file, command, tree, reader, decryption, problems).read();
  }

  private void readYaml(Path file, Value value) {
    if (value instanceof Value.Entries entries
        && entries.get("plugin").orElse(null) instanceof Value.Text plugin) {
      runPlugin(file, plugin.place());
    } else {
      reader.read(value);
    }
  }

  private void runPlugin(Path file, Place place) {
    try {
      runProgram(file, rules.pluginCommand(sources, place));
    } catch (BadInputException e) {
      problems.addAll(e.diagnostics());
    }
  }

  private void readIni(SourceText source) {
    if (source.text().startsWith("#!")) {
      problems.addError(
          "Inventory script not executable",
          Place.of(source, 1, 1),
          "The file starts with \"#!\" but is not executable. Make it executable:\n"
              + "    chmod +x "
              + source.name());
      return;
    }
    new IniInventoryReader(tree, reader, source, decryption, problems).read();
  }

  /** Detects YAML in files without a suffix, by the first line that is not a comment. */
  private static boolean looksLikeYaml(SourceText source) {
    return lines(source).limit(1).anyMatch(YAML_LINE.asMatchPredicate());
  }

  /** A YAML file with a mistake must get the error of YAML, so no line may look like that. */
  private static boolean looksLikeIni(SourceText source) {
    return lines(source).limit(1).anyMatch(INI_START.asMatchPredicate())
        && lines(source).noneMatch(YAML_LINE.asMatchPredicate());
  }

  private static Stream<String> lines(SourceText source) {
    return source
        .text()
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"));
  }

  private List<Path> entries(Path folder) {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (!name.startsWith(".")
            && !IGNORED_NAMES.contains(name)
            && !rules.ignores(
                name,
                IGNORED_SUFFIXES.stream().anyMatch(name::endsWith) && !isIniOfAnsible(entry))) {
          found.add(entry);
        }
      }
    } catch (IOException _) {
      return List.of();
    }
    found.sort(null);
    return found;
  }

  /** Ansible reads these files of a directory since version 2.19. */
  private boolean isIniOfAnsible(Path file) {
    return file.toString().endsWith(".ini") && rules.language(file) == Language.JINJA2;
  }
}
