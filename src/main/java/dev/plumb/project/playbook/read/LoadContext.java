package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.playbook.EarlyRead;
import dev.plumb.project.playbook.Include;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import dev.plumb.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one load: its configuration, the files read and the problems found. Not thread-safe.
 */
final class LoadContext {

  static final int MAX_DEPTH = 100;
  private static final int MAX_TASKS = 100_000;

  private final ModuleRegistry modules;
  private final ProjectLayout layout;
  private final Decryption decryption;
  private final EarlyTemplates templates;
  private ControlPaths paths;
  private Diagnostics problems = new Diagnostics();
  private final Map<Path, Optional<Value>> files = new HashMap<>();

  /** Shared with the contexts of includes, which a loop reads for each item. */
  private Map<Path, Parsed> parsed = new ConcurrentHashMap<>();

  private record Parsed(Object state, Optional<Value> value) {}

  private final Deque<Path> openFiles = new ArrayDeque<>();
  private Map<String, Value> playVars = Map.of();
  private int tasks;

  /** The files of the innermost {@link #tracking}, each with its state. */
  private @Nullable Map<Path, Object> tracked;

  /**
   * @param modules the modules that tasks may name
   * @param decryption decrypts encrypted values
   * @param templates renders keywords that are needed before the run
   */
  LoadContext(
      ModuleRegistry modules,
      ProjectLayout layout,
      Decryption decryption,
      EarlyTemplates templates) {
    this.templates = templates;
    this.paths = templates.paths();
    this.decryption = decryption;
    this.modules = modules;
    this.layout = layout;
  }

  /** Returns a source of contexts like this one, for what is read during the run. */
  Supplier<LoadContext> later() {
    EarlyTemplates known = templates();
    return () -> {
      LoadContext context = new LoadContext(modules, layout, decryption, known);
      context.parsed = parsed;
      context.paths = paths;
      return context;
    };
  }

  /** Returns a context for an include that is read now only to find its errors. */
  LoadContext nested() {
    LoadContext inner = later().get();
    inner.openFiles.addAll(openFiles);
    return inner;
  }

  /** Reads something, and adds the files that it needs to a map. */
  <T> T tracking(Map<Path, Object> states, Supplier<T> read) {
    Map<Path, Object> outer = tracked;
    tracked = states;
    try {
      return read.get();
    } finally {
      tracked = outer;
    }
  }

  /** Notes a file or directory that the result of {@link #tracking} depends on. */
  void track(Path path) {
    if (tracked != null) {
      tracked.computeIfAbsent(path.toAbsolutePath().normalize(), EarlyRead::state);
    }
  }

  /** Reads the tasks of an include, and marks them so that the run can read them again. */
  List<Task> including(
      InheritedKeywords around, Supplier<List<Task>> read, Supplier<Include.IncludedTasks> again) {
    Map<Path, Object> states = new HashMap<>();
    List<Task> found = tracking(states, read);
    EarlyRead<Include.IncludedTasks> source =
        new EarlyRead<>(states, again, around.inherited().when().size());
    return found.stream().map(task -> task.within(source)).toList();
  }

  /** Reads a part of a role, whose variables the keywords of Ansible content may use. */
  <T> T inRole(Role role, Supplier<T> read) {
    Map<String, Value> outer = playVars;
    if (layout.language(Path.of(role.folder())) == Language.JINJA2) {
      playVars =
          role.defaults()
              .overriddenBy(Value.map(outer))
              .overriddenBy(role.vars())
              .overriddenBy(role.params())
              .overriddenBy(role.names())
              .map();
    }
    try {
      return read.get();
    } finally {
      playVars = outer;
    }
  }

  ModuleRegistry modules() {
    return modules;
  }

  ControlPaths paths() {
    return paths;
  }

  ProjectLayout layout() {
    return layout;
  }

  /** Returns variables with stronger ones, as the project combines them. */
  Value.Entries combine(Value.Entries weaker, Value.Entries stronger) {
    return layout.mergesMappings() ? weaker.mergedWith(stronger) : weaker.overriddenBy(stronger);
  }

  Decryption decryption() {
    return decryption;
  }

  /** Returns a renderer that knows the variables of the current play. */
  EarlyTemplates templates() {
    Map<String, Value> known = playVars;
    return (template, _) -> templates.render(template, known);
  }

  /** Sets the variables of the current play. */
  void playVars(Map<String, Value> vars) {
    playVars = vars;
  }

  Diagnostics problems() {
    return problems;
  }

  /** What was read, and the errors in it. */
  record Tried<T>(T result, List<Diagnostic> errors) {}

  /** Reads something whose errors do not end the load. Its warnings are reported as usual. */
  <T> Tried<T> attempt(Supplier<T> read) {
    Diagnostics outer = problems;
    problems = new Diagnostics();
    try {
      T result = read.get();
      problems.all().stream().filter(problem -> !problem.isError()).forEach(outer::add);
      return new Tried<>(result, problems.all().stream().filter(Diagnostic::isError).toList());
    } finally {
      problems = outer;
    }
  }

  Fields fields(Value.Entries entries, String context) {
    return new Fields(entries, context, problems, templates());
  }

  /** Returns the fields of a part of a task, whose variables their templates may use. */
  Fields fields(Value.Entries entries, String context, Fields task) {
    Map<String, Value> known = new HashMap<>(playVars);
    known.putAll(task.vars("vars").map());
    return new Fields(
        entries, context, problems, (template, _) -> templates.render(template, known));
  }

  /** Returns a file's value. A file without errors is read once. */
  Optional<Value> file(Path named, Place asked) {
    Path file = paths.locate(named);
    Path key = file.toAbsolutePath().normalize();
    track(key);
    Optional<Value> known = files.get(key);
    if (known == null) {
      Object state = EarlyRead.state(key);
      Parsed earlier = parsed.get(file);
      if (earlier != null && earlier.state().equals(state)) {
        return earlier.value();
      }
      Diagnostics found = new Diagnostics();
      known =
          YamlReader.readFile(
              file, file.toString(), asked, found, decryption, layout.language(file));
      known.filter(value -> value.place().source().isHidden()).ifPresent(this::registerSecrets);
      problems.addAll(found.all());
      if (found.all().isEmpty()) {
        parsed.put(file, new Parsed(state, known));
      }
      // Each attempt that needs a broken file must fail.
      if (!found.hasErrors()) {
        files.put(key, known);
      }
    }
    return known;
  }

  /** Reads a variables file, which must be a mapping or empty. */
  Value.Entries varsFile(Path file, Place asked) {
    Value value = file(file, asked).map(Fields::merged).orElse(Value.Entries.EMPTY);
    return switch (value) {
      case Value.Entries vars -> fields(vars, "").requireVariableNames(vars);
      case Value.Null _ -> Value.Entries.EMPTY;
      default -> {
        problems.addError(
            "Invalid variables file",
            value.place(),
            "A variables file must be a mapping of names to values, but this is "
                + value.kind()
                + ".");
        yield Value.Entries.EMPTY;
      }
    };
  }

  /**
   * Returns the result of {@code read} for an imported file, or {@code otherwise} for an import
   * cycle.
   */
  <T> T importing(Path file, Place asked, T otherwise, Supplier<T> read) {
    Path key = file.toAbsolutePath().normalize();
    if (openFiles.contains(key)) {
      StringBuilder path = new StringBuilder();
      boolean inCircle = false;
      for (Path step : (Iterable<Path>) openFiles::descendingIterator) {
        inCircle |= step.equals(key);
        if (inCircle) {
          path.append("\n    ").append(displayPath(step));
        }
      }
      problems.addError(
          "Import cycle",
          asked,
          "This imports a file that imports it in turn. The cycle is:%s\n    %s"
              .formatted(path, displayPath(key)));
      return otherwise;
    }
    if (openFiles.size() > MAX_DEPTH) {
      throw tooDeep(asked);
    }
    openFiles.push(key);
    try {
      return read.get();
    } finally {
      openFiles.pop();
    }
  }

  static BadInputException tooDeep(Place asked) {
    return new BadInputException(
        "Nested too deeply",
        asked,
        "Imports or roles are nested more than " + MAX_DEPTH + " deep.");
  }

  /**
   * Counts a task, a role or a play. A file that is imported twice counts twice.
   *
   * @throws BadInputException if there are too many: reading on could take forever
   */
  void count(Place place) {
    if (++tasks > MAX_TASKS) {
      throw new BadInputException(
          "Too many tasks",
          place,
          "With all imports and roles, there are more than 100,000 tasks and plays. Check for files"
              + " that import each other several times.");
    }
  }

  /** Returns whether a file exists and is not being read already. */
  boolean canOpen(Path file) {
    return Files.exists(file) && !openFiles.contains(file.toAbsolutePath().normalize());
  }

  private static Path displayPath(Path absolute) {
    Path current = Path.of("").toAbsolutePath();
    return absolute.startsWith(current) ? current.relativize(absolute) : absolute;
  }

  /** Returns whether the outermost file that is being read is in a directory. */
  boolean isFirstFolder(Path folder) {
    return openFiles.isEmpty()
        || folder.toAbsolutePath().normalize().equals(openFiles.getLast().getParent());
  }

  /**
   * Registers the variables and arguments in encrypted plays or tasks. Keywords, and the arguments
   * by which a report names a task's subject, stay readable.
   */
  private void registerSecrets(Value list) {
    for (Value item : list instanceof Value.Items items ? items.list() : List.<Value>of()) {
      (item instanceof Value.Entries entries ? entries : Value.Entries.EMPTY)
          .map()
          .forEach((key, value) -> {
            if (key.matches("(pre_|post_)?tasks|handlers|roles|block|rescue|always")) {
              registerSecrets(value);
            } else if (key.matches("vars|environment|loop|with_\\w+|(.*\\.)?set_fact")) {
              decryption.registerSecrets(value);
            } else if (key.matches("args|(local_)?action|module_defaults")
                || !(PlaybookKeywords.NAMES.contains(key)
                    || key.matches("(.*\\.)?(meta|include_\\w+|import_\\w+)|role"))) {
              (value instanceof Value.Entries args ? args.map() : Map.of("", value))
                  .forEach((name, argument) -> {
                    if (!name.matches("name|path|dest|src|state|mode|owner|group")) {
                      decryption.registerSecrets(argument);
                    }
                  });
            }
          });
    }
  }
}
