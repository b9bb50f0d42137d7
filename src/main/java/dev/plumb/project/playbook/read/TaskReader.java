package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.KeyValueArgs;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.BuiltIn;
import dev.plumb.module.internal.ChangesFacts;
import dev.plumb.module.internal.MayEndPlay;
import dev.plumb.module.internal.YieldingNames;
import dev.plumb.project.playbook.Loop;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Retry;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads one task that is not an import. */
final class TaskReader {

  private static final List<String> PREFIXES =
      List.of(
          "ansible.builtin.",
          "ansible.legacy.",
          "ansible.posix.",
          "ansible.mysql.",
          "community.general.",
          "community.docker.",
          "community.crypto.",
          "community.mysql.",
          "community.postgresql.");

  private final LoadContext loading;

  TaskReader(LoadContext loading) {
    this.loading = loading;
  }

  /** Returns the key without the prefix of the collections whose modules plumb has. */
  static String shortName(String key) {
    for (String prefix : PREFIXES) {
      if (key.startsWith(prefix)) {
        return key.substring(prefix.length());
      }
    }
    return key;
  }

  /** Returns how errors refer to the task: {@code in task "x"}. */
  static String context(Value.Entries entries) {
    return entries
        .get("name")
        .filter(name -> name instanceof Value.Text)
        .map(name -> "in task \"" + name + "\"")
        .orElse("");
  }

  /** Reads the task; empty if it has no module, which is reported. */
  Optional<Task> read(Value.Entries entries, InheritedKeywords around) {
    if (entries.place().language() != Language.JINJA2) {
      return readKeys(entries, around);
    }
    LoadContext.Tried<Optional<Task>> read = loading.attempt(() -> readKeys(entries, around));
    if (read.result().isEmpty()) {
      loading.problems().addAll(read.errors());
    }
    return read.result()
        .map(task -> task.withDefects(read.errors()))
        .map(task ->
            loading.layout().requiresHandlers()
                ? task
                : task.with(TaskFlag.IGNORES_UNKNOWN_HANDLERS));
  }

  /** In Ansible content, a topic is no template, and can be prefixed with the handler's role. */
  private static List<String> topics(Fields fields, InheritedKeywords own) {
    if (!AnsibleRule.LISTENERS_BY_ROLE.appliesTo(fields.language())) {
      return fields.names("listen");
    }
    return fields.texts("listen").stream()
        .map(Value::toString)
        .flatMap(topic ->
            Stream.concat(
                Stream.of(topic), own.role().stream().flatMap(role -> role.qualify(topic))))
        .toList();
  }

  private Optional<Task> readKeys(Value.Entries entries, InheritedKeywords around) {
    Fields written = loading.fields(entries, context(entries));
    Optional<String> moduleKey = moduleKey(written, around);
    Fields fields =
        moduleKey
            .filter(TaskReader::isYieldingKeyword)
            .map(key -> written.without(Set.of(key)))
            .orElse(written);
    InheritedKeywords own = around.mergedWith(fields);
    Optional<Boolean> checkMode = fields.flag("check_mode");
    Optional<List<Value>> changedWhen = conditions(fields, "changed_when");
    boolean declaredReadOnly =
        checkMode.isPresent()
            && !checkMode.get()
            && changedWhen.isPresent()
            && changedWhen.get().equals(List.of(Value.bool(false)));
    Optional<Value> name = fields.text("name");
    Optional<Loop> loop = loop(fields);
    Optional<Value.Entries> projections = RegisterMapping.read(fields);
    Optional<String> register =
        projections.isPresent() ? Optional.of(Task.CURRENT) : fields.variable("register");
    Optional<List<Value>> failedWhen = conditions(fields, "failed_when");
    Optional<Retry> retry = retry(fields);
    List<String> listen = topics(fields, own);
    Set<TaskFlag> async = asyncFlags(fields);
    return moduleKey.map(key -> {
      String module = module(key, own, fields).or(() -> namesake(key, own, fields)).orElse(key);
      Value args = VariablePairs.read(module, args(written, key, own), loading);
      Set<ModuleTrait> traits = loading.modules().traits(module, args);
      if (traits.contains(ModuleTrait.CONTROLS_PLAY)) {
        requireRoleToEnd(args, fields, own);
      }
      Task task =
          new Task(
              name.orElse(Value.text(shortName(key))),
              module,
              args,
              traits,
              async,
              own.location(entries.place(), fields.keyPlace(key)),
              own.inherited(),
              loop,
              register,
              projections,
              changedWhen,
              failedWhen,
              retry,
              listen,
              declaredReadOnly,
              Optional.empty());
      if (ChangesFacts.isTrueOf(module, loading.modules())) {
        task = task.with(TaskFlag.CHANGES_FACTS);
      }
      return MayEndPlay.isTrueOf(module, args, loading.modules())
          ? task.with(TaskFlag.MAY_END_PLAY)
          : task;
    });
  }

  private static void requireRoleToEnd(Value args, Fields fields, InheritedKeywords around) {
    Value action = args instanceof Value.Entries map ? map.get("action").orElse(args) : args;
    boolean ends = action.toString().strip().equals("end_role");
    if (ends && (around.role().isEmpty() || around.ofHandlers())) {
      fields.reportError(
          "No role to end",
          action.place(),
          "\"end_role\" is only valid among the tasks of a role. To end the play on a host, use"
              + " \"end_host\".");
    }
  }

  /**
   * Returns the name of the module that a key stands for. plumb's module replaces only the one that
   * it implements.
   */
  private Optional<String> module(String key, InheritedKeywords around, Fields fields) {
    if (loading.modules().names().contains(shortName(key))) {
      Optional<String> other = namesake(key, around, fields);
      if (other.isPresent()) {
        return other.filter(name -> loading.modules().find(name).isPresent());
      }
      return Optional.of(shortName(key));
    }
    return Stream.concat(
            around.collections().stream().map(each -> each + "." + key), Stream.of(key))
        .filter(name -> loading.modules().find(name).isPresent())
        .findFirst()
        .or(() -> mysqlModule(key).filter(loading.modules().names()::contains));
  }

  /** The modules for MariaDB are copies of those for MySQL, with the same arguments. */
  private static Optional<String> mysqlModule(String key) {
    String prefix = "^(ansible\\.mariadb\\.)?mariadb_";
    return Optional.of(key.replaceFirst(prefix, "mysql_")).filter(name -> !name.equals(key));
  }

  /**
   * Returns the key that names the module, and reports every unknown key. In Ansible content, the
   * module may be unknown.
   */
  private Optional<String> moduleKey(Fields fields, InheritedKeywords around) {
    List<String> modules = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    boolean anyUnsupported = false;
    for (String key : fields.entries().map().keySet()) {
      if (PlaybookKeywords.TASK.contains(key)) {
        continue;
      }
      if (module(key, around, fields).isPresent()) {
        modules.add(key);
      } else if (fields.reportUnsupported(key)) {
        anyUnsupported = true;
      } else {
        unknown.add(key);
      }
    }
    if (modules.isEmpty() && unknown.isEmpty()) {
      fields.entries().map().keySet().stream()
          .filter(key -> isYieldingKeyword(key) && module(key, around, fields).isPresent())
          .forEach(modules::add);
    }
    if (modules.isEmpty() && fields.isAnsible()) {
      Optional<String> foreign = foreignModule(fields, unknown, around);
      if (foreign.isPresent()) {
        return foreign;
      }
    }
    if (modules.size() > 1) {
      fields.reportError(
          "Two modules in one task",
          fields.keyPlace(modules.get(1)),
          "A task has one module, but this one has \"%s\" and \"%s\". Split it into two tasks."
              .formatted(modules.get(0), modules.get(1)));
    }
    if (!modules.isEmpty() && !unknown.isEmpty()) {
      Set<String> beside = argumentsBeside(fields, modules.getFirst()).map().keySet();
      if (beside.containsAll(unknown)) {
        fields.reportError(
            "Arguments not indented",
            fields.keyPlace(unknown.getFirst()),
            "Arguments of \"%s\" must be indented below it:\n    %s:\n      %s: ..."
                .formatted(modules.getFirst(), modules.getFirst(), unknown.getFirst()));
        unknown.clear();
      }
    }
    boolean moduleReported =
        reportUnknownKeys(fields, unknown, modules.isEmpty() && !anyUnsupported);
    if (modules.isEmpty() && !moduleReported && !anyUnsupported) {
      fields.reportError(
          "No module",
          fields.entries().place(),
          "A task requires a module, such as \"file\" or \"service\", but this one has only"
              + " keywords.");
    }
    return modules.stream().findFirst();
  }

  /** Returns whether a keyword can also be the name of a project's module. */
  private static boolean isYieldingKeyword(String key) {
    return PlaybookKeywords.TASK.contains(key) && YieldingNames.contains(key);
  }

  private boolean isBuiltIn(String name) {
    return loading.modules().names().contains(name)
        && BuiltIn.hasSpec(loading.modules().find(name).orElseThrow().module().info().spec());
  }

  /** Returns and reports the key of a module that Ansible may have. */
  private Optional<String> foreignModule(
      Fields fields, List<String> unknown, InheritedKeywords around) {
    if (unknown.size() == 1) {
      reportUnknownModule(
          fields, namesake(unknown.getFirst(), around, fields).orElse(unknown.getFirst()));
      return Optional.of(unknown.getFirst());
    }
    Optional<String> computed = Stream.of("action", "local_action").filter(fields::has).findFirst();
    computed.ifPresent(
        key -> fields.reportUnsupported(key, "It must begin with the name of a module."));
    return computed;
  }

  private void reportUnknownModule(Fields fields, String key) {
    fields.reportError(
        Unsupported.UNKNOWN_MODULE,
        fields.keyPlace(key),
        "There is no module \"%s\". %s%s"
            .formatted(
                key,
                loading
                    .layout()
                    .remedyForModule(key)
                    .orElse("To list all modules, run:\n    plumb doc"),
                loading.layout().knowsModule(key)
                    ? ""
                    : DidYouMean.suggestion(shortName(key), loading.modules().names())));
  }

  /** Returns what is written beside a module without arguments, but is one of its arguments. */
  private Value.Entries argumentsBeside(Fields fields, String key) {
    Map<String, Value> arguments = new LinkedHashMap<>();
    Predicate<String> beside = name -> !name.equals(key) && fields.has(name);
    if (fields.entries().get(key).filter(Value.Null.class::isInstance).isPresent()) {
      loading.modules().find(shortName(key)).stream()
          .flatMap(module -> module.reader().args().stream())
          .flatMap(argument -> argument.names().stream().filter(beside).limit(1))
          .forEach(
              name -> fields.entries().get(name).ifPresent(value -> arguments.put(name, value)));
    }
    return new Value.Entries(
        arguments, fields.entries().keyPlaces(), false, fields.entries().place());
  }

  private boolean takesCommandLine(String key, Value args) {
    return loading.modules().traits(shortName(key), args).contains(ModuleTrait.TAKES_COMMAND_LINE);
  }

  /** Reports unknown keys; returns whether one was reported as the module. */
  private boolean reportUnknownKeys(Fields fields, List<String> unknown, boolean moduleMissing) {
    boolean moduleReported = false;
    for (String key : unknown) {
      Optional<String> keyword = DidYouMean.nearest(key, PlaybookKeywords.TASK);
      Optional<String> module = DidYouMean.nearest(shortName(key), loading.modules().names());
      if (moduleMissing && !moduleReported && (module.isPresent() || keyword.isEmpty())) {
        moduleReported = true;
        reportUnknownModule(fields, key);
      } else {
        fields.reportError(
            Unsupported.UNKNOWN_KEYWORD,
            fields.keyPlace(key),
            "A task has no keyword \"%s\".%s"
                .formatted(key, keyword.map(k -> "\nDid you mean \"" + k + "\"?").orElse("")));
      }
    }
    return moduleReported;
  }

  private Value args(Fields fields, String key, InheritedKeywords around) {
    Value given = fields.entries().get(key).orElseThrow();
    if (AnsibleRule.OPTIONS_IN_COMMAND_LINE.appliesTo(fields.language())
        && given instanceof Value.Text line
        && takesCommandLine(key, line)) {
      given = CommandLineOptions.split(line, loading.problems());
    }
    Optional<Value.Entries> beside = fields.mapping("args");
    Optional<Value.Entries> defaults =
        defaults(shortName(key), around.inherited().moduleDefaults());
    if ((defaults.isPresent() || (beside.isPresent() && fields.isAnsible()))
        && given instanceof Value.Text text
        && text.text().matches("(?s)\\w+=.*")
        && !takesCommandLine(key, given)) {
      given = KeyValueArgs.parse(text, loading.problems());
    }
    if (defaults.isPresent() && given instanceof Value.Text && !takesCommandLine(key, given)) {
      fields.reportError(
          "Defaults not applicable",
          fields.keyPlace(key),
          "\"module_defaults\" has arguments for \"%s\", which cannot be combined with a string. Write all arguments as a mapping under \"%s\"."
              .formatted(shortName(key), key));
      return given;
    }
    Optional<Value.Entries> more =
        defaults.isPresent()
            ? Optional.of(defaults.get().overriddenBy(beside.orElse(Value.Entries.EMPTY)))
            : beside;
    if (more.isEmpty()) {
      // Arguments that are not indented are one error, not also a missing argument.
      Value.Entries reported = argumentsBeside(fields, key);
      return PlaybookKeywords.TASK.containsAll(reported.map().keySet()) ? given : reported;
    }
    return switch (given) {
      case Value.Entries entries -> more.get().overriddenBy(entries);
      case Value.Null _ -> more.get();
      case Value.Text text when takesCommandLine(key, text) -> {
        Map<String, Value> all = new LinkedHashMap<>(more.get().map());
        all.put("cmd", text);
        Map<String, Place> places = new LinkedHashMap<>(more.get().keyPlaces());
        places.put("cmd", text.place());
        yield new Value.Entries(all, places, false, fields.keyPlace(key));
      }
      default -> {
        fields.reportError(
            "Invalid keyword value",
            fields.keyPlace("args"),
            "\"args\" can only be combined with a command line (command, shell) or a mapping. Write"
                + " all arguments as a mapping under \""
                + key
                + "\".");
        yield given;
      }
    };
  }

  /**
   * Returns the default arguments of a module: those of its group, such as docker, then its own.
   */
  private Optional<Value.Entries> defaults(String module, Value.Entries all) {
    return all.map().isEmpty()
        ? Optional.empty()
        : Stream.concat(
                all.map().keySet().stream()
                    .filter(name ->
                        name.startsWith("group/")
                            && loading
                                .layout()
                                .isInActionGroup(module, name.substring("group/".length()))),
                Stream.of(module))
            .flatMap(name -> all.get(name).stream())
            .map(Value.Entries.class::cast)
            .reduce(Value.Entries::overriddenBy);
  }

  private static Optional<List<Value>> conditions(Fields fields, String key) {
    return fields.value(key).isEmpty() ? Optional.empty() : Optional.of(fields.expressions(key));
  }

  private Optional<Loop> loop(Fields fields) {
    Optional<Loop> loop = Optional.empty();
    for (Loop.Form form : Loop.Form.values()) {
      Optional<Value> over = loopValue(fields, form);
      if (over.isPresent() && loop.isPresent()) {
        fields.reportError(
            "Two loops in one task",
            fields.keyPlace(form.keyword()),
            "A task has one loop, but this one has \"%s\" and \"%s\". Remove one of them."
                .formatted(loop.get().form().keyword(), form.keyword()));
      } else if (over.isPresent()) {
        loop = Optional.of(loop(form, over.get(), fields));
      }
    }
    if (loop.isEmpty() && fields.has("loop_control")) {
      fields.reportTolerated(
          "Keyword without effect",
          fields.keyPlace("loop_control"),
          "\"loop_control\" configures a loop, but the task has no loop.");
    }
    return loop;
  }

  private Loop loop(Loop.Form form, Value over, Fields task) {
    Fields control =
        loading.fields(
            task.mapping("loop_control").orElse(Value.Entries.EMPTY), "in loop_control", task);
    Set<String> known = new HashSet<>(PlaybookKeywords.LOOP_CONTROL);
    if (task.isAnsible()) {
      // It only saves memory in Ansible.
      known.add("extended_allitems");
    }
    control.checkKeywords("\"loop_control\"", known);
    return new Loop(
        form,
        over,
        control.variable("loop_var").orElse("item"),
        control.variable("index_var"),
        control.text("label"),
        control.has("pause") ? Optional.of(control.number("pause", 0)) : Optional.empty(),
        control.flag("extended").orElse(false),
        conditions(control, "break_when").orElse(List.of()));
  }

  private static Optional<Value> loopValue(Fields fields, Loop.Form form) {
    String key = form.keyword();
    return fields
        .value(key)
        .filter(value -> {
          if (!fits(form, value) && !(fields.isAnsible() && form != Loop.Form.LOOP)) {
            fields.reportError(
                "Invalid keyword value",
                value.place(),
                "\"%s\" must be %s, but was %s."
                    .formatted(
                        key,
                        switch (form) {
                          case DICT -> "a mapping, or a template that yields one";
                          case SEQUENCE -> "a string such as \"start=1 end=5\"";
                          case FILEGLOB, FIRST_FOUND, INVENTORY_HOSTNAMES ->
                              "a string or a list of strings";
                          default -> "a list, or a template that yields one such as \"${users}\"";
                        },
                        value.kind()));
            return false;
          }
          return true;
        });
  }

  /** Returns whether a form of loop accepts a value, or may accept what it yields. */
  private static boolean fits(Loop.Form form, Value value) {
    return (value instanceof Value.Text text && text.template())
        || switch (form) {
          case DICT -> value instanceof Value.Entries;
          case SEQUENCE -> value instanceof Value.Text;
          case FILEGLOB, FIRST_FOUND, INVENTORY_HOSTNAMES ->
              value instanceof Value.Text || value instanceof Value.Items;
          case LOOP, LIST, ITEMS, FLATTENED, INDEXED, NESTED, CARTESIAN, TOGETHER, SUBELEMENTS ->
              value instanceof Value.Items;
        };
  }

  private static Optional<Retry> retry(Fields fields) {
    if (!fields.has("until") && !fields.has("retries")) {
      if (fields.has("delay")) {
        fields.reportTolerated(
            "Keyword without effect",
            fields.keyPlace("delay"),
            "\"delay\" is the time between retries, but the task has neither \"until\" nor"
                + " \"retries\".");
      }
      return Optional.empty();
    }
    return Optional.of(
        new Retry(
            fields.expressions("until"),
            OmittedKeyword.replaced(fields.number("retries", 3), Value.number(3)),
            OmittedKeyword.replaced(fields.number("delay", 5), Value.number(5))));
  }

  /** Returns the full name of the project's own module, if Ansible would take that for a key. */
  private Optional<String> namesake(String key, InheritedKeywords around, Fields fields) {
    String name = shortName(key);
    boolean yields = YieldingNames.contains(name);
    if (!AnsibleRule.OWN_MODULES_FIRST.appliesTo(fields.language())
        && !(yields && isBuiltIn(name))) {
      return Optional.empty();
    }
    Stream<String> collections =
        around.collections().stream()
            .takeWhile(each -> !each.equals("ansible.builtin"))
            .filter(each -> !PREFIXES.contains(each + "."));
    return (key.contains(".")
            ? Stream.of(key).filter(each -> each.startsWith("ansible.legacy."))
            : Stream.concat(collections, Stream.of("ansible.legacy")).map(each -> each + "." + key))
        .filter(each -> loading.layout().hasOwnModule(each, !yields && isBuiltIn(name)))
        .findFirst();
  }

  private static Set<TaskFlag> asyncFlags(Fields fields) {
    if (!fields.has("async")) {
      return Set.of();
    }
    return Set.of(
        fields.number("poll", 1).toString().strip().equals("0")
            ? TaskFlag.RUNS_IN_BACKGROUND
            : TaskFlag.SURVIVES_LOST_CONNECTION);
  }
}
