package dev.plumb.prune.leftover;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.drift.Ownership;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.ListsEntries;
import dev.plumb.module.internal.PythonPackages;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.state.Reading;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the tasks of a run declare and use on one host. Used by one thread at a time. */
public final class Coverage {
  final Set<DriftTracker.Owner> owners = new LinkedHashSet<>();
  final Set<String> things = new HashSet<>();
  private final Map<String, List<Thing>> partsByFile = new HashMap<>();
  private final NavigableSet<String> files = new TreeSet<>();
  private final Set<String> writtenWhole = new HashSet<>();
  private final Set<Resource> pythonPackages = new HashSet<>();

  /** The names of the tasks that use a path, a tree, the content of a file or a resource. */
  private final Map<String, Value> users = new HashMap<>();

  /** The paths that tasks change without stating things. */
  private final Set<String> affected = new HashSet<>();

  /** By a directory with a final slash, the calls that write all of it. */
  private final Map<String, List<TreeWriter>> trees = new HashMap<>();

  private record TreeWriter(DriftTracker.Owner owner, ModuleCall<?, ?> call) {
    Optional<List<String>> entries() {
      return call.spec() instanceof ListsEntries spec
              && owner.session().query(RoundTrip.Cause.LATER_PROBES, owner.as(), spec.entries())
                  instanceof Reading.Observed<List<String>>(List<String> names)
          ? Optional.of(names)
          : Optional.empty();
    }
  }

  /** By directory, a call of each task that keeps an entry there and notifies handlers. */
  private final Map<String, Map<TaskInstance, ModuleCall<?, ?>>> notifiers = new HashMap<>();

  private final UnreachedTasks unreached = new UnreachedTasks();

  public static Coverage of(HostRun host) {
    return host.part(Coverage.class, Coverage::new);
  }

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
      boolean affects =
          use.access() == PathUse.Access.AFFECTS || use.access() == PathUse.Access.CREATES;
      boolean writes =
          use.access() == PathUse.Access.WRITES || use.access() == PathUse.Access.EDITS;
      if (affects) {
        affected.add(path);
      }
      if (use.tree() && (affects || (writes && !found.statesThings()))) {
        trees
            .computeIfAbsent(path.replaceFirst("/?$", "/"), _ -> new ArrayList<>())
            .add(new TreeWriter(owner, call));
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
      } else if (writes && !found.statesThings()) {
        users.put(path + "/", task);
      }
    }
    footprint.resources().stream()
        .filter(use -> use.access() != ResourceUse.Access.REMOVES && !call.instance().isHandler())
        .map(ResourceUse::resource)
        .forEach(resource ->
            (Dependencies.UNIT_STATES.contains(resource.kind())
                    ? Dependencies.unitsNeededBy(resource.name())
                    : List.of(resource.name()))
                .forEach(name -> users.put(resource.kind() + " " + name, task)));
    found.replaced().ifPresent(thing -> things.add(thing.id()));
    for (Map.Entry<String, Thing> declared : found.declaredThings(footprint).entrySet()) {
      String id = declared.getKey();
      Thing thing = declared.getValue();
      things.add(id);
      things.add(ownership.id(id, thing, call));
      files.add(thing.file());
      pythonPackage(thing).ifPresent(pythonPackages::add);
      if (thing.isInFile()) {
        addPart(thing);
      } else if (writtenWhole.contains(thing.file())) {
        ownership.addWritten(id);
      }
    }
  }

  /** Adds the lines that a call has written, which its first probe could not see. */
  public void changed(ProbedCall<?, ?> after) {
    after.parts().forEach(this::addPart);
  }

  private void addPart(Thing part) {
    partsByFile.computeIfAbsent(part.file(), _ -> new ArrayList<>()).add(part);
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
    // A hidden path is empty, as the file of an account or a service is.
    if (entry.file().isEmpty()) {
      return;
    }
    files.add(entry.file());
    if (entry.writesWhole()) {
      writtenWhole.add(entry.file());
    }
  }

  private static Optional<Resource> pythonPackage(Thing thing) {
    return thing.kind().equals(PythonPackages.KIND)
        ? Optional.of(PythonPackages.normal(Resource.of(thing.kind(), thing.name())))
        : Optional.empty();
  }

  /** Returns whether a thing contains a declared one, is a part of one, or is another spelling. */
  boolean includes(Thing thing) {
    String file = thing.file();
    return thing.isPath()
        ? files.contains(file) || !files.subSet(file + "/", file + "0").isEmpty()
        : writtenWhole.contains(file)
            || pythonPackage(thing).filter(pythonPackages::contains).isPresent()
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
    String file = addition.file();
    return thing.isPath()
        ? affected.contains(file)
            || treesAround(file).anyMatch(tree -> tree.length() > addition.directory().length() + 1)
        : writtenWhole.contains(file)
            || partsByFile.getOrDefault(file, List.of()).stream()
                .anyMatch(part -> hasText(part, addition));
  }

  private Stream<String> treesAround(String path) {
    return IntStream.range(0, path.length())
        .filter(end -> path.charAt(end) == '/')
        .mapToObj(end -> path.substring(0, end + 1))
        .filter(trees::containsKey);
  }

  /** Asks the tasks that write all of a place for their entries, which costs a round trip each. */
  public void listTreesAround(String directory) {
    for (String tree : treesAround(directory + "/").toList()) {
      List<TreeWriter> writers = trees.getOrDefault(tree, new ArrayList<>());
      writers.removeIf(writer -> {
        Optional<List<String>> entries = writer.entries();
        entries.orElse(List.of()).forEach(name -> addWritten(tree + name));
        return entries.isPresent();
      });
      if (writers.isEmpty()) {
        trees.remove(tree);
        users.remove(tree);
      }
    }
  }

  private void addWritten(String path) {
    String normal = path.replaceAll("/(\\.?/)+", "/").replaceFirst("/$", "");
    files.add(normal);
    writtenWhole.add(normal);
  }

  /** Returns the doubt about an addition in a directory of which a task writes all. */
  Optional<KeepRule.Reason> treeOf(Addition addition) {
    return treesAround(addition.file())
        .flatMap(tree ->
            trees.getOrDefault(tree, List.of()).stream()
                .map(each ->
                    KeepRule.IN_WRITTEN_TREE.because(each.call().instance().task().name(), tree)))
        .findFirst();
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
