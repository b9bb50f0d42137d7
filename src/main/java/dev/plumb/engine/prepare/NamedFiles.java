package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.TemplateNames;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The local files that tasks name without variables. For tasks that cannot be rendered. */
record NamedFiles(ModuleRegistry modules, Play play, ControlPaths paths) {

  /** Reads those of a task that exist. */
  void read(Task task, LocalFiles files) {
    existing(task, Arg.Source.FILE, "files")
        .forEach(name -> files.source(name.toString(), task, play, name.place(), false));
    existing(task, Arg.Source.PROGRAM, "files")
        .forEach(name -> files.file(name.toString(), task, play, name.place()));
    existing(task, Arg.Source.TEMPLATE, "templates").forEach(name -> templates(name, task, files));
  }

  /** Returns the text of a task's templates, unless only a run can find or decrypt them. */
  Optional<String> templateText(Task task) {
    LocalFiles files =
        new LocalFiles(
            (_, _) -> {},
            (_, place) -> {
              throw new BadInputException(Diagnostic.error("Encrypted template", place, ""));
            },
            paths,
            SkippedRules.NONE);
    try {
      return existing(task, Arg.Source.TEMPLATE, "templates")
          .flatMap(name -> templates(name, task, files).stream())
          .map(SourceText::text)
          .reduce(String::concat);
    } catch (BadInputException _) {
      // Its rendering reports that.
      return Optional.empty();
    }
  }

  /** Reads a template, or those of a directory. */
  private List<SourceText> templates(Value name, Task task, LocalFiles files) {
    Optional<FileTree> tree =
        files.templateTree(name.toString(), task, play, name.place()).map(FileSource.Folder::tree);
    if (tree.isEmpty()) {
      return List.of(files.template(name.toString(), task, play, name.place()));
    }
    return tree.get().entries().stream()
        .filter(entry -> entry instanceof FileTree.Entry.File)
        .filter(entry -> TemplateNames.isTemplate(entry.path(), task.language()))
        .map(entry -> files.template(tree.get(), entry, name.place()))
        .toList();
  }

  private Stream<Value> existing(Task task, Arg.Source from, String kind) {
    return names(task, from).filter(name -> missing(task, kind, name).findAny().isEmpty());
  }

  /** Finds those that do not exist. */
  List<Diagnostic> findMissing() {
    return play.tasks().stream()
        .takeWhile(task -> !mayWriteFiles(task))
        .filter(task -> !task.isGuarded())
        .filter(task -> task.inherited().when().stream().allMatch(WhenCondition::isTrue))
        .flatMap(task ->
            Stream.concat(
                missing(task, Arg.Source.FILE, "files"),
                missing(task, Arg.Source.TEMPLATE, "templates")))
        .toList();
  }

  /** Returns whether a task may create files on the control machine, which later ones use. */
  private static boolean mayWriteFiles(Task task) {
    return task.has(ModuleTrait.READS_LOCAL_FILES)
        || task.inherited().options().delegateTo().isPresent();
  }

  /** Searches for those that rendered arguments name. */
  void locate(Task task, Value args) {
    for (Arg.Source from : List.of(Arg.Source.FILE, Arg.Source.PROGRAM, Arg.Source.TEMPLATE)) {
      for (Value name : names(task, args, from).toList()) {
        // A home directory is never a part of the project.
        String path = name.toString().replaceFirst("^~", "/~");
        LocalFiles.check(
            path,
            from == Arg.Source.TEMPLATE ? "templates" : "files",
            task,
            play,
            name.place(),
            paths);
      }
    }
  }

  Stream<SourceText> templates(Task task, Value args, LocalFiles files) {
    return names(task, args, Arg.Source.TEMPLATE)
        .flatMap(name -> templates(name, task, files).stream());
  }

  private Stream<Value> names(Task task, Arg.Source from) {
    return names(task, task.args(), from).filter(name -> !name.toString().startsWith("~"));
  }

  private Stream<Value> names(Task task, Value args, Arg.Source from) {
    return modules.find(task.module()).stream()
        .filter(module -> DelegatedCopy.of(task, module.module()).args().map().isEmpty())
        .flatMap(module -> module.reader().localNames(args, from).stream());
  }

  private Stream<Diagnostic> missing(Task task, Arg.Source from, String kind) {
    return names(task, from)
        .flatMap(name -> missing(task, kind, name))
        .map(problem -> problem.withContext("in task \"" + task.name() + "\""));
  }

  private Stream<Diagnostic> missing(Task task, String kind, Value name) {
    return LocalFiles.check(name.toString(), kind, task, play, name.place(), paths).stream();
  }
}
