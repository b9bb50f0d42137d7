package dev.plumb.engine.task;

import dev.plumb.engine.drift.PassedTests;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.PlayHandlers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** One run of a test on a host. A test is a task that only reads. Not thread-safe. */
public final class TestRun {

  /** The parts of a result that have no times in them. */
  private static final List<String> ANSWER = List.of("rc", "stdout", "status", "content", "json");

  private final TaskOnHost on;
  private final PlayHandlers handlers;
  private final RunHosts hosts;
  private final Set<String> inputs;
  private final List<ModuleCall<?, ?>> calls = new ArrayList<>();
  private final Set<String> passed = new TreeSet<>();
  private final List<ModuleCall<?, ?>> failed = new ArrayList<>();
  private int answer;

  TestRun(HostTask task, PreparedTask prepared) {
    this.on = task.on();
    this.handlers = task.handlers();
    this.hosts = task.hosts();
    this.inputs = prepared.dependence().taskVars();
  }

  /** Returns a digest of what a call asks. The spec of an assertion has its answer. */
  public static String question(ModuleCall<?, ?> call) {
    return PassedTests.digest(
        call.needsHost() ? List.of(call.spec(), call.environment()) : call.item());
  }

  void add(ModuleCall<?, ?> call, Outcome outcome) {
    if (call.needsHost()) {
      calls.add(call);
      for (String key : ANSWER) {
        answer = 31 * answer + String.valueOf(outcome.result().get(key)).hashCode();
      }
    }
    if (outcome.status() == Status.FAILED) {
      failed.add(call);
    } else if (outcome.status() == Status.OK || outcome.status() == Status.CHANGED) {
      passed.add(question(call));
    }
  }

  /** Adds an item of {@code fail}, which passes by being skipped. */
  void addSkipped(PreparedTask.Item item) {
    passed.add(PassedTests.digest(item.item()));
  }

  public TaskInstance instance() {
    return on.instance();
  }

  /** Returns the variables of other tasks that it uses. */
  Set<String> inputs() {
    return inputs;
  }

  /** Returns the calls that have asked a host: the failed ones, if there are some. */
  public List<ModuleCall<?, ?>> calls() {
    return failed.isEmpty() || calls.isEmpty() ? calls : failed;
  }

  Set<String> passed() {
    return passed;
  }

  /** Returns the questions that have failed. */
  public List<String> failed() {
    return failed.stream().map(TestRun::question).toList();
  }

  boolean hasAnswerOf(TestRun other) {
    return answer == other.answer;
  }

  /** Runs the task again and registers its result, but neither reports nor counts it. */
  Outcome repeat() {
    on.context().sessions().noteWait();
    on.host().upcoming().set(List.of(on.instance()), true, false);
    HostTask task =
        new HostTask(
            new TaskOnHost(on.instance(), on.host(), on.context().silent()), handlers, hosts);
    return task.outcomes().register(Outcome.catching(new TaskRun(task, hosts)::outcome));
  }
}
