package dev.plumb.cli.doc;

import static dev.plumb.value.Value.object;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.option.Flags;
import dev.plumb.cli.run.RunModules;
import dev.plumb.diagnostic.TypeWords;
import dev.plumb.json.JsonWriter;
import dev.plumb.module.Argument;
import dev.plumb.module.PlumbModule;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.tool.lint.Setting;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * {@code plumb schema}: prints a JSON Schema for editors, generated from the keywords and arguments
 * that the readers use. It finds wrong names and types of values; lint finds more.
 */
public final class SchemaCommand implements Subcommand<Boolean> {

  private static final Set<String> TASK_LISTS =
      Set.of("tasks", "pre_tasks", "post_tasks", "handlers", "block", "rescue", "always");

  @Override
  public Usage usage() {
    return new Usage("schema", "Print a JSON Schema of playbooks for editors.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.flag(
        spec,
        "Print the schema of YAML inventories instead, with the settings of the project's roles.",
        "--inventory");
  }

  @Override
  public Boolean options(ParseResult given, ProcessEnvironment environment) {
    return Flags.has(given, "--inventory");
  }

  /** Here, --inventory asks for the schema of inventories and takes no file. */
  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public int run(Boolean inventory, ProcessEnvironment environment) {
    environment
        .out()
        .println(
            JsonWriter.readable(
                inventory
                    ? InventorySchema.schema(Setting.ofRoles(roles(environment)))
                    : schema(RunModules.find(environment))));
    return ExitStatus.DONE.number();
  }

  private static List<Path> roles(ProcessEnvironment environment) {
    List<Path> roles = new ArrayList<>();
    for (String name : List.of("playbooks/roles", "roles")) {
      Path folder = environment.workingDirectory().resolve(name);
      if (Files.isDirectory(folder)) {
        try (Stream<Path> entries = Files.list(folder)) {
          roles.addAll(entries.sorted().toList());
        } catch (IOException _) {
          environment
              .err()
              .println("plumb: " + name + " is not readable, so the schema lacks its settings.");
        }
      }
    }
    return roles;
  }

  /** Returns the schema of playbooks that use these modules. */
  public static Value schema(List<PlumbModule<?, ?>> modules) {
    Value plays =
        object(
            "type",
            "array",
            "items",
            anyOf(
                mapping(keywords(PlaybookKeywords.PLAY), "hosts"),
                mapping(keywords(PlaybookKeywords.IMPORT_PLAYBOOK), "import_playbook")));
    return object(
        "$schema",
        "http://json-schema.org/draft-07/schema#",
        "title",
        "plumb playbook",
        // The task files of roles and imports are lists as well.
        "anyOf",
        List.of(plays, ref("tasks")),
        "definitions",
        definitions(modules));
  }

  private static Value definitions(List<PlumbModule<?, ?>> modules) {
    Map<String, Value> all = new LinkedHashMap<>();
    all.put("tasks", object("type", List.of("array", "null"), "items", ref("task")));
    List<Value> forms = new ArrayList<>();
    Map<String, Value> block = keywords(PlaybookKeywords.BLOCK);
    block.putAll(keywords(PlaybookKeywords.BLOCK_PARTS));
    forms.add(mapping(block, "block"));
    for (String word : List.of("import_tasks", "import_role")) {
      Map<String, Value> keys = keywords(PlaybookKeywords.TASK);
      keys.putAll(keywords(PlaybookKeywords.HANDLER));
      keys.putAll(keywords(PlaybookKeywords.IMPORT));
      keys.put(word, object());
      forms.add(mapping(keys, word));
    }
    for (PlumbModule<?, ?> module : modules) {
      module.info().names().stream()
          .flatMap(name -> Stream.of(name, "ansible.builtin." + name))
          .forEach(name -> {
            Map<String, Value> keys = keywords(PlaybookKeywords.TASK);
            keys.putAll(keywords(PlaybookKeywords.HANDLER));
            keys.put(name, ref("module-" + module.name()));
            forms.add(mapping(keys, name));
          });
      all.put("module-" + module.name(), module(module));
    }
    all.put("task", anyOf(forms.toArray(Value[]::new)));
    return Value.map(all);
  }

  /** The arguments of a module; a string is their short form. */
  private static Value module(PlumbModule<?, ?> module) {
    Map<String, Value> args = new LinkedHashMap<>();
    boolean open = false;
    for (Argument arg : module.argReader().args()) {
      open |= arg.rest();
      for (String name : arg.names()) {
        args.put(name, type(arg.typeDescription()).overriddenBy(object("description", arg.doc())));
      }
    }
    Value.Entries schema =
        object(
            "description", module.info().doc(),
            "type", List.of("object", "string", "null"),
            "properties", Value.map(args));
    return open ? schema : schema.overriddenBy(object("additionalProperties", false));
  }

  /** Rejects only values that are certainly invalid: every value can be a template. */
  private static Value.Entries type(String takes) {
    Value template = object("type", "string", "pattern", "\\$\\{");
    if (takes.startsWith(TypeWords.ONE_OF)) {
      String[] words = takes.substring(TypeWords.ONE_OF.length()).split(", ");
      return anyOf(object("enum", List.of(words)), template);
    }
    if (takes.equals(TypeWords.BOOLEAN)) {
      Value words = object("enum", List.of("yes", "no", "true", "false"));
      return anyOf(object("type", "boolean"), words, template);
    }
    return object();
  }

  private static Map<String, Value> keywords(Set<String> words) {
    Map<String, Value> keys = new LinkedHashMap<>();
    words.forEach(word -> keys.put(word, TASK_LISTS.contains(word) ? ref("tasks") : object()));
    return keys;
  }

  private static Value mapping(Map<String, Value> keys, String required) {
    return object(
        "type",
        "object",
        "properties",
        Value.map(keys),
        "required",
        List.of(required),
        "additionalProperties",
        false);
  }

  private static Value.Entries anyOf(Value... forms) {
    return object("anyOf", List.of(forms));
  }

  private static Value ref(String name) {
    return object("$ref", "#/definitions/" + name);
  }
}
