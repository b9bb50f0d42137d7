package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.vars.InputUses;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Follows one run. A host continues after each failure that is not the change's. */
final class TwinRun implements Confinement {
  private final TrialState trial;
  private final Traces traces;
  private final boolean isShown;
  private final List<HostName> represented;

  /** The hosts and places of the failures that only this test has let the run pass over. */
  private final Set<List<Object>> passedOver = ConcurrentHashMap.newKeySet();

  private final Set<HostName> stopped = ConcurrentHashMap.newKeySet();

  /** The failures that have ended the run on their hosts. Some stand for an outage. */
  private final List<TaskResult> last = new ArrayList<>();

  TwinRun(TrialState trial, Traces traces, boolean isShown) {
    this.trial = trial;
    this.represented =
        List.copyOf(Twins.represented(trial.runner().inventory(), trial.twins().names()).keySet());
    this.traces = traces;
    this.isShown = isShown;
  }

  void follow(Stage.Row row) {
    // After the failure of a host, its changes are those of the undo.
    if (stopped.contains(row.task().host())) {
      return;
    }
    synchronized (traces) {
      row.results().forEach(this::follow);
    }
  }

  private void follow(TaskResult result) {
    Trace trace = traces.add(result);
    if (result.hasCause(ResultCause.Kind.LEFT_OUT)) {
      leaveOut(result, trace, "was " + result.message().orElseThrow() + ".");
    } else if (result.status() == Status.UNKNOWN && traces.equals(trial.applied())) {
      leaveOut(result, trace, "needs the result of a task that was not run.");
    } else if (result.isFailure()) {
      last.add(result);
      stopped.add(result.host());
    } else if (result.problem().isEmpty()) {
      if (isShown) {
        trial.report().add(result);
      }
    } else if (passedOver.contains(List.of(result.host(), result.place()))) {
      judge(result);
    }
  }

  private void leaveOut(TaskResult result, Trace trace, String predicate) {
    trial.report().untested(result, predicate);
    Blame.obstruct(trace, predicate + " Review it by hand.");
  }

  private void judge(TaskResult failure) {
    Diagnostic problem = failure.problem().orElseThrow();
    if (trial.errors().computeIfAbsent(failure.host(), _ -> new HashSet<>()).add(problem.detail())
        && trial.base().isTested()) {
      trial
          .runner()
          .say(
              "\"%s\" fails on %s. %s: %s"
                  .formatted(
                      failure.label(),
                      failure.host(),
                      problem.summary(),
                      problem.detail().lines().findFirst().orElse("")));
    }
    if (trial
        .blame()
        .judge(failure, traces.of(failure.host(), failure.place()), trial.gaps(traces))) {
      stopped.add(failure.host());
    }
  }

  void end(Stage log) {
    for (TaskResult failure : last) {
      if (log.outages().stream()
          .noneMatch(each -> each.isReportedBy(failure.problem().orElseThrow()))) {
        judge(failure);
      }
    }
    for (Outage outage : log.outages()) {
      Diagnostic problem = outage.problem();
      trial.errors().computeIfAbsent(outage.host(), _ -> new HashSet<>()).add(problem.detail());
      if (trial.blame().judge(outage, trial.gaps(traces))) {
        trial.report().add(outage);
        trial
            .report()
            .add(
                failure(
                    "",
                    "services",
                    outage.host(),
                    Optional.empty(),
                    problem.place(),
                    Diagnostic.error(problem.summary(), problem.place(), problem.detail())));
      }
    }
    if (log.ended().interrupted()) {
      trial.report().interrupt();
    }
  }

  @Override
  public Optional<String> obstacle(Target target) {
    if (trial.twins().login(target).isPresent() && !represented.contains(target.host())) {
      return Optional.of("follows a failure").filter(_ -> stopped.contains(target.host()));
    }
    return Optional.of(
        target.kind() == Target.Kind.LOCAL
            ? "would run on the control machine"
            : "would reach " + target.host() + " outside the lab");
  }

  @Override
  public boolean continuesAfter(HostName host, Task task) {
    passedOver.add(List.of(host, task.location().place()));
    return true;
  }

  @Override
  public List<HostName> represented() {
    return represented;
  }

  @Override
  public Optional<InputUses> uses() {
    return Optional.of(traces);
  }

  static TaskResult failure(
      String play,
      String task,
      HostName host,
      Optional<String> item,
      Place place,
      Diagnostic problem) {
    return new TaskResult(
        play,
        task,
        "",
        host,
        item,
        Status.FAILED,
        place,
        Duration.ZERO,
        List.of(),
        Optional.empty(),
        Optional.of(problem),
        Excuse.NONE,
        false,
        Map.of());
  }

  @Override
  public void hidesFailure(HostName host, Task task) {
    synchronized (traces) {
      traces.of(host, task.location().place()).hasHiddenFailure = true;
    }
  }
}
