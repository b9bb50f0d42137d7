package dev.plumb.protect.undo;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.PathUse;
import dev.plumb.protect.outage.KnownService;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the services to which each change of a host leads. */
final class Causes {

  private final List<MadeChange> changes;
  private final List<KnownService> services;
  private final Map<MadeChange, Set<MadeChange>> earlier = new HashMap<>();
  private final Map<MadeChange, Set<KnownService>> targets = new HashMap<>();

  Causes(HostChanges made, List<KnownService> services) {
    this.changes = List.copyOf(made.all);
    this.services = services;
    link(made);
    changes.forEach(each -> targets.put(each, named(each)));
    for (MadeChange change : changes.reversed()) {
      earlier(change).forEach(cause -> of(cause).addAll(of(change)));
    }
    for (MadeChange change : changes) {
      // The weaker evidence counts only if there is no other.
      Set<KnownService> own = of(change);
      if (own.isEmpty()) {
        earlier(change).forEach(cause -> own.addAll(of(cause)));
      }
      if (own.isEmpty()) {
        own.addAll(near(change));
      } else if (!change.paths.isEmpty() && made.of(change.task).size() > 1) {
        // The handlers and the result of a loop belong to all its items, but a file to its service.
        Stream.of(named(change), near(change))
            .filter(some -> !Collections.disjoint(some, own))
            .findFirst()
            .ifPresent(own::retainAll);
      }
    }
  }

  /** A change leads to those that it notifies, that use its result, or that use its path. */
  private void link(HostChanges made) {
    NavigableMap<String, MadeChange> writers = new TreeMap<>();
    Map<TaskInstance, List<MadeChange>> ofTasks = new HashMap<>();
    for (MadeChange change : changes) {
      Set<MadeChange> causes =
          new HashSet<>(
              ofTasks.computeIfAbsent(
                  change.task,
                  task ->
                      made.causesOf(task).stream()
                          .flatMap(each -> made.of(each).stream())
                          .toList()));
      Stream.concat(change.inputs.stream(), pathsOf(change))
          .forEach(path ->
              Stream.concat(Stream.of(path), PathHistory.parents(path))
                  .flatMap(each -> Stream.ofNullable(writers.get(each)))
                  .filter(writer -> writer.has(path) && writer.machine.equals(change.machine))
                  .forEach(causes::add));
      change.trees.forEach(tree -> causes.addAll(writers.subMap(tree + "/", tree + "0").values()));
      earlier.put(change, causes);
      pathsOf(change).forEach(path -> writers.put(path, change));
    }
  }

  private static Stream<String> pathsOf(MadeChange change) {
    return change.paths.stream().map(use -> use.path().value());
  }

  private Set<MadeChange> earlier(MadeChange change) {
    return earlier.getOrDefault(change, Set.of());
  }

  /** Returns the services that a change controls, or that name a path which it replaces. */
  private Set<KnownService> named(MadeChange change) {
    List<String> replaced =
        change.paths.stream()
            .filter(use -> use.access() != PathUse.Access.DIRECTORY)
            .map(use -> use.path() + "/")
            .toList();
    return services.stream()
        .filter(service -> service.machine().equals(change.machine))
        .filter(service ->
            change.orders.stream().anyMatch(order -> order.names(service.status()))
                || service.paths().stream()
                    .anyMatch(path -> replaced.stream().anyMatch((path + "/")::startsWith)))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private List<KnownService> near(MadeChange change) {
    List<KnownService> above =
        near(
            change,
            (service, path) ->
                PathHistory.parents(path)
                    .filter(parent -> parent.lastIndexOf('/') > 0)
                    .anyMatch(service.paths()::contains));
    return above.isEmpty()
        ? near(
            change,
            (service, path) ->
                !Collections.disjoint(service.status().names(), List.of(path.split("[/.]"))))
        : above;
  }

  private List<KnownService> near(MadeChange change, BiPredicate<KnownService, String> test) {
    List<String> paths = Stream.concat(pathsOf(change), change.trees.stream()).toList();
    return services.stream()
        .filter(service -> service.machine().equals(change.machine))
        .filter(service -> paths.stream().anyMatch(path -> test.test(service, path)))
        .toList();
  }

  /** Returns the services to which a change leads; none if that is not known. */
  Set<KnownService> of(MadeChange change) {
    return targets.computeIfAbsent(change, _ -> new HashSet<>());
  }

  /** Returns the changes that have led to one. */
  Set<MadeChange> before(MadeChange change) {
    Set<MadeChange> found = new HashSet<>();
    Deque<MadeChange> open = new ArrayDeque<>(List.of(change));
    while (!open.isEmpty()) {
      earlier(open.pop()).stream().filter(found::add).forEach(open::add);
    }
    return found;
  }

  boolean followsAnother(MadeChange change) {
    return !earlier(change).isEmpty();
  }

  List<KnownService> services() {
    return services;
  }

  /** Adds to some services all that share a restorable change with them, also through others. */
  Set<KnownService> sharing(Collection<KnownService> some) {
    Set<KnownService> all = new HashSet<>(some);
    Set<Set<KnownService>> shared =
        changes.stream()
            .filter(each -> each.isRestorable)
            .map(this::of)
            .collect(Collectors.toSet());
    for (boolean grows = true; grows; ) {
      grows = false;
      for (Set<KnownService> together : shared) {
        grows |= !Collections.disjoint(together, all) && all.addAll(together);
      }
    }
    return all;
  }

  /** Returns the changes that lead to some of these services. */
  Set<MadeChange> leadingTo(Set<KnownService> some) {
    return changes.stream()
        .filter(each -> !Collections.disjoint(of(each), some))
        .collect(Collectors.toSet());
  }
}
