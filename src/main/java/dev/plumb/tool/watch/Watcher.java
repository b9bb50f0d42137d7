package dev.plumb.tool.watch;

import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.process.ExitStatus;
import dev.plumb.report.RunSnapshot;
import dev.plumb.tool.watch.WatchedProject.Execution;
import dev.plumb.tool.watch.WatchedProject.Result;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs rounds: a check and, for drift that may be repaired, a repair and another check. Prints and
 * announces only changes of the state. One thread runs it; any thread can read its state.
 */
public final class Watcher {

  /** So that watchers that start together do not load their hosts at the same moments. */
  private static final double JITTER = 0.1;

  private static final int LISTED_REPAIRS = 50;

  /**
   * What the watcher does.
   *
   * @param prune whether a repair also removes what is undeclared
   * @param interval from the start of a round to the start of the next
   */
  public record Settings(
      Duration interval, boolean repair, boolean prune, Optional<ChangeCommand> onChange) {}

  private final WatchedProject project;
  private final Settings settings;
  private final InstantSource clock;
  private final Consumer<String> log;
  private final RepairPolicy policy;
  private final WatchMetrics metrics;
  private volatile WatchState state = WatchState.INITIAL;

  /** The latest first. */
  private final Deque<String> repairs = new ConcurrentLinkedDeque<>();

  /** The tasks of the last check whose drift may be repaired. */
  private Set<WatchedTask> repairable = Set.of();

  /** Those among its results that stand for exclusive places. */
  private Set<WatchedTask> undeclared = Set.of();

  public Watcher(
      WatchedProject project, Settings settings, InstantSource clock, Consumer<String> log) {
    this.project = project;
    this.settings = settings;
    this.clock = clock;
    this.log = log;
    this.policy = new RepairPolicy(settings.interval());
    this.metrics = new WatchMetrics(settings.interval());
  }

  /** Runs rounds until a signal ends one, or the first one finds errors in the project. */
  public ExitStatus run() throws InterruptedException {
    while (true) {
      long start = System.nanoTime();
      Optional<ExitStatus> end = round();
      if (end.isPresent()) {
        return end.get();
      }
      Duration took = Duration.ofNanos(System.nanoTime() - start);
      Thread.sleep(pause(settings.interval(), took, ThreadLocalRandom.current().nextDouble(-1, 1)));
    }
  }

  /**
   * Returns the time until the next round. Hosts also get a pause after a round that took too long.
   *
   * @param random from -1 to 1
   */
  static Duration pause(Duration interval, Duration took, double random) {
    double millis = (double) interval.toMillis();
    return Duration.ofMillis(
        Math.round(Math.max(millis * (1 + JITTER * random) - took.toMillis(), millis * JITTER)));
  }

  /** Runs one round; returns the exit status if it is the last. */
  public Optional<ExitStatus> round() throws InterruptedException {
    Set<WatchedTask> attempted = new HashSet<>();
    Optional<ExitStatus> end = check();
    // A repair can reveal more drift, such as the files of a directory that it has restored. Drift
    // that is back already waits for the next round.
    while (end.isEmpty() && !attempted.containsAll(repairable)) {
      Set<WatchedTask> tasks = new LinkedHashSet<>(repairable);
      tasks.removeAll(attempted);
      // A prune compares checks, so the other repairs come first.
      boolean prunes = undeclared.containsAll(tasks);
      if (!prunes) {
        tasks.removeAll(undeclared);
      }
      attempted.addAll(tasks);
      end = prunes ? prune(tasks) : repair(tasks);
    }
    metrics.rounds.incrementAndGet();
    return end;
  }

  private Optional<ExitStatus> check() throws InterruptedException {
    Execution execution = project.check();
    repairable = Set.of();
    switch (execution.result()) {
      case Result.Ran(RunSnapshot run) -> {
        if (settings.repair()) {
          repairable = policy.select(run, clock.instant(), settings.prune());
          undeclared =
              run.results().stream()
                  .filter(RepairPolicy::isOfExclusivePlace)
                  .map(WatchedTask::of)
                  .collect(Collectors.toSet());
        }
        publish(new WatchState(Optional.of(run), Optional.empty(), policy.suspended()), execution);
      }
      case Result.Invalid(String errors) -> {
        if (state.check().isEmpty()) {
          execution.output().run();
          return Optional.of(ExitStatus.BAD_INPUT);
        }
        publish(new WatchState(state.check(), Optional.of(errors), state.suspended()), execution);
      }
      case Result.Interrupted _ -> {
        return Optional.of(ExitStatus.INTERRUPTED);
      }
    }
    return Optional.empty();
  }

  private void publish(WatchState next, Execution execution) throws InterruptedException {
    WatchState last = state;
    state = next;
    boolean changed = !next.findings().equals(last.findings());
    if (changed || last.check().isEmpty()) {
      log(next.summary() + ".");
      execution.output().run();
      next.suspensions().forEach(this::log);
    }
    if (changed && settings.onChange().isPresent()) {
      Optional<String> failure = settings.onChange().get().run(next.json(), next.summary());
      if (failure.isPresent()) {
        metrics.failedCommands.incrementAndGet();
        log("The command of --on-change " + failure.get() + ".");
      }
    }
  }

  private Optional<ExitStatus> repair(Set<WatchedTask> tasks) throws InterruptedException {
    log(
        "Repairing the drift of %d %s."
            .formatted(tasks.size(), tasks.size() == 1 ? "task" : "tasks"));
    Execution execution = project.repair(tasks);
    execution.output().run();
    if (execution.result() instanceof Result.Interrupted) {
      return Optional.of(ExitStatus.INTERRUPTED);
    }
    if (execution.result() instanceof Result.Ran(RunSnapshot run)) {
      count(tasks, run);
      list(run);
    }
    return check();
  }

  private Optional<ExitStatus> prune(Set<WatchedTask> tasks) throws InterruptedException {
    log(
        "Removing what is undeclared on %d %s."
            .formatted(tasks.size(), tasks.size() == 1 ? "host" : "hosts"));
    Execution execution =
        project.prune(tasks.stream().map(WatchedTask::host).collect(Collectors.toSet()));
    execution.output().run();
    if (execution.result() instanceof Result.Interrupted) {
      return Optional.of(ExitStatus.INTERRUPTED);
    }
    if (execution.result() instanceof Result.Ran(RunSnapshot run)) {
      for (WatchedTask task : tasks) {
        HostSummary host = run.ended().hosts().get(task.host());
        if (host != null && !host.locked() && !host.unreachable()) {
          policy.attempted(task, clock.instant());
          (host.isUnfinished() ? metrics.failedRepairs : metrics.repairs)
              .addAndGet(host.isUnfinished() || host.changed() > 0 ? 1 : 0);
        }
      }
      list(run);
    }
    return check();
  }

  private void count(Set<WatchedTask> tasks, RunSnapshot repair) {
    Set<WatchedTask> changed =
        repair.results().stream()
            .filter(result -> result.status() == Status.CHANGED)
            .map(WatchedTask::of)
            .collect(Collectors.toSet());
    for (WatchedTask task : tasks) {
      if (repair.ended().notAttempted().contains(task.host()) && !changed.contains(task)) {
        repair.ended().outages().stream()
            .findFirst()
            .ifPresent(outage -> policy.hold(task, outage));
      }
      HostSummary host = repair.ended().hosts().get(task.host());
      if (host == null || (!changed.contains(task) && (host.locked() || host.unreachable()))) {
        continue;
      }
      // Its batch has to wait for a later round.
      if (!changed.contains(task) && !host.isUnfinished() && !changed.isEmpty()) {
        continue;
      }
      policy.attempted(task, clock.instant());
      // Also if only its handler failed.
      if (host.isUnfinished()) {
        metrics.failedRepairs.incrementAndGet();
      } else if (changed.contains(task)) {
        metrics.repairs.incrementAndGet();
      }
    }
  }

  private void log(String line) {
    log.accept(clock.instant().truncatedTo(ChronoUnit.SECONDS) + " " + line);
  }

  WatchState state() {
    return state;
  }

  private void list(RunSnapshot repair) {
    for (TaskResult result : repair.results()) {
      if (result.status() == Status.CHANGED
          || (result.status() == Status.FAILED && !result.ignored())) {
        repairs.addFirst(
            "%s %s: %s%s: %s"
                .formatted(
                    clock.instant().truncatedTo(ChronoUnit.SECONDS),
                    result.host(),
                    result.role().map(role -> role + ": ").orElse(""),
                    result.title(),
                    result.status()));
        if (repairs.size() > LISTED_REPAIRS) {
          repairs.removeLast();
        }
      }
    }
  }

  /** Returns the report of the last check, with the latest repairs. */
  Optional<String> page() {
    long seconds = Math.clamp(settings.interval().toSeconds(), 10, 60);
    return state.page().map(html -> RunSnapshot.live(html, seconds, List.copyOf(repairs)));
  }

  MetricSnapshots metrics() {
    return metrics.of(state);
  }
}
