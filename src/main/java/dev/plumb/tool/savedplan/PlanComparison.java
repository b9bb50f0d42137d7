package dev.plumb.tool.savedplan;

import dev.plumb.engine.event.TaskResult;
import dev.plumb.project.inventory.LiveInventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the hosts again, and refuses a plan unless the check finds what the plan has recorded. */
record PlanComparison(PlanChecks checks, PlanFile plan, Permission permission) {

  /** Returns a check with the present time, which may differ from the plan. */
  PlanRecorder checkAtPresent() {
    LiveInventory hosts = checks.inventory().get();
    PlanRecorder present = checks.atPresent().recorder(hosts, false);
    requireSameInputs(present);
    checks.run(hosts, present);
    return present;
  }

  boolean isEqual(PlanRecorder check) {
    return check.digests().equals(plan.digests())
        && check.declarations().equals(plan.declarations());
  }

  /** Refuses the plan if the same arguments now lead to another commit or version. */
  void requireSameReleases(PlanRecorder now) {
    List<TaskResult> previews = new ArrayList<>();
    now.results()
        .forEach((name, result) -> {
          if (ShownReleases.previews(result.reported())
              && Objects.equals(plan.declarations().get(name), result.declaration().orElse(null))) {
            previews.add(result.reported());
          }
        });
    if (previews.isEmpty()) {
      return;
    }
    ShownReleases shown = new ShownReleases();
    shown.add(plan);
    List<String> others = previews.stream().flatMap(shown::others).toList();
    if (!others.isEmpty()) {
      throw PlanRefusals.outdated(plan, others, List.of());
    }
  }

  /** Returns the check, which is equal to the plan. */
  PlanRecorder check(boolean makesAssumptions) {
    LiveInventory hosts = checks.inventory().get();
    PlanRecorder now = checks.recorder(hosts, makesAssumptions);
    requireSameInputs(now);
    checks.run(hosts, now);
    Map<String, String> planned = plan.digests();
    Map<String, String> found = now.digests();
    Set<String> names = new TreeSet<>(planned.keySet());
    names.addAll(found.keySet());
    names.removeIf(name -> Objects.equals(planned.get(name), found.get(name)));
    if (!names.isEmpty() && !haveVaryingArguments(names, now, makesAssumptions)) {
      throw PlanRefusals.outdated(plan, differences(planned, found, names), now.failures());
    }
    return now;
  }

  /** Compares what is known before a check. */
  void requireSameInputs(PlanRecorder now) {
    Map<String, String> found = now.digests();
    List<String> differences = differences(plan.digests(), found, found.keySet());
    if (!differences.isEmpty()) {
      throw PlanRefusals.outdated(plan, differences, List.of());
    }
  }

  /** Returns whether all differences are of tasks that differ between any two checks. */
  private boolean haveVaryingArguments(
      Set<String> names, PlanRecorder now, boolean makesAssumptions) {
    Map<String, PlanRecorder.Result> results = now.results();
    Set<String> tasks = new TreeSet<>();
    for (String name : names) {
      PlanRecorder.Result result = results.get(name);
      if (result == null
          || !status(plan.digests().get(name)).equals(result.reported().status().toString())
          || Objects.equals(plan.declarations().get(name), result.declaration().orElse(null))) {
        return false;
      }
      tasks.add(PlanRecorder.taskName(result.reported()));
    }
    if (!checks.varyingTasks(now, makesAssumptions).containsAll(tasks)) {
      return false;
    }
    if (permission != Permission.UNKNOWN) {
      throw PlanRefusals.varying(tasks);
    }
    now.permitAnyArguments(tasks);
    return true;
  }

  private static List<String> differences(
      Map<String, String> planned, Map<String, String> now, Set<String> names) {
    return names.stream()
        .filter(name -> !Objects.equals(planned.get(name), now.get(name)))
        .map(name -> name + difference(planned.get(name), now.get(name)))
        .toList();
  }

  /** Describes how the result of a task differs; of other digests nothing is known. */
  private static String difference(@Nullable String planned, @Nullable String now) {
    String before = status(planned);
    String after = status(now);
    return before.equals(after) ? "" : ": planned " + before + ", now " + after;
  }

  private static String status(@Nullable String digest) {
    return digest == null
        ? "none"
        : digest.contains(" ") ? digest.replaceFirst(" .*", "") : "other";
  }
}
