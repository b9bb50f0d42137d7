package dev.plumb.cli.command;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.drift.RecordUsers;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.undo.HostLogs;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.process.ExitStatus;
import dev.plumb.reversal.Reversals;
import dev.plumb.tool.history.RunHistory;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The runs whose former state the hosts of an inventory have kept. */
final class KeptRuns {
  private static final int MAX_CANDIDATES = 10;

  private final Queue<RecordUsers.Changers> changers = new ConcurrentLinkedQueue<>();
  private final List<Diagnostic> problems = new ArrayList<>();
  private final Map<String, Set<String>> hostsOfRuns = new HashMap<>();

  /** The latest first. */
  private final List<HostLogs.Stored> saved = new ArrayList<>();

  private final Event.RunEnded asked;

  KeptRuns(LoadedProject project) {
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
                });
    for (HostLogs host : logs) {
      problems.addAll(host.problems());
      saved.addAll(host.all());
      host.all()
          .forEach(
              log ->
                  hostsOfRuns
                      .computeIfAbsent(log.run().id(), _ -> new TreeSet<>())
                      .add(host.host()));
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

  boolean isEmpty() {
    return saved.isEmpty();
  }

  /** Returns the runs that have something to restore. */
  List<SavedRun> undoable() {
    return saved.stream()
        .filter(HostLogs.Stored::hasState)
        .map(HostLogs.Stored::run)
        .distinct()
        .toList();
  }

  /** Returns the later runs that have saved nothing, such as commands. */
  List<SavedRun> emptyAfter(SavedRun run) {
    List<SavedRun> undoable = undoable();
    return saved.stream()
        .map(HostLogs.Stored::run)
        .distinct()
        .filter(each -> each.id().compareTo(run.id()) > 0 && !undoable.contains(each))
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
   * @throws BadInputException if the user may mean another run
   */
  SavedRun last(List<String> identities, Predicate<SavedRun> hasPlaybook) {
    if (saved.isEmpty()) {
      return find(RunHistory.LAST);
    }
    SavedRun latest = undoable().stream().findFirst().orElse(saved.getFirst().run());
    // A copy of a project without git is only known by its playbook.
    if (!identities.contains(latest.project())
        && (!hasPlaybook.test(latest)
            || saved.stream().anyMatch(each -> identities.contains(each.run().project())))) {
      throw new BadInputException(
          "Run of another project",
          "The latest run on these hosts is from another project. Name a run by its ID:"
              + candidates());
    }
    if (changers.stream()
        .anyMatch(
            each ->
                each.beforeGap().contains(latest.id())
                    || each.runs().stream().anyMatch(by -> hides(by, latest)))) {
      throw new BadInputException(
          "Last run not kept",
          "The last run that changed these hosts had no keep_undo, an older plumb, or other names for them. To undo an earlier one, name its ID:"
              + candidates());
    }
    return !latest.undoes().isEmpty()
            && saved.stream().anyMatch(each -> each.run().equals(latest) && !each.finished())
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
        .orElseThrow(
            () ->
                new BadInputException(
                    "Nothing to undo",
                    "No host has kept the state before the run \"%s\". Hosts keep it for runs that change them, if the setting keep_undo or --keep-undo is above 0."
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
