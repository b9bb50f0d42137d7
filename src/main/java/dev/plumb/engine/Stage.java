package dev.plumb.engine;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The result of one check or apply that is a part of a command. */
public final class Stage {

  /** The result of a task, with those of the items of its loop. */
  public record Row(TaskResult task, List<TaskResult> items) {}

  private final Predicate<TaskResult> wanted;
  private final List<Row> rows = new ArrayList<>();
  private final Map<HostName, List<TaskResult>> items = new HashMap<>();
  private final List<Diagnostic> warnings = new ArrayList<>();
  private final List<ValidationResult> validations = new ArrayList<>();
  private Event.RunEnded ended = new Event.RunEnded(new TreeMap<>(), Duration.ZERO, false);

  private Stage(Predicate<TaskResult> wanted) {
    this.wanted = wanted;
  }

  /**
   * Runs a stage.
   *
   * @param run makes the run for a receiver of its events
   */
  public static Stage of(Consumer<EventSink> run) {
    return of(_ -> true, run);
  }

  /** Runs a stage, and keeps only some results: those of thousands of hosts would fill the heap. */
  public static Stage of(Predicate<TaskResult> wanted, Consumer<EventSink> run) {
    Stage stage = new Stage(wanted);
    run.accept(stage::add);
    return stage;
  }

  private synchronized void add(Event event) {
    switch (event) {
      case Event.TaskEnded(TaskResult result, boolean isItem) when isItem ->
          items.computeIfAbsent(result.host(), _ -> new ArrayList<>()).add(result);
      case Event.TaskEnded(TaskResult result, _) -> end(result);
      case Event.Validated(var all) -> validations.addAll(all);
      case Event.Warned(Diagnostic warning) -> warnings.add(warning);
      case Event.RunEnded last -> ended = last;
      default -> {}
    }
  }

  /** Only the end of a loop shows whether the failures of its items count. */
  private void end(TaskResult task) {
    List<TaskResult> own = Objects.requireNonNullElseGet(items.remove(task.host()), ArrayList::new);
    if (wanted.test(task)) {
      own.replaceAll(
          item -> task.ignored() && item.problem().isPresent() ? item.with(task.excuse()) : item);
      rows.add(new Row(task, own));
    }
  }

  public List<Row> rows() {
    return rows;
  }

  /** Returns the results in which a loop counts once. */
  public List<TaskResult> tasks() {
    return rows.stream().map(Row::task).toList();
  }

  /** Returns the results in which each item of a loop counts. */
  public List<TaskResult> results() {
    return rows.stream()
        .flatMap(row -> row.items().isEmpty() ? Stream.of(row.task()) : row.items().stream())
        .toList();
  }

  /** Returns the results that have ended the run on their hosts. */
  public List<TaskResult> failures() {
    return tasks().stream().filter(TaskResult::isFailure).toList();
  }

  public List<Diagnostic> warnings() {
    return warnings;
  }

  public List<ValidationResult> validations() {
    return validations;
  }

  public List<Outage> outages() {
    return ended.outages();
  }

  public Event.RunEnded ended() {
    return ended;
  }
}
