package dev.plumb.tool.savedplan;

import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** The silent checks of one plan. */
record PlanChecks(
    PlanRunner runner,
    List<Playbook> playbooks,
    Supplier<LiveInventory> inventory,
    PlanKey key,
    PlanValues values) {

  /** The finest step of a clock that a command commonly prints. */
  private static final Duration TICK = Duration.ofSeconds(1);

  /** Ends the command after Ctrl-C. */
  static final class InterruptedCheckException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Returns a recorder that has the inputs, and awaits its check. */
  PlanRecorder recorder(LiveInventory hosts, boolean makesAssumptions) {
    PlanRecorder recorder = new PlanRecorder(key, values, makesAssumptions);
    recorder.addInputs(playbooks, hosts.current(), runner.options());
    return recorder;
  }

  void run(LiveInventory hosts, PlanRecorder recorder) {
    if (runner.checkSilently(playbooks, hosts, recorder.recording()).interrupted()) {
      throw new InterruptedCheckException();
    }
  }

  PlanRecorder check(boolean makesAssumptions) {
    LiveInventory hosts = inventory.get();
    PlanRecorder recorder = recorder(hosts, makesAssumptions);
    run(hosts, recorder);
    return recorder;
  }

  /** Returns checks with the present time in place of the plan's. */
  PlanChecks atPresent() {
    return new PlanChecks(runner, playbooks, inventory, key, values.atPresent());
  }

  /** Repeats a check, and returns the names of the tasks that get other arguments. */
  Set<String> varyingTasks(PlanRecorder first, boolean makesAssumptions) {
    Map<String, Set<String>> before = first.argumentsByTask();
    if (before.isEmpty()) {
      return Set.of();
    }
    LockSupport.parkNanos(TICK.minus(first.age()).toNanos());
    Map<String, Set<String>> after = check(makesAssumptions).argumentsByTask();
    before
        .entrySet()
        .removeIf(
            task -> after.getOrDefault(task.getKey(), task.getValue()).equals(task.getValue()));
    return before.keySet();
  }
}
