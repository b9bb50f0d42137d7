package dev.plumb.tool.savedplan;

import dev.plumb.change.Change;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.remote.Step;
import dev.plumb.report.RecordedEvents;
import dev.plumb.value.Secret;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares a check with a plan of another version of plumb, which may make the same change with
 * other commands. The digest of a task covers its commands, so where it differs, the task is held
 * to the changes that the plan reported and to its arguments.
 */
final class PlanOfOtherVersion {

  enum Verdict {
    SAME,
    /** The same changes are reported, but the plan cannot show that the arguments are the same. */
    UNPROVEN,
    DIFFERENT
  }

  record Reported(Status status, List<List<String>> changes) {
    static Reported of(TaskResult result) {
      return new Reported(
          result.status(),
          result.differences().stream()
              .map(TaskResult.PropertyChange::forScripts)
              .filter(change -> !Housekeeping.hasProperty(change.property()))
              .map(change -> List.of(change.property(), change.before(), change.after()))
              .toList());
    }

    /** Versions differ in what they mask. */
    boolean matches(Reported other) {
      return status == other.status
          && changes.size() == other.changes.size()
          && IntStream.range(0, changes.size())
              .allMatch(
                  i ->
                      MaskedNames.match(
                          changes.get(i).toString(), other.changes.get(i).toString()));
    }

    Reported withAnyNewContent() {
      return new Reported(
          status,
          changes.stream()
              .map(
                  change ->
                      change.get(0).equals("content")
                          ? List.of(change.get(0), change.get(1), Secret.MASK)
                          : change)
              .toList());
    }

    Reported asUnknown() {
      return new Reported(
          Status.UNKNOWN,
          changes.stream()
              .map(change -> List.of(change.get(0), Change.UNKNOWN, change.get(2)))
              .toList());
    }
  }

  /** How many digits of the digest of a file a change reports. */
  private static final int REPORTED_DIGITS = 12;

  private final PlanFile plan;
  private final PlanRecorder now;
  private final Map<String, PlanRecorder.Result> results;
  private final Map<String, List<Reported>> reportedThen;
  private final Map<String, List<Reported>> reportedNow;
  private final Map<String, List<String>> namesByArguments = new HashMap<>();
  private final IdentityHashMap<PlanRecorder.Result, String> digestsNow = new IdentityHashMap<>();

  PlanOfOtherVersion(PlanFile plan, PlanRecorder now) {
    this.plan = plan;
    this.now = now;
    this.results = now.results();
    Map<String, String> digests = now.digests();
    results.forEach((name, result) -> digestsNow.put(result, digests.getOrDefault(name, "")));
    plan.declarations()
        .forEach(
            (name, digest) ->
                namesByArguments.computeIfAbsent(digest, _ -> new ArrayList<>()).add(name));
    this.reportedThen = byName(rows(plan));
    this.reportedNow =
        byName(
            results.values().stream()
                .filter(result -> !result.isSumOfLoop())
                .map(PlanRecorder.Result::reported));
  }

  static Stream<TaskResult> rows(PlanFile plan) {
    return RecordedEvents.read(plan.events()).stream()
        .flatMap(
            event ->
                event instanceof Event.TaskEnded ended
                    ? Stream.of(ended.result())
                    : Stream.empty());
  }

  private static Map<String, List<Reported>> byName(Stream<TaskResult> results) {
    return results
        .filter(result -> result.status() != Status.OK && result.status() != Status.SKIPPED)
        .collect(
            Collectors.groupingBy(
                PlanRecorder::name, Collectors.mapping(Reported::of, Collectors.toList())));
  }

  /** Returns the names of the plan's results that are only housekeeping, which needs no digest. */
  static Set<String> housekeeping(PlanFile plan) {
    Set<String> only = new HashSet<>();
    Set<String> others = new HashSet<>();
    for (TaskResult row : rows(plan).toList()) {
      if (row.status() == Status.CHANGED || row.status() == Status.UNKNOWN) {
        boolean isOnly = !row.differences().isEmpty() && Reported.of(row).changes().isEmpty();
        (isOnly ? only : others)
            .addAll(List.of(PlanRecorder.name(row), PlanRecorder.taskName(row)));
      }
    }
    only.removeAll(others);
    return only;
  }

  /** Returns the tasks that the plan knew to be skipped. The apply does not permit them. */
  static Set<String> skippedTasks(PlanFile plan) {
    Map<String, Boolean> isSkipped =
        rows(plan)
            .collect(
                Collectors.toMap(
                    PlanRecorder::taskName,
                    row -> row.status() == Status.SKIPPED,
                    Boolean::logicalAnd));
    return isSkipped.keySet().stream()
        .filter(name -> isSkipped.getOrDefault(name, false))
        .collect(Collectors.toSet());
  }

  /** Judges the name of a digest that differs. */
  Verdict judge(String name) {
    String planned = plan.digests().get(name);
    PlanRecorder.Result result = results.get(name);
    if (planned == null || result == null) {
      return Verdict.DIFFERENT;
    }
    // A newer version may predict what the plan could not.
    boolean wasUnknown = planned.startsWith(Status.UNKNOWN + " ");
    if (result.isSumOfLoop()) {
      return wasUnknown
              || result.reported().status() == Status.UNKNOWN
              || planned.startsWith(result.reported().status() + " ")
          ? Verdict.SAME
          : Verdict.DIFFERENT;
    }
    String row = PlanRecorder.name(result.reported());
    boolean sameChanges =
        wasUnknown
            ? List.of(Status.UNKNOWN, Status.CHANGED).contains(result.reported().status())
            : isSame(
                result,
                reportedThen.getOrDefault(row, List.of()),
                reportedNow.getOrDefault(row, List.of()));
    // The versions that kept no values had other commands, so their words have to suffice.
    boolean isProven =
        wasUnknown
            || plan.values().isEmpty()
            || reportedThen.getOrDefault(row, List.of()).stream()
                .anyMatch(then -> proves(then, result));
    if (!sameChanges || !isProven) {
      return Verdict.DIFFERENT;
    }
    Optional<String> declared = Optional.ofNullable(plan.declarations().get(name));
    if (declared.isPresent()) {
      return declared.equals(result.declaration()) ? Verdict.SAME : Verdict.DIFFERENT;
    }
    // Plans of 0.1.0 have no digest of the arguments alone.
    if (!now.hasUnrecordedArguments(result.task()) && reportsWhatItWrites(result)) {
      return Verdict.SAME;
    }
    return wasUnknown ? Verdict.DIFFERENT : Verdict.UNPROVEN;
  }

  /** Returns whether the plan has shown a result to its reviewer, among any others. */
  boolean shows(PlanRecorder.Result result) {
    return namesByArguments.getOrDefault(result.declaration().orElse(""), List.of()).stream()
        .anyMatch(name -> shows(name, result));
  }

  private boolean shows(String name, PlanRecorder.Result result) {
    String row = name.replaceFirst(", run \\d+$", "");
    boolean hasDigest = digestsNow.getOrDefault(result, "").equals(plan.digests().get(name));
    return MaskedNames.match(row, PlanRecorder.name(result.reported()))
        && reportedThen.getOrDefault(row, List.of()).stream()
            .anyMatch(
                then ->
                    hasDigest
                        || (then.status() == Status.UNKNOWN && then.changes().isEmpty())
                        || (isSame(result, List.of(then), List.of(Reported.of(result.reported())))
                            && proves(then, result)));
  }

  /**
   * Returns whether words that match leave no room for another change. A mask matches anything, so
   * it can stand only for what the arguments determine.
   */
  private boolean proves(Reported then, PlanRecorder.Result result) {
    if (result.reported().status() == Status.UNKNOWN) {
      return true;
    }
    List<Change> changes =
        result.changes().stream()
            .filter(change -> !Housekeeping.hasProperty(change.property()))
            .toList();
    return changes.size() == then.changes().size()
        && IntStream.range(0, changes.size())
            .allMatch(
                i ->
                    provesOld(then.changes().get(i).get(1), changes.get(i))
                        && provesNew(
                            then.changes().get(i).get(2), changes.get(i), result.reported()));
  }

  /** Where nothing exists, nothing is overwritten. Later versions prove that by their digests. */
  private boolean provesOld(String shown, Change change) {
    return shown.equals(change.before())
        || (plan.values().isEmpty()
            && isHidden(shown)
            && change.before().equals(ChangeWords.ABSENT));
  }

  private boolean provesNew(String shown, Change change, TaskResult task) {
    boolean comesFromHost =
        change.after().startsWith("sha256:")
            && (change.file().isEmpty() || task.module().endsWith("assemble"));
    return shown.equals(change.after())
        || (isHidden(shown) && !comesFromHost)
        || assemblesPendingFiles(task);
  }

  private static boolean isHidden(String shown) {
    return shown.contains(Secret.MASK) || shown.equals(TaskResult.HIDDEN);
  }

  /** A newer version may also be less certain of the same changes. */
  private boolean isSame(PlanRecorder.Result result, List<Reported> then, List<Reported> found) {
    List<Reported> planned =
        assemblesPendingFiles(result.reported())
            ? then.stream().map(Reported::withAnyNewContent).toList()
            : then;
    return planned.size() == found.size()
        && IntStream.range(0, found.size())
            .allMatch(
                i ->
                    planned.get(i).matches(found.get(i))
                        || planned.get(i).asUnknown().matches(found.get(i)));
  }

  /**
   * The versions that kept no values showed an assembled file without the plan's changes of its
   * fragments.
   */
  private boolean assemblesPendingFiles(TaskResult task) {
    return plan.values().isEmpty()
        && task.module().endsWith("assemble")
        && pathsOf(task, "src")
            .anyMatch(
                directory ->
                    results.values().stream()
                        .map(PlanRecorder.Result::reported)
                        .takeWhile(earlier -> !earlier.equals(task))
                        .filter(earlier -> earlier.target().equals(task.target()))
                        .flatMap(earlier -> pathsOf(earlier, "dest|path"))
                        .anyMatch(path -> path.startsWith(directory)));
  }

  /** Returns the values of some arguments, each with a final slash. */
  private static Stream<String> pathsOf(TaskResult task, String arguments) {
    return Pattern.compile("(?m)^  (?:" + arguments + "): (.*?)/?$")
        .matcher(task.declared().orElse(""))
        .results()
        .map(found -> found.group(1) + "/");
  }

  /** A template file can use any value, and the digest of a file with a secret is hidden. */
  private static boolean reportsWhatItWrites(PlanRecorder.Result result) {
    String reported = Reported.of(result.reported()).toString();
    return result.changes().stream()
        .flatMap(change -> change.steps().stream())
        .allMatch(
            step ->
                !(step instanceof Step.Write write)
                    || reported.contains(
                        write.content().sha256().hex().substring(0, REPORTED_DIGITS)));
  }
}
