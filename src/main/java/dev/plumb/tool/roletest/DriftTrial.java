package dev.plumb.tool.roletest;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.CallObserver.EndedCall;
import dev.plumb.module.Footprint;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;
import dev.plumb.tool.roletest.TestBed.Consent;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Disturbs what tasks keep, and confirms that a check finds it and that an apply repairs it. A
 * round has disturbances of one kind, and costs one check and one apply. Hosts that stay get no
 * apply: the test puts back what it disturbed.
 */
final class DriftTrial {

  /** A disturbance of what a task keeps. */
  private record Trial(EndedCall task, HostAccess host, Disturbance disturbance) {

    /** The path of a task with {@code no_log} is one of its hidden arguments. */
    String subject() {
      return task.call().noLog() ? "(hidden by no_log)" : disturbance.description();
    }

    String shown(RuntimeException problem) {
      return task.call().noLog() ? "(hidden by no_log)" : String.valueOf(problem.getMessage());
    }

    Object state() {
      return host.read(disturbance.state());
    }
  }

  /** A trial in progress, with the state from before its disturbance. */
  private record Caused(Trial trial, Object original) {}

  private final List<Playbook> playbooks;
  private final TestBed bed;
  private final TestReport report;
  private final Map<Target, RemoteHost> connections = new HashMap<>();
  private final Set<HostName> withoutConsent = new HashSet<>();

  DriftTrial(List<Playbook> playbooks, TestBed bed, TestReport report) {
    this.playbooks = playbooks;
    this.bed = bed;
    this.report = report;
  }

  /**
   * @param settled a check after the apply; only the tasks that it finds in sync are tried
   */
  void run(RunLog firstApply, RunLog settled) {
    try {
      List<Trial> waiting = new ArrayList<>();
      settled.calls().stream()
          .filter(call -> call.result().status() == Status.OK && keepsSomething(call))
          .forEach(call -> waiting.addAll(trials(call, firstApply)));
      waiting.sort(Comparator.comparing(trial -> trial.disturbance().kind()));
      while (!waiting.isEmpty() && !bed.isInterrupted()) {
        // One that an earlier task of the same round has obscured is tried again, alone.
        for (Trial obscured : round(takeRound(waiting))) {
          round(List.of(obscured));
        }
      }
    } finally {
      connections.values().forEach(RemoteHost::close);
    }
  }

  private static boolean keepsSomething(EndedCall ended) {
    return !ended.call().instance().task().neverChanges() && RoleTest.mayChangeHost(ended);
  }

  private List<Trial> trials(EndedCall call, RunLog firstApply) {
    TaskResult result = call.result();
    if (call.target().isEmpty()) {
      report.skipped(result, "", "The task is delegated, or has its own connection.");
      return List.of();
    }
    Target target = call.target().get();
    Consent consent = bed.consent(target);
    if (consent == Consent.NONE) {
      if (withoutConsent.add(result.host())) {
        report.skipped(
            result.host(),
            "plumb disturbs only its own lab host, and the hosts of -i if --disturb is given.");
      }
      return List.of();
    }
    HostAccess host =
        new HostAccess(connections.computeIfAbsent(target, bed::connect), call.call().runAs());
    Disturbances disturbances = new Disturbances(call, firstApply, host);
    List<Trial> trials = new ArrayList<>();
    try {
      List<Disturbance> all = disturbances.find();
      if (all.isEmpty()) {
        report.skipped(
            result,
            "",
            call.call().footprint().reach() == Footprint.Reach.UNDECLARED
                ? "The module %s declares no footprint.".formatted(result.module())
                : "plumb has no safe way to disturb what the task keeps.");
      }
      for (Disturbance disturbance : all) {
        Trial trial = new Trial(call, host, disturbance);
        if (consent == Consent.DISPOSABLE || disturbances.isReversible(disturbance)) {
          trials.add(trial);
        } else {
          report.skipped(result, trial.subject(), "That is only safe on a lab host.");
        }
      }
    } catch (HostAccess.FailedException e) {
      report.skipped(
          result,
          "",
          "The host cannot be inspected" + (call.call().noLog() ? "." : ": " + e.getMessage()));
    }
    return trials;
  }

  /** Removes and returns the first trials that have one kind, and different tasks and things. */
  private static List<Trial> takeRound(List<Trial> waiting) {
    Disturbance.Kind kind = waiting.getFirst().disturbance().kind();
    List<Trial> round = new ArrayList<>();
    for (Iterator<Trial> each = waiting.iterator(); each.hasNext(); ) {
      Trial trial = each.next();
      if (trial.disturbance().kind() == kind
          && round.stream().noneMatch(other -> overlap(trial, other))) {
        round.add(trial);
        each.remove();
      }
    }
    return round;
  }

  /** Two hosts of an inventory can be one machine, so equal things overlap if the tasks differ. */
  private static boolean overlap(Trial one, Trial other) {
    return one.task().equals(other.task())
        || (one.disturbance().thing().equals(other.disturbance().thing())
            && one.task()
                .target()
                .map(Target::address)
                .equals(other.task().target().map(Target::address)));
  }

  /** Returns the trials for which the check had no result because of the others. */
  private List<Trial> round(List<Trial> trials) {
    List<Caused> caused = new ArrayList<>();
    try {
      trials.stream().filter(_ -> !bed.isInterrupted()).forEach(trial -> cause(trial, caused));
      if (caused.isEmpty()) {
        return List.of();
      }
      RunLog check = run(Mode.CHECK);
      // An apply would run handlers, and whatever else depends on a change.
      RunLog apply = trials.stream().allMatch(this::isDisposable) ? run(Mode.APPLY) : RunLog.EMPTY;
      List<Trial> obscured = new ArrayList<>();
      for (Caused each : bed.isInterrupted() ? List.<Caused>of() : caused) {
        Optional<Status> seen = check.find(each.trial().task()).map(call -> call.result().status());
        if (trials.size() > 1
            && (seen.isEmpty()
                || seen.get() == Status.UNKNOWN
                || !apply.stage().failures().isEmpty())) {
          obscured.add(each.trial());
        } else {
          judge(each, seen, apply);
        }
      }
      return obscured;
    } finally {
      caused.forEach(this::restore);
    }
  }

  private boolean isDisposable(Trial trial) {
    return bed.consent(trial.task().target().orElseThrow()) == Consent.DISPOSABLE;
  }

  private RunLog run(Mode mode) {
    return bed.isInterrupted() ? RunLog.EMPTY : RunLog.of(bed, playbooks, mode);
  }

  private void cause(Trial trial, List<Caused> caused) {
    try {
      Caused begun = new Caused(trial, trial.state());
      try {
        trial.host().run(trial.disturbance().cause());
      } catch (HostAccess.FailedException e) {
        restore(begun);
        throw e;
      }
      caused.add(begun);
      if (isRepaired(begun)) {
        caused.removeLast();
        report.skipped(trial.task().result(), trial.subject(), "The disturbance has no effect.");
      }
    } catch (HostAccess.FailedException e) {
      report.skipped(
          trial.task().result(), trial.subject(), "The disturbance failed: " + trial.shown(e));
    }
  }

  private void judge(Caused caused, Optional<Status> seen, RunLog apply) {
    Trial trial = caused.trial();
    TaskResult task = trial.task().result();
    // An earlier task that keeps the same thing finds the drift; the task itself is then unknown.
    if (seen.isEmpty() || seen.get() == Status.OK || seen.get() == Status.SKIPPED) {
      report.failed(
          task,
          trial.subject(),
          "Drift cannot be seen",
          "After this change, a check does not report the task. "
              + (trial.disturbance().kind() == Disturbance.Kind.INITIAL_CONTENT
                  ? "The task writes the file only if it is missing, as with \"force: false\"."
                  : "Its probe, its guard or its condition ignores what the task keeps.")
              + " If that is intended, pass the name of the task to --ignore.");
    } else if (!isDisposable(trial)) {
      report.found(task, trial.subject());
    } else if (!apply.stage().failures().isEmpty()) {
      TaskResult failure = apply.cause(apply.stage().failures().getFirst());
      report.failed(
          task,
          trial.subject(),
          "Drift not repaired",
          "After this change, the apply failed at the task \"%s\"%s"
              .formatted(
                  failure.title(),
                  failure.problem().map(p -> ": " + p.summary() + ": " + p.detail()).orElse(".")));
    } else if (isKnownToBeRepaired(caused)) {
      report.repaired(task, trial.subject());
    } else {
      report.failed(
          task,
          trial.subject(),
          "Drift not repaired",
          "A check finds this change, but an apply does not restore the earlier state.");
    }
  }

  private static boolean isRepaired(Caused caused) {
    return caused.trial().state().equals(caused.original());
  }

  private static boolean isKnownToBeRepaired(Caused caused) {
    try {
      return isRepaired(caused);
    } catch (HostAccess.FailedException _) {
      // The restoration reports the reason.
      return false;
    }
  }

  private void restore(Caused caused) {
    Trial trial = caused.trial();
    try {
      if (!isRepaired(caused)) {
        trial.host().run(trial.disturbance().undo());
      }
    } catch (HostAccess.FailedException e) {
      report.failed(
          trial.task().result().host(),
          Diagnostic.error(
              "Disturbance remains",
              "The test cannot undo its change (%s). Apply the playbook to repair it. %s"
                  .formatted(trial.subject(), trial.shown(e))));
    }
  }
}
