package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.session.StepFailure;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What does not work on the twins with the base revision. Thread-safe. */
public final class BaseFaults {
  /**
   * Times, process IDs, sizes and the names of temporary files differ from run to run, unlike
   * statuses.
   */
  private static final Pattern VARYING =
      Pattern.compile(
          "(?<=\\btmp[./-]?|\\.plumb[.-])[\\w.-]+|\\b[0-9a-f]{8,}\\b|\\d+(\\.\\d+)? ?m?s\\b|(?<!\\d|status[ =]|code |HTTP )\\d+"
              + "|\\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\\b");

  /** The kinds of entries. */
  enum Kind {
    /** Has the task's text, its name, and the lines of its error. */
    FAILURE,
    /** Has the task's text, its name, and what it changes. */
    REPETITION,
    /** Has the title of a service that is down. */
    SERVICE,
    /** Has the lines that services which are down have logged. */
    LOG,
    UNREACHABLE,
    /** Has a sentence about something that a twin lacks. */
    LACK
  }

  /** How a failure relates to those of the base. */
  enum Match {
    NONE,
    OTHER_CAUSE,
    SAME_CAUSE
  }

  private final Set<List<String>> entries = new LinkedHashSet<>();

  /**
   * @param lines the result of {@link #lines}
   */
  public BaseFaults(Collection<String> lines) {
    for (String line : lines) {
      if (JsonReader.read(line).orElse(null) instanceof Value.Items fields) {
        entries.add(fields.list().stream().map(Value::toString).toList());
      }
    }
  }

  public synchronized List<String> lines() {
    return entries.stream().map(fields -> JsonWriter.write(Value.texts(fields))).toList();
  }

  synchronized void add(Kind kind, HostName host, List<String> fields) {
    entries.add(Stream.concat(Stream.of(kind.name(), host.value()), fields.stream()).toList());
  }

  synchronized List<List<String>> of(Kind kind, HostName host) {
    return entries.stream()
        .filter(each -> each.getFirst().equals(kind.name()) && each.get(1).equals(host.value()))
        .map(each -> each.subList(2, each.size()))
        .toList();
  }

  synchronized boolean has(Kind kind) {
    return entries.stream().anyMatch(each -> each.getFirst().equals(kind.name()));
  }

  void addFailure(TaskResult failure) {
    add(
        Kind.FAILURE,
        failure.host(),
        Stream.concat(identity(failure).stream(), cause(failure).stream()).toList());
  }

  void addLogs(HostName host, String text) {
    add(Kind.LOG, host, digests(text));
  }

  void addRepetition(TaskResult change, Trace trace) {
    add(
        Kind.REPETITION,
        change.host(),
        Stream.concat(identity(change).stream(), Stream.of(digest(trace.subject()))).toList());
  }

  /** A task that is both renamed and edited still changes the same thing. */
  boolean repeats(TaskResult change, Trace trace) {
    List<String> task = identity(change);
    String subject = digest(trace.subject());
    return of(Kind.REPETITION, change.host()).stream()
        .anyMatch(each -> isSameTask(each, task) || each.getLast().equals(subject));
  }

  /**
   * @param isHidden whether the error has no text, so that it says nothing about another task
   */
  Match match(TaskResult failure, boolean isHidden) {
    List<String> task = identity(failure);
    List<String> cause = cause(failure);
    List<List<String>> all = of(Kind.FAILURE, failure.host());
    Set<String> own =
        all.stream()
            .filter(each -> isSameTask(each, task))
            .flatMap(List::stream)
            .collect(Collectors.toSet());
    // Each run shows another part of a log.
    Set<String> unknown = new HashSet<>(cause);
    of(Kind.LOG, failure.host()).forEach(log -> log.forEach(unknown::remove));
    if (own.containsAll(unknown)
        || (!isHidden && all.stream().anyMatch(each -> each.containsAll(unknown)))) {
      return Match.SAME_CAUSE;
    }
    return own.isEmpty() ? Match.NONE : Match.OTHER_CAUSE;
  }

  /** A task stays the same if it is moved or renamed, or if it is edited under its name. */
  private static boolean isSameTask(List<String> one, List<String> other) {
    return one.get(0).equals(other.get(0)) || one.get(1).equals(other.get(1));
  }

  private static List<String> identity(TaskResult result) {
    String text = text(result.place());
    // A task without a name has that of its module.
    boolean isNamed = !result.task().endsWith(result.module());
    return List.of(
        digest(text),
        digest(isNamed ? result.place().source().name() + "\n" + result.task() : text));
  }

  private static List<String> cause(TaskResult failure) {
    Diagnostic problem = failure.problem().orElseThrow();
    // What a task has done before its failure depends on the state that it has found.
    return digests(problem.summary() + "\n" + problem.detail().split(StepFailure.COMPLETED, 2)[0]);
  }

  private static List<String> digests(String text) {
    return text.lines().map(line -> digest(steady(line))).distinct().toList();
  }

  /** Returns a line without what differs from run to run. */
  static String steady(String line) {
    return VARYING.matcher(line.strip()).replaceAll("");
  }

  private static String text(Place task) {
    List<String> lines = task.source().lines();
    StringBuilder text = new StringBuilder();
    for (int at = task.line() - 1; task.known() && at < lines.size(); at++) {
      String line = lines.get(at);
      if (!line.isBlank() && !line.strip().startsWith("#")) {
        if (at >= task.line() && line.length() - line.stripLeading().length() < task.column() - 1) {
          break;
        }
        text.append(
            line.strip().replaceFirst("^- +", "").replaceFirst("^name:.*|(?<=^\\{)name:[^,]*", ""));
      }
    }
    return text.isEmpty() ? task.toString() : text.toString();
  }

  private static String digest(String text) {
    return Bytes.utf8(text).sha256().hex().substring(0, 16);
  }
}
