package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.tool.twin.BaseFaults.Kind;
import dev.plumb.value.HostName;
import dev.plumb.value.Wildcards;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whose fault a failure on the twins is. It is the base's if the cause is the same,
 * nobody's if the twin may lack something, and otherwise the change's.
 */
final class Blame {
  private final TwinTrial.Base base;
  private final List<String> ignored;
  private final TwinReport report;

  /** The hosts on which a new task could not run, so that any later one may lack its work. */
  private final Set<HostName> inDoubt = ConcurrentHashMap.newKeySet();

  /** The tasks that change in each run with the base too, as a reset of all rules does. */
  private final Set<Trace> routine = new LinkedHashSet<>();

  Blame(TwinTrial.Base base, List<String> ignored, TwinReport report) {
    this.base = base;
    this.ignored = ignored;
    this.report = report;
  }

  /** Reports a failure, and returns whether it is the change's. */
  boolean judge(TaskResult failure, Trace trace, Gaps gaps) {
    Diagnostic problem = failure.problem().orElseThrow();
    String error = problem.summary() + ": " + problem.detail();
    if (base.isTested()) {
      if (failure.status() == Status.UNREACHABLE) {
        base.faults().add(Kind.UNREACHABLE, failure.host(), List.of());
      } else {
        base.faults().addFailure(failure);
      }
      return false;
    }
    if (failure.status() == Status.UNREACHABLE) {
      if (!base.faults().of(Kind.UNREACHABLE, failure.host()).isEmpty()) {
        report.lockedOut(failure.host(), base.name());
      }
      report.add(failure.with(Excuse.NONE));
      return true;
    }
    // Without a call, the task has failed on the control machine, before it reached a twin.
    boolean hasReachedTwin = !trace.arguments.isEmpty();
    BaseFaults.Match match =
        base.faults()
            .match(
                failure,
                trace.task.filter(task -> task.inherited().noLog().isPresent()).isPresent());
    if (match == BaseFaults.Match.SAME_CAUSE || isIgnored(failure)) {
      String predicate =
          match == BaseFaults.Match.SAME_CAUSE
              ? "fails on %s too.".formatted(base.name())
              : "fails, and --ignore names it.";
      report.untested(failure, predicate + " " + error);
      obstruct(trace, predicate + " " + gaps.remedy(trace, error));
      return false;
    }
    Optional<String> doubt =
        gaps.behindVariables(trace)
            .or(() -> hasReachedTwin ? doubt(match, trace, error, gaps) : Optional.empty());
    if (doubt.isEmpty()) {
      report.add(failure.with(Excuse.NONE));
      return true;
    }
    if (match == BaseFaults.Match.NONE) {
      inDoubt.add(failure.host());
    }
    report.untestedChange(failure, "fails. " + doubt.get() + "\n" + error);
    obstruct(trace, "fails. " + doubt.get());
    return false;
  }

  private Optional<String> doubt(BaseFaults.Match match, Trace trace, String error, Gaps gaps) {
    return match == BaseFaults.Match.OTHER_CAUSE
        ? Optional.of(
            "It fails on %s too, but with another error, so the change may be a cause. %s"
                .formatted(base.name(), gaps.remedy(trace, error)))
        : gaps.behind(trace, error, down(trace.host))
            .or(() -> lack(trace.host, error))
            .or(() -> afterDoubt(trace.host));
  }

  /** Returns what an error names, and the twin lacks with the base too. */
  private Optional<String> lack(HostName host, String error) {
    return base.faults().of(Kind.LACK, host).stream()
        .map(List::getFirst)
        .filter(thing -> Gaps.names(error, thing.substring(thing.indexOf(' ') + 1)))
        .findFirst()
        .map(thing -> TwinFindings.lacks(host, thing));
  }

  private Optional<String> afterDoubt(HostName host) {
    return Optional.of("It follows a new task that could not run on the twin.")
        .filter(_ -> inDoubt.contains(host));
  }

  static void obstruct(Trace trace, String predicate) {
    trace.obstacle = trace.obstacle.or(() -> Optional.of(trace.label() + " " + predicate));
  }

  /** Reports a task that has changed a twin again. */
  void judgeRepetition(TaskResult failure, Trace trace) {
    Optional<Trace> cause = routine.stream().filter(each -> each.disturbs(trace)).findFirst();
    if (base.isTested()) {
      base.faults().addRepetition(failure, trace);
    } else if (base.faults().repeats(failure, trace)) {
      routine.add(trace);
      report.routine(failure, "changes on every run, as on %s.".formatted(base.name()));
    } else if (cause.isPresent()) {
      report.untested(
          failure,
          "changes on every run, after \"%s\", which does so on %s too."
              .formatted(cause.get().name, base.name()));
    } else if (isIgnored(failure)) {
      report.routine(failure, "changes on every run, and --ignore names it.");
    } else if (inDoubt.contains(failure.host())) {
      report.untestedChange(
          failure, "changes on every run. " + afterDoubt(failure.host()).orElseThrow());
    } else {
      report.add(failure);
    }
  }

  /** Reports an outage unless it is the change's, and returns whether it is. */
  boolean judge(Outage outage, Gaps gaps) {
    if (base.isTested()) {
      base.faults().add(Kind.SERVICE, outage.host(), List.of(outage.service()));
      return false;
    }
    List<String> down = down(outage.host());
    if (down.contains(outage.service()) || outage.wasBroken()) {
      report.untested(
          "%s on %s is down on %s too.".formatted(outage.service(), outage.host(), base.name()));
      return false;
    }
    String log = outage.problem().detail();
    Optional<String> doubt =
        gaps.behind(outage.host(), log, Set.of(Gaps.stem(outage.service())), down)
            .or(() -> lack(outage.host(), log))
            .or(() -> afterDoubt(outage.host()));
    doubt.ifPresent(why ->
        report.untestedChange(
            "%s on %s is down. %s\n%s".formatted(outage.service(), outage.host(), why, log)));
    return doubt.isEmpty();
  }

  private List<String> down(HostName host) {
    return base.faults().of(Kind.SERVICE, host).stream().map(List::getFirst).toList();
  }

  private boolean isIgnored(TaskResult failure) {
    return ignored.stream().anyMatch(pattern -> Wildcards.match(pattern, failure.task()));
  }
}
