package dev.plumb.reversal;

import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.leftover.Candidate;
import dev.plumb.engine.leftover.Dependencies;
import dev.plumb.engine.leftover.KeepRule;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostDifferences;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.Resource;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.UnreachableException;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Leftovers that can go only together, and whose tasks now keep the same under another name: a file
 * with its links, or a unit with its states.
 *
 * @param successors the paths that these tasks keep now
 * @param isCertain false if the host has them already, so that they may be older than the leftovers
 */
record Replacement(
    List<HostDifferences.Declared> successors, boolean isCertain, List<Candidate> leftovers) {

  private static final String LOOK =
      """
      # look for the successors
      for each; do
        case $each in
          /*) [ -e "$each" ] || [ -L "$each" ] || echo "absent $each" ;;
          *) state=$(systemctl show --property=ActiveState -- "$each") || exit; echo "${state#*=} $each" ;;
        esac
      done
      """;

  /**
   * What a host has of the successors.
   *
   * @param spared the units that run, if there are enough to replace all leftovers. A loop may have
   *     gained them beside a successor that has failed, so they stay in any case
   */
  record Presence(boolean hasFiles, boolean runs, List<String> spared) {
    boolean isInPlace(boolean mustRun) {
      return hasFiles && (runs || !mustRun);
    }
  }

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

  boolean precedes(TaskInstance task) {
    return successors.stream().anyMatch(each -> use(each.task()).equals(use(task)));
  }

  /**
   * Asks a host for the successors; empty if it does not answer.
   *
   * @param all the replacements on that host. Those of one loop share their successors
   */
  Optional<Presence> presence(HostRun host, List<Replacement> all) {
    long lost =
        all.stream()
            .filter(each -> !Collections.disjoint(each.paths(), paths()))
            .flatMap(Replacement::formerUnits)
            .count();
    try {
      return !host.isUnreachable()
              && host.session()
                      .queryNow(
                          RoundTrip.Cause.LATER_PROBES,
                          leftovers.getFirst().owner().as(),
                          probe(lost))
                  instanceof Reading.Observed<Presence>(Presence found)
          ? Optional.of(found)
          : Optional.empty();
    } catch (UnreachableException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether an item of the undo takes back a successor that the run has written or started.
   */
  boolean takesBack(Restoration item, Presence found) {
    return successors.stream()
        .filter(
            each ->
                found.spared().stream()
                    .map(Replacement::stem)
                    .noneMatch(stem(RemotePath.of(each.path()).name())::equals))
        .anyMatch(
            each ->
                item instanceof Restoration.OfThing(Thing unit, _)
                    ? Dependencies.UNIT_STATES.contains(unit.kind())
                        && hasUnit()
                        && stem(unit.name()).equals(stem(RemotePath.of(each.path()).name()))
                    : each.isNew() && item.describe().equals(each.path()));
  }

  boolean hasUnit() {
    return leftovers.stream()
        .anyMatch(each -> Dependencies.UNIT_STATES.contains(each.now().kind()));
  }

  private List<String> paths() {
    return successors.stream().map(HostDifferences.Declared::path).toList();
  }

  private Probe<Presence> probe(long lost) {
    List<String> paths = paths();
    List<String> units =
        formerUnits()
            .flatMap(
                old ->
                    paths.stream()
                        .map(path -> RemotePath.of(path).name())
                        .filter(name -> name.endsWith(old.name().replaceFirst(".*\\.", "."))))
            .distinct()
            .toList();
    return Probe.output(
            Command.shell(
                LOOK, Stream.concat(paths.stream(), units.stream()).toArray(String[]::new)))
        .map(output -> read(output.lines().toList(), units, lost));
  }

  private Stream<Thing> formerUnits() {
    return leftovers.stream()
        .map(Candidate::now)
        .filter(
            old -> old.kind().equals(Resource.RUNNING_SERVICE) && old.address().contains("system"));
  }

  /** Among more units than a loop has lost, one that nothing has started may be meant to be so. */
  private static Presence read(List<String> lines, List<String> units, long lost) {
    List<String> running =
        units.stream()
            .filter(unit -> lines.contains("active " + unit) || lines.contains("reloading " + unit))
            .toList();
    long stopped = units.stream().filter(unit -> lines.contains("inactive " + unit)).count();
    boolean suffice = running.size() >= Math.min(units.size(), lost);
    return new Presence(
        lines.stream().noneMatch(line -> line.startsWith("absent ")),
        suffice && running.size() + stopped == units.size(),
        suffice ? running : List.of());
  }

  /**
   * @param checked the host after a check of its playbooks
   */
  static List<Replacement> among(List<Candidate> leftovers, HostRun checked) {
    Map<Task, List<String>> keys = new HashMap<>();
    Map<List<String>, List<HostDifferences.Declared>> byTaskAndDirectory = new HashMap<>();
    for (HostDifferences.Declared each : checked.differences().declared()) {
      keys.computeIfAbsent(each.task().task(), TaskUse::keys)
          .forEach(
              key ->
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
                .flatMap(
                    key ->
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
        .forEach(
            each ->
                found
                    .computeIfAbsent(
                        group(each), name -> of(tasks.getOrDefault(name, List.of()), checked))
                    .leftovers()
                    .add(each));
    return List.copyOf(found.values());
  }

  private static Replacement of(List<HostDifferences.Declared> successors, HostRun checked) {
    return new Replacement(
        successors,
        checked.handlers().hasPendingHandler()
            || successors.stream().anyMatch(HostDifferences.Declared::isNew),
        new ArrayList<>());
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
