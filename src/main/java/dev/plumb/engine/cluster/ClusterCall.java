package dev.plumb.engine.cluster;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.Notification;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.task.BackgroundJob;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Retries;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.ClusterModule;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** One item of a cluster task, on hosts that are planned together, with its retries. */
final class ClusterCall {

  private final ClusterModule<?, ?> module;
  private final SortedMap<HostName, ModuleCall<?, ?>> calls = new TreeMap<>();

  /** By the host on which they act. The first of each makes the call for the others. */
  private final SequencedMap<HostName, List<Caller>> callers = new LinkedHashMap<>();

  private final TaskContext context;
  private final int concurrency;

  /** A host that has the item, and the outcome of the last attempt. */
  static final class Caller {
    final Turn turn;
    Outcome outcome = Outcome.skipped(Outcome.INTERRUPTED);

    Caller(Turn turn) {
      this.turn = turn;
    }

    private boolean isLost() {
      return outcome.status() == Status.UNREACHABLE;
    }

    private boolean hasFailedWithOthers() {
      return outcome.status() == Status.FAILED
          && outcome.problem().isEmpty()
          && outcome.changes().isEmpty()
          && !DaemonFallback.hasRestored(outcome);
    }

    private Retries retries() {
      return turn.task().retries();
    }

    private List<Object> request() {
      return List.of(turn.call().spec(), turn.call().runAs(), turn.call().environment());
    }

    private void evaluate(Outcome found, Notification notification) {
      boolean isJob =
          turn.call().instance().task().has(TaskFlag.RUNS_IN_BACKGROUND) && !turn.task().checks();
      Outcome whole = isJob ? BackgroundJob.withJob(found) : found;
      outcome = Outcome.catching(() -> turn.task().evaluate(turn.call(), whole, notification));
    }
  }

  private ClusterCall(ClusterModule<?, ?> module, TaskContext context, int concurrency) {
    this.module = module;
    this.context = context;
    this.concurrency = concurrency;
  }

  /**
   * Gives each caller its outcome. Different calls for one delegate take turns.
   *
   * @param all the calls of all hosts that have the item, also of those that are not probed
   * @param concurrency how many hosts may change at the same time
   */
  static void run(
      ClusterModule<?, ?> module,
      List<Caller> callers,
      Map<HostName, ModuleCall<?, ?>> all,
      int concurrency) {
    Map<HostName, ModuleCall<?, ?>> unprobed = new TreeMap<>(all);
    callers.forEach(caller -> unprobed.remove(caller.turn.host().name()));
    List<Caller> waiting = callers;
    TaskContext context = callers.getFirst().turn.context();
    while (!waiting.isEmpty() && !context.interruption().isRequested()) {
      ClusterCall next = new ClusterCall(module, context, concurrency);
      unprobed.forEach((host, call) -> next.calls.put(call.delegate().orElse(host), call));
      waiting = next.take(waiting);
      next.runPastGuards();
    }
  }

  /** Adds callers, and returns those whose host has another call already. */
  private List<Caller> take(List<Caller> waiting) {
    List<Caller> later = new ArrayList<>();
    for (Caller caller : waiting) {
      List<Caller> same = callers.computeIfAbsent(caller.turn.target(), _ -> new ArrayList<>());
      (same.isEmpty() || same.getFirst().request().equals(caller.request()) ? same : later)
          .add(caller);
      calls.put(caller.turn.target(), same.getFirst().turn.call());
    }
    return later;
  }

  private List<Caller> allCallers() {
    return callers.values().stream().flatMap(List::stream).toList();
  }

  /** If a guard excuses the failure of a host, those that have failed only with it try again. */
  private void runPastGuards() {
    boolean isExcused = true;
    while (isExcused && !callers.isEmpty()) {
      runWithRetries();
      isExcused = false;
      for (Caller each : allCallers()) {
        Outcome found = each.outcome;
        each.outcome = Outcome.catching(() -> each.turn.ended(found));
        isExcused |= found.failed() && !each.outcome.failed();
      }
      callers.values().removeIf(same -> !same.getFirst().hasFailedWithOthers());
    }
  }

  private void runWithRetries() {
    List<Caller> all = allCallers();
    attempt(module);
    int retries =
        all.stream().mapToInt(each -> each.retries().limit(each.turn.call())).max().orElse(0);
    for (int left = retries; left > 0; left--) {
      Optional<Caller> unhappy =
          all.stream()
              .filter(each -> each.retries().needsRetry(each.turn.call(), each.outcome))
              .findFirst();
      if (unhappy.isEmpty()) {
        break;
      }
      unhappy.get().retries().pauseBeforeRetry(unhappy.get().turn.call(), left);
      if (context.interruption().isRequested()) {
        return;
      }
      attempt(module);
    }
    all.forEach(each -> each.outcome = each.retries().afterLastTry(each.turn.call(), each.outcome));
  }

  @SuppressWarnings("unchecked") // One task has one module, so all its calls are of its types.
  private <S extends Record, T> void attempt(ClusterModule<S, T> one) {
    SortedMap<HostName, S> specs = new TreeMap<>();
    calls.forEach((host, call) -> specs.put(host, ((ModuleCall<S, T>) call).spec()));
    List<ClusterProgress.Participant<S, T>> members = new ArrayList<>();
    for (List<Caller> same : callers.values()) {
      if (!same.getFirst().isLost()) {
        Turn turn = same.getFirst().turn;
        members.add(
            new ClusterProgress.Participant<>(
                turn,
                (ModuleCall<S, T>) turn.call(),
                turn.lookahead(),
                turn.task().start(turn.call())));
      }
    }
    Map<HostName, Outcome> outcomes = checkOrApply(one, specs, members);
    for (ClusterProgress.Participant<S, T> member : members) {
      Outcome found = Objects.requireNonNull(outcomes.get(member.name()));
      List<Caller> same = Objects.requireNonNull(callers.get(member.name()));
      same.getFirst().evaluate(found, member.notification());
      Outcome done =
          (found.status() == Status.CHANGED ? found.with(Status.OK) : found).with(List.of());
      same.stream()
          .skip(1)
          .forEach(each -> each.evaluate(done, each.turn.task().start(each.turn.call())));
    }
  }

  private <S extends Record, T> Map<HostName, Outcome> checkOrApply(
      ClusterModule<S, T> one,
      SortedMap<HostName, S> specs,
      List<ClusterProgress.Participant<S, T>> members) {
    HostTask first = callers.firstEntry().getValue().getFirst().turn.task();
    BooleanSupplier isolates =
        () ->
            context
                .expressions()
                .isTrue("plumb_isolate_failures", first.instance(), first.host().vars());
    Supplier<ClusterModuleRun<S, T>> run =
        () ->
            new ClusterModuleRun<>(
                one, specs, members, first.hosts(), context, isolates, concurrency);
    List<Turn> turns = members.stream().map(ClusterProgress.Participant::turn).toList();
    if (turns.stream().allMatch(turn -> turn.task().checks())) {
      Map<HostName, Outcome> checked = run.get().check();
      if (context.mode().checks(first.instance()) || !mayRepair(turns, checked)) {
        return checked;
      }
      turns.forEach(turn -> turn.task().withholding().release());
    }
    return run.get().apply();
  }

  /** Returns whether a check found drift to repair, and nothing else. */
  private static boolean mayRepair(List<Turn> turns, Map<HostName, Outcome> checked) {
    boolean differs = false;
    for (Turn turn : turns) {
      Outcome outcome = Objects.requireNonNull(checked.get(turn.target()));
      if (outcome.status() != Status.OK && !turn.task().withholding().mayRepair(outcome)) {
        return false;
      }
      differs |= outcome.status() == Status.CHANGED;
    }
    return differs;
  }
}
