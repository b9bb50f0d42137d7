package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the argument specification of a role or play into a validation task that runs before its
 * own tasks.
 */
final class ArgumentSpecs {

  static final String PLAY_KEYWORD = "validate_argspec";

  /** Keys that are validated; the others are documentation. */
  private static final Set<String> RULE_KEYS =
      Set.of("type", "required", "choices", "elements", "options");

  private static final Set<String> DOCUMENTATION_KEYS =
      Set.of(
          "description",
          "default",
          "version_added",
          "no_log",
          "aliases",
          "deprecated_aliases",
          "removed_in",
          "removed_in_version",
          "removed_at_date",
          "removed_from_collection");

  private final LoadContext loading;

  ArgumentSpecs(LoadContext loading) {
    this.loading = loading;
  }

  /**
   * @param entryPoint the tasks file of the role that is used
   */
  List<Task> ofRole(Role role, String entryPoint, Place asked, InheritedKeywords around) {
    Path meta = Path.of(role.folder(), "meta");
    String entry = entryPoint.replaceFirst("\\.ya?ml$", "");
    Value context =
        Value.object(
            "type",
            "role",
            "name",
            role.name(),
            "argument_spec_name",
            entry,
            "path",
            Path.of(role.folder()).toAbsolutePath());
    return RoleReader.file(meta, "argument_specs")
        .or(() -> RoleReader.file(meta, "main"))
        .flatMap(file -> options(file, entry, asked))
        .map(options ->
            task(
                options,
                Optional.of(role.name()),
                context,
                asked,
                around.inRole(role, role.folder())))
        .orElse(List.of());
  }

  /** Reads the specification that a play names from the file {@code PLAYBOOK.meta.yml}. */
  List<Task> ofPlay(Fields play, Path playbook, InheritedKeywords around) {
    Optional<String> name =
        play.value(PLAY_KEYWORD).orElse(Value.bool(false)) instanceof Value.Bool(boolean wanted, _)
            ? Optional.of(wanted).filter(yes -> yes).map(_ -> play.name("name").orElse(""))
            : play.name(PLAY_KEYWORD);
    if (name.isEmpty()) {
      return List.of();
    }
    Place asked = play.keyPlace(PLAY_KEYWORD);
    String meta =
        String.valueOf(playbook.getFileName()).replaceFirst("\\.(ya?ml|json)$", "") + ".meta";
    Optional<Value.Entries> options =
        RoleReader.file(playbook.resolveSibling(""), meta)
            .flatMap(file -> options(file, name.get(), asked));
    if (options.isEmpty()) {
      play.reportError(
          "Argument specification not found",
          asked,
          "The file %s.yml next to the playbook must have the options of the play, by its name or by the value of \"%s\":\n    argument_specs: {\"%s\": {options: {}}}"
              .formatted(meta, PLAY_KEYWORD, name.get()));
    }
    Value context = Value.object("type", "play", "name", name.get());
    return options
        .map(found -> task(found, Optional.empty(), context, asked, around))
        .orElse(List.of());
  }

  private List<Task> task(
      Value.Entries options,
      Optional<String> role,
      Value context,
      Place asked,
      InheritedKeywords around) {
    if (options.map().isEmpty()) {
      return List.of();
    }
    Map<String, Value> args = new LinkedHashMap<>();
    args.put("argument_spec", rules(options));
    role.ifPresent(name -> args.put("role", Value.text(name)));
    if (asked.language() == Language.JINJA2) {
      args.put("validate_args_context", context);
    }
    Map<String, Value> task = new LinkedHashMap<>();
    task.put(
        "name",
        Value.text(
            "validate the arguments of " + role.map(name -> "role " + name).orElse("the play")));
    String validator = loading.modules().require(ModuleTrait.VALIDATES_ARGUMENTS).name();
    task.put(validator, Value.map(args));
    task.put("tags", Value.text("always"));
    return new TaskReader(loading)
        .read(new Value.Entries(task, Map.of(validator, asked), false, asked), around)
        .map(List::of)
        .orElse(List.of());
  }

  private Optional<Value.Entries> options(Path file, String entry, Place asked) {
    return loading
        .file(file, asked)
        .filter(Value.Entries.class::isInstance)
        .flatMap(value -> mapping((Value.Entries) value, "argument_specs"))
        .flatMap(specs -> mapping(specs, entry))
        .flatMap(spec -> mapping(spec, "options"));
  }

  private Optional<Value.Entries> mapping(Value.Entries entries, String key) {
    return loading.fields(entries, "in argument_specs").mapping(key);
  }

  private Value rules(Value.Entries options) {
    Map<String, Value> all = new LinkedHashMap<>();
    for (Map.Entry<String, Value> option : options.map().entrySet()) {
      if (!(option.getValue() instanceof Value.Entries given)) {
        reportError(
            "Invalid argument specification",
            option.getValue().place(),
            "The specification of \"%s\" must be a mapping, but was %s."
                .formatted(option.getKey(), option.getValue().kind()));
        continue;
      }
      Map<String, Value> rules = new LinkedHashMap<>();
      for (Map.Entry<String, Value> rule : given.map().entrySet()) {
        String name = rule.getKey();
        if (name.equals("options") && rule.getValue() instanceof Value.Entries inner) {
          rules.put(name, rules(inner));
        } else if (RULE_KEYS.contains(name)) {
          // Ansible renders the specification, as any argument of a task.
          rules.put(
              name,
              given.place().language() == Language.JINJA2
                  ? rule.getValue()
                  : literal(rule.getValue()));
        } else if (given.place().language() == Language.JINJA2) {
          // Ansible ignores what it does not know, and relates the options of a mapping.
          if (name.matches("aliases|mutually_exclusive|required_\\w+")) {
            rules.put(name, literal(rule.getValue()));
          }
        } else if (!DOCUMENTATION_KEYS.contains(name)) {
          reportError(
              "Invalid argument specification",
              given.keyPlace(name),
              "Unknown key \"%s\".%s".formatted(name, DidYouMean.suggestion(name, RULE_KEYS)));
        }
      }
      all.put(option.getKey(), new Value.Entries(rules, Map.of(), false, given.place()));
    }
    return Value.map(all);
  }

  private static Value literal(Value value) {
    return switch (value) {
      case Value.Text text -> new Value.Text(text.text(), false, text.place());
      case Value.Items items ->
          Value.list(items.list().stream().map(ArgumentSpecs::literal).toList());
      default -> value;
    };
  }

  private void reportError(String summary, Place place, String detail) {
    loading.problems().addError(summary, place, detail);
  }
}
