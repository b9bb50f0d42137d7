package dev.plumb.reversal;

import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.leftover.Candidate;
import dev.plumb.engine.leftover.Dependencies;
import dev.plumb.engine.leftover.KeepRule;
import dev.plumb.engine.task.HostDifferences;
import dev.plumb.engine.task.HostRun;
import dev.plumb.project.playbook.Task;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Leftovers that can go only together, and whose tasks now keep the same under another name: a file
 * with its links, or a unit with its states.
 *
 * @param tasks their places
 */
record Replacement(Set<String> tasks, List<Candidate> leftovers) {

  /**
   * Returns whether a program may load a leftover beside its successor. Access is never taken away
   * before the new one works, and neither is a download.
   */
  static boolean canCollide(Candidate leftover) {
    Thing thing = leftover.entry().made().orElseThrow();
    boolean isLoaded =
        thing.file().startsWith("/etc/")
            || Dependencies.unitOf(thing).isPresent()
            || leftover.entry().uses().stream().anyMatch(use -> !use.handlers().isEmpty());
    return thing.isPath()
        && isLoaded
        && !thing.value().equals(PathThings.DIRECTORY)
        && !thing.grantsAccess()
        && !thing.file().matches("/etc/(ssh|pam\\.d)/.*")
        && leftover.entry().uses().stream()
            .noneMatch(use -> use.module().matches("(.*\\.)?(get_url|uri)"));
  }

  static String place(Task task) {
    return task.location().place().toString();
  }

  /**
   * @param checked the host after a check of its playbooks
   */
  static List<Replacement> among(List<Candidate> leftovers, HostRun checked) {
    Map<Task, List<String>> keys = new HashMap<>();
    Map<List<String>, List<HostDifferences.Declared>> byTaskAndDirectory = new HashMap<>();
    for (HostDifferences.Declared each : checked.differences().declared()) {
      keys.computeIfAbsent(each.task(), TaskUse::keys)
          .forEach(
              key ->
                  byTaskAndDirectory
                      .computeIfAbsent(List.of(key, directory(each.path())), _ -> new ArrayList<>())
                      .add(each));
    }
    Map<String, Set<String>> tasks = new HashMap<>();
    for (Candidate leftover :
        leftovers.stream().filter(each -> each.goes() && canCollide(each)).toList()) {
      for (TaskUse use : leftover.entry().uses()) {
        // A loop that has only lost an item replaces nothing. After a failed apply, the successor
        // exists.
        boolean needsNoProof = use.marks().isEmpty() || checked.handlers().hasPendingHandler();
        use.keys().stream()
            .flatMap(
                key ->
                    byTaskAndDirectory
                        .getOrDefault(List.of(key, directory(leftover.now().file())), List.of())
                        .stream())
            .filter(successor -> successor.isNew() || needsNoProof)
            .findFirst()
            .ifPresent(
                successor ->
                    tasks
                        .computeIfAbsent(group(leftover), _ -> new HashSet<>())
                        .add(place(successor.task())));
      }
    }
    // What the others need waits for the prune at the end.
    Map<String, Replacement> found = new LinkedHashMap<>();
    Dependencies.settle(
            leftovers.stream()
                .map(
                    each -> tasks.containsKey(group(each)) ? each : each.keptBy(KeepRule.FORGOTTEN))
                .toList())
        .stream()
        .filter(Candidate::goes)
        .forEach(
            each ->
                found
                    .computeIfAbsent(
                        group(each),
                        name ->
                            new Replacement(tasks.getOrDefault(name, Set.of()), new ArrayList<>()))
                    .leftovers()
                    .add(each));
    return List.copyOf(found.values());
  }

  private static String directory(String path) {
    return RemotePath.of(path).parent().value();
  }

  private static String group(Candidate leftover) {
    Thing thing = leftover.now();
    if (Dependencies.UNIT_STATES.contains(thing.kind())) {
      return stem(thing.name());
    }
    return Dependencies.unitOf(thing)
        .map(Replacement::stem)
        .or(() -> PathThings.target(thing))
        .orElse(thing.isPath() ? thing.file() : thing.id());
  }

  /** A timer, its service, and the instances of a template have one stem. */
  private static String stem(String unit) {
    return "unit " + unit.replaceFirst("(@.*)?\\.\\w+$", "");
  }
}
