package dev.plumb.engine.predict;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.Footprint;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.module.internal.PythonPackages;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What earlier tasks of a check would change, apart from files: services, packages, users, rules. A
 * task that starts a service is not in sync if an earlier one would stop it.
 */
final class PendingResources {

  private static final Set<String> BROUGHT_BY_PACKAGES =
      Set.of(
          Resource.PACKAGE,
          Resource.USER,
          Resource.GROUP,
          Resource.RUNNING_SERVICE,
          Resource.ENABLED_SERVICE);

  private record Pending(TaskInstance task, ResourceUse use) {

    Dependency dependency() {
      String verb = use.access() == ResourceUse.Access.REMOVES ? "removes" : "changes";
      return new Dependency(task, verb + " the " + use.resource().kind());
    }
  }

  private final Map<Resource, List<Pending>> byResource = new HashMap<>();

  /** The last change of any resource of a kind. */
  private final Map<String, Pending> byKind = new HashMap<>();

  private final Map<String, Pending> lastRemovals = new HashMap<>();
  private final List<Pending> removedPackages = new ArrayList<>();
  private final PendingPackages packages = new PendingPackages();

  /** Adds a task that would or may change its resources. */
  void add(Impact impact) {
    for (ResourceUse use : impact.footprint().resources()) {
      // Tasks share the package lists without depending on each other.
      if (impact.changes(use.resource()).orElse(true)
          && !Housekeeping.hasProperty(use.resource().kind())) {
        add(impact.task(), use);
        if (use.access() == ResourceUse.Access.REMOVES
            && use.resource().kind().equals(Resource.PACKAGE)) {
          removedPackages.add(new Pending(impact.task(), use));
        }
      }
    }
    packages.add(impact);
  }

  void add(TaskInstance task, ResourceUse use) {
    Pending pending = new Pending(task, use);
    byResource
        .computeIfAbsent(PythonPackages.normal(use.resource()), _ -> new ArrayList<>())
        .add(pending);
    if (!use.needs()) {
      byKind.put(use.resource().kind(), pending);
    }
    if (use.access() == ResourceUse.Access.REMOVES) {
      lastRemovals.put(use.resource().kind(), pending);
    }
  }

  PendingPackages packages() {
    return packages;
  }

  /** Returns a task that installs packages, which may bring a path. */
  Optional<Dependency> installer(RemotePath path) {
    return packages.find(path.value(), path.value());
  }

  Optional<Dependency> installer(Resource resource) {
    return packages.find("the " + resource.kind(), resource.name());
  }

  /**
   * Returns the last task that removes packages, which may take a file with them.
   *
   * @param ofAnyName whether a package counts even if the path does not resemble its name
   */
  Optional<Dependency> remover(RemotePath path, boolean ofAnyName) {
    return removedPackages.reversed().stream()
        .filter(each ->
            ofAnyName || PendingPackages.resembles(each.use().resource().name(), path.value()))
        .findFirst()
        .map(each -> new Dependency(each.task(), "removes packages, which may have " + path));
  }

  /**
   * Returns the pending change of what a task reads, or of all resources of a kind that it uses.
   */
  private Optional<Dependency> findIndirect(ResourceUse use) {
    Resource resource = use.resource();
    Resource all = Resource.all(resource.kind());
    if (use.reads() && resource.equals(all)) {
      return Optional.ofNullable(byKind.get(resource.kind()))
          .map(Pending::dependency)
          .or(() ->
              BROUGHT_BY_PACKAGES.contains(resource.kind())
                  ? installer(resource)
                  : Optional.empty());
    }
    return possibleProvider(resource)
        .filter(_ -> use.reads())
        .or(() ->
            latest(all)
                .filter(last -> last.use().access() == ResourceUse.Access.AFFECTS)
                .filter(_ -> use.access() != ResourceUse.Access.AFFECTS)
                .map(Pending::dependency));
  }

  /** Returns the earlier task after which a resource certainly exists. */
  Optional<Dependency> provider(Resource resource) {
    return latest(resource)
        .filter(last -> last.use().access() == ResourceUse.Access.KEEPS)
        .map(Pending::dependency);
  }

  /** Returns the earlier task after which a resource may exist. */
  Optional<Dependency> possibleProvider(Resource resource) {
    return latest(resource).map(Pending::dependency);
  }

  /** Returns the pending change of a resource of any kind with this name. */
  Optional<Dependency> findNamed(String name) {
    return byResource.values().stream()
        .map(uses -> uses.getLast().use().resource())
        .filter(resource -> UnplannedTasks.names(resource).anyMatch(name::equals))
        .flatMap(resource -> possibleProvider(resource).stream())
        .findFirst();
  }

  /** Returns whether any side of a thing changes, such as the state of a unit that is enabled. */
  boolean changesThing(Resource resource) {
    return byKind.keySet().stream()
        .anyMatch(kind -> latest(Resource.of(kind, resource.name())).isPresent());
  }

  /** Returns the removal of a resource of a kind that a task manages, which may be in its way. */
  Optional<Dependency> findRemoval(Footprint footprint) {
    return footprint.resources().stream()
        .filter(ResourceUse::manages)
        .flatMap(use -> Stream.ofNullable(lastRemovals.get(use.resource().kind())))
        .findFirst()
        .map(Pending::dependency);
  }

  private Stream<Pending> newestFirst(Resource resource) {
    return byResource.getOrDefault(PythonPackages.normal(resource), List.of()).reversed().stream();
  }

  private Optional<Pending> latest(Resource resource) {
    return newestFirst(resource).filter(each -> !each.use().needs()).findFirst();
  }

  /** Returns the pending change after which a task may no longer be in sync. */
  Optional<Dependency> findForInSync(Impact impact) {
    for (ResourceUse use : impact.footprint().resources()) {
      Optional<Dependency> found =
          last(use, earlier -> disturbs(earlier, use)).or(() -> findIndirect(use));
      if (found.isEmpty() && use.needs()) {
        found = possibleProvider(use.resource().number());
      }
      if (found.isEmpty()
          && use.access() == ResourceUse.Access.REMOVES
          && BROUGHT_BY_PACKAGES.contains(use.resource().kind())) {
        found = installer(use.resource());
      }
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Returns the pending change that may make the changes of a task unnecessary. */
  Optional<Dependency> findForChanges(Impact impact) {
    Optional<Dependency> found = Optional.empty();
    for (ResourceUse use : impact.footprint().resources()) {
      Optional<Dependency> input = use.reads() ? findIndirect(use) : Optional.empty();
      if (input.isPresent()) {
        return input;
      }
    }
    for (ResourceUse use : impact.footprint().resources()) {
      Optional<Boolean> changes = impact.changes(use.resource());
      if (!use.manages() || changes.equals(Optional.of(false))) {
        continue;
      }
      Optional<Pending> earlier =
          latest(use.resource()).filter(last -> !contradicts(last.use(), use));
      if (earlier.isPresent()) {
        found = earlier.map(Pending::dependency);
      } else if (changes.isPresent()) {
        // This change remains.
        return Optional.empty();
      }
    }
    return found;
  }

  private Optional<Dependency> last(ResourceUse use, Predicate<ResourceUse> matches) {
    return newestFirst(use.resource())
        .filter(earlier -> matches.test(earlier.use()))
        .findFirst()
        .map(Pending::dependency);
  }

  private static boolean disturbs(ResourceUse earlier, ResourceUse use) {
    return switch (use.access()) {
      case AFFECTS -> false;
      case NEEDS, READS ->
          earlier.access() == ResourceUse.Access.REMOVES
              || earlier.access() == ResourceUse.Access.AFFECTS;
      case KEEPS -> earlier.access() == ResourceUse.Access.AFFECTS || contradicts(earlier, use);
      case REMOVES -> earlier.access() != ResourceUse.Access.REMOVES;
    };
  }

  private static boolean contradicts(ResourceUse earlier, ResourceUse use) {
    return earlier.manages()
        && (earlier.access() != use.access()
            || use.settings().entrySet().stream()
                .anyMatch(setting ->
                    !earlier
                        .settings()
                        .getOrDefault(setting.getKey(), setting.getValue())
                        .equals(setting.getValue())));
  }
}
