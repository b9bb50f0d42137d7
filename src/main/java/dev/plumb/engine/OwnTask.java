package dev.plumb.engine;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.engine.task.TaskOutcomes;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Set;

/**
 * Work of plumb itself whose failure is reported like a task's. No {@code rescue} or {@code
 * ignore_errors} applies to it.
 *
 * @param place of the cause; the play's if it has none
 */
public record OwnTask(String name, Play play, Place place, TaskContext context) {

  public OwnTask {
    place = (place.known() ? place : play.place()).withoutText();
  }

  public void end(List<HostRun> hosts, Outcome outcome) {
    Task task =
        Task.plain(name, Value.nothing(), place, new ModuleRegistry(List.of()), Set.of(), ".");
    TaskInstance instance = TaskInstance.of(play, List.of(task)).getFirst();
    context.events().publish(new Event.TaskStarted(name, name, place));
    hosts.forEach(host -> new TaskOutcomes(new TaskOnHost(instance, host, context)).end(outcome));
  }
}
