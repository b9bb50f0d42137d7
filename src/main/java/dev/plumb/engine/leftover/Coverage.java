package dev.plumb.engine.leftover;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.drift.Ownership;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.ResourceUse;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the tasks of a run declare and use on one host. Used by one thread at a time. */
public final class Coverage {
  final Set<DriftTracker.Owner> owners = new LinkedHashSet<>();
  final Set<String> things = new HashSet<>();
  private final Map<String, List<Thing>> partsByFile = new HashMap<>();
  private final NavigableSet<String> files = new TreeSet<>();
  private final Set<String> writtenWhole = new HashSet<>();

  /** The names of the tasks that use a path, a tree, the content of a file or a resource. */
  private final Map<String, Value> users = new HashMap<>();

  /** The paths that tasks change without stating things. With a final slash, all below them. */
  private final Set<String> affected = new HashSet<>();

  /** By directory, a call of each task that keeps an entry there and notifies handlers. */
  private final Map<String, Map<TaskInstance, ModuleCall<?, ?>>> notifiers = new HashMap<>();

  private final UnreachedTasks unreached = new UnreachedTasks();

  public UnreachedTasks unreached() {
    return unreached;
  }

  public void probed(
      DriftTracker.Owner owner,
      ModuleCall<?, ?> call,
      ProbedCall<?, ?> found,
      Ownership ownership) {
    unreached.isProbed = true;
    if (!call.hasQuestions() || call.hasReadOnlyModule()) {
      return;
    }
    owners.add(owner);
    Value task = call.instance().task().name();
    Footprint footprint = call.footprint();
    for (PathUse use : footprint.paths()) {
      String path = use.path().value();
      if (use.access() == PathUse.Access.AFFECTS || use.access() == PathUse.Access.CREATES) {
        affected.add(use.tree() ? path + "/" : path);
      }
      if (use.changes() && !call.instance().task().notifies().isEmpty()) {
        notifiers
            .computeIfAbsent(use.path().parent().value(), _ -> new HashMap<>())
            .putIfAbsent(call.instance(), call);
      }
      if (!use.changes()) {
        users.put(path, task);
      } else if (use.access() == PathUse.Access.WRITES && !use.tree()) {
        writtenWhole.add(path);
      } else if (!found.statesThings()
          && (use.access() == PathUse.Access.WRITES || use.access() == PathUse.Access.EDITS)) {
        users.put(path + "/", task);
      }
    }
    footprint.resources().stream()
        .filter(use -> use.access() != ResourceUse.Access.REMOVES && !call.instance().isHandler())
        .map(ResourceUse::resource)
        .forEach(
            resource ->
                (Dependencies.UNIT_STATES.contains(resource.kind())
                        ? Dependencies.unitsNeededBy(resource.name())
                        : List.of(resource.name()))
                    .forEach(name -> users.put(resource.kind() + " " + name, task)));
    found.replaced().ifPresent(thing -> things.add(thing.id()));
    for (Thing thing : found.things().values()) {
      String id = thing.id();
      things.addAll(List.of(id, ownership.id(thing, call)));
      files.add(thing.file());
      if (thing.isInFile()) {
        partsByFile.computeIfAbsent(thing.file(), _ -> new ArrayList<>()).add(thing);
      } else if (writtenWhole.contains(thing.file())) {
        ownership.addWritten(id);
      }
    }
  }

  /** Returns whether the last item of a loop may be gone, so that no task has led to a record. */
  public boolean mayMissRecords() {
    return owners.isEmpty() && unreached.hasEmptyLoop;
  }

  Set<String> files() {
    return files;
  }

  /** Adds what somebody else holds. */
  void add(LedgerEntry entry) {
    files.add(entry.file());
    if (entry.writesWhole()) {
      writtenWhole.add(entry.file());
    }
  }

  /** Returns whether a thing contains a declared one, or is a part of one. */
  boolean includes(Thing thing) {
    String file = thing.file();
    return thing.isPath()
        ? files.contains(file) || !files.subSet(file + "/", file + "0").isEmpty()
        : writtenWhole.contains(file)
            || (!lines(thing).isEmpty() && linesOfOthers(thing).containsAll(lines(thing)));
  }

  public Collection<ModuleCall<?, ?>> notifiersIn(String directory) {
    return notifiers.getOrDefault(directory, Map.of()).values();
  }

  /** Returns whether a task declares something in an exclusive place, by any module. */
  boolean declares(Addition addition) {
    Thing thing = addition.thing();
    if (addition.ids().stream().anyMatch(things::contains) || (thing.isPath() && includes(thing))) {
      return true;
    }
    String file = thing.isPath() ? thing.file() : addition.source();
    if (isInWrittenTree(file)) {
      return true;
    }
    return thing.isPath()
        ? affected.contains(file) || affected.contains(file + "/")
        : writtenWhole.contains(file)
            || partsByFile.getOrDefault(file, List.of()).stream()
                .anyMatch(part -> hasText(part, addition));
  }

  /** Returns whether a task writes a directory around a path without stating its entries. */
  public boolean isInWrittenTree(String path) {
    for (int end = path.indexOf('/', 1); end >= 0; end = path.indexOf('/', end + 1)) {
      if (affected.contains(path.substring(0, end + 1))
          || users.containsKey(path.substring(0, end + 1))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a line or a block has the text of an addition. */
  static boolean hasText(Thing part, Addition addition) {
    return !part.kind().equals(addition.thing().kind())
        && lines(part).stream().anyMatch(line -> line.contains(addition.text()));
  }

  /** Returns why a task may need a thing that it does not declare. */
  Optional<KeepRule.Reason> use(Thing thing) {
    if (!Collections.disjoint(linesOfOthers(thing), lines(thing))) {
      return Optional.of(KeepRule.SHARED_LINES.because());
    }
    List<String> names =
        new ArrayList<>(List.of(thing.isInFile() ? thing.file() + "/" : thing.describe()));
    for (int end = thing.file().indexOf('/');
        thing.isPath() && end >= 0;
        end = thing.file().indexOf('/', end + 1)) {
      names.add(thing.file().substring(0, end + 1));
    }
    Dependencies.unitOf(thing)
        .ifPresent(unit -> Dependencies.UNIT_STATES.forEach(kind -> names.add(kind + " " + unit)));
    return names.stream()
        .flatMap(name -> Stream.ofNullable(users.get(name)))
        .findFirst()
        .map(task -> KeepRule.USED_BY_TASK.because(task));
  }

  /** Parts of different kinds, such as a line and a key, can be the same text. */
  private Set<String> linesOfOthers(Thing part) {
    return partsByFile.getOrDefault(part.file(), List.of()).stream()
        .filter(other -> !other.kind().equals(part.kind()))
        .flatMap(other -> lines(other).stream())
        .collect(Collectors.toSet());
  }

  private static List<String> lines(Thing part) {
    return part.kind().equals(Thing.LINE) ? List.of(part.name()) : part.value().lines().toList();
  }
}
