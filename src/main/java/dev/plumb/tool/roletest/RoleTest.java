package dev.plumb.tool.roletest;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.CallObserver.EndedCall;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.module.ResourceUse;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The stages of a test, in their order. A run that fails ends the test. */
public final class RoleTest {

  private final List<Playbook> playbooks;
  private final List<Playbook> verification;
  private final TestBed bed;
  private final TestReport report;
  private List<HostName> hosts = List.of();

  /**
   * @param verification the playbook that checks the result, if there is one
   */
  public RoleTest(
      List<Playbook> playbooks, List<Playbook> verification, TestBed bed, TestReport report) {
    this.playbooks = playbooks;
    this.verification = verification;
    this.bed = bed;
    this.report = report;
  }

  /**
   * Runs all stages.
   *
   * @throws BadInputException if the playbooks have no task for the hosts
   */
  public void run() {
    RunLog check = stage("check", playbooks, Mode.CHECK);
    report.warn(check.stage().warnings());
    hosts = check.results().keySet().stream().map(RunLog.Key::host).distinct().toList();
    if (hosts.isEmpty() && !bed.isInterrupted()) {
      throw new BadInputException(
          "Nothing to test",
          "No task runs on the hosts of the test. Check the hosts of the plays.");
    }
    if (!succeeded(check)) {
      return;
    }
    passOthers(
        List.of(),
        host ->
            "%d would change, %d unknown"
                .formatted(count(check, host, Status.CHANGED), count(check, host, Status.UNKNOWN)));

    RunLog apply = stage("apply", playbooks, Mode.APPLY);
    if (!succeeded(apply)) {
      return;
    }
    passOthers(List.of(), host -> count(apply, host, Status.CHANGED) + " changed");
    report.stage("prediction");
    comparePrediction(check, apply);

    RunLog again = stage("second apply", playbooks, Mode.APPLY);
    if (!succeeded(again)) {
      return;
    }
    requireNoChange(again);

    RunLog settled = stage("second check", playbooks, Mode.CHECK);
    if (!succeeded(settled)) {
      return;
    }
    findBlindSpots(again, settled);

    if (!verification.isEmpty()) {
      RunLog verified = stage("verify", verification, Mode.APPLY);
      if (!succeeded(verified)) {
        return;
      }
      requireResults(verified);
    }
    report.stage("drift");
    new DriftTrial(playbooks, bed, report).run(apply, settled);
  }

  private RunLog stage(String name, List<Playbook> run, Mode mode) {
    report.stage(name);
    RunLog log = RunLog.of(bed, run, mode);
    // An outage that has failed its host is among the results.
    report.warn(
        log.stage().outages().stream()
            .map(Outage::problem)
            .filter(each -> !each.isError())
            .toList());
    return log;
  }

  private boolean succeeded(RunLog log) {
    log.stage().failures().stream().map(log::cause).forEach(report::failed);
    return log.stage().failures().isEmpty() && !bed.isInterrupted();
  }

  private static long count(RunLog log, HostName host, Status status) {
    return log.results(status).stream().filter(result -> result.host().equals(host)).count();
  }

  /** Reports the stage as passed on the hosts without a faulty task. */
  private void passOthers(List<TaskResult> faulty, Function<HostName, String> summary) {
    hosts.stream()
        .filter(host -> faulty.stream().noneMatch(result -> result.host().equals(host)))
        .forEach(host -> report.passed(host, summary.apply(host)));
  }

  private void comparePrediction(RunLog check, RunLog apply) {
    Map<RunLog.Key, TaskResult> predicted = check.results();
    Map<RunLog.Key, TaskResult> made = apply.results();
    List<TaskResult> faulty = new ArrayList<>();
    made.forEach((key, result) -> {
      TaskResult prediction = predicted.get(key);
      // An unknown task may lead to tasks that the check did not reach.
      boolean foreseen =
          prediction == null
              ? count(check, key.host(), Status.UNKNOWN) > 0
              : prediction.status() == Status.CHANGED || prediction.status() == Status.UNKNOWN;
      if (result.status() == Status.CHANGED && !foreseen) {
        faulty.add(result);
        report.failed(
            result,
            "",
            "Change not predicted",
            "The check did not report the task, but the apply changed the host: %s. An earlier task probably changes something that it does not declare, as a command without \"creates\" does."
                .formatted(differences(apply.cause(result))));
      }
    });
    predicted.forEach((key, prediction) -> {
      TaskResult result = made.get(key);
      if (prediction.status() == Status.CHANGED
          && (result == null || result.status() != Status.CHANGED)) {
        faulty.add(prediction);
        report.failed(
            prediction,
            "",
            "Predicted change not made",
            "The check reported a change that the apply did not make: %s. An earlier task probably makes it without declaring it."
                .formatted(differences(check.cause(prediction))));
      }
    });
    passOthers(faulty, _ -> "the check predicted the apply");
  }

  private void requireNoChange(RunLog again) {
    List<TaskResult> changed = again.results(Status.CHANGED);
    for (TaskResult result : changed) {
      report.failed(
          result,
          "",
          "Task changes on every run",
          "The second apply changed the host again: %s. A command needs a guard: \"creates\", \"removes\", \"unless\" or \"onlyif\". Two tasks must not undo each other."
              .formatted(differences(again.cause(result))));
    }
    passOthers(changed, _ -> "nothing changed");
  }

  /** Finds the tasks that a check of a host in sync does not report as in sync. */
  private void findBlindSpots(RunLog again, RunLog settled) {
    Map<RunLog.Key, TaskResult> checked = settled.results();
    List<TaskResult> faulty = new ArrayList<>();
    again
        .results()
        .forEach((key, applied) -> {
          Optional<TaskResult> seen = Optional.ofNullable(checked.get(key)).map(settled::cause);
          List<EndedCall> calls = again.calls(applied);
          if (applied.status() != Status.OK
              || seen.filter(result -> result.status() == Status.OK).isPresent()
              || calls.stream().noneMatch(RoleTest::mayChangeHost)) {
            return;
          }
          Task task = calls.getFirst().call().instance().task();
          if (task.neverChanges() && task.register().isPresent()) {
            report.skipped(
                applied,
                "",
                "A check does not run it. To run it there, set \"check_mode: false\".");
          } else {
            faulty.add(applied);
            reportBlindSpot(applied, task, seen);
          }
        });
    passOthers(faulty, _ -> "no difference");
  }

  private void reportBlindSpot(TaskResult applied, Task task, Optional<TaskResult> seen) {
    if (seen.isPresent() && seen.get().status() == Status.CHANGED) {
      report.failed(
          applied,
          "",
          "Check reports a false difference",
          "An apply changes nothing, but a check reports: %s.".formatted(differences(seen.get())));
      return;
    }
    report.failed(
        applied,
        "",
        "Drift cannot be seen",
        "A check has no result for the task (%s). %s"
            .formatted(
                seen.flatMap(TaskResult::message).orElse("it does not reach the task"),
                task.neverChanges()
                    ? "If the task only reads, add \"check_mode: false\". Otherwise replace \"changed_when: false\" with a guard such as \"unless\", or use a module."
                    : "Give a command a guard such as \"unless\", or use a module. A command that only reads needs \"changed_when: false\" and \"check_mode: false\"."));
  }

  static boolean mayChangeHost(EndedCall ended) {
    Footprint footprint = ended.call().footprint();
    return !(ended.call().module() instanceof ReadOnlyModule)
        && (footprint.reach() != Footprint.Reach.NAMED_FILES
            || footprint.paths().stream().anyMatch(PathUse::changes)
            || footprint.resources().stream().anyMatch(ResourceUse::manages));
  }

  /** A verification whose plays match no host must not pass. */
  private void requireResults(RunLog verified) {
    Map<HostName, Long> tasks =
        verified.results().keySet().stream()
            .collect(Collectors.groupingBy(RunLog.Key::host, TreeMap::new, Collectors.counting()));
    if (tasks.isEmpty()) {
      report.failed(
          hosts.getFirst(),
          Diagnostic.error(
              "Nothing verified",
              "No task of %s runs on the hosts of the test."
                  .formatted(verification.getFirst().file())));
    }
    tasks.forEach((host, count) ->
        report.passed(host, count + (count == 1 ? " task" : " tasks") + " passed"));
  }

  private static String differences(TaskResult result) {
    return result.differences().isEmpty()
        ? "changed"
        : result.differences().stream()
            .map(change -> change.property() + ": " + change.before() + " -> " + change.after())
            .collect(Collectors.joining(", "));
  }
}
