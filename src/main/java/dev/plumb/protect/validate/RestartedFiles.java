package dev.plumb.protect.validate;

import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.outage.ServiceOrder;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.validate.ViewEntry.Source;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The pending files after which a service restarts or reloads. */
final class RestartedFiles {

  private record PendingFile(Source source, String path, List<TaskInstance> handlers) {

    boolean leadsTo(TaskInstance restart) {
      return handlers.contains(restart)
          || source
              .task()
              .task()
              .register()
              .map(name -> Pattern.compile("\\b" + Pattern.quote(name) + "\\b"))
              .filter(name ->
                  restart.task().inherited().when().stream()
                      .anyMatch(when -> name.matcher(when.expression().toString()).find()))
              .isPresent();
    }
  }

  private final List<PendingFile> files = new ArrayList<>();

  /** What each task restarts, for people. */
  private final Map<TaskInstance, String> restarts = new LinkedHashMap<>();

  void addFile(Source source, String path, List<TaskInstance> handlers) {
    files.add(new PendingFile(source, path, handlers));
  }

  void addCall(Source source, Impact impact) {
    impact.footprint().resources().stream()
        .filter(use -> use.access() == ResourceUse.Access.KEEPS)
        .map(ResourceUse::resource)
        .filter(resource -> resource.kind().equals(Resource.RUNNING_SERVICE))
        .forEach(unit -> restarts.put(source.task(), source.hidden() ? "a service" : unit.name()));
  }

  void addCommand(Source source, List<String> words) {
    Task task = source.task().task();
    if (task.has(ModuleTrait.TAKES_COMMAND_LINE)
        && ServiceOrder.of(words, true).stream().anyMatch(ServiceOrder::starts)) {
      restarts.put(source.task(), "a service");
    }
  }

  /** Returns a verdict for each of the files that no validator has read. */
  List<ValidatorVerdict> without(Predicate<String> isRead) {
    Map<String, ValidatorVerdict> verdicts = new LinkedHashMap<>();
    for (PendingFile file : files) {
      restarts.forEach((task, service) -> {
        if (file.leadsTo(task) && !isRead.test(file.path())) {
          verdicts.putIfAbsent(
              file.path(),
              ValidatorVerdict.notValidated(
                      file.source(),
                      file.path(),
                      "no validator reads it, and %s restarts or reloads with it. If a program can test the file, name it in the task's argument \"validate\"."
                          .formatted(service))
                  .moot(true));
        }
      });
    }
    return List.copyOf(verdicts.values());
  }
}
