package dev.plumb.project.playbook.read;

import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.EarlyRead;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.PlayVariables;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Prompt;
import dev.plumb.project.playbook.Rollout;
import dev.plumb.project.playbook.SearchPath;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.read.SharedVariables.Section;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads one play. */
final class PlayReader {

  private static final Set<String> PROMPT_KEYS =
      Set.of("name", "prompt", "default", "private", "confirm", "unsafe");

  private static final String FACT_PATH = "fact_path";
  private static final String SUBSET = "gather_subset";

  private final LoadContext loading;
  private final Path file;

  PlayReader(LoadContext loading, Path file) {
    this.loading = loading;
    this.file = file;
  }

  /**
   * @param around the keywords of the imports around the play; their variables override the play's
   */
  Optional<Play> read(Value.Entries written, InheritedKeywords around) {
    Value.Entries entries = AnsibleForms.rewritePlay(written);
    String context = entries.get("name").map(name -> "in play \"" + name + "\"").orElse("");
    Fields fields = loading.fields(entries, context);
    fields.checkKeywords("A play", keywords(fields));
    Optional<Value> hosts = hosts(fields);
    Map<String, Value> known = new HashMap<>();
    if (Fields.merged(entries.get("vars").orElse(Value.nothing())) instanceof Value.Entries own) {
      known.putAll(own.map());
    }
    known.put(
        "playbook_dir", Value.text(loading.paths().absolute(file).resolveSibling("").toString()));
    loading.playVars(known);

    // Tasks inherit the keywords of the play, except its variables, which have a lower precedence.
    InheritedKeywords inner =
        around
            .withoutVars()
            .inFolder(SearchPath.parentFolder(file))
            .mergedWith(loading.fields(entries, context), Value.Entries.EMPTY)
            .withoutVars();
    Path folder = Path.of(SearchPath.parentFolder(file)).normalize();
    loading.layout().visit(folder);
    loading
        .problems()
        .addAll(
            loading
                .layout()
                .ignoredContent(
                    folder,
                    loading.isFirstFolder(folder)
                        ? ProjectLayout.FolderUse.PLAYBOOK
                        : ProjectLayout.FolderUse.IMPORT));
    TaskListReader lists = new TaskListReader(loading, folder);
    // As in Ansible, those of imported roles come after those of the play, and replace them.
    Handlers handlers = new Handlers();
    Handlers allHandlers = new Handlers();
    List<Task> tasks = new ArrayList<>(list(lists, fields, Section.PRE_TASKS, inner, handlers));
    flushHandlers(tasks, fields, "pre_tasks");
    lists.roles().shared().begin(Section.ENTRIES, fields.language());
    tasks.addAll(roles(lists, fields, inner, allHandlers));
    tasks.addAll(list(lists, fields, Section.TASKS, inner, handlers));
    flushHandlers(tasks, fields, "post_tasks");
    tasks.addAll(list(lists, fields, Section.POST_TASKS, inner, handlers));
    allHandlers.addAll(list(lists, fields, Section.HANDLERS, inner.forHandlers(), new Handlers()));
    allHandlers.addAll(handlers.all());

    List<Value> late = new ArrayList<>();
    Map<Path, Object> states = new HashMap<>();

    Value.Entries stronger =
        loading.combine(
            loading.tracking(states, () -> varsFiles(fields, context, known, late)),
            around.inherited().vars());
    tasks.addAll(0, new ArgumentSpecs(loading).ofPlay(fields, file, inner));
    tasks.addAll(0, lists.read(Value.list(late), "vars_files", inner, handlers));
    Value.Entries vars = loading.combine(fields.vars("vars"), stronger);
    List<Prompt> prompts = prompts(fields, stronger);
    boolean gatherFacts = fields.flag("gather_facts").orElse(true);
    if (gatherFacts) {
      tasks.addAll(0, lists.read(localFacts(fields), FACT_PATH, inner, handlers));
    }
    Rollout rollout = rollout(fields);
    Optional<Value> name = fields.text("name");
    return hosts.map(pattern ->
        new Play(
            name.orElse(pattern).toString(),
            entries.place(),
            pattern,
            vars,
            prompts,
            gatherFacts && !hasSubset(fields),
            inner.inherited().become(),
            rollout,
            around
                .inherited()
                .connection()
                .overriddenBy(connection(fields))
                .overriddenBy(lists.roles().shared().all().defaults()),
            lists.roles().shared().all().vars(),
            tasks,
            allHandlers.all(),
            states.isEmpty()
                ? Optional.empty()
                : Optional.of(
                    new PlayVariables(
                        vars,
                        new EarlyRead<>(
                            states,
                            new VarsFiles(loading.later(), file, entries, around, late.size())
                                ::read)))));
  }

  /**
   * What it takes to read the variables of a play again.
   *
   * @param late the number of files at the end of the list that tasks read
   */
  private record VarsFiles(
      Supplier<LoadContext> contexts,
      Path file,
      Value.Entries play,
      InheritedKeywords around,
      int late) {
    PlayVariables read() {
      LoadContext loading = contexts.get();
      Fields fields = loading.fields(play, "");
      Map<Path, Object> states = new HashMap<>();
      Value.Entries vars = fields.vars("vars");
      List<Value> names = fields.asList("vars_files");
      for (Value name : names.subList(0, names.size() - late)) {
        vars =
            loading.combine(
                vars,
                loading.tracking(states, () -> new PlayReader(loading, file).varsFiles(name, "")));
      }
      loading.problems().throwIfErrors();
      return new PlayVariables(
          loading.combine(vars, around.inherited().vars()), new EarlyRead<>(states, this::read));
    }
  }

  private static Set<String> keywords(Fields play) {
    if (!hasSubset(play)) {
      return PlaybookKeywords.PLAY;
    }
    Set<String> all = new TreeSet<>(PlaybookKeywords.PLAY);
    all.add(SUBSET);
    return all;
  }

  /** Returns whether the play may exclude local facts, which gathering on first use would run. */
  private static boolean hasSubset(Fields play) {
    return play.entries()
        .get(SUBSET)
        .map(Value::toString)
        .filter(
            text -> text.matches("(?s).*!(local|min).*") || play.language().hasInterpolation(text))
        .isPresent();
  }

  /** Returns the task that gathers facts with the play's own choice of local facts, if any. */
  private Value localFacts(Fields play) {
    Map<String, Value> args = new HashMap<>();
    play.text(FACT_PATH).ifPresent(path -> args.put(FACT_PATH, path));
    play.value(SUBSET).filter(_ -> hasSubset(play)).ifPresent(subset -> args.put(SUBSET, subset));
    if (args.isEmpty()) {
      return Value.list(List.of());
    }
    String gatherer = loading.modules().require(ModuleTrait.GATHERS_FACTS).name();
    return Value.list(
        List.of(
            new Value.Entries(
                Value.object("tags", "always", gatherer, args).map(),
                Map.of(),
                false,
                play.keyPlace(play.has(FACT_PATH) ? FACT_PATH : SUBSET))));
  }

  private static List<Task> list(
      TaskListReader lists,
      Fields fields,
      Section section,
      InheritedKeywords inner,
      Handlers handlers) {
    lists.roles().shared().begin(section, fields.language());
    String key = section.name().toLowerCase(Locale.ROOT);
    return fields.value(key).map(list -> lists.read(list, key, inner, handlers)).orElse(List.of());
  }

  /** As in Ansible, handlers run at the end of each section of a play that exists. */
  private void flushHandlers(List<Task> tasks, Fields fields, String part) {
    if (!tasks.isEmpty() && fields.value(part).isPresent()) {
      tasks.add(
          Task.plain(
              loading.modules().require(ModuleTrait.CONTROLS_PLAY).name(),
              Value.text("flush_handlers"),
              fields.keyPlace(part),
              loading.modules(),
              Set.of("always"),
              SearchPath.parentFolder(file)));
    }
  }

  private static Rollout rollout(Fields fields) {
    return new Rollout(
        fields.asList("serial"),
        fields.text("max_fail_percentage"),
        isFree(fields),
        fields.oneOf("order", Rollout.Order.class).orElse(Rollout.Order.INVENTORY),
        fields.flag("force_handlers").orElse(false));
  }

  private static boolean isFree(Fields fields) {
    // Mitogen's strategies differ from Ansible's only in speed.
    Optional<String> plugin =
        fields
            .value("strategy")
            .filter(_ -> fields.isAnsible())
            .map(Value::toString)
            .filter(name ->
                name.matches(
                    "(ansible\\.builtin\\.|(.*\\.)?mitogen_)(linear|free|host_pinned)|debug"));
    return plugin
        .map(name -> !name.matches(".*linear|debug"))
        .orElseGet(() ->
            fields.oneOf("strategy", Strategy.class).orElse(Strategy.LINEAR) != Strategy.LINEAR);
  }

  private enum Strategy {
    LINEAR,
    FREE,
    HOST_PINNED
  }

  private static Optional<Value> hosts(Fields fields) {
    Optional<Value> hosts = fields.value("hosts");
    if (hosts.isEmpty()) {
      fields.reportError(
          "No hosts",
          fields.has("hosts") ? fields.keyPlace("hosts") : fields.entries().place(),
          "A play requires \"hosts\". For example:\n    hosts: all");
    }
    return hosts.filter(value ->
        value instanceof Value.Items items
            ? items.list().stream().allMatch(item -> isPattern(fields, item))
            : isPattern(fields, value));
  }

  private static boolean isPattern(Fields fields, Value value) {
    if (value instanceof Value.Text || value instanceof Value.Num) {
      return true;
    }
    fields.reportError(
        "Invalid keyword value",
        value.place(),
        "\"hosts\" must be a pattern or a list of patterns, but was " + value.kind() + ".");
    return false;
  }

  /** Reads the keywords of the connection. As in Ansible, every variable overrides them. */
  private static Value.Entries connection(Fields fields) {
    return fields
        .text("connection")
        .map(value -> Value.map(Map.of("ansible_connection", value)))
        .orElse(Value.Entries.EMPTY)
        .overriddenBy(InheritedKeywords.connection(fields));
  }

  /**
   * Reads the play's variables files; they override the play's own variables. Of a list in the
   * list, the first file that exists counts.
   *
   * @param known the variables that names may use; those of each file are added
   * @param late receives tasks that read the files of Ansible content that cannot be read before
   *     the run, and those after them
   */
  private Value.Entries varsFiles(
      Fields fields, String context, Map<String, Value> known, List<Value> late) {
    Value.Entries vars = Value.Entries.EMPTY;
    for (Value entry : fields.asList("vars_files")) {
      loading.playVars(known);

      LoadContext.Tried<Value.Entries> read = loading.attempt(() -> varsFiles(entry, context));
      if (AnsibleRule.LATE_VARS_FILES.appliesTo(fields.language())
          && !(late.isEmpty() && read.errors().isEmpty())) {
        late.add(includeOf(entry));
      } else {
        loading.problems().addAll(read.errors());
        vars = loading.combine(vars, read.result());
        known.putAll(vars.map());
      }
    }
    return vars;
  }

  /** Reads one entry of {@code vars_files}. */
  private Value.Entries varsFiles(Value entry, String context) {
    Value.Entries vars = Value.Entries.EMPTY;
    Path folder = Path.of(SearchPath.parentFolder(file));
    List<String> names =
        loading.fields(Value.map(Map.of("vars_files", entry)), context).names("vars_files");
    for (List<String> choice :
        entry instanceof Value.Items ? List.of(names) : names.stream().map(List::of).toList()) {
      List<Path> paths =
          choice.stream()
              .flatMap(
                  name -> Stream.of(folder.resolve(name), folder.resolve("vars").resolve(name)))
              .map(Path::normalize)
              .toList();
      paths.forEach(loading::track);
      if (!paths.isEmpty()) {
        Path found =
            paths.stream()
                .map(loading.paths()::locate)
                .filter(Files::exists)
                .findFirst()
                .orElse(paths.getFirst());
        vars = loading.combine(vars, loading.varsFile(found, entry.place()));
      }
    }
    return vars;
  }

  private static Value includeOf(Value names) {
    Value.Entries task =
        Value.object("name", "vars_files", "tags", "always")
            .overriddenBy(
                names instanceof Value.Items
                    ? Value.object(
                        "include_vars",
                        Value.written("{{ item }}", names.place()),
                        "with_first_found",
                        names)
                    : Value.object("include_vars", names));
    return new Value.Entries(task.map(), Map.of(), false, names.place());
  }

  private List<Task> roles(
      TaskListReader lists, Fields fields, InheritedKeywords inner, Handlers handlers) {
    List<Task> tasks = new ArrayList<>();
    for (Value entry : fields.listOnly("roles")) {
      tasks.addAll(lists.roles().readOfPlay(entry, inner, handlers));
    }
    return tasks;
  }

  /**
   * @param stronger the variables that override the answers
   */
  private List<Prompt> prompts(Fields play, Value.Entries stronger) {
    List<Prompt> prompts = new ArrayList<>();
    for (Value each : play.listOnly("vars_prompt")) {
      if (!(each instanceof Value.Entries entries)) {
        play.reportError(
            "Invalid keyword value",
            each.place(),
            "An entry of \"vars_prompt\" must be a mapping with \"name\", but was %s."
                .formatted(each.kind()));
        continue;
      }
      Fields fields = loading.fields(entries, "in vars_prompt");
      fields.checkKeywords("An entry of \"vars_prompt\"", PROMPT_KEYS);
      if (!fields.has("name")) {
        fields.reportError(
            "No variable",
            entries.place(),
            "An entry of \"vars_prompt\" requires the name of the variable. For example:\n"
                + "    - name: release");
      }
      fields
          .variable("name")
          .ifPresent(name ->
              prompts.add(
                  new Prompt(
                      name,
                      fields.name("prompt").orElse(name),
                      fields.name("default"),
                      fields.flag("private").orElse(true),
                      fields.flag("confirm").orElse(false),
                      stronger.get(name).isPresent(),
                      entries.place())));
    }
    return prompts;
  }
}
