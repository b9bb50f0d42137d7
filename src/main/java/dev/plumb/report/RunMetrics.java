package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The Prometheus metrics of a run. Their names and labels are a public interface. */
public final class RunMetrics {

  /** Each host has all of them, so that an alert sees 0 and not a missing series. */
  private static final List<String> STATES =
      List.of("ok", "drift", "pending", "changed", "unknown", "skipped", "failed", "refused");

  private final RunRecord run;
  private final Event.RunEnded ended;
  private final Redaction redaction;

  /** They keep apart the files of several runs that one node_exporter collects. */
  private final Labels common;

  private RunMetrics(RunRecord run, Event.RunEnded ended, Redaction redaction) {
    this.run = run;
    this.ended = ended;
    this.redaction = redaction;
    this.common =
        Labels.of("playbook", String.join(",", run.playbooks()), "mode", run.started().mode());
  }

  static List<MetricSnapshot> of(
      RunRecord run, Event.RunEnded ended, int exitStatus, Redaction redaction) {
    return new RunMetrics(run, ended, redaction).all(exitStatus);
  }

  /** Returns a gauge with a value for each set of labels. */
  public static MetricSnapshot gauge(
      String name, String help, Map<Labels, ? extends Number> values) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    values.forEach((labels, value) ->
        gauge.dataPoint(
            GaugeDataPointSnapshot.builder().labels(labels).value(value.doubleValue()).build()));
    return gauge.build();
  }

  private List<MetricSnapshot> all(int exitStatus) {
    Map<Labels, Integer> reachable = new HashMap<>();
    Map<Labels, Integer> tasks = new HashMap<>();
    Map<Labels, Integer> drifted = new HashMap<>();
    ended
        .hosts()
        .forEach((host, counts) -> {
          reachable.put(labels(host), counts.unreachable() ? 0 : 1);
          STATES.forEach(state -> tasks.put(labels(host).add("state", state), 0));
        });
    for (TaskResult result : run.results()) {
      String state = state(result);
      tasks.computeIfPresent(labels(result.host()).add("state", state), (_, count) -> count + 1);
      if (state.equals("drift")) {
        Labels host = labels(result.host());
        drifted.put(
            result
                .role()
                .map(role -> host.add("role", redaction.apply(role)))
                .orElse(host)
                .add("play", redaction.apply(result.play()))
                .add("task", redaction.apply(result.task())),
            1);
      }
    }
    Map<Labels, Integer> leftovers = new HashMap<>();
    Leftover.select(run.leftovers(), true)
        .forEach(each -> leftovers.merge(labels(each.host()), 1, Integer::sum));
    Map<Labels, Integer> down = new HashMap<>();
    ended.outages().stream()
        .filter(Outage::isDown)
        .forEach(each -> down.put(labels(each.host()).add("service", each.service()), 1));
    return List.of(
        gauge("plumb_service_down", "1 for each service that the apply has left down.", down),
        gauge(
            "plumb_host_leftovers",
            "Things that the playbook made and no longer declares.",
            leftovers),
        gauge(
            "plumb_run_timestamp_seconds",
            "When the run ended.",
            Map.of(common, run.started().startedAt().plus(ended.duration()).getEpochSecond())),
        gauge(
            "plumb_run_duration_seconds",
            "How long the run took.",
            Map.of(common, ended.duration().toMillis() / 1000.0)),
        gauge("plumb_run_exit_status", "The exit status of the run.", Map.of(common, exitStatus)),
        gauge("plumb_host_reachable", "Whether the run reached the host.", reachable),
        gauge("plumb_host_tasks", "Tasks and items of loops on the host, by state.", tasks),
        gauge("plumb_task_drift", "1 for each task that has drift on the host.", drifted));
  }

  private Labels labels(HostName host) {
    return common.add("host", redaction.apply(host.value()));
  }

  /** As for {@code --drift-only}, a difference is drift unless it is known to be pending. */
  private String state(TaskResult result) {
    if (result.ignored()) {
      return Status.OK.toString();
    }
    if (result.status() != Status.CHANGED || !run.isCheck()) {
      return result.status().toString();
    }
    return result.differences().stream().allMatch(change -> change.origin() == Origin.PENDING)
        ? "pending"
        : "drift";
  }
}
