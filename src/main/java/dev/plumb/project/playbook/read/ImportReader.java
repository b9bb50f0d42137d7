package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Include;
import dev.plumb.project.playbook.Loop;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.SearchPath;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the entries of a list of tasks that bring in a file of tasks, a role, or variables. */
final class ImportReader {

  private static final String IMPORT_TASKS = "import_tasks";
  private static final String IMPORT_ROLE = "import_role";
  private static final String APPLY = "apply";
  private static final String TAGS = "tags";
  static final Set<String> LOOP_KEYWORDS = loopKeywords();

  /** Keywords for the include and not for the tasks that it includes. */
  private static final Set<String> OWN_KEYWORDS =
      Set.of("register", "listen", "failed_when", "changed_when");

  /** Keywords of tasks that Ansible accepts beside an import, but does not pass on. */
  private static final Set<String> IGNORED_KEYWORDS =
      Set.of(
          "register",
          "listen",
          "failed_when",
          "changed_when",
          "until",
          "retries",
          "delay",
          "async",
          "poll",
          "loop_control");

  private final LoadContext loading;
  private final TaskListReader lists;
  private final TaskReader tasks;
  private final Path playbookFolder;

  ImportReader(LoadContext loading, TaskListReader lists, TaskReader tasks, Path playbookFolder) {
    this.loading = loading;
    this.lists = lists;
    this.tasks = tasks;
    this.playbookFolder = playbookFolder;
  }

  private static Set<String> loopKeywords() {
    Set<String> words = new HashSet<>(Set.of("loop_control"));
    for (Loop.Form form : Loop.Form.values()) {
      words.add(form.keyword());
    }
    return Set.copyOf(words);
  }

  /** Returns the key that makes an entry an import. */
  Optional<String> importKey(Value.Entries entries) {
    return entries.map().keySet().stream()
        .filter(key -> kind(TaskReader.shortName(key)).isPresent())
        .findFirst();
  }

  private Optional<DeferredInclude.Kind> kind(String word) {
    return switch (word) {
      case IMPORT_TASKS -> Optional.of(DeferredInclude.Kind.TASKS);
      case IMPORT_ROLE -> Optional.of(DeferredInclude.Kind.ROLE);
      default ->
          loading.modules().traits(word, Value.nothing()).stream()
              .flatMap(trait -> DeferredInclude.Kind.of(trait).stream())
              .findFirst();
    };
  }

  List<Task> read(Value.Entries entries, String key, InheritedKeywords around, Handlers handlers) {
    String word = TaskReader.shortName(key);
    DeferredInclude.Kind kind = kind(word).orElseThrow();
    boolean include = loading.modules().names().contains(word);
    if (kind == DeferredInclude.Kind.ROLE
        && entries.get(key).orElseThrow() instanceof Value.Entries args
        && args.get("role").isPresent()) {
      // An alias, which "name" overrides.
      Value.Entries named = Value.object("name", args.get("role").get()).overriddenBy(args);
      return read(IncludeArgs.without("role", entries, key, named), key, around, handlers);
    }
    if (!include && IncludeArgs.hasTemplate(entries.get(key).orElseThrow())) {
      return readAsInclude(entries, key, around, handlers);
    }
    if (include && entries.get("args").orElse(null) instanceof Value.Entries) {
      return read(IncludeArgs.merged(kind, entries, key), key, around, handlers);
    }
    Fields fields = loading.fields(entries, TaskReader.context(entries));
    if (include
        && entries.get(key).orElseThrow() instanceof Value.Entries args
        && args.get(APPLY).orElse(null) instanceof Value.Entries keywords) {
      checkKeywords(
          loading.fields(keywords, TaskReader.context(entries)), Set.of(), "The argument " + APPLY);
      return withApply(kind, entries, key, args, around, keywords);
    }
    if (include
        && (isDeferred(kind, entries, key)
            || isUnavailable(kind, entries, key, around)
            || isRecursive(kind, entries, key, around)
            || (around.ofHandlers() && fields.has("when")))) {
      return deferredUnconditional(kind, entries, key, fields, around);
    }
    if (!include) {
      return readNow(kind, entries, key, around, handlers);
    }
    Supplier<LoadContext> contexts = loading.later();
    Path folder = playbookFolder;
    LoadContext.Tried<List<Task>> read =
        loading.attempt(() ->
            loading.including(
                around,
                () -> readNow(kind, entries, key, around, handlers),
                () -> TaskListReader.readAlone(entries, around, contexts.get(), folder)));
    if (!read.errors().isEmpty() && !AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(fields.language())) {
      loading.problems().addAll(read.errors());
      return read.result();
    }
    // As in Ansible, errors in an included file matter only if a host reaches the include. An
    // empty file may be there for an earlier task to fill.
    return !read.errors().isEmpty()
            || (kind == DeferredInclude.Kind.TASKS && read.result().isEmpty())
        ? deferredUnconditional(kind, entries, key, fields, around)
        : read.result();
  }

  /** Tags that need the variables of the include, such as its item, stay among its arguments. */
  private List<Task> withApply(
      DeferredInclude.Kind kind,
      Value.Entries entries,
      String key,
      Value.Entries args,
      InheritedKeywords around,
      Value.Entries keywords) {
    Value.Entries task = IncludeArgs.without(APPLY, entries, key, args);
    Map<String, Value> early = new LinkedHashMap<>(keywords.map());
    if (!loading.attempt(() -> loading.fields(keywords, "").tags()).errors().isEmpty()
        && IncludeArgs.hasTemplate(keywords.get(TAGS).orElseThrow(), true)) {
      Value.Entries late =
          Value.object(APPLY, Value.object(TAGS, Objects.requireNonNull(early.remove(TAGS))));
      task = task.overriddenBy(Value.object(key, args.overriddenBy(late)));
    }
    return deferred(
        kind,
        task,
        key,
        loading.fields(task, TaskReader.context(entries)),
        around,
        new Value.Entries(early, keywords.keyPlaces(), false, keywords.place()));
  }

  /** Reads an import, or an include whose file is known before the run. */
  private List<Task> readNow(
      DeferredInclude.Kind kind,
      Value.Entries entries,
      String key,
      InheritedKeywords around,
      Handlers handlers) {
    String word = TaskReader.shortName(key);
    boolean include = loading.modules().names().contains(word);
    Fields fields = loading.fields(entries, TaskReader.context(entries));
    boolean setsVars = kind == DeferredInclude.Kind.VARS;
    checkKeywords(fields, setsVars ? Set.of(key, "register") : Set.of(key), "An import");
    Place asked = entries.get(key).orElseThrow().place();
    Optional<Map<String, String>> what = new IncludeArgs(kind, fields, key).read(loading);
    if (what.isEmpty()) {
      return List.of();
    }
    return switch (kind) {
      case TASKS ->
          tasks(
              requireArg(what.get(), "file"),
              around
                  .mergedWith(fields, fields.vars("vars"), include)
                  .passing(include ? fields.vars("vars") : Value.Entries.EMPTY),
              asked,
              handlers);
      case ROLE ->
          lists
              .roles()
              .read(
                  requireArg(what.get(), "name"),
                  RoleEntryPoints.of(what.get()),
                  word.equals(IMPORT_ROLE)
                      ? new RoleReader.Variables(
                          fields.vars("vars"),
                          Value.Entries.EMPTY,
                          !fields.isAnsible()
                              || IncludeArgs.isSet(
                                  what.get(), "public", lists.roles().isShared(asked, true)))
                      : new RoleReader.Variables(
                          Value.Entries.EMPTY,
                          fields.vars("vars"),
                          IncludeArgs.isSet(
                              what.get(), "public", lists.roles().isShared(asked, false))),
                  asked,
                  around.mergedWith(
                      include ? conditional(entries) : fields,
                      include ? Value.Entries.EMPTY : fields.vars("vars"),
                      include),
                  handlers);
      case VARS -> {
        Map<String, Value> others = new LinkedHashMap<>(entries.map());
        others.remove(key);
        yield vars(what.get(), others, around, asked);
      }
    };
  }

  /** Returns an include with a condition, because its handlers exist only from when it begins. */
  private Fields conditional(Value.Entries entries) {
    Map<String, Value> keys = new LinkedHashMap<>(entries.map());
    keys.putIfAbsent("when", Value.bool(true));
    return loading.fields(
        new Value.Entries(keys, entries.keyPlaces(), false, entries.place()),
        TaskReader.context(entries));
  }

  /** As in Ansible, the condition applies only to the include: included tasks may change it. */
  private List<Task> deferredUnconditional(
      DeferredInclude.Kind kind,
      Value.Entries entries,
      String key,
      Fields fields,
      InheritedKeywords around) {
    Map<String, Value> inner = new LinkedHashMap<>(entries.map());
    inner.remove("when");
    if (AnsibleRule.INCLUDE_KEEPS_TAGS.appliesTo(fields.language())
        && kind != DeferredInclude.Kind.VARS) {
      inner.remove("tags");
    }
    return deferred(
        kind,
        entries,
        key,
        fields,
        around,
        new Value.Entries(inner, entries.keyPlaces(), false, entries.place()));
  }

  /** Reads an import as an include, whose name may contain templates. */
  private List<Task> readAsInclude(
      Value.Entries entries, String key, InheritedKeywords around, Handlers handlers) {
    boolean role = TaskReader.shortName(key).equals(IMPORT_ROLE);
    ModuleTrait trait = role ? ModuleTrait.INCLUDES_ROLE : ModuleTrait.INCLUDES_TASKS;
    String include = loading.modules().require(trait).name();
    Map<String, Value> keys = new LinkedHashMap<>(entries.map());
    Map<String, Place> places = new LinkedHashMap<>(entries.keyPlaces());
    Value args = Objects.requireNonNull(keys.remove(key));
    // The rest of the play sees the variables of an imported role.
    boolean shares = role && entries.place().language() == Language.JINJA2;
    keys.put(
        include,
        shares && args instanceof Value.Entries given
            ? Value.object("public", lists.roles().isShared(entries.place(), true))
                .overriddenBy(given)
            : args);
    places.put(include, entries.keyPlace(key));
    Value.Entries renamed = new Value.Entries(keys, places, false, entries.place());
    if (entries.place().language() != Language.JINJA2) {
      return read(renamed, include, around, handlers);
    }
    // The tags of an import pass to its tasks, and do not have to select it.
    Value.Entries tags =
        new Value.Entries(
            Map.of("tags", entries.get("tags").orElse(Value.nothing())),
            places,
            false,
            entries.place());
    return read(renamed, include, around.mergedWith(loading.fields(tags, "")), handlers).stream()
        .map(Task::selectedAlways)
        .toList();
  }

  /** Returns a required argument that was validated before. */
  private static String requireArg(Map<String, String> what, String arg) {
    return Objects.requireNonNull(what.get(arg), arg);
  }

  /**
   * Whether the included file is known only when the task runs, or the include itself has keywords
   * that do not apply to the included tasks.
   */
  private static boolean isDeferred(DeferredInclude.Kind kind, Value.Entries entries, String key) {
    return entries.map().keySet().stream().anyMatch(LOOP_KEYWORDS::contains)
        || IncludeArgs.hasTemplate(entries.get(key).orElseThrow())
        || entries.map().keySet().stream()
            .filter(each -> kind != DeferredInclude.Kind.VARS || !each.equals("register"))
            .anyMatch(OWN_KEYWORDS::contains);
  }

  /** Whether there is no such file or role, or the file includes itself: only the run decides. */
  private boolean isUnavailable(
      DeferredInclude.Kind kind, Value.Entries entries, String key, InheritedKeywords around) {
    Value given = entries.get(key).orElseThrow();
    if (given instanceof Value.Entries args) {
      given =
          args.get(kind == DeferredInclude.Kind.ROLE ? "name" : "file")
              .or(() -> args.get("dir"))
              .orElse(Value.nothing());
    }
    return given instanceof Value.Text name
        && switch (kind) {
          case TASKS -> !loading.canOpen(resolve(name.text(), "tasks", around));
          case VARS -> !Files.exists(resolve(name.text(), "vars", around));
          case ROLE -> !lists.roles().finder().exists(name.text(), around);
        };
  }

  /** Returns whether a role includes a file of its own tasks that is being read. */
  private boolean isRecursive(
      DeferredInclude.Kind kind, Value.Entries entries, String key, InheritedKeywords around) {
    return kind == DeferredInclude.Kind.ROLE
        && around.role().isPresent()
        && loading
            .attempt(() ->
                new IncludeArgs(kind, loading.fields(entries, ""), key)
                    .read(loading)
                    .flatMap(what ->
                        lists
                            .roles()
                            .finder()
                            .find(requireArg(what, "name"), around, entries.place())
                            .flatMap(role ->
                                RoleReader.file(
                                    role.resolve("tasks"), RoleEntryPoints.of(what).tasks()))))
            .result()
            .filter(file -> !loading.canOpen(file))
            .isPresent();
  }

  /**
   * Returns the task that includes.
   *
   * @param keywords those that apply to the included tasks
   */
  private List<Task> deferred(
      DeferredInclude.Kind kind,
      Value.Entries entries,
      String key,
      Fields fields,
      InheritedKeywords around,
      Value.Entries keywords) {
    Fields inner = loading.fields(keywords, TaskReader.context(entries));
    Value.Entries vars = fields.vars("vars").overriddenBy(inner.vars("vars"));
    boolean role = kind == DeferredInclude.Kind.ROLE;
    DeferredInclude include =
        new DeferredInclude(
            kind,
            loading,
            playbookFolder,
            around
                .mergedWith(inner, role ? Value.Entries.EMPTY : vars)
                .passing(kind == DeferredInclude.Kind.TASKS ? vars : Value.Entries.EMPTY),
            vars,
            entries.get(key).orElseThrow().place());
    if (!IncludeArgs.hasTemplate(entries.get(key).orElseThrow())
        && !isRecursive(kind, entries, key, around)
        && (!isUnavailable(kind, entries, key, around) || (role && fields.isAnsible()))) {
      // Only the loop items are unknown: errors in the file can be reported now.
      List<Diagnostic> errors =
          loading.attempt(() -> readEarly(include, kind, entries, key)).errors();
      errors.forEach(error ->
          loading
              .problems()
              .add(
                  AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(fields.language())
                      ? error.asWarning()
                      : error));
    }
    return tasks
        .read(entries, around)
        .map(task -> List.of(task.withInclude(include)))
        .orElse(List.of());
  }

  private Optional<Include.IncludedTasks> readEarly(
      DeferredInclude include, DeferredInclude.Kind kind, Value.Entries entries, String key) {
    try {
      return new IncludeArgs(kind, loading.fields(entries, TaskReader.context(entries)), key)
          .read(loading)
          .map(args -> include.read(args, loading.nested()));
    } catch (BadInputException e) {
      loading.problems().addAll(e.diagnostics());
      return Optional.empty();
    }
  }

  /** Reads the tasks of a file. */
  List<Task> tasks(String name, InheritedKeywords inner, Place asked, Handlers handlers) {
    Path file = resolve(name, "tasks", inner);
    return loading.importing(
        file,
        asked,
        List.of(),
        () ->
            loading
                .file(file, asked)
                .map(list ->
                    lists.read(
                        list,
                        file.toString(),
                        inner.inFolder(SearchPath.parentFolder(file)),
                        handlers))
                .orElse(List.of()));
  }

  /**
   * Returns a task that sets the variables of a file or a directory.
   *
   * @param others the task's other keywords
   */
  List<Task> vars(
      Map<String, String> what, Map<String, Value> others, InheritedKeywords around, Place asked) {
    String name = requireArg(what, what.containsKey("dir") ? "dir" : "file");
    return new IncludedVars(loading, tasks, what)
        .read(resolve(name, "vars", around), others, around, asked);
  }

  /**
   * Resolves a file beside the importing one (variables in the role first), else in the role, else
   * beside the playbook: in the folder of its kind first.
   */
  private Path resolve(String name, String kind, InheritedKeywords around) {
    Path folder = Path.of(around.folder());
    Path beside = folder.resolve(name).normalize();
    Path role = around.role().map(inner -> Path.of(inner.folder())).orElse(folder);
    Path inRole = role.resolve(kind).resolve(name);
    // A role may have files of tasks and of variables with the same name.
    boolean roleFirst = kind.equals("vars") && around.role().isPresent();
    Stream<Path> roles =
        SearchPath.roles(
                around.role().filter(_ -> kind.equals("vars")), loading.layout().language(beside))
            .stream()
            .map(each -> Path.of(each.folder()));
    return Stream.concat(
            Stream.of(roleFirst ? inRole : beside, beside, inRole, role.resolve(name)),
            Stream.concat(roles, Stream.of(playbookFolder))
                .flatMap(base -> Stream.of(base.resolve(kind).resolve(name), base.resolve(name))))
        .map(Path::normalize)
        .map(loading.paths()::locate)
        .filter(Files::exists)
        .findFirst()
        .orElse(beside);
  }

  /**
   * @param own the keys that define the entry
   * @param what its name in errors: {@code An import}
   */
  void checkKeywords(Fields fields, Set<String> own, String what) {
    for (String key : fields.entries().map().keySet()) {
      if (own.contains(key) || PlaybookKeywords.IMPORT.contains(key)) {
        continue;
      }
      if (fields.isAnsible() && IGNORED_KEYWORDS.contains(key)) {
        fields.reportTolerated(
            "Keyword without effect",
            fields.keyPlace(key),
            "\"%s\" is ignored for %s.".formatted(key, what.toLowerCase(Locale.ROOT)));
      } else if (PlaybookKeywords.TASK.contains(key)) {
        fields.reportError(
            "Keyword does not apply",
            fields.keyPlace(key),
            "\"%s\" does not apply to %s. Set it on the tasks in it."
                .formatted(key, what.toLowerCase(Locale.ROOT)));
      } else if (loading.modules().names().contains(TaskReader.shortName(key))) {
        fields.reportError(
            "Two modules in one task",
            fields.keyPlace(key),
            "A task has one module, but this one has \"%s\" and \"%s\". Split it into two tasks."
                .formatted(own.stream().filter(fields::has).findFirst().orElseThrow(), key));
      } else {
        fields.reportUnknown(key, what, PlaybookKeywords.IMPORT);
      }
    }
  }
}
