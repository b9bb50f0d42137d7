package dev.plumb.prune;

import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostDifferences;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.Resource;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Dependencies;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Leftovers that can go only together, and whose tasks now keep the same under another name: a file
 * with its links, or a unit with its states.
 *
 * @param successors the paths that these tasks keep now
 */
record Replacement(List<HostDifferences.Declared> successors, List<Candidate> leftovers) {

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

  /** Returns what tells one use of a task from the others, also in another run. */
  private static List<Object> use(TaskInstance instance) {
    Task task = instance.task();
    return List.of(
        instance.play().place().toString(),
        task.location().place().toString(),
        task.inherited().vars().toString(),
        task.location().role().map(Role::params).toString(),
        instance.outerItems().map(Object::toString).toList());
  }

  /** Returns whether a task writes one of the successors. */
  boolean isOf(TaskInstance task) {
    return successors.stream().anyMatch(each -> use(each.task()).equals(use(task)));
  }

  /** Returns what the replacements of one task have in common, on all hosts. */
  List<Object> task() {
    return use(successors.getFirst().task());
  }

  /**
   * Returns whether an item of the undo takes back a successor that the run has written or started.
   *
   * @param spared units that have run beside the leftovers
   */
  boolean takesBack(Restoration item, Set<String> spared) {
    Predicate<String> goes =
        name -> spared.stream().map(Replacement::stem).noneMatch(stem(name)::equals);
    return item instanceof Restoration.OfThing(Thing unit, _)
        ? Dependencies.UNIT_STATES.contains(unit.kind())
            && hasSuccessor(unit.name())
            && goes.test(unit.name())
        : successors.stream()
            .anyMatch(each ->
                each.isNew()
                    && item.describe().equals(each.path())
                    && goes.test(RemotePath.of(each.path()).name()));
  }

  /** systemd merges all drop-ins of a unit, so a new one is never on trial beside the former. */
  boolean isDropIn() {
    return successors.stream()
        .allMatch(each ->
            each.isNew() && each.path().matches(".*/systemd/(system|user)/[^/]+\\.d/[^/]+\\.conf"));
  }

  boolean hasUnit() {
    return leftovers.stream()
        .anyMatch(each -> Dependencies.UNIT_STATES.contains(each.now().kind()));
  }

  /** Returns whether a unit is one of the successors, or an instance of one. */
  boolean hasSuccessor(String unit) {
    return hasUnit()
        && paths().stream().anyMatch(path -> stem(RemotePath.of(path).name()).equals(stem(unit)));
  }

  List<String> paths() {
    return successors.stream().map(HostDifferences.Declared::path).toList();
  }

  /** Returns the successors that are units, without templates. */
  List<String> units() {
    return paths().stream()
        .map(path -> RemotePath.of(path).name())
        .filter(name -> hasUnit() && !name.contains("@."))
        .distinct()
        .toList();
  }

  /** Returns the leftovers that run. */
  List<String> formerUnits() {
    return leftovers.stream()
        .map(Candidate::now)
        .filter(old -> old.kind().equals(Resource.RUNNING_SERVICE))
        .map(Thing::name)
        .toList();
  }

  /** Returns the paths of the leftovers, for people. */
  List<String> formerPaths() {
    return leftovers.stream()
        .filter(each -> each.now().isPath())
        .map(each -> each.entry().shownName())
        .toList();
  }

  /**
   * @param checked the host after a check of its playbooks
   */
  static List<Replacement> among(List<Candidate> leftovers, HostRun checked) {
    Map<Task, List<String>> keys = new HashMap<>();
    Map<List<String>, List<HostDifferences.Declared>> byTaskAndDirectory = new HashMap<>();
    for (HostDifferences.Declared each : checked.differences().declared()) {
      keys.computeIfAbsent(each.task().task(), TaskUse::keys)
          .forEach(key ->
              byTaskAndDirectory
                  .computeIfAbsent(List.of(key, directory(each.path())), _ -> new ArrayList<>())
                  .add(each));
    }
    Map<String, List<HostDifferences.Declared>> tasks = new HashMap<>();
    for (Candidate leftover :
        leftovers.stream().filter(each -> each.goes() && canCollide(each)).toList()) {
      for (TaskUse use : leftover.entry().uses()) {
        List<HostDifferences.Declared> beside =
            use.keys().stream()
                .flatMap(key ->
                    byTaskAndDirectory
                        .getOrDefault(List.of(key, directory(leftover.now().file())), List.of())
                        .stream())
                .toList();
        List<HostDifferences.Declared> added =
            beside.stream().filter(HostDifferences.Declared::isNew).toList();
        List<HostDifferences.Declared> possible = added.isEmpty() ? beside : added;
        // Among several uses of a role, the record does not show which one has made it.
        // Nor does it show which item of a loop replaces it, so all of them count.
        if (possible.stream().map(each -> use(each.task())).distinct().count() == 1) {
          tasks
              .computeIfAbsent(group(leftover), _ -> new ArrayList<>())
              .addAll(possible.stream().distinct().toList());
        }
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
        .forEach(each ->
            found
                .computeIfAbsent(
                    group(each),
                    name -> new Replacement(tasks.getOrDefault(name, List.of()), new ArrayList<>()))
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
