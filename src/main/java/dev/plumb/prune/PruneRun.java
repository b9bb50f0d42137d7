package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.task.HostDifferences;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.Judge;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.protect.undo.UndoPlan;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Dependencies;
import dev.plumb.prune.leftover.HostSurvey;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A prune: lists, asks, removes, checks again, and only then runs handlers. */
final class PruneRun {
  static final String TASK = "prune";

  private final EngineRun run;
  private final Prune prune;
  private final RecordOptions options;
  private final ProjectChecks checks;
  private final Restorations restorations;
  private final TaskContext context;
  private final Judge judge;
  private final Set<String> markers = new HashSet<>();

  /** The hosts with removals that are neither verified nor taken back. */
  private final Set<HostName> unverified = new TreeSet<>();

  private final Set<HostName> pruned = new HashSet<>();

  /** The hosts whose log has the only copy of something that plumb did not make. */
  private final Set<HostName> withCopies = new HashSet<>();

  PruneRun(EngineRun run, Prune prune, RecordOptions options, ProjectChecks checks) {
    this.run = run;
    this.prune = prune;
    this.options = options;
    this.checks = checks;
    this.restorations = Restorations.of(run);
    this.context = restorations.shared().tasks();
    this.judge = run.feature(Judge.class);
  }

  /**
   * @param problems of the playbooks
   */
  Event.RunEnded run(List<Diagnostic> problems) {
    List<Event> trouble = new ArrayList<>();
    EngineRun check =
        checks.first(event -> {
          if (isTrouble(event)) {
            trouble.add(event);
          }
        });
    SortedMap<HostName, List<Candidate>> found = new TreeMap<>();
    AdditionSearch additions = new AdditionSearch(check, false);
    Event.RunEnded _ =
        Leftovers.search(
                check,
                Optional.of(additions),
                search -> found.putAll(search.find(Optional.of(prune))))
            .run(problems);
    if (prune.onlyDrift()) {
      // What goes only with a unit file stays if that does.
      found
          .values()
          .forEach(all ->
              all.removeIf(each ->
                  !each.isForeign() && (each.addition().isEmpty() || !each.entry().isDropped())));
    }
    check.requireKnownHosts();
    if (!found.values().stream().allMatch(List::isEmpty)) {
      prune.project().others().get().stream()
          .takeWhile(_ -> !context.interruption().isRequested())
          .forEach(other -> checks.consult(other, found));
    }
    run.adoptVariables(check);
    List<Restorations.Work> work =
        Restorations.Work.of(
            run.connect(check.plays().stream().map(PlayRun::target).distinct().toList()));
    run.feature(UndoRecorder.class).endLogsBy(this::endOfLog);
    return run.report(() -> {
      trouble.forEach(context.events()::publish);
      found
          .keySet()
          .forEach(host ->
              additions
                  .problems(host)
                  .forEach(why -> {
                    warn(
                        "Undeclared things unknown",
                        Place.NONE,
                        "On " + host + ", " + context.events().withoutSecrets(why) + ".");
                    run.host(host)
                        .ifPresent(each ->
                            each.count(
                                context.mode().check() ? Status.UNKNOWN : Status.REFUSED,
                                Excuse.NONE));
                  }));
      prune(check, found, work);
    });
  }

  private static boolean isTrouble(Event event) {
    return event instanceof Event.Warned(Diagnostic warning)
        ? !warning.place().known()
        : event instanceof Event.TaskEnded ended
            && !ended.isItem()
            && ended.result().problem().isPresent()
            && !ended.result().ignored();
  }

  private Optional<UndoRecorder.End> endOfLog(Set<HostName> hosts) {
    boolean isNeeded =
        !Collections.disjoint(unverified, hosts)
            || !Collections.disjoint(withCopies, hosts)
            || (options.isGuarded()
                && !Collections.disjoint(pruned, hosts)
                && (context.interruption().isRequested() || judge.failures().needsLog(hosts)))
            || (options.keepUndo() > 0 && !Collections.disjoint(pruned, hosts));
    return Optional.of(isNeeded ? UndoRecorder.End.FINISHED : UndoRecorder.End.DISCARDED);
  }

  private void prune(
      EngineRun check, SortedMap<HostName, List<Candidate>> found, List<Restorations.Work> work) {
    Stream.concat(prune.named().stream(), prune.forgotten().stream())
        .filter(name ->
            found.values().stream()
                .flatMap(List::stream)
                .noneMatch(each -> each.matches(List.of(name))))
        .forEach(name ->
            warn("No such leftover", Place.NONE, "No leftover has the name \"" + name + "\"."));
    List<HostPrune> hosts = new ArrayList<>();
    for (Restorations.Work each : work) {
      HostRun checked = check.host(each.host().name()).orElseThrow();
      List<Candidate> leftovers = found.get(checked.name());
      if (leftovers != null) {
        leftovers.replaceAll(prune::mayForget);
        if (!checked.differences().pending().isEmpty()) {
          awaitApply(
              each.host(),
              checked.differences(),
              LeftoverSearch.of(check).survey(checked, List.of()),
              leftovers);
        }
        Leavers.settle(leftovers);
        hosts.add(new HostPrune(each, leftovers));
      } else if (checked.isFailed()) {
        each.host()
            .count(checked.isUnreachable() ? Status.UNREACHABLE : Status.FAILED, Excuse.NONE);
      } else {
        each.host().count(Status.REFUSED, Excuse.NONE);
      }
    }
    LeftoverSearch.publish(
        found, false, Optional.empty(), Optional.of(prune.project().arguments()), context.events());
    List<Restorations.Work> planned = hosts.stream().map(HostPrune::removingAll).toList();
    int count = planned.stream().mapToInt(each -> each.calls().size()).sum();
    if (context.mode().check()) {
      restorations.run(TASK, planned, check.plays());
    } else if (count > 0 && !prune.confirms().test(count)) {
      context.interruption().request();
    } else if (count > 0) {
      judge.beforeChanges();
      remove(hosts, check);
      judge.afterRestorations(planned, check.plays());
    } else {
      remove(hosts, check);
    }
  }

  /**
   * What the host runs now may still use the things that the edited playbook has dropped. Pending
   * changes alone do not show that: a task with a time stamp always has them.
   */
  private void awaitApply(
      HostRun host, HostDifferences differences, HostSurvey survey, List<Candidate> leftovers) {
    boolean isUndone = differences.hasUndoneTask();
    List<Candidate> inUse =
        Dependencies.settle(leftovers).stream()
            .filter(each -> each.goes() && !each.isNamed())
            .filter(each -> (isUndone && !each.isForeign()) || survey.awaitsApply(each))
            .toList();
    if (inUse.isEmpty()) {
      return;
    }
    Set<List<String>> pending =
        differences.pending().stream().map(TaskUse::keys).collect(Collectors.toSet());
    // If the name of a thing has the time in it, the next apply leaves the same situation.
    boolean applyHelps =
        isUndone
            || inUse.stream()
                .anyMatch(each ->
                    each.entry().uses().stream().map(TaskUse::keys).noneMatch(pending::contains));
    if (applyHelps) {
      leftovers.replaceAll(each ->
          each.isForeign() && !survey.awaitsApply(each)
              ? each
              : each.keptBy(KeepRule.HOST_NOT_APPLIED));
      warn(
          "Host has pending changes",
          Place.NONE,
          "The task \"%s\" is not applied to %s yet, so its leftovers may still be in use. Apply the playbook, then prune."
              .formatted(differences.pending().getFirst().name(), host.name()));
    } else {
      leftovers.replaceAll(
          each -> survey.awaitsApply(each) ? each.keptBy(KeepRule.NOT_REPLACED) : each);
    }
    if (context.mode().check()) {
      host.count(Status.UNKNOWN, Excuse.NONE);
    } else if (applyHelps) {
      host.count(Status.REFUSED, Excuse.NONE);
    }
  }

  private void remove(List<HostPrune> all, EngineRun check) {

    context
        .feature(UndoRecorder.class)
        .start(() -> context.feature(UndoRecorder.class).describe(SavedRun.PRUNE, ""));
    PruneRecords records = new PruneRecords(context, check.shared().tasks().applied());
    List<HostPrune> hosts = records.begin(all);
    List<Restorations.Work> planned = hosts.stream().map(HostPrune::removingAll).toList();
    restorations.findHandlers(planned, check.plays(), _ -> {});
    planned.forEach(each -> markers.addAll(each.markers()));
    restorations.announce(planned);

    List<HostPrune> done = removeVerified(hosts);
    removeForGood(done);
    List<Restorations.Work> removed = done.stream().map(HostPrune::removingAll).toList();
    removed.stream()
        .filter(each -> !each.calls().isEmpty())
        .forEach(each -> pruned.add(each.host().name()));
    done.stream()
        .filter(each -> each.removals(true).stream().anyMatch(Candidate::isForeign))
        .forEach(each -> withCopies.add(each.host().name()));
    if (!context.interruption().isRequested()) {
      Restorations.forEach(context, done, HostPrune::host, records::end);
      restorations.findHandlers(removed, check.plays(), context.events()::warn);
      withdrawMarkers(planned, removed);
      restorations.runHandlers(
          removed.stream().filter(each -> !unverified.contains(each.host().name())).toList(),
          check.plays(),
          true);
    }
    if (!unverified.isEmpty()) {
      warn(
          "Prune unfinished",
          Place.NONE,
          "Check %s. To bring back what the prune has removed on all hosts:\n    plumb undo %s"
              .formatted(
                  HostName.join(List.copyOf(unverified)),
                  context.feature(UndoRecorder.class).run().id()));
    }
  }

  /** Returns the hosts on which all is removed that no task needs. */
  private List<HostPrune> removeVerified(List<HostPrune> hosts) {
    Set<HostPrune> done = new HashSet<>();
    Set<HostPrune> open = new LinkedHashSet<>(hosts);
    hosts.stream().filter(each -> each.attempt().isEmpty()).forEach(done::add);
    open.removeAll(done);
    while (!open.isEmpty()) {
      List<HostPrune> round = List.copyOf(open);
      unverified.addAll(names(round));
      inTurns(
          round,
          some ->
              restorations.runCalls(
                  TASK, some.stream().map(each -> each.removing(each.attempt())).toList()));
      Map<HostName, ProjectChecks.Breakage> broken = checks.breakages(names(round), markers);
      if (context.interruption().isRequested()) {
        break;
      }
      for (HostPrune each : round) {
        if (!each.isSearching()
            && !each.host().isFailed()
            && !broken.containsKey(each.host().name())) {
          done.add(each);
          open.remove(each);
          unverified.remove(each.host().name());
        }
      }
      inTurns(List.copyOf(open), this::restore);
      // A host whose check another one has stopped tries again, as long as that one makes progress.
      boolean retries =
          !broken.values().stream().allMatch(ProjectChecks.Breakage.NOT_CHECKED::equals);
      open.removeIf(
          each -> !continues(each, Optional.ofNullable(broken.get(each.host().name())), retries));
    }
    return hosts.stream().filter(done::contains).toList();
  }

  private boolean continues(
      HostPrune each, Optional<ProjectChecks.Breakage> broken, boolean retries) {
    if (each.host().isFailed()) {
      return false;
    }
    if (!unverified.contains(each.host().name())
        && (broken.equals(Optional.of(ProjectChecks.Breakage.NOT_CHECKED))
            ? retries
            : each.learn(broken) || checks.acceptNewValues(each.host().name()))) {
      return true;
    }
    fail(
        each.host(),
        broken.orElse(ProjectChecks.Breakage.NOT_CHECKED),
        "plumb has restored what it could, and removes nothing there.");
    return false;
  }

  /** Reports the attempts to remove everything, but not those of a search. */
  private void inTurns(List<HostPrune> hosts, Consumer<List<HostPrune>> work) {
    work.accept(hosts.stream().filter(each -> !each.isSearching()).toList());
    context
        .events()
        .quietly(() -> work.accept(hosts.stream().filter(HostPrune::isSearching).toList()));
  }

  /** The log records this too, so it always has the first and the last state of the whole prune. */
  private void restore(List<HostPrune> hosts) {
    context.feature(UndoRecorder.class).flush(names(hosts));
    List<Runnable> resume =
        hosts.stream()
            .map(HostPrune::host)
            .filter(HostRun::isFailed)
            .map(HostRun::suspendFailure)
            .toList();
    List<Restorations.Work> work =
        hosts.stream().map(each -> new Restorations.Work(each.host(), each.work().play())).toList();
    UndoPlan plan =
        new UndoPlan(restorations, context.feature(UndoRecorder.class).run(), work, true);
    plan.dropRestarts();
    restorations.runCalls("restore", work);
    for (HostPrune each : hosts) {
      each.work()
          .recordLines()
          .forEach((as, lines) ->
              context.applied().amend(new DriftTracker.Owner(each.host().session(), as), lines));
      List<String> rest = plan.remaining(each.host());
      if (!rest.isEmpty()) {
        warn(
            "Not restored",
            Place.NONE,
            "On " + each.host().name() + ": " + String.join("; ", rest) + ".");
      } else if (!context.interruption().isRequested()) {
        unverified.remove(each.host().name());
      }
    }
    resume.forEach(Runnable::run);
  }

  /** Removes accounts and packages, which the user has named. */
  private void removeForGood(List<HostPrune> all) {
    List<HostPrune> hosts = all.stream().filter(each -> !each.removals(false).isEmpty()).toList();
    restorations.runCalls(
        TASK, hosts.stream().map(each -> each.removing(each.removals(false))).toList());
    checks
        .breakages(names(hosts), markers)
        .forEach((name, broken) -> {
          unverified.add(name);
          fail(
              run.host(name).orElseThrow(),
              broken,
              "plumb cannot restore accounts and packages. Apply the playbook.");
        });
  }

  /** Removes the markers that only restored things have caused. */
  private void withdrawMarkers(List<Restorations.Work> planned, List<Restorations.Work> removed) {
    Map<HostRun, Set<String>> due =
        removed.stream()
            .collect(Collectors.toMap(Restorations.Work::host, Restorations.Work::markers));
    restorations.forEach(
        planned.stream().filter(work -> !unverified.contains(work.host().name())).toList(),
        work ->
            work.due().stream()
                .filter(each -> !due.getOrDefault(work.host(), Set.of()).contains(each.marker()))
                .forEach(each -> Restorations.withdraw(work.host(), each.marker(), each.as())));
  }

  private static List<HostName> names(List<HostPrune> hosts) {
    return hosts.stream().map(each -> each.host().name()).toList();
  }

  private void fail(HostRun host, ProjectChecks.Breakage broken, String consequence) {
    host.count(Status.FAILED, Excuse.NONE);
    warn(
        "Check differs after the prune",
        broken.place(),
        "On %s, %s has another result than before. %s"
            .formatted(host.name(), broken.describe(), consequence));
  }

  private void warn(String summary, Place place, String detail) {
    context.events().warn(Diagnostic.warning(summary, place.withoutText(), detail));
  }
}
