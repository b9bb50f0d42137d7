package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.catalog.Modules;
import dev.plumb.module.ModuleRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules about the sources of the application that its classes do not show. */
class SourceRulesTest {

  private static final Path SOURCES = Path.of("src/main/java");
  private static final Pattern TYPE =
      Pattern.compile(
          "(?m)^( *)(?:(?:public|private|protected|static|final|abstract|sealed|non-sealed) )*"
              + "(?:class|record|interface|@interface|enum) ([A-Z]\\w*)");

  /**
   * Words outside the modules that name something else: keywords of the playbook language,
   * arguments, programs, kinds of files.
   */
  private static final Map<String, Set<String>> NOT_MODULES =
      Map.ofEntries(
          Map.entry("CurlConfig", Set.of("user")),
          Map.entry("AdHocCommand", Set.of("command")),
          Map.entry("CallTranslator", Set.of("copy", "replace", "file", "template", "find")),
          Map.entry("AnsibleConfig", Set.of("gather_facts")),
          Map.entry("AnsibleForms", Set.of("include", "include_tasks", "user")),
          Map.entry("ModuleProgram", Set.of("file")),
          Map.entry("Requirements", Set.of("meta")),
          Map.entry("RolePlay", Set.of("meta", "include_role")),
          Map.entry("GuessedFootprint", Set.of("group")),
          Map.entry("Resource", Set.of("user", "group", "package")),
          Map.entry("Disturbances", Set.of("find", "shell", "getent")),
          Map.entry("InitSystem", Set.of("service")),
          Map.entry("ConvertCommand", Set.of("file")),
          Map.entry("TemplateTranslator", Set.of("include", "raw")),
          Map.entry("FilterTranslator", Set.of("replace")),
          Map.entry("AnnotationReport", Set.of("uri")),
          Map.entry("DeferredInclude", Set.of("file")),
          Map.entry("ImportReader", Set.of("file")),
          Map.entry("IncludeArgs", Set.of("file")),
          Map.entry("DiagnosticPrinter", Set.of("file")),
          Map.entry("LintCommand", Set.of("file")),
          Map.entry("ProjectSettings", Set.of("user")),
          Map.entry("FleetMonitor", Set.of("command")),
          Map.entry("RelayedRun", Set.of("command")),
          Map.entry("RelayedConnection", Set.of("user")),
          Map.entry("RelaySession", Set.of("user")),
          Map.entry("TargetMessage", Set.of("user", "known_hosts")),
          Map.entry("SharedRun", Set.of("command")),
          Map.entry("SshArguments", Set.of("user")),
          Map.entry("SshConfig", Set.of("hostname", "user", "include")),
          Map.entry("SshKeywords", Set.of("hostname", "user", "include")),
          Map.entry("SshConfigFile", Set.of("include")),
          Map.entry("SshSettings", Set.of("hostname", "user")),
          Map.entry("InventorySchema", Set.of("group")),
          Map.entry("Permissions", Set.of("group")),
          Map.entry("FileEntry", Set.of("file", "group", "stat")),
          Map.entry("FilePlacement", Set.of("copy", "file")),
          Map.entry("TaskReader", Set.of("pause")),
          Map.entry("TreeEntry", Set.of("find")),
          Map.entry("UnitAge", Set.of("stat")),
          Map.entry("ProbeReader", Set.of("command", "file", "stat")),
          Map.entry("ProbeDeclaration", Set.of("group")),
          Map.entry("PropertyReader", Set.of("group")),
          Map.entry("PathFunctions", Set.of("hostname")),
          Map.entry("PlayReader", Set.of("include_vars", "gather_facts")),
          Map.entry("ArgumentSpecs", Set.of("meta")),
          Map.entry("RoleReader", Set.of("meta")),
          Map.entry("FleetCommand", Set.of("command")),
          Map.entry("Submission", Set.of("command")),
          Map.entry("ProcessContext", Set.of("stat", "user")),
          Map.entry("TemplateGuard", Set.of("replace")),
          Map.entry("CommentLayout", Set.of("xml")),
          Map.entry("TrainingSshServer", Set.of("known_hosts")));

  /** What plumb must know of a module is a trait that the module declares. */
  @Test
  void noModuleIsKnownByItsName() throws IOException {
    Set<String> modules = new ModuleRegistry(Modules.all()).names();
    List<String> named = new ArrayList<>();
    for (Path file : files()) {
      String type = file.getFileName().toString().replace(".java", "");
      String path = SOURCES.relativize(file).toString();
      if (path.matches("dev/plumb/(builtin|catalog|jinja)/.*")) {
        continue;
      }
      Matcher word = Pattern.compile("\"(\\w+)\"").matcher(Files.readString(file));
      while (word.find()) {
        if (modules.contains(word.group(1))
            && !NOT_MODULES.getOrDefault(type, Set.of()).contains(word.group(1))) {
          named.add(path + ": " + word.group(1));
        }
      }
    }
    assertThat(named).isEmpty();
  }

  /** A longer script is a resource, where it needs no escapes and shellcheck reads it. */
  @Test
  void noTextBlockHasMoreThan15LinesOfShell() throws IOException {
    Pattern shell =
        Pattern.compile("(?m)(^ *|; )(fi|done|esac)\\b|\"\\$[1-9@]\"|\\|\\| (exit|return)\\b");
    List<String> found = new ArrayList<>();
    int shellBlocks = 0;
    for (Path file : files()) {
      String[] pieces = Files.readString(file).split("\"\"\"");
      for (int block = 1; block < pieces.length; block += 2) {
        // A systemd unit may have a line of shell among its settings.
        if (shell.matcher(pieces[block]).find() && !pieces[block].contains("[Unit]")) {
          shellBlocks++;
          List<String> lines = pieces[block].strip().lines().toList();
          if (lines.size() > 15) {
            found.add(SOURCES.relativize(file) + ": " + lines.getFirst());
          }
        }
      }
    }
    assertThat(shellBlocks).isPositive();
    assertThat(found).as("scripts to load with ShellScript").isEmpty();
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(SOURCES)) {
      return all.filter(path -> path.toString().endsWith(".java")).sorted().toList();
    }
  }

  /** Nested types are read with their outer type, so two of them may share a simple name. */
  @Test
  void namesOfTopLevelTypesAreUnique() throws IOException {
    Set<String> topLevel = new TreeSet<>();
    Map<String, List<String>> all = new TreeMap<>();
    for (Path file : files()) {
      Matcher type = TYPE.matcher(Files.readString(file));
      while (type.find()) {
        String where = SOURCES.relativize(file).toString();
        all.computeIfAbsent(type.group(2), _ -> new ArrayList<>()).add(where);
        if (type.group(1).isEmpty()) {
          topLevel.add(type.group(2));
        }
      }
    }
    all.keySet().retainAll(topLevel);
    all.values().removeIf(places -> places.size() == 1);
    assertThat(all).isEmpty();
  }
}
