package dev.plumb.tool.lint;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.TemplateNames;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.SearchPath;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.JinjaExpression;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words in playbooks, roles and template files that may be names of variables. A variable that
 * is not among them is unused; the reverse is not certain.
 */
final class VariableUsage {

  private static final Pattern WORD = Pattern.compile("[A-Za-z_]\\w*");

  /** Task files, variables and templates. */
  private static final Pattern INCLUDABLE = Pattern.compile("\\.(ya?ml|ftl|j2)$|/templates/");

  /** YAML that is no template. */
  private static final Pattern YAML = Pattern.compile("^(?!.*/templates/).*\\.ya?ml$");

  private static final Pattern COMMENT = Pattern.compile("(?m)^ *#.*$");

  private static final Pattern KEY = Pattern.compile("(?m)^[ -]*\\w+:(?=\\s|$)");

  private final Set<String> words = new HashSet<>();
  private final Set<Path> files = new HashSet<>();
  private final Set<Path> taskFolders = new HashSet<>();
  private final Set<Path> includedFiles = new HashSet<>();
  private final Set<Value> roleVariables = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<Path, List<Place>> jinjaFiles = new LinkedHashMap<>();
  private final Map<Path, List<Place>> ownFiles = new LinkedHashMap<>();
  private final List<Diagnostic> untranslated = new ArrayList<>();
  private final List<Place> nondeterministic = new ArrayList<>();
  private final Map<Place, JinjaExpression> jinja = new LinkedHashMap<>();

  private final Function<Task, List<Value>> templateNames;

  /**
   * @param templateNames returns the names of the template files that a task renders
   */
  VariableUsage(Function<Task, List<Value>> templateNames) {
    this.templateNames = templateNames;
  }

  /** Returns the template files that Ansible content names, if they have the usual delimiters. */
  Map<SourceText, List<Place>> jinjaFiles() {
    return texts(jinjaFiles, Language.JINJA2);
  }

  /** Returns the template files that tasks in plumb's own language name, with these tasks. */
  Map<SourceText, List<Place>> ownFiles() {
    return texts(ownFiles, Language.FREEMARKER);
  }

  /** Returns the places of the tasks that name a file; at least {@link Place#NONE}. */
  List<Place> tasksOf(SourceText file) {
    return ownFiles.getOrDefault(Path.of(file.name()), List.of(Place.NONE));
  }

  private static Map<SourceText, List<Place>> texts(
      Map<Path, List<Place>> files, Language language) {
    Map<SourceText, List<Place>> texts = new LinkedHashMap<>();
    files.forEach((file, tasks) ->
        text(file)
            .ifPresent(
                text -> texts.put(new SourceText(file.toString(), text).in(language), tasks)));
    return texts;
  }

  /** Returns the untranslated parts in templates and included files. */
  List<Diagnostic> untranslated() {
    return untranslated;
  }

  boolean uses(String name) {
    return words.contains(name);
  }

  /** The lines of template files that change on every run. */
  List<Place> nondeterministic() {
    return nondeterministic;
  }

  /** Returns the expressions of Jinja2 in template files. */
  Map<Place, JinjaExpression> jinja() {
    return jinja;
  }

  void read(Playbook playbook) {
    // The other roles and templates of a project may use variables of these.
    for (String folder : List.of("roles", "templates")) {
      included(Path.of(playbook.file()).resolveSibling(folder).normalize());
    }
    SearchPath.shared(playbook.file(), "templates", "").forEach(this::included);
    playbook.plays().forEach(play -> read(play, playbook.file()));
  }

  private void read(Play play, String playbook) {
    templates(play.hosts());
    templates(play.vars());
    play.writtenTasks().forEach(task -> read(task, playbook));
  }

  private void read(Task task, String playbook) {
    Stream.of(task.name(), task.inherited().vars(), task.inherited().connection(), task.args())
        .forEach(this::templates);
    task.inherited().environment().forEach(this::templates);
    task.loop().ifPresent(loop -> words(loop.toString()));
    task.retry().ifPresent(retry -> words(retry.toString()));
    Stream.of(
            task.inherited().when().stream().map(WhenCondition::expression),
            task.changedWhen().stream().flatMap(List::stream),
            task.failedWhen().stream().flatMap(List::stream),
            task.loop().stream().flatMap(loop -> loop.breakWhen().stream()),
            task.inherited().ignoreErrors().stream(),
            task.inherited().noLog().stream(),
            task.inherited().become().become().stream(),
            task.inherited().become().user().stream())
        .flatMap(values -> values)
        .forEach(value -> words(value.toString()));
    if (task.has(ModuleTrait.NAMES_VARIABLES)) {
      words(task.args().toString());
    }
    task.location().role().ifPresent(role -> read(role, task.isAnsible()));
    if (task.include().isPresent()) {
      // It is unknown which files are included: each of them may use a variable.
      included(Path.of(task.location().folder()));
    }
    if (task.isAnsible() && !task.args().toString().matches("(?s).*_(start|end)_string\\b.*")) {
      templateNames.apply(task).stream()
          .flatMap(name ->
              paths(name.toString(), task, playbook).stream().filter(Files::isRegularFile).limit(1))
          .forEach(file -> note(jinjaFiles, file, task));
    }
    if (task.args() instanceof Value.Entries args && !task.isAnsible()) {
      args.get("src").ifPresent(src -> file(src.toString(), task, playbook));
      templateNames
          .apply(task)
          .forEach(name ->
              paths(name.toString(), task, playbook).stream()
                  .filter(Files::isRegularFile)
                  .limit(1)
                  .forEach(file -> note(ownFiles, file, task)));
    }
  }

  private static void note(Map<Path, List<Place>> files, Path file, Task task) {
    files.computeIfAbsent(file.normalize(), _ -> new ArrayList<>()).add(task.location().place());
  }

  private static List<Path> paths(String name, Task task, String playbook) {
    List<Path> paths = new ArrayList<>(SearchPath.of(task, playbook).templates(name));
    // As in the engine, the templates may be beside the directory of the playbooks.
    paths.addAll(SearchPath.shared(playbook, "templates", name));
    return paths;
  }

  private void read(Role role, boolean ansible) {
    // A linked project imports its playbooks, whose templates are beside their link's target.
    Path owner = Path.of(role.folder()).resolve("../../playbook").normalize();
    if (Files.isSymbolicLink(owner.resolveSibling(""))) {
      SearchPath.shared(owner.toString(), "templates", "").forEach(this::included);
      included(owner.resolveSibling("roles"));
    }
    Stream.of(role.defaults(), role.vars(), role.params())
        .filter(roleVariables::add)
        .forEach(this::templates);
    if (!ansible) {
      folder(Path.of(role.folder(), "templates"));
    }
    included(Path.of(role.folder()));
  }

  /** Reads a template file; a computed name refers to the files that match its literal parts. */
  private void file(String name, Task task, String playbook) {
    int slash = name.lastIndexOf('/');
    boolean computed = name.contains("${");
    String sought = computed ? name.substring(0, Math.max(0, slash)) : name;
    if (sought.contains("${")) {
      return;
    }
    Pattern names =
        Pattern.compile(
            Stream.of(name.substring(slash + 1).split(Language.FREEMARKER.interpolation(), -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*")));
    for (Path path : paths(sought, task, playbook)) {
      if (!computed) {
        if (Files.isRegularFile(path)) {
          file(path);
        } else if (task.has(ModuleTrait.RENDERS_TEMPLATE) && !name.isBlank()) {
          walk(
              path,
              file -> {
                if (TemplateNames.isTemplate(file.toString(), Language.FREEMARKER)) {
                  file(file);
                  note(ownFiles, file, task);
                }
              });
        }
      } else if (task.has(ModuleTrait.RENDERS_TEMPLATE)
          && path.normalize().toString().matches("(.*/)?templates(/.*)?")) {
        // Other directories may contain anything, such as the documentation of a role.
        walk(
            path,
            file -> {
              if (names.matcher(path.relativize(file).toString()).matches()) {
                file(file);
              }
            });
      } else if (task.has(ModuleTrait.RENDERS_TEMPLATE) && !Path.of(sought).isAbsolute()) {
        included(path);
      }
    }
  }

  /** Reads the words of task files and templates; other files may have nothing to do with plumb. */
  private void included(Path folder) {
    if (!taskFolders.add(folder)) {
      return;
    }
    walk(
        folder,
        file -> {
          if (includedFiles.add(file) && INCLUDABLE.matcher(file.toString()).find()) {
            // A key that sets a variable does not use it.
            text(file).map(text -> KEY.matcher(text).replaceAll("")).ifPresent(this::words);
          }
        });
  }

  private void folder(Path folder) {
    if (files.add(folder)) {
      walk(folder, this::file);
    }
  }

  private static void walk(Path folder, Consumer<Path> reader) {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try {
      Files.walkFileTree(
          folder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (Files.isRegularFile(file)) {
                reader.accept(file);
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
              // A run that needs the file reports it.
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException _) {
      // Listing a directory failed midway.
      return;
    }
  }

  private void file(Path file) {
    if (!files.add(file.normalize())) {
      return;
    }
    text(file).ifPresent(text -> read(file, text));
  }

  /** Returns the text of a file unless it is binary or unreadable. */
  private static Optional<String> text(Path file) {
    try {
      return Optional.of(InputFile.text(file));
    } catch (IOException | BadInputException _) {
      return Optional.empty();
    }
  }

  private void read(Path file, String text) {
    words(text);
    SourceText source = new SourceText(file.normalize().toString(), text);
    untranslated.addAll(UntranslatedParts.in(source));
    boolean yaml = YAML.matcher(file.toString()).find();
    String read =
        yaml ? COMMENT.matcher(text).replaceAll(c -> " ".repeat(c.group().length())) : text;
    for (JinjaExpression found : JinjaExpression.in(read)) {
      String before = text.substring(0, found.start());
      int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
      int column = found.start() - before.lastIndexOf('\n');
      jinja.put(new Place(source, line, column, found.text().length()), found);
    }
    List<String> lines = source.lines();
    String opener = FreeMarkerSyntax.of(text).interpolationStart();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).contains(opener) && UnstableValues.areIn(lines.get(i))) {
        nondeterministic.add(Place.of(source, i + 1, lines.get(i).indexOf(opener) + 1));
      }
    }
  }

  private void templates(Value value) {
    switch (value) {
      case Value.Text text -> {
        if (text.template()) {
          words(text.text());
        }
      }
      case Value.Items items -> items.list().forEach(this::templates);
      case Value.Entries entries -> entries.map().values().forEach(this::templates);
      case Value.Num _, Value.Bool _, Value.Null _, Value.Unknown _ -> {}
    }
  }

  private void words(String text) {
    Matcher matcher = WORD.matcher(text);
    while (matcher.find()) {
      words.add(matcher.group());
    }
  }
}
