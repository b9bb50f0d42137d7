package dev.plumb.report;

import dev.plumb.effect.HostEffect;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The order of results for a reviewer: problems, changes with effects, then all others. */
public final class ReviewOrder {

  /** Words after a change that interrupts a service or removes something. */
  private static final Set<String> DISRUPTIVE =
      Set.of(
          "absent", "removed", "restarted", "reloaded", "rebooted", "recreated", "stopped", "no");

  private ReviewOrder() {}

  /** Returns the results that are neither ok nor skipped; equal ones are one group. */
  public static List<EqualResults.Group> of(List<TaskResult> results) {
    return EqualResults.group(results.stream().filter(Markup::isNotable), TaskResult::declared)
        .stream()
        .sorted(Comparator.comparingInt(group -> rank(group.result())))
        .toList();
  }

  /** Returns whether a result restarts, stops, removes or replaces something. */
  static boolean isDisruptive(TaskResult result) {
    return soundsDisruptive(result)
        || effects(result).stream().anyMatch(each -> !each.kind().givesAccess());
  }

  static boolean givesAccess(TaskResult result) {
    return effects(result).stream().anyMatch(each -> each.kind().givesAccess());
  }

  static List<HostEffect> effects(TaskResult result) {
    return result.effects().orElse(List.of());
  }

  /** Foreign modules state no effects, and versions before 0.6.0 have stored none. */
  static boolean soundsDisruptive(TaskResult result) {
    return result.effects().isEmpty()
        && (result.status() == Status.CHANGED || result.status() == Status.UNKNOWN)
        && result.differences().stream().anyMatch(change -> DISRUPTIVE.contains(change.after()));
  }

  private static int rank(TaskResult result) {
    return switch (result.status()) {
      case CHANGED, UNKNOWN, OK, SKIPPED -> isDisruptive(result) || givesAccess(result) ? 1 : 2;
      case FAILED, REFUSED, UNREACHABLE, LOCKED -> result.ignored() ? 2 : 0;
    };
  }
}
