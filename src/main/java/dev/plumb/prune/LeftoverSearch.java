package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayContext;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.RecordUsers;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.vars.Moment;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.undo.UndoSpace;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Coverage;
import dev.plumb.prune.leftover.Dependencies;
import dev.plumb.prune.leftover.HostSurvey;
import dev.plumb.prune.leftover.Inspection;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.prune.leftover.Mentions;
import dev.plumb.prune.leftover.UnreachedTasks;
import dev.plumb.prune.leftover.UnreachedTasks.Cause;
import dev.plumb.prune.leftover.UnreachedTasks.Gap;
import dev.plumb.prune.leftover.UnreachedTasks.Preview;
import dev.plumb.remote.UnreachableException;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the leftovers on the hosts of a run whose plays have ended. */
record LeftoverSearch(
    List<Playbook> playbooks,
    List<PlayRun> plays,
    PlayContext shared,
    ModuleRegistry modules,
    boolean isLimited,
    Optional<AdditionSearch> additions) {

  private record Seen(List<Candidate> leftovers, List<String> mentions, long free) {}

  static LeftoverSearch of(EngineRun run) {
    return new LeftoverSearch(
        run.playbooks(),
        run.plays(),
        run.shared(),
        run.modules(),
        run.options().limit().isPresent() || run.isUnasked(),
        Optional.empty());
  }

  LeftoverSearch with(AdditionSearch search) {
    return new LeftoverSearch(playbooks, plays, shared, modules, isLimited, Optional.of(search));
  }

  /** Only a host that has reached the end shows what the playbook declares. */
  private List<HostRun> finished() {
    return shared.hosts().all().stream().filter(host -> !host.isFailed()).toList();
  }

  HostSurvey survey(HostRun host, List<DriftTracker.Owner> records) {
    Map<HostRun, List<Preview>> once = new HashMap<>();
    return new HostSurvey(
        host.name(),
        Coverage.of(host),
        () -> once.computeIfAbsent(host, this::gaps),
        shared.tasks().applied(),
        records,
        shared.tasks().preparer().inputs().inventory().vars().keySet());
  }

  private List<Preview> gaps(HostRun host) {
    UnreachedTasks unreached = Coverage.of(host).unreached();
    List<Gap> gaps =
        new ArrayList<>(
            unreached.gaps(isLimited || finished().size() < shared.hosts().all().size()).toList());
    Set<Object> seen =
        unreached.ended().stream()
            .map(each -> use(each.task()))
            .collect(Collectors.toCollection(HashSet::new));
    List<PlayRun> own = plays.stream().filter(play -> play.hosts().contains(host)).toList();
    for (PlayRun run : own) {
      Play play = run.target().play();
      Function<List<TaskInstance>, List<Task>> missed =
          all ->
              all.stream()
                  .flatMap(each -> each.tasks(unreached.ended()::contains))
                  .filter(task -> seen.add(use(task)))
                  .toList();
      Stream.of(
              TaskInstance.of(play, missed.apply(run.target().tasks())),
              TaskInstance.of(play, missed.apply(TaskInstance.of(play, play.tasks()))),
              TaskInstance.ofHandlers(play, missed.apply(run.handlers().all())))
          .flatMap(List::stream)
          .forEach(task -> gaps.addAll(items(task, host)));
    }
    // With groups that tasks fill, even an apply does not show that the host has left a play.
    boolean hostsVary =
        plays.stream()
            .anyMatch(play ->
                play.target().usesHostVars()
                    || play.target().tasks().stream()
                        .flatMap(TaskInstance::withIncluded)
                        .anyMatch(each -> each.task().has(ModuleTrait.CHANGES_INVENTORY)));
    playbooks.stream()
        .flatMap(playbook -> playbook.plays().stream())
        .filter(play ->
            own.stream().noneMatch(each -> each.target().play().place().equals(play.place())))
        .flatMap(play -> TaskInstance.of(play, play.tasks()).stream())
        .filter(task -> !seen.contains(use(task.task())))
        .forEach(task ->
            gaps.add(
                new Gap(
                    task, Optional.empty(), hostsVary ? Cause.VARYING_LOOP : Cause.OTHER_PLAY)));
    return gaps.stream()
        .filter(gap ->
            gap.instance().potential().includes()
                || !shared.tasks().preparer().isReadOnly(gap.instance()))
        .map(gap ->
            Preview.of(
                gap,
                value ->
                    shared
                        .tasks()
                        .expressions()
                        .preview(
                            value,
                            gap.instance(),
                            host.vars(),
                            gap.instance().loopVars(0, gap.item()),
                            _ -> false)))
        .toList();
  }

  /** Returns the items of a task whose turn has never come. */
  private List<Gap> items(TaskInstance task, HostRun host) {
    Cause skip =
        task.isHandler() || task.runsOnce() || task.task().isGuarded()
            ? Cause.CONDITIONAL
            : Cause.SKIPPED;
    Cause cause = host.isFailed() ? Cause.UNKNOWN : skip;
    return task.task().loop().isEmpty()
        ? List.of(new Gap(task, Optional.empty(), cause))
        : host
            .prepared()
            .duringRun(task, Moment.speculative(Set.of(), Map.of()).withNotYetSet(_ -> true))
            .items()
            .stream()
            .map(item -> new Gap(task, item.item(), cause))
            .toList();
  }

  /** A role that a play names twice with the same values runs once. */
  private static Object use(Task task) {
    return List.of(
        task.location().place().toString(),
        task.inherited().vars(),
        task.location().role().map(Role::params));
  }

  /**
   * @param prune it also reads the records that no task leads to
   */
  SortedMap<HostName, List<Candidate>> find(Optional<Prune> prune) {
    SortedMap<HostName, List<Candidate>> found = new ConcurrentSkipListMap<>();
    shared
        .tasks()
        .executor()
        .runUntilBlocked(
            finished(),
            host -> {
              try {
                find(host, prune).ifPresent(all -> found.put(host.name(), all));
              } catch (UnreachableException e) {
                // Leftovers change no status of a check or an apply.
                if (prune.isPresent()) {
                  host.count(Status.UNREACHABLE, Excuse.NONE);
                  shared.tasks().events().warn(e.reason());
                }
              }
            });
    return found;
  }

  /** Returns empty, after a warning, if a record cannot be used. */
  private Optional<List<Candidate>> find(HostRun host, Optional<Prune> prune) {
    TaskContext context = shared.tasks();
    List<DriftTracker.Owner> records =
        prune.isPresent() || (context.mode().check() && Coverage.of(host).mayMissRecords())
            ? allRecords(host, context)
            : List.of();
    HostSurvey survey =
        survey(
            host,
            Stream.concat(records.stream(), additions.flatMap(each -> each.begin(host)).stream())
                .toList());
    if (!context.mode().check()) {
      survey.noteDropped();
    }
    List<Candidate> made = survey.find(prune.isPresent());
    List<Candidate> listed =
        additions.map(each -> each.addTo(made, host, survey, prune.isPresent())).orElse(made);
    // Only a removal needs more of an addition than its listing. No module sees a primary group.
    Map<Boolean, List<Candidate>> inspected =
        listed.stream()
            .collect(
                Collectors.partitioningBy(each ->
                    !each.isForeign()
                        || (prune.isPresent()
                            && each.addition()
                                .filter(found -> found.need() == Addition.Need.PRIMARY_GROUP)
                                .isEmpty())));
    List<Candidate> probed = inspected.getOrDefault(true, List.of());
    Optional<Diagnostic> problem =
        Stream.concat(records.stream(), listed.stream().map(Candidate::owner))
            .flatMap(owner -> context.applied().problem(owner).stream())
            .findFirst();
    if (problem.isPresent()) {
      context.events().warn(problem.get());
      return Optional.empty();
    }
    Inspection inspection =
        new Inspection(
            context.applied().ownership(), modules, prune.map(Prune::named).orElse(List.of()));
    Set<String> paths =
        listed.stream()
            .map(Candidate::now)
            .filter(Thing::isPath)
            .map(Thing::file)
            .collect(Collectors.toSet());
    List<Candidate> found = new ArrayList<>(inspected.getOrDefault(false, List.of()));
    Mentions mentions = new Mentions(paths);
    Map<DriftTracker.Owner, Long> free = new HashMap<>();
    for (DriftTracker.Owner owner : probed.stream().map(Candidate::owner).distinct().toList()) {
      Probe<List<Candidate>> probe =
          Probe.all(
              probed.stream()
                  .filter(each -> each.owner().equals(owner))
                  .map(each -> inspection.probe(each, paths))
                  .toList());
      // An apply only counts its leftovers.
      Probe<List<String>> texts =
          context.mode().check() && !paths.isEmpty()
              ? mentions.probe(survey.declaredFiles())
              : Probe.constant(List.of());
      Probe<Long> space =
          probed.stream().anyMatch(Candidate::isForeign)
              ? UndoSpace.FREE
              : Probe.constant(Long.MAX_VALUE);
      switch (owner
          .session()
          .queryNow(
              RoundTrip.Cause.LAST_APPLIED,
              owner.as(),
              Probe.combine(
                  RecordUsers.TRUSTED,
                  probe,
                  texts,
                  space,
                  (_, seen, words, bytes) -> new Seen(seen, words, bytes)))) {
        case Reading.Observed<Seen>(Seen seen) -> {
          found.addAll(seen.leftovers());
          mentions.add(seen.mentions());
          free.put(owner, seen.free());
        }
        case Reading.Unreadable<Seen>(String why) -> {
          context.events().warn(unknown(host, why));
          return Optional.empty();
        }
      }
    }
    found.removeIf(survey::declares);
    found.replaceAll(AdditionSearch::withRules);
    if (!context.mode().check()) {
      found.forEach(survey::dropIfDeleted);
    }
    found.replaceAll(each ->
        each.owner().session().equals(host.session())
            ? survey.need(each, false).map(each::keptFor).orElse(each)
            : each.keptBy(KeepRule.OTHER_CONNECTION));
    mentions.apply(found);
    Copies.keepUnsaved(found, free);
    return Optional.of(found);
  }

  static List<DriftTracker.Owner> allRecords(HostRun host, TaskContext context) {
    return RecordUsers.with(
            "managed",
            host.session(),
            as ->
                context
                    .events()
                    .warn(unknown(host, "plumb cannot become " + as + " to read that record.")))
        .stream()
        .map(as -> new DriftTracker.Owner(host.session(), as))
        .toList();
  }

  private static Diagnostic unknown(HostRun host, String why) {
    return Diagnostic.warning("Leftovers unknown", Place.NONE, "On " + host.name() + ": " + why);
  }

  /**
   * @param suggestion the variable that would make the listed places exclusive
   * @param arguments those of a command for the same playbooks and hosts
   */
  static void publish(
      SortedMap<HostName, List<Candidate>> found,
      boolean isBrief,
      Optional<String> suggestion,
      Optional<Supplier<String>> arguments,
      EventPublisher events) {
    List<Leftover> all = new ArrayList<>();
    found.forEach((host, candidates) ->
        Dependencies.settle(candidates).reversed().stream()
            .filter(each -> !each.now().isAbsent())
            .forEach(each -> all.add(each.on(host))));
    if (!all.isEmpty() || suggestion.isPresent()) {
      events.publish(
          new Event.LeftoversFound(
              all,
              isBrief,
              suggestion,
              arguments.flatMap(each -> Leavers.command(found.values(), each))));
    }
  }
}
