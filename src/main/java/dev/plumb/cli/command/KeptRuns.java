package dev.plumb.cli.command;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.drift.RecordUsers;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.process.ExitStatus;
import dev.plumb.protect.Reversals;
import dev.plumb.protect.undo.HostLogs;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.protect.undo.SavedVariables;
import dev.plumb.tool.history.RunHistory;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The runs whose former state the hosts of an inventory have kept. */
final class KeptRuns {
  private static final int MAX_CANDIDATES = 10;
  private static final int MAX_CHANGES = 3;

  private final Queue<RecordUsers.Changers> changers = new ConcurrentLinkedQueue<>();
  private final List<Diagnostic> problems = new ArrayList<>();
  private final Map<String, Set<String>> hostsOfRuns = new HashMap<>();

  /** The latest first. */
  private final List<HostLogs.Stored> saved = new ArrayList<>();

  private final Event.RunEnded asked;
  private final Map<String, Set<String>> changes = new ConcurrentHashMap<>();

  KeptRuns(LoadedProject project) {
    this(project, false);
  }

  /**
   * @param readsChanges whether to find out what each run has changed, which costs a request
   */
  KeptRuns(LoadedProject project, boolean readsChanges) {
    Queue<HostLogs> logs = new ConcurrentLinkedQueue<>();
    asked =
        new Reversals(project.engine(problems::add))
            .savedRuns(
                project.playbooks(),
                project.allHosts(),
                project.inventory(),
                project.runner().hosts().run(),
                each -> {
                  logs.add(each);
                  changers.addAll(each.changers());
                  if (readsChanges) {
                    each.changes()
                        .forEach((id, things) ->
                            changes.merge(
                                id,
                                things,
                                (one, other) ->
                                    Stream.concat(one.stream(), other.stream())
                                        .collect(Collectors.toCollection(LinkedHashSet::new))));
                  }
                });
    for (HostLogs host : logs) {
      problems.addAll(host.problems());
      saved.addAll(host.all());
      host.all()
          .forEach(log ->
              hostsOfRuns.computeIfAbsent(log.run().id(), _ -> new TreeSet<>()).add(host.host()));
    }
    saved.sort(Comparator.comparing((HostLogs.Stored each) -> each.run().id()).reversed());
  }

  List<Diagnostic> problems() {
    return problems.stream().distinct().toList();
  }

  Set<HostName> hosts() {
    return asked.hosts().keySet();
  }

  boolean lacksHosts() {
    return ExitStatus.of(asked, RunOptions.Mode.APPLY) == ExitStatus.UNREACHABLE;
  }

  /** Returns the hosts that do not answer. */
  List<HostName> down() {
    return asked.hosts().entrySet().stream()
        .filter(host -> host.getValue().unreachable())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns whether all hosts that a run has changed are known to have answered. */
  boolean hasAllHostsOf(SavedRun run) {
    int found = hostsOf(run).size();
    return logsOf(run).allMatch(log -> log.hosts() == found);
  }

  Set<String> hostsOf(SavedRun run) {
    return hostsOfRuns.getOrDefault(run.id(), Set.of());
  }

  private Stream<HostLogs.Stored> logsOf(SavedRun run) {
    return saved.stream().filter(log -> log.run().id().equals(run.id()));
  }

  /** Returns the values of a run's variables on which all its hosts agree. */
  Map<String, Value> variablesOf(SavedRun run) {
    return logsOf(run)
        .map(log -> log.run().variables())
        .reduce(SavedVariables::confirmedBy)
        .orElseThrow()
        .values();
  }

  boolean isEmpty() {
    return saved.isEmpty();
  }

  /** Returns the runs that have something to restore. */
  List<SavedRun> undoable() {
    Set<String> ids = new HashSet<>();
    return saved.stream()
        .filter(HostLogs.Stored::hasState)
        .map(HostLogs.Stored::run)
        .filter(run -> ids.add(run.id()))
        .toList();
  }

  /** Returns the later runs that have saved nothing, such as commands. */
  List<SavedRun> emptyAfter(SavedRun run) {
    Set<String> seen =
        undoable().stream().map(SavedRun::id).collect(Collectors.toCollection(HashSet::new));
    return saved.stream()
        .map(HostLogs.Stored::run)
        .filter(each -> each.id().compareTo(run.id()) > 0 && seen.add(each.id()))
        .toList();
  }

  /**
   * Returns the failed applies right before an apply, which has continued them; the latest first.
   */
  List<SavedRun> failedBefore(SavedRun run) {
    Set<String> undone =
        saved.stream().map(each -> each.run().undoes()).collect(Collectors.toSet());
    return undoable().stream()
        .filter(each ->
            run.kind().equals(SavedRun.APPLY)
                && each.owner().equals(run.owner())
                && each.id().compareTo(run.id()) < 0)
        .takeWhile(each ->
            each.kind().equals(SavedRun.APPLY)
                && !undone.contains(each.id())
                && logsOf(each).anyMatch(HostLogs.Stored::failed))
        .toList();
  }

  Optional<SavedRun> unfinishedUndoOf(SavedRun run) {
    return saved.stream()
        .filter(each -> !each.finished() && each.run().undoes().equals(run.id()))
        .map(HostLogs.Stored::run)
        .findFirst();
  }

  /**
   * @param hasPlaybook whether the project has the playbook of a run
   * @param isMeant selects the runs that come first, whatever their age
   * @throws BadInputException if the user may mean another run
   */
  SavedRun last(
      List<String> identities, Predicate<SavedRun> hasPlaybook, Predicate<SavedRun> isMeant) {
    if (saved.isEmpty()) {
      return find(RunHistory.LAST);
    }
    SavedRun latest =
        Stream.concat(undoable().stream().filter(isMeant), undoable().stream())
            .findFirst()
            .orElse(saved.getFirst().run());
    // A copy of a project without git is only known by its playbook.
    if (!identities.contains(latest.project())
        && (!hasPlaybook.test(latest)
            || saved.stream().anyMatch(each -> identities.contains(each.run().project())))) {
      throw new BadInputException(
          "Run of another project",
          "The latest run %s is from another project. Name a run by its ID:"
                  .formatted(
                      undoable().indexOf(latest) > 0 ? "of this inventory" : "on these hosts")
              + candidates());
    }
    if (changers.stream()
        .anyMatch(each ->
            each.beforeGap().contains(latest.id())
                || each.runs().stream().anyMatch(by -> hides(by, latest)))) {
      throw new BadInputException(
          "Last run not kept",
          "The last run that changed these hosts had keep_undo: 0, an older plumb, or other names for them. To undo an earlier one, name its ID:"
              + candidates());
    }
    return !latest.undoes().isEmpty() && logsOf(latest).anyMatch(each -> !each.finished())
        ? find(latest.undoes())
        : latest;
  }

  /** The record has only the directory of a project, which differs between clones. */
  private boolean hides(LastApplied other, SavedRun latest) {
    return other.run().compareTo(latest.id()) > 0
        && !hostsOfRuns.containsKey(other.run())
        && (other.project().equals(latest.by().project())
            || other.playbook().equals(latest.by().playbook()));
  }

  SavedRun find(String id) {
    return saved.stream()
        .map(HostLogs.Stored::run)
        .filter(run -> run.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new BadInputException(
                "Nothing to undo",
                "No host has kept the state before the run \"%s\". Hosts keep it for runs that change them, if the setting keep_undo or --keep-undo is above 0. For a run on other hosts, name their inventory with -i."
                        .formatted(id)
                    + (undoable().isEmpty() ? "" : " They have:" + candidates())));
  }

  String candidates() {
    return undoable().stream()
        .limit(MAX_CANDIDATES)
        .map(run -> "\n    " + describe(run))
        .collect(Collectors.joining());
  }

  String describe(SavedRun run) {
    Set<String> hosts = hostsOfRuns.getOrDefault(run.id(), Set.of());
    return Redaction.withoutControls(
        "%s: %s, by %s at %s (%s), on %s"
            .formatted(
                run.id(),
                run.undoes().isEmpty()
                    ? run.by().project() + "/" + run.by().playbook()
                    : "the undo of " + run.undoes(),
                run.by().user(),
                run.by().time(),
                age(run),
                hosts.size() > 3 ? hosts.size() + " hosts" : String.join(", ", hosts)));
  }

  /** Describes a run for the list: also its kind, its inventory and what it has changed. */
  String describeWithChanges(SavedRun run) {
    Set<String> things = changes.getOrDefault(run.id(), Set.of());
    return describe(run)
        + Redaction.withoutControls(
            "; "
                + (run.kind().isEmpty() ? "it" : "the " + run.kind())
                + (run.owner().inventory().isEmpty() ? "" : " with " + run.owner().inventory())
                + run.variables().texts().keySet().stream()
                    .limit(MAX_CHANGES)
                    .map(name -> " -e " + name)
                    .collect(Collectors.joining())
                + " changed "
                + (things.isEmpty()
                    ? "nothing that an undo restores"
                    : things.stream()
                        .limit(MAX_CHANGES)
                        .collect(Collectors.joining(", "))
                        .replace("\n", "\\n"))
                + (things.size() > MAX_CHANGES
                    ? " and " + (things.size() - MAX_CHANGES) + " more"
                    : ""));
  }

  private static String age(SavedRun run) {
    try {
      Duration age = Duration.between(Instant.parse(run.by().time()), Instant.now());
      if (age.toDays() > 1) {
        return age.toDays() + " days ago";
      }
      return age.toHours() > 1
          ? age.toHours() + " hours ago"
          : Math.max(0, age.toMinutes()) + " min ago";
    } catch (DateTimeException _) {
      return "age unknown";
    }
  }
}
