package dev.plumb.engine.event;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.effect.HostEffect;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one task, or one item of its loop, on one host. Secrets are already masked.
 *
 * @param item the label of the loop's item
 * @param differences what changed or, in a check, would change
 * @param message the module's message, or why the task was skipped or is unknown
 * @param problem why it failed, was refused, or could not be reached
 * @param printsMessage whether the task exists to print its message
 * @param result of a task without a playbook; otherwise empty
 * @param excuse why the failure does not count, if so
 * @param isHandler known only in the process that ran the task
 * @param declared the module and arguments of a task whose result is unknown, or of a change with
 *     diffs
 * @param effects of a change, or those that an unknown result may have; empty if its module, or the
 *     version of plumb that has stored it, states none
 * @param cause of each unknown result, and of some others
 */
public record TaskResult(
    String play,
    String task,
    String module,
    HostName host,
    Optional<String> item,
    Status status,
    Place place,
    Duration duration,
    List<PropertyChange> differences,
    Optional<String> message,
    Optional<Diagnostic> problem,
    Excuse excuse,
    boolean printsMessage,
    Map<String, Value> result,
    Optional<String> role,
    boolean isHandler,
    Optional<String> declared,
    ResultScope scope,
    Optional<List<HostEffect>> effects,
    Optional<ResultCause> cause) {

  /** The result of a task outside roles and handlers. */
  public TaskResult(
      String play,
      String task,
      String module,
      HostName host,
      Optional<String> item,
      Status status,
      Place place,
      Duration duration,
      List<PropertyChange> differences,
      Optional<String> message,
      Optional<Diagnostic> problem,
      Excuse excuse,
      boolean printsMessage,
      Map<String, Value> result) {
    this(
        play,
        task,
        module,
        host,
        item,
        status,
        place,
        duration,
        differences,
        message,
        problem,
        excuse,
        printsMessage,
        result,
        Optional.empty(),
        false,
        Optional.empty(),
        ResultScope.NONE,
        Optional.empty(),
        Optional.of(ResultCause.of(ResultCause.Kind.OTHER)).filter(_ -> status == Status.UNKNOWN));
  }

  public TaskResult {
    differences = List.copyOf(differences);
  }

  /** Returns whether the failure does not count. */
  public boolean ignored() {
    return excuse != Excuse.NONE;
  }

  /** Returns whether it has ended the run on its host. */
  public boolean isFailure() {
    return switch (status) {
      case FAILED, REFUSED, UNREACHABLE, LOCKED -> !ignored();
      case OK, CHANGED, UNKNOWN, SKIPPED -> false;
    };
  }

  /** Stands for each text of a task with {@code no_log}. */
  public static final String HIDDEN = "(hidden by no_log)";

  /** Returns the same result with an excuse for the failure. */
  public TaskResult with(Excuse other) {
    return new TaskResult(
        play,
        task,
        module,
        host,
        item,
        status,
        place,
        duration,
        differences,
        message,
        problem,
        other,
        printsMessage,
        result,
        role,
        isHandler,
        declared,
        scope,
        effects,
        cause);
  }

  /** Returns whether a check found differences, and the host alone has caused all of them. */
  public boolean hasOnlyDrift() {
    return status == Status.CHANGED
        && !differences.isEmpty()
        && differences.stream().allMatch(change -> change.origin() == Origin.DRIFT);
  }

  /** Returns a line for each run that last applied what differs. */
  public List<String> lastApplied() {
    return differences.stream()
        .flatMap(change -> change.lastApplied().stream())
        .distinct()
        .map(LastApplied::describe)
        .toList();
  }

  /** Returns a line with the time of the latest change of a file with drift. */
  public Optional<String> lastModified() {
    return differences.stream()
        .flatMap(change -> change.modified().stream())
        .max(Comparator.naturalOrder())
        .map(time -> "last modified on " + target() + " at " + time);
  }

  /** Returns the host on which the task acts. */
  public HostName target() {
    return scope.delegate().orElse(host);
  }

  public boolean hasCause(ResultCause.Kind kind) {
    return cause.filter(each -> each.kind() == kind).isPresent();
  }

  /** Returns the {@link #title} for people, with the subject and the items of includes. */
  public String label() {
    return task
        + scope
            .subject()
            .filter(each -> !item.equals(Optional.of(each)))
            .map(" "::concat)
            .orElse("")
        + item.map(each -> " (item " + each + ")").orElse("")
        + scope.inclusion();
  }

  /** Returns the name of the task with the item of its loop, if any. Stored keys contain it. */
  public String title() {
    return task + item.map(each -> " (item " + each + ")").orElse("");
  }

  /**
   * One property before and after.
   *
   * @param diff the lines of a unified diff, when a file's text changes and diffs were asked for
   * @param origin why the host differs or differed
   * @param forScripts the words of the JSON report, which stay as they were released
   * @param modified when a file with drift was changed, by the clock of its host
   * @param isPrivate whether it is drift in the text of a file that {@code no_log} or a mode hides
   */
  public record PropertyChange(
      String property,
      String before,
      String after,
      List<String> diff,
      Origin origin,
      Optional<LastApplied> lastApplied,
      Wording forScripts,
      Optional<String> modified,
      boolean isPrivate) {

    /** The name of a property and its two values. */
    public record Wording(String property, String before, String after) {}

    public PropertyChange {
      diff = List.copyOf(diff);
    }

    /** A change that has the same words for people and scripts. */
    public PropertyChange(
        String property,
        String before,
        String after,
        List<String> diff,
        Origin origin,
        Optional<LastApplied> lastApplied) {
      this(
          property,
          before,
          after,
          diff,
          origin,
          lastApplied,
          new Wording(property, before, after),
          Optional.empty(),
          false);
    }

    /** Returns what hosts with the same difference have in common. */
    public PropertyChange withoutTime() {
      return new PropertyChange(
          property, before, after, diff, origin, lastApplied, forScripts, Optional.empty(), false);
    }

    public PropertyChange withPrivacy(boolean other) {
      return new PropertyChange(
          property, before, after, diff, origin, lastApplied, forScripts, modified, other);
    }

    public Wording forPeople() {
      return new Wording(property, before, after);
    }

    /** A change that a run made. */
    public PropertyChange(String property, String before, String after, List<String> diff) {
      this(property, before, after, diff, Origin.NONE, Optional.empty());
    }

    /** Describes the change in one line, for people. */
    public String describe() {
      return property
          + ": "
          + before
          + " -> "
          + after
          + (origin == Origin.NONE ? "" : " (" + origin.text() + ")");
    }
  }
}
