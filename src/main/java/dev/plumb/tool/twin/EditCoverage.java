package dev.plumb.tool.twin;

import dev.plumb.module.ModuleTrait;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.project.playbook.Task;
import dev.plumb.tool.twin.Edit.Kind;
import dev.plumb.value.HostName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rule for "not tested": an edit is tested if a task that uses it has succeeded, for a service
 * that runs, and no task that uses it was kept from its work.
 */
final class EditCoverage {
  private static final String OTHER_HOSTS = "If it is for other hosts, name them with --limit.";

  private static final String CONDITION =
      "To meet a condition, use tests/vars.yml, --limit, --release or --image.";

  private final Traces traces;
  private final List<Trace> all;

  private final Map<HostName, List<ServiceStatus>> down;
  private final Set<String> hosts;
  private final Map<String, List<Trace>> byVariable = new HashMap<>();
  private final Map<Path, List<Trace>> byFile = new HashMap<>();
  private final Map<Path, List<Trace>> bySource = new HashMap<>();
  private final Map<HostName, List<Trace>> followers = new HashMap<>();
  private final Map<Trace, Optional<String>> obstacles = new HashMap<>();

  /**
   * @param down the services that should run on each twin, and do not
   * @param hosts the names of the inventory's hosts
   */
  EditCoverage(Traces traces, Map<HostName, List<ServiceStatus>> down, Set<String> hosts) {
    this.traces = traces;
    this.all = traces.ended();

    this.down = down;
    this.hosts = hosts;
    for (Trace trace : all) {
      index(bySource, Stream.of(trace.file), trace);
      index(byVariable, trace.variables.stream().map(Trace.Definition::name), trace);
      index(byFile, trace.files.stream(), trace);
      if (trace.isHandler() || trace.obstacle.isPresent()) {
        index(followers, Stream.of(trace.host), trace);
      }
    }
  }

  private static <K> void index(Map<K, List<Trace>> index, Stream<K> keys, Trace trace) {
    keys.distinct().forEach(key -> index.computeIfAbsent(key, _ -> new ArrayList<>()).add(trace));
  }

  /** Returns whether a task has used a file, or a directory with it. */
  boolean isCopied(Path file) {
    return !bySource.containsKey(file) && copiers(file).findAny().isPresent();
  }

  /** Returns whether tasks or variables have come from a file. */
  boolean isRead(Path file) {
    return bySource.containsKey(file) || readers(each -> isIn(each, file)).findAny().isPresent();
  }

  /** Returns whether an edit has nothing that could be tested. */
  boolean isIdle(Edit edit) {
    return switch (edit.kind()) {
      // The hosts of a file that no twin reads may run other tasks.
      case REMOVED_VARIABLE ->
          !byVariable.containsKey(edit.name())
              && (isRead(edit.path()) || !Files.exists(edit.path()));
      case INVENTORY_LINE ->
          edit.name().matches("\\S+") && !edit.name().contains("=") && host(edit).isEmpty();
      default -> false;
    };
  }

  /** Returns why an edit is not tested, with the remedy. */
  Optional<String> doubt(Edit edit) {
    List<Trace> users = users(edit).toList();
    return users.stream()
        .flatMap(user -> obstacle(user).stream())
        .findFirst()
        .or(() ->
            users.stream().anyMatch(user -> user.hasSucceeded)
                ? withoutEffect(edit, users)
                : isOfConnection(edit) ? Optional.empty() : Optional.of(unused(edit, users)));
  }

  private Optional<String> obstacle(Trace user) {
    return obstacles.computeIfAbsent(
        user,
        _ ->
            user.obstacle.or(() ->
                user.hasSucceeded
                    ? Gaps.after(
                        user,
                        followers.getOrDefault(user.host, List.of()),
                        down.getOrDefault(user.host, List.of()))
                    : Optional.empty()));
  }

  private Stream<Trace> users(Edit edit) {
    return switch (edit.kind()) {
      case TASK, GUARDED_TASK -> written(edit);
      case INCLUDE ->
          Stream.concat(written(edit), all.stream().filter(each -> isIncluded(each, edit.name())));
      case PLAY -> all.stream().filter(each -> isOfPlay(each, edit));
      case VARIABLE ->
          byVariable.getOrDefault(edit.name(), List.of()).stream()
              .filter(each -> each.variables.stream().anyMatch(defines(edit)));
      case REMOVED_VARIABLE -> byVariable.getOrDefault(edit.name(), List.of()).stream();
      case INVENTORY_LINE -> ofLine(edit);
      case OTHER_INVENTORY -> Stream.empty();
      case FILE ->
          Stream.of(
                  copiers(edit.path()),
                  readers(each -> isIn(each, edit.path())),
                  bySource.getOrDefault(edit.path(), List.of()).stream(),
                  all.stream().filter(each -> isCodeOf(each, edit)))
              .flatMap(each -> each);
      // The base has the same roles, so any of its faults may be theirs.
      case REQUIREMENTS -> all.stream();
      // Another file of that name may have taken its place.
      case REMOVED_FILE ->
          all.stream()
              .filter(each ->
                  each.files.stream().anyMatch(file -> file.endsWith(edit.file().baseName())));
    };
  }

  private Stream<Trace> written(Edit edit) {
    return bySource.getOrDefault(edit.path(), List.of()).stream()
        .filter(each -> edit.lines().contains(each.place.line()));
  }

  private Stream<Trace> copiers(Path file) {
    return Stream.iterate(Optional.of(file), Optional::isPresent, each -> each.map(Path::getParent))
        .flatMap(each -> byFile.getOrDefault(each.orElseThrow(), List.of()).stream());
  }

  private Stream<Trace> readers(Predicate<Trace.Definition> wanted) {
    return all.stream().filter(each -> each.variables.stream().anyMatch(wanted));
  }

  private Stream<Trace> ofLine(Edit edit) {
    List<Trace> readers = readers(defines(edit).and(each -> !isOfLogin(each))).toList();
    return readers.isEmpty()
        ? all.stream().filter(each -> host(edit).equals(Optional.of(each.host.value())))
        : readers.stream();
  }

  private Optional<String> host(Edit line) {
    return Optional.of(line.name().split(":?(\\s|$)", 2)[0]).filter(hosts::contains);
  }

  private static Predicate<Trace.Definition> defines(Edit edit) {
    int line = edit.place().line();
    return each ->
        edit.kind() == Kind.INVENTORY_LINE
            ? isIn(each, edit.path()) && each.firstLine() <= line && line <= each.lastLine()
            : each.name().equals(edit.name()) && isIn(each, edit.path());
  }

  private static boolean isIn(Trace.Definition definition, Path file) {
    return definition.file().equals(Optional.of(file));
  }

  private static boolean isOfLogin(Trace.Definition definition) {
    return definition.name().matches("(ansible|plumb)_.*");
  }

  private boolean isOfConnection(Edit edit) {
    return traces.ofConnections().stream().anyMatch(defines(edit).and(EditCoverage::isOfLogin));
  }

  private static boolean isIncluded(Trace trace, String target) {
    String name = target.substring(target.lastIndexOf('/') + 1);
    Stream<String> roles =
        trace.task.flatMap(task -> task.location().role()).stream()
            .flatMap(role -> role.withParents())
            .flatMap(role -> Stream.of(role.name(), role.fullName()));
    return !name.isEmpty()
        && (roles.anyMatch(role -> role.equals(name) || role.equals(target))
            || trace.file.endsWith(name)
            || trace
                .instance
                .filter(each -> ("/" + each.play().place().source().name()).endsWith("/" + name))
                .isPresent()
            || trace.variables.stream()
                .flatMap(each -> each.file().stream())
                .anyMatch(file -> file.endsWith(name)));
  }

  private boolean isOfPlay(Trace trace, Edit play) {
    return trace
        .instance
        .map(each -> each.play().place())
        .filter(place -> play.lines().contains(place.line()))
        .filter(place -> traces.real(place.source().name()).equals(play.path()))
        .isPresent();
  }

  /** The module of a task, and the dependencies of its role. */
  private boolean isCodeOf(Trace trace, Edit edit) {
    return trace
        .task
        .filter(task ->
            (edit.file().name().matches("(.*/)?(library|modules)/[^/]+")
                    && edit.file().baseName().replaceFirst("\\.\\w+$", "").equals(task.module()))
                || task.location().role().stream()
                    .flatMap(role -> role.withParents())
                    .anyMatch(
                        role -> edit.path().startsWith(traces.real(role.folder()).resolve("meta"))))
        .isPresent();
  }

  /** A task in sync has not tried a command, or the branch of a template that was edited. */
  private static Optional<String> withoutEffect(Edit edit, List<Trace> users) {
    if (users.stream().anyMatch(Trace::hasNewEffect)) {
      return Optional.empty();
    }
    if (edit.kind() == Kind.GUARDED_TASK) {
      return Optional.of(
          "Its guard has kept it from running, as it would on a host that has the base. Try it on a new host, with plumb test without --base.");
    }
    Optional<Trace> loop =
        users.stream()
            .filter(user ->
                user.hasSucceeded
                    && user.omission.isPresent()
                    && user.task.flatMap(Task::loop).isPresent())
            .findFirst();
    if (loop.isPresent()
        && Set.of(Kind.TASK, Kind.VARIABLE, Kind.INVENTORY_LINE).contains(edit.kind())) {
      return Optional.of(
          "It has changed nothing, and %s has left out an item: %s. %s"
              .formatted(loop.get().label(), loop.get().omission.orElseThrow(), CONDITION));
    }
    return edit.kind() == Kind.FILE && users.stream().allMatch(user -> writes(user, edit))
        ? Optional.of(
            "It has changed nothing on any twin. Unless only a comment differs, the edit is in a branch that they do not take. "
                + CONDITION)
        : Optional.empty();
  }

  private static boolean writes(Trace user, Edit file) {
    return user.files.stream().anyMatch(file.path()::startsWith)
        && !user.paths.isEmpty()
        && user.task
            .filter(
                task -> task.changedWhen().isEmpty() && !task.has(ModuleTrait.TAKES_COMMAND_LINE))
            .isPresent();
  }

  private String unused(Edit edit, List<Trace> users) {
    Optional<Trace> omitted = users.stream().filter(user -> user.omission.isPresent()).findFirst();
    if (omitted.isPresent()) {
      return "%s has done nothing: %s. %s"
          .formatted(omitted.get().label(), omitted.get().omission.orElseThrow(), CONDITION);
    }
    return switch (edit.kind()) {
      case TASK, GUARDED_TASK, INCLUDE, PLAY ->
          "No twin has run it. A handler runs only after a change. " + OTHER_HOSTS;
      case VARIABLE ->
          byVariable.getOrDefault(edit.name(), List.of()).stream()
              .flatMap(each -> each.variables.stream())
              .filter(each -> each.name().equals(edit.name()) && each.file().isPresent())
              .findFirst()
              .map(other ->
                  "On the twins, %s overrides it. %s".formatted(other.place(), OTHER_HOSTS))
              .orElse("No task that has run uses it. " + CONDITION);
      case OTHER_INVENTORY -> "The test has read another inventory. Name this one with -i.";
      case REMOVED_FILE ->
          "A task still names it, and has not run. Remove the task too, or keep the file.";
      case REMOVED_VARIABLE -> "No task that has run uses its file. " + OTHER_HOSTS;
      case INVENTORY_LINE, FILE, REQUIREMENTS -> "No task that has run uses it. " + CONDITION;
    };
  }
}
