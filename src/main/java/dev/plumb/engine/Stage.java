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

/** The result of one check or apply that is a part of a command. */
public final class Stage {

  /** The result of a task, with those of the items of its loop. */
  public record Row(TaskResult task, List<TaskResult> items) {
    /** Returns those of the items, or else that of the task. */
    public List<TaskResult> results() {
      return items.isEmpty() ? List.of(task) : items;
    }
  }

  private final Predicate<TaskResult> wanted;
  private final Consumer<Row> follower;
  private final List<Row> rows = new ArrayList<>();
  private final Map<HostName, List<TaskResult>> items = new HashMap<>();
  private final List<Diagnostic> warnings = new ArrayList<>();
  private final List<ValidationResult> validations = new ArrayList<>();
  private Event.RunEnded ended = new Event.RunEnded(new TreeMap<>(), Duration.ZERO, false);

  private Stage(Predicate<TaskResult> wanted, Consumer<Row> follower) {
    this.wanted = wanted;
    this.follower = follower;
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
    return new Stage(wanted, _ -> {}).after(run);
  }

  /** Runs a stage, and passes each row on before its host continues. */
  public static Stage followed(Consumer<Row> follower, Consumer<EventSink> run) {
    return new Stage(_ -> true, follower).after(run);
  }

  private Stage after(Consumer<EventSink> run) {
    run.accept(this::add);
    return this;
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
      follower.accept(rows.getLast());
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
    return rows.stream().flatMap(row -> row.results().stream()).toList();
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
