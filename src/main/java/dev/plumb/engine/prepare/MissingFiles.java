package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.playbook.Play;
import dev.plumb.playbook.Task;
import dev.plumb.playbook.WhenCondition;
import dev.plumb.value.Value;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds local files that tasks name without variables and that do not exist. For playbooks whose
 * tasks cannot be rendered, because other parts could not be read.
 */
record MissingFiles(ModuleRegistry modules, Play play) {

  List<Diagnostic> find() {
    return play.tasks().stream()
        .takeWhile(task -> !mayWriteFiles(task))
        .filter(task -> !task.isGuarded())
        .filter(task -> task.inherited().when().stream().allMatch(WhenCondition::isTrue))
        .flatMap(
            task ->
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

  private Stream<Diagnostic> missing(Task task, Arg.Source from, String kind) {
    return modules.find(task.module()).stream()
        .flatMap(module -> module.reader().localNames(task.args(), from).stream())
        .filter(name -> !name.toString().startsWith("~"))
        .flatMap(name -> missing(task, kind, name))
        .map(problem -> problem.withContext("in task \"" + task.name() + "\""));
  }

  private Stream<Diagnostic> missing(Task task, String kind, Value name) {
    return LocalFiles.check(name.toString(), kind, task, play, name.place()).stream();
  }
}
