package dev.plumb.engine.task;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.drift.PassedTests;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.AsksServers;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.UnknownValueException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The tests that a run has made on one host, and the one that has ended it. Not thread-safe. */
public final class HostTests {

  /** How a failed test ends when it runs again. */
  public enum Repetition {
    PASSES,
    FAILS_ALIKE,
    FAILS_OTHERWISE
  }

  /** By the keys of tasks. */
  private final Map<String, Set<String>> passed = new HashMap<>();

  /** Those that have set variables. */
  private final List<TestRun> sources = new ArrayList<>();

  private final Map<String, Boolean> baseline = new HashMap<>();
  private @Nullable HostTask task;
  private @Nullable TestRun current;
  private List<TestRun> failure = List.of();
  private boolean hasEndedRun;
  private boolean hasHostFailed;
  private boolean hasAnswered;
  private Optional<HostRun> proxy = Optional.empty();

  /** Notes an item of any task of an apply. */
  void itemEnded(HostTask of, PreparedTask prepared, PreparedTask.Item item, Outcome outcome) {
    Task written = of.instance().task();
    if (written.include().isPresent()
        || (written.has(ModuleTrait.PRINTS_MESSAGE) && written.failedWhen().isEmpty())) {
      return;
    }
    if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
      if (TaskKind.isTest(call)) {
        run(of, prepared).add(call, outcome);
        hasAnswered |= !outcome.failed() && call.spec() instanceof AsksServers;
      } else if (outcome.status() == Status.CHANGED
          && (of.instance().isHandler() || !written.has(ModuleTrait.TAKES_COMMAND_LINE))) {
        hasAnswered = false;
      }
    } else if (item instanceof PreparedTask.Item.Skipped
        && of.context().preparer().alwaysFails(of.instance())) {
      run(of, prepared).addSkipped(item);
    }
  }

  private TestRun run(HostTask of, PreparedTask prepared) {
    if (current == null || !of.equals(task)) {
      task = of;
      current = new TestRun(of, prepared);
    }
    return current;
  }

  /** Notes the end of any task. */
  void taskEnded(HostTask ended) {
    TestRun test = ended.equals(task) ? current : null;
    Task written = ended.instance().task();
    if (ended.outcomes().hasFailure() && !hasHostFailed) {
      // A rescue that prints a log and then fails stands for the failure of its block.
      if (written.location().blocks().stream().noneMatch(at -> at.part() == Block.Part.RESCUE)) {
        failure = test == null || test.failed().isEmpty() ? List.of() : withSources(test);
      }
      hasEndedRun = ended.host().isFailed();
    }
    hasHostFailed = ended.host().isFailed();
    if (test != null && !ended.instance().sharedVariables().isEmpty()) {
      sources.add(test);
    }
    if (test != null && !written.has(ModuleTrait.SETS_VARIABLES)) {
      TaskUse.keys(written)
          .forEach(key -> passed.computeIfAbsent(key, _ -> new TreeSet<>()).addAll(test.passed()));
    }
  }

  /** An assertion asks no host: it judges what earlier tests have read. */
  private List<TestRun> withSources(TestRun test) {
    List<TestRun> all = new ArrayList<>(List.of(test));
    Set<String> needed = new HashSet<>(test.calls().isEmpty() ? test.inputs() : Set.of());
    for (TestRun earlier : sources.reversed()) {
      if (needed.removeAll(earlier.instance().sharedVariables())) {
        all.addFirst(earlier);
        needed.addAll(earlier.calls().isEmpty() ? earlier.inputs() : Set.of());
      }
    }
    return all;
  }

  /** Returns the test that has ended the run, after those whose results it judges; else none. */
  public List<TestRun> failure() {
    return hasEndedRun ? failure : List.of();
  }

  /** Notes that the run has ended at a task that one host has run for all. */
  public void failWith(HostRun first) {
    proxy = proxy.or(() -> Optional.of(first));
  }

  /** Returns that host, which has the {@link #failure}. */
  public Optional<HostRun> proxy() {
    return proxy;
  }

  /** Runs the tests of the failure again. */
  public Repetition repeatFailure() {
    boolean isAlike = true;
    Status last = Status.OK;
    for (TestRun test : failure) {
      current = null;
      last = test.repeat().status();
      isAlike &= Optional.<TestRun>ofNullable(current).filter(test::hasAnswerOf).isPresent();
    }
    return switch (last) {
      case OK, CHANGED, SKIPPED -> Repetition.PASSES;
      case FAILED -> isAlike ? Repetition.FAILS_ALIKE : Repetition.FAILS_OTHERWISE;
      case UNKNOWN, REFUSED, UNREACHABLE, LOCKED -> Repetition.FAILS_OTHERWISE;
    };
  }

  /**
   * Returns whether a request, a wait or a command has passed since a module or a handler last
   * changed the host.
   */
  public boolean hasAnswered() {
    return hasAnswered;
  }

  public boolean isEmpty() {
    return passed.isEmpty();
  }

  /** Returns what has passed in this run, with the earlier results of the tasks that it lacks. */
  public PassedTests after(PassedTests earlier) {
    Map<String, Set<String>> all = new HashMap<>(earlier.questions());
    all.putAll(passed);
    all.values().removeIf(Set::isEmpty);
    return new PassedTests(all);
  }

  /** Notes what the check before a safe apply has found on the host as it is. */
  public <S extends Record, T> void probed(HostCall<S, T> on, T state) {
    ModuleCall<S, T> call = on.call();
    if (!call.hasQuestions() || !TaskKind.isTest(call)) {
      return;
    }
    Optional<Status> status =
        switch (on.module().plan(call.spec(), state)) {
          case Plan.InSync<T> _ -> Optional.of(Status.OK);
          case Plan.Waiting<T> wait -> Optional.of(wait.holdsNow() ? Status.OK : Status.FAILED);
          case Plan.Blocked<T> _ -> Optional.of(Status.FAILED);
          default -> Optional.empty();
        };
    try {
      status
          .map(each -> Outcome.of(each, false).with(on.result(state, List.of())))
          // If only a condition fails, it may expect what the run is about to deploy.
          .filter(found -> found.failed() != passes(on, found))
          .ifPresent(found -> baseline.putIfAbsent(key(call), !found.failed()));
    } catch (UnknownValueException | BadInputException _) {
      // Its conditions need the results of the apply.
    }
  }

  private static boolean passes(HostCall<?, ?> on, Outcome found) {
    ResultConditions conditions = new ResultConditions(on.task().on());
    Outcome judged = conditions.evaluate(on.call(), found);
    return !judged.failed()
        && on.call().instance().task().retry().stream()
            .flatMap(retry -> retry.until().stream())
            .allMatch(condition -> conditions.isReached(condition, on.call(), judged));
  }

  /** Returns whether a call has passed in such a check; empty if that has not shown it. */
  public Optional<Boolean> hasPassed(ModuleCall<?, ?> call) {
    return Optional.ofNullable(baseline.get(key(call)));
  }

  private static String key(ModuleCall<?, ?> call) {
    return call.instance().task().location().place() + TestRun.question(call);
  }
}
