package dev.plumb.engine;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Decides whether failed hosts of a batch stop the play. */
final class BatchFailures {

  private final List<HostRun> hosts;
  private final Optional<BigDecimal> maxPercentage;
  private int before;
  private int beforeTasks;

  BatchFailures(List<HostRun> hosts, Optional<BigDecimal> maxPercentage) {
    this.hosts = hosts;
    this.maxPercentage = maxPercentage;
  }

  /** Must be called first: hosts that failed in earlier plays do not count. */
  void begin() {
    before = failed();
    beforeTasks = before;
  }

  /**
   * Returns whether the batch failed as a whole, which ends the run, as in Ansible. Unlike there,
   * later plays run if its hosts are only unreachable.
   *
   * @param moreBatches whether the play continues with other hosts
   */
  boolean stopRun(boolean moreBatches) {
    return failed() > before
        && failed() == hosts.size()
        && (moreBatches || (before == 0 && !hosts.stream().allMatch(HostRun::isUnreachable)));
  }

  /** Returns whether the failures so far stop the play after these tasks. */
  boolean stopPlay(List<TaskInstance> ended) {
    boolean hasNewFailure = failed() > beforeTasks;
    beforeTasks = failed();
    return hasNewFailure
        && (exceedMaxPercentage()
            || ended.stream()
                .map(instance -> instance.task().inherited().options())
                .anyMatch(options -> options.anyErrorsFatal() || options.runOnce()));
  }

  private boolean exceedMaxPercentage() {
    BigDecimal failures = BigDecimal.valueOf(100L * (failed() - before));
    return maxPercentage
        .filter(max -> failures.compareTo(max.multiply(BigDecimal.valueOf(hosts.size()))) > 0)
        .isPresent();
  }

  private int failed() {
    return (int) hosts.stream().filter(HostRun::isFailed).count();
  }
}
