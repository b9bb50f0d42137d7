package dev.plumb.tool.roletest;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.CallObserver.EndedCall;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.HostName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The results of one run of a test, by keys under which another run has the same tasks. */
record RunLog(Stage stage, List<EndedCall> calls) {

  static final RunLog EMPTY = new RunLog(Stage.of(_ -> {}), List.of());

  /**
   * Identifies a result.
   *
   * @param repetition counts the results of the same place: a file can be included twice
   */
  record Key(HostName host, Place place, int repetition) {}

  static RunLog of(TestBed bed, List<Playbook> playbooks, RunOptions.Mode mode) {
    Queue<EndedCall> calls = new ConcurrentLinkedQueue<>();
    return new RunLog(
        Stage.of(sink -> bed.run(playbooks, mode, calls::add, sink)), List.copyOf(calls));
  }

  /** Returns the results of tasks, in which a loop counts once. */
  Map<Key, TaskResult> results() {
    Map<Key, TaskResult> results = new LinkedHashMap<>();
    Map<List<Object>, Integer> repetitions = new HashMap<>();
    for (TaskResult result : stage.tasks()) {
      int repetition = repetitions.merge(List.of(result.host(), result.place()), 1, Integer::sum);
      results.put(new Key(result.host(), result.place(), repetition), result);
    }
    return results;
  }

  List<TaskResult> results(Status status) {
    return stage.tasks().stream().filter(result -> result.status() == status).toList();
  }

  /** Returns the first item of a loop that has its status, or else the result itself. */
  TaskResult cause(TaskResult result) {
    return stage.rows().stream()
        .flatMap(row -> row.items().stream())
        .filter(item -> isOfSameTask(item, result) && item.status() == result.status())
        .findFirst()
        .orElse(result);
  }

  List<EndedCall> calls(TaskResult task) {
    return calls.stream().filter(call -> isOfSameTask(call.result(), task)).toList();
  }

  /** Returns the call that has the same task and arguments as one of another run. */
  Optional<EndedCall> find(EndedCall other) {
    return calls(other.result()).stream()
        .filter(each -> each.call().spec().equals(other.call().spec()))
        .findFirst();
  }

  private static boolean isOfSameTask(TaskResult one, TaskResult other) {
    return one.host().equals(other.host()) && one.place().equals(other.place());
  }
}
