package dev.plumb.engine.predict;

import dev.plumb.change.Change;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileSource;
import dev.plumb.value.RecordComponents;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Guesses the footprint of a module that declares none, from the names of its arguments, changes
 * and results. It keeps modules working that were written before footprints existed; no built-in
 * module passes through it.
 */
@SuppressWarnings("deprecation") // The traits that footprints replace.
final class GuessedFootprint {

  private static final String ABSENT = ChangeWords.ABSENT;

  /** Common arguments that declare no state. */
  private static final Set<String> OPTIONS =
      Set.of("daemonReload", "updateCache", "cacheValidTime");

  /** The kinds that such a module may mean by a name: a user has a group, a package a service. */
  private static final List<String> SHARED_KINDS =
      List.of(Resource.USER, Resource.GROUP, Resource.PACKAGE);

  /**
   * An argument that is set.
   *
   * @param names its name, after those of the records that contain it
   */
  private record SetArgument(List<String> names, Object value) {

    boolean isIn(String name) {
      return names.contains(name);
    }

    SetArgument in(SetArgument directory) {
      return (isIn("creates") || isIn("removes")) && path().isEmpty()
          ? new SetArgument(names, directory.value + "/" + value)
          : this;
    }

    Optional<RemotePath> path() {
      return switch (value) {
        case RemotePath path -> Optional.of(path);
        case FileSource.OnHost source -> Optional.of(source.path());
        case String text when text.startsWith("/") && text.indexOf('\0') < 0 ->
            Optional.of(RemotePath.of(Path.of(text).normalize().toString()));
        default -> Optional.empty();
      };
    }
  }

  private final ModuleCall<?, ?> call;
  private final List<SetArgument> arguments = new ArrayList<>();

  GuessedFootprint(ModuleCall<?, ?> call) {
    this.call = call;
    add(List.of(), call.spec());
    // The guards of a command are relative to its working directory.
    arguments.stream()
        .filter(argument -> argument.isIn("chdir"))
        .findFirst()
        .ifPresent(directory -> arguments.replaceAll(argument -> argument.in(directory)));
    arguments.removeIf(argument -> argument.isIn("chdir"));
  }

  private void add(List<String> names, Object value) {
    switch (value) {
      case Optional<?> optional -> optional.ifPresent(inner -> add(names, inner));
      case Collection<?> list -> list.forEach(inner -> add(names, inner));
      case RemotePath _, FileSource _, Value _ -> arguments.add(new SetArgument(names, value));
      case Record structure -> {
        for (RecordComponent component : RecordComponents.of(structure.getClass())) {
          List<String> inner = new ArrayList<>(names);
          inner.add(component.getName());
          add(inner, Canonical.component(structure, component));
        }
      }
      default -> arguments.add(new SetArgument(names, value));
    }
  }

  /** Returns the footprint of a task that plans these changes. */
  Footprint footprint(List<Change> planned) {
    boolean readOnly = call.module() instanceof ReadOnlyModule;
    boolean reports = readOnly && call.instance().task().register().isPresent();
    boolean tree = has(ModuleTrait.USES_DIRECTORY_TREES) || copiesTree();
    Set<RemotePath> changed = readOnly ? new LinkedHashSet<>() : changed();
    List<PathUse> uses = new ArrayList<>();
    changed.forEach(path -> uses.add(changing(path, planned)));
    PathUse.Access reading =
        reports || has(ModuleTrait.USES_WHOLE_FILES) ? PathUse.Access.READS : PathUse.Access.NEEDS;
    arguments.stream()
        .flatMap(argument -> argument.path().stream())
        .filter(path -> !changed.contains(path))
        .forEach(path -> uses.add(PathUse.of(reading, path)));
    Set<PathUse.Permission> permissions =
        reports || hasArgument(Change.PERMISSIONS)
            ? EnumSet.allOf(PathUse.Permission.class)
            : Set.of();
    uses.replaceAll(use -> use.withTree(tree).withPermissions(permissions));
    return new Footprint(uses, readOnly ? List.of() : resources(), reach());
  }

  private Footprint.Reach reach() {
    if (has(ModuleTrait.INSTALLS_PACKAGES)) {
      return Footprint.Reach.INSTALLS_PACKAGES;
    }
    return has(ModuleTrait.CHANGES_ONLY_NAMED_FILES) && !copiesTree()
        ? Footprint.Reach.NOTHING_ELSE
        : Footprint.Reach.OTHER_FILES;
  }

  private PathUse changing(RemotePath path, List<Change> planned) {
    Optional<SetArgument> source = arguments.stream().filter(each -> each.isIn("src")).findFirst();
    if (source.isPresent() && state().equals("[link]")) {
      // By name: a symbolic link before ".." is not followed.
      Path target = Path.of(path.value()).resolveSibling(source.get().value().toString());
      return PathUse.link(path, RemotePath.of(target.normalize().toString()));
    }
    PathUse.Access access = PathUse.Access.CREATES;
    if (has(ModuleTrait.USES_WHOLE_FILES)) {
      access = PathUse.Access.WRITES;
    } else if (has(ModuleTrait.EDITS_TEXT)) {
      access = PathUse.Access.EDITS;
    } else if (planned.stream().anyMatch(GuessedFootprint::createsDirectory)) {
      access = PathUse.Access.DIRECTORY;
    }
    return PathUse.of(access, path);
  }

  /** Returns what these changes do to each path of the footprint that the task may change. */
  Set<Aspect> aspects(List<Change> planned) {
    Set<Aspect> aspects = EnumSet.noneOf(Aspect.class);
    for (Change change : planned) {
      aspects.add(aspect(change));
      if (change.after().equals(ABSENT)) {
        aspects.add(Aspect.FILES_BELOW);
      }
    }
    return aspects;
  }

  private Aspect aspect(Change change) {
    boolean wholeFiles = has(ModuleTrait.USES_WHOLE_FILES);
    boolean comesOrGoes = change.before().equals(ABSENT) || change.after().equals(ABSENT);
    if (has(ModuleTrait.TAKES_COMMAND_LINE)
        || change.property().equals("state")
        || (comesOrGoes && (wholeFiles || change.property().equals("content")))) {
      return Aspect.EXISTENCE;
    }
    if (Change.PERMISSIONS.contains(change.property())) {
      return Aspect.PERMISSIONS;
    }
    return wholeFiles ? Aspect.CONTENT : Aspect.PART_OF_CONTENT;
  }

  static boolean createsDirectory(Change change) {
    return change.property().equals("state") && change.after().equals("directory");
  }

  /** Returns whether a task with this result found nothing at its paths. */
  boolean foundNothing(Map<String, Value> result) {
    return hasArgument(Set.of("removes"))
        || result.getOrDefault("state", Value.text("")).toString().equals(ABSENT)
        || result.getOrDefault("matched", Value.text("")).toString().equals("0")
        || result.values().stream()
            .anyMatch(
                value ->
                    value instanceof Value.Entries found
                        && found.get("exists").filter(Value.bool(false)::equals).isPresent());
  }

  /** Something without a name, such as a rule, is identified by its arguments. */
  private List<ResourceUse> resources() {
    if (has(ModuleTrait.CHANGES_ONLY_NAMED_FILES) || has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return List.of();
    }
    String module = call.module().name();
    Map<String, List<Object>> given = new TreeMap<>();
    for (SetArgument argument : arguments) {
      given
          .computeIfAbsent(argument.names().getFirst(), _ -> new ArrayList<>())
          .add(argument.value());
    }
    given.keySet().removeAll(OPTIONS);
    List<Object> written = given.getOrDefault("name", List.of());
    if (has(ModuleTrait.SETS_ONE_VALUE)) {
      return List.of(ResourceUse.of(Resource.of(module), true).with("name", written));
    }
    List<String> names =
        written.stream().map(name -> name.toString().split("[<=>]", 2)[0]).toList();
    Map<String, Object> settings = new HashMap<>(given);
    settings.replace("state", state());
    if (names.equals(written.stream().map(Object::toString).toList())) {
      // They have no versions, so they declare nothing.
      settings.remove("name");
    }
    ResourceUse.Access access =
        state().contains(ABSENT) || state().contains("removed")
            ? ResourceUse.Access.REMOVES
            : ResourceUse.Access.KEEPS;
    if (names.isEmpty()) {
      given.keySet().removeAll(Set.of("state", "delete"));
      return List.of(new ResourceUse(Resource.of(module, Canonical.text(given)), access, settings));
    }
    List<ResourceUse> uses = new ArrayList<>();
    for (String name : names) {
      uses.add(new ResourceUse(Resource.of(module, name), access, settings));
      ResourceUse.Access shared =
          access == ResourceUse.Access.KEEPS
              ? ResourceUse.Access.NEEDS
              : ResourceUse.Access.AFFECTS;
      SHARED_KINDS.forEach(kind -> uses.add(ResourceUse.of(shared, Resource.of(kind, name))));
      uses.add(ResourceUse.of(shared, Resource.of(Resource.RUNNING_SERVICE, name + ".service")));
    }
    return uses;
  }

  private String state() {
    return arguments.stream()
        .filter(argument -> argument.isIn("state"))
        .map(SetArgument::value)
        .toList()
        .toString()
        .toLowerCase(Locale.ROOT)
        .replaceAll("restarted|reloaded", "started");
  }

  private boolean has(ModuleTrait trait) {
    return call.instance().task().has(trait);
  }

  private boolean hasArgument(Set<String> names) {
    return arguments.stream().anyMatch(argument -> names.stream().anyMatch(argument::isIn));
  }

  /** Returns whether a directory is copied, or files of the host itself. */
  private boolean copiesTree() {
    return arguments.stream()
        .map(SetArgument::value)
        .anyMatch(
            value -> value instanceof FileSource.Folder || value instanceof FileSource.OnHost);
  }

  /** Returns the paths that the task changes, or changes instead if one is a directory. */
  private Set<RemotePath> changed() {
    Set<String> names =
        hasArgument(Set.of("dest")) ? Set.of("dest") : Set.of("path", "creates", "removes");
    List<RemotePath> managed =
        arguments.stream()
            .filter(argument -> names.stream().anyMatch(argument::isIn))
            .flatMap(argument -> argument.path().stream())
            .toList();
    Set<RemotePath> changed = new LinkedHashSet<>(managed);
    for (SetArgument argument : arguments) {
      if (argument.value() instanceof FileSource source && !source.name().equals("..")) {
        managed.forEach(path -> changed.add(path.child(source.name())));
      }
    }
    return changed;
  }
}
