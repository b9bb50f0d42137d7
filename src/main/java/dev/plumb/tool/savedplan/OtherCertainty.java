package dev.plumb.tool.savedplan;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.tool.savedplan.PlanOfOtherVersion.Reported;
import dev.plumb.tool.savedplan.PlanRecorder.Result;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reconciles a check with a plan of another version where only one of them knows a task's result.
 * Such results cannot be compared beforehand, so the apply holds the task to the plan's calls.
 */
final class OtherCertainty {

  private final PlanFile plan;
  private final PlanRecorder now;
  private final Map<String, List<TaskResult>> rows;
  private final boolean planHasUnknown;

  OtherCertainty(PlanFile plan, PlanRecorder now) {
    this.plan = plan;
    this.now = now;
    this.rows =
        PlanOfOtherVersion.rows(plan).collect(Collectors.groupingBy(PlanRecorder::taskName));
    this.planHasUnknown = plan.digests().keySet().stream().anyMatch(this::wasUnknown);
  }

  /**
   * Restricts what the check permits, and returns the names of the digests that need no comparison.
   */
  Set<String> reconcile() {
    Map<String, Map<String, Result>> byTask = new HashMap<>();
    rows.keySet().forEach(task -> byTask.put(task, new HashMap<>()));
    now.results()
        .forEach(
            (name, result) ->
                byTask
                    .computeIfAbsent(PlanRecorder.taskName(result.reported()), _ -> new HashMap<>())
                    .put(name, result));
    NavigableSet<String> names = new TreeSet<>(plan.digests().keySet());
    Set<String> settled = new HashSet<>();
    byTask.forEach(
        (task, results) -> {
          // Items and repetitions follow a space or a comma, which sort before the hyphen.
          Set<String> planned = names.subSet(task, task + "-");
          if (reconcile(rows.getOrDefault(task, List.of()), planned, results.values())) {
            settled.addAll(planned);
            settled.addAll(results.keySet());
          }
        });
    if (!settled.isEmpty()) {
      settled.addAll(now.inputs().adoptFiles(plan.digests()));
    }
    now.permitUnreached(planHasUnknown);
    return settled;
  }

  private boolean reconcile(
      List<TaskResult> then, Set<String> planned, Collection<Result> results) {
    List<Result> calls = results.stream().filter(each -> !each.isSumOfLoop()).toList();
    List<Result> unknown =
        calls.stream().filter(each -> each.reported().status() == Status.UNKNOWN).toList();
    // Plans of 0.1.0 have no digests of arguments to hold a task to.
    if (!planned.isEmpty() && plan.version().equals("0.1.0")) {
      return false;
    }
    boolean wasOpen =
        then.isEmpty()
            ? planHasUnknown
            : planned.stream()
                .anyMatch(name -> wasUnknown(name) && !plan.declarations().containsKey(name));
    boolean isOpen = unknown.stream().anyMatch(each -> each.declaration().isEmpty());
    if (wasOpen == isOpen
        && !then.isEmpty()
        && unknown.size() == then.stream().filter(row -> row.status() == Status.UNKNOWN).count()) {
      return false;
    }
    Set<String> certain = declarations(planned.stream().filter(name -> !wasUnknown(name)));
    Set<String> uncertain = declarations(planned.stream().filter(this::wasUnknown));
    for (Result call : calls) {
      String declared = call.declaration().orElse("");
      boolean fits =
          call.reported().status() == Status.UNKNOWN
              || (call.reported().status() == Status.CHANGED
                  && !certain.contains(declared)
                  && (wasOpen || uncertain.contains(declared)))
              || (certain.contains(declared)
                  && then.stream()
                      .map(Reported::of)
                      .anyMatch(Reported.of(call.reported())::matches));
      if (!fits) {
        return false;
      }
    }
    if (!isOpen
        && !results.stream()
            .flatMap(each -> each.declaration().stream())
            .collect(Collectors.toSet())
            .containsAll(certain)) {
      return false;
    }
    if (!wasOpen) {
      unknown.forEach(call -> now.permitOnly(call, declarations(planned.stream())));
    }
    return true;
  }

  private boolean wasUnknown(String name) {
    return plan.digests().getOrDefault(name, "").startsWith(Status.UNKNOWN + " ");
  }

  private Set<String> declarations(Stream<String> names) {
    return names
        .flatMap(name -> Stream.ofNullable(plan.declarations().get(name)))
        .collect(Collectors.toSet());
  }
}
