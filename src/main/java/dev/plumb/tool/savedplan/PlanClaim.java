package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProjectDirectory;
import dev.plumb.process.RefusedException;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Records the use of a plan before its first change: on the control machine, and on each host that
 * the plan changes. Only one run can do so.
 */
record PlanClaim(String plan, PlanRunner runner, Supplier<LiveInventory> inventory) {

  private static final String USED = "used-plans";

  /** Returns whether the plan was used on this control machine. */
  boolean isUsedHere() {
    return Files.exists(file());
  }

  private Path file() {
    return runner
        .environment()
        .workingDirectory()
        .resolve(ProjectDirectory.NAME)
        .resolve(USED)
        .resolve(plan);
  }

  /**
   * Claims the plan.
   *
   * @throws RefusedException if it is used, or a host is locked or unreachable; then the plan stays
   *     unused
   */
  void on(List<HostName> hosts) {
    try {
      ProjectDirectory.create(USED, runner.environment());
      Files.createFile(file());
    } catch (FileAlreadyExistsException _) {
      throw alreadyUsed();
    } catch (IOException e) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          "Plan not applied",
          "Its use cannot be recorded, so it could be applied twice: " + e.getMessage());
    }
    TreeSet<HostName> claimed = new TreeSet<>();
    TreeSet<String> problems = new TreeSet<>();
    ExitStatus status;
    try {
      status = hosts.isEmpty() ? ExitStatus.DONE : run(false, hosts, claimed, problems);
    } catch (BadInputException e) {
      release(List.of());
      throw e;
    }
    if (status == ExitStatus.DONE) {
      return;
    }
    if (status == ExitStatus.REFUSED) {
      releaseHosts(List.copyOf(claimed));
    } else {
      release(List.copyOf(claimed));
    }
    throw new RefusedException(
        // Another run claimed the plan in the same moment.
        status == ExitStatus.TASK_FAILED ? ExitStatus.REFUSED : status,
        "Plan not applied",
        "These hosts do not accept the plan:\n    " + String.join("\n    ", problems));
  }

  /** Makes the plan unused again, because its apply has changed nothing. */
  void release(List<HostName> hosts) {
    releaseHosts(hosts);
    boolean _ = file().toFile().delete();
  }

  private void releaseHosts(List<HostName> hosts) {
    if (!hosts.isEmpty()) {
      run(true, hosts, new TreeSet<>(), new TreeSet<>());
    }
  }

  static RefusedException alreadyUsed() {
    return new RefusedException(
        ExitStatus.REFUSED, "Plan already used", "A plan is applied once. Make a new plan.");
  }

  private ExitStatus run(
      boolean release, List<HostName> hosts, Set<HostName> changed, Set<String> problems) {
    Stage claim =
        Stage.of(sink ->
            runner.runSilently(
                new ClaimModule(plan, release),
                ClaimModule.arguments(runner.language()),
                hosts,
                inventory.get(),
                sink));
    for (TaskResult result : claim.tasks()) {
      if (result.status() == Status.CHANGED) {
        changed.add(result.host());
      }
      result.problem().ifPresent(problem -> problems.add(result.host() + ": " + problem.summary()));
    }
    return ExitStatus.of(claim.ended(), Mode.APPLY);
  }
}
