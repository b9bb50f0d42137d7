package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.outage.TaskEffect;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one task has used and done on one host. {@link Traces} guards it. */
final class Trace {
  private static final Pattern ADDRESS = Pattern.compile("://(?:[^/@\\s]*@)?([\\w.-]+)");

  /**
   * The definition of a variable that a task has read.
   *
   * @param file empty if it is undefined or computed
   */
  record Definition(String name, Optional<Path> file, String place, int firstLine, int lastLine) {}

  final HostName host;
  final Place place;
  final Path file;
  final Set<Definition> variables = new HashSet<>();
  final Set<Path> files = new HashSet<>();

  /** The paths on the host that it writes. */
  final Set<String> paths = new HashSet<>();

  /** The parts of all its paths, and the names of its resources. */
  final Set<String> words = new HashSet<>();

  /** The services and packages that it keeps. */
  final Set<String> provided = new HashSet<>();

  /** The resources that it changes or may change. */
  private final Set<Resource> resources = new HashSet<>();

  /** The digests of the arguments of its calls. */
  private final Set<String> calls = new TreeSet<>();

  /** The hosts of the URLs in its arguments. */
  final Set<String> sources = new HashSet<>();

  /** The arguments of the calls that have not succeeded, with their secrets. Never shown. */
  final List<String> arguments = new ArrayList<>();

  Optional<Task> task = Optional.empty();
  Optional<TaskInstance> instance = Optional.empty();
  String name = "";

  /** Its position among the tasks that have ended; 0 until then. */
  int order;

  boolean hasSucceeded;
  boolean hasChanged;
  boolean hasUndeclaredReach;

  /** Whether its next result only looks like a success. */
  boolean hasHiddenFailure;

  /** Why it was skipped, or its failure ignored. */
  Optional<String> omission = Optional.empty();

  /** Sentences on why it could not do its work on the twin, and on the remedy. */
  Optional<String> obstacle = Optional.empty();

  /** For each item, the changed lines of each of its runs, without times. */
  private final Map<Optional<String>, List<Set<String>>> changedLines = new HashMap<>();

  Trace(HostName host, Place place, Path file) {
    this.host = host;
    this.place = place;
    this.file = file;
  }

  void add(ModuleCall<?, ?> call, TaskResult result) {
    instance = Optional.of(call.instance());
    task = Optional.of(call.instance().task());
    Footprint footprint = call.footprint();
    hasUndeclaredReach |=
        footprint.reach() == Footprint.Reach.UNDECLARED || call.mayReachOtherHosts();
    words.addAll(TaskEffect.wordsOf(footprint));
    for (PathUse use : footprint.paths()) {
      if (use.changes()) {
        paths.add(use.path().value());
      }
    }
    for (var use : footprint.resources()) {
      if (!use.needs()) {
        resources.add(use.resource());
      }
      if (use.manages()
          && Set.of(Resource.PACKAGE, Resource.RUNNING_SERVICE).contains(use.resource().kind())) {
        provided.add(ServiceStatus.stem(use.resource().name()));
      }
    }
    String text = Canonical.text(call.spec());
    calls.add(Bytes.utf8(text).sha256().hex());
    ADDRESS.matcher(text).results().forEach(url -> sources.add(url.group(1)));
    if (result.problem().isPresent() || result.hasCause(ResultCause.Kind.LEFT_OUT)) {
      arguments.add(text);
    }
  }

  void add(TaskResult result) {
    name = result.task();
    if (result.status() == Status.CHANGED) {
      hasChanged = true;
      changedLines.computeIfAbsent(result.item(), _ -> new ArrayList<>()).add(changedLines(result));
    }
    hasSucceeded |=
        !hasHiddenFailure && (result.status() == Status.CHANGED || result.status() == Status.OK);
    if (result.status() == Status.SKIPPED) {
      omission = Optional.of(result.message().orElse("it has nothing to do"));
    } else if (result.problem().isPresent() || hasHiddenFailure) {
      omission = Optional.of("it fails, which the playbook accepts");
    }
    hasHiddenFailure = false;
  }

  private static Set<String> changedLines(TaskResult result) {
    return result.differences().stream()
        .flatMap(change ->
            change.diff().isEmpty()
                ? Stream.of(change.property())
                : change.diff().stream().filter(line -> !line.startsWith(" ")))
        .map(BaseFaults::steady)
        .collect(Collectors.toSet());
  }

  /** Returns whether it has changed more than it does in each run, as with a time in a file. */
  boolean hasNewEffect() {
    return changedLines.values().stream().anyMatch(runs -> !isRoutine(runs));
  }

  private static boolean isRoutine(List<Set<String>> runs) {
    return runs.size() > 1
        && runs.getFirst().stream().anyMatch(line -> line.startsWith("@@"))
        && runs.getLast().containsAll(runs.getFirst());
  }

  /** Returns its module and what that changes, or its arguments if it declares nothing. */
  String subject() {
    List<String> things =
        Stream.concat(paths.stream(), resources.stream().map(Resource::toString)).sorted().toList();
    return task.map(Task::module).orElse(name) + (things.isEmpty() ? calls : things);
  }

  /** Returns whether it changes something that another task keeps. */
  boolean disturbs(Trace other) {
    return host.equals(other.host)
        && (!Collections.disjoint(paths, other.paths)
            || other.resources.stream()
                .anyMatch(each ->
                    resources.contains(each) || resources.contains(Resource.all(each.kind()))));
  }

  String label() {
    return "\"%s\" on %s".formatted(name, host);
  }

  boolean isHandler() {
    return instance.filter(TaskInstance::isHandler).isPresent();
  }

  boolean notifies(Trace handler) {
    return hasChanged
        && handler.isHandler()
        && task.stream()
            .flatMap(own -> own.notifies().stream())
            .map(Object::toString)
            .anyMatch(notification ->
                handler.instance.orElseThrow().isCalled(notification, handler.name)
                    || handler.task.orElseThrow().listen().contains(notification));
  }

  Optional<String> role() {
    return task.flatMap(own -> own.location().role()).map(role -> role.name());
  }
}
