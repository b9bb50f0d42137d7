package dev.plumb.reversal;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RollingBatch;
import dev.plumb.engine.RunFollower;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.leftover.Candidate;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.project.playbook.Play;
import dev.plumb.restore.place.Places;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Follows a check or an apply: runs the stages around its plays, and lists leftovers and additions.
 */
public final class Aftercare implements RunFollower {

  private final EngineRun run;
  private final Protection protection;
  private final Optional<AdditionSearch> additions;
  private final Consumer<LeftoverSearch> atEnd;
  private Optional<ProjectScope> project = Optional.empty();
  private Optional<Reversal.Prune> prune = Optional.empty();
  private Optional<Renames> renames = Optional.empty();
  private Optional<EngineRun> preflight = Optional.empty();

  /**
   * Follows a run that lacks the other playbooks of its project, so it cannot know what is
   * undeclared.
   */
  public Aftercare(EngineRun run) {
    this(
        run,
        Optional.empty(),
        search ->
            LeftoverSearch.publish(
                search.find(Optional.empty()),
                !run.shared().tasks().mode().check(),
                Optional.empty(),
                Optional.empty(),
                run.shared().tasks().events()));
  }

  /**
   * @param atEnd gets the search for leftovers, once the run has shown what it declares
   */
  Aftercare(EngineRun run, Optional<AdditionSearch> additions, Consumer<LeftoverSearch> atEnd) {
    this.run = run;
    this.protection = new Protection(run);
    this.additions = additions;
    this.atEnd = atEnd;
  }

  /**
   * Follows a run, and also reports what is undeclared.
   *
   * @param project only a host with an addition needs its other playbooks
   * @param listsUsual whether to list the usual places too
   */
  public static Aftercare withAdditions(EngineRun run, ProjectScope project, boolean listsUsual) {
    AdditionSearch additions = new AdditionSearch(run, listsUsual);
    Aftercare follower =
        new Aftercare(
            run,
            Optional.of(additions),
            search -> {
              SortedMap<HostName, List<Candidate>> found = search.find(Optional.empty());
              consult(run, project.others(), found);
              additions.warnOfMissingPlaces();
              Optional<String> suggestion = additions.suggestion(found);
              TaskContext context = run.shared().tasks();
              if (context.mode().check()) {
                publishDrift(run, additions, project, found);
              }
              LeftoverSearch.publish(
                  found,
                  !context.mode().check(),
                  suggestion,
                  Optional.of(project.arguments()),
                  context.events());
            });
    follower.project = Optional.of(project);
    return follower;
  }

  /** Lets the run remove what collides with its successor, if a prune follows it. */
  public Aftercare replacing(Optional<Reversal.Prune> next) {
    prune = next;
    return this;
  }

  static void consult(
      EngineRun run,
      Supplier<List<OtherPlaybook>> others,
      SortedMap<HostName, List<Candidate>> found) {
    Map<HostName, List<Candidate>> withAdditions = new TreeMap<>(found);
    withAdditions
        .values()
        .removeIf(
            all -> all.stream().noneMatch(each -> each.isUndeclared() || each.guess().isPresent()));
    if (withAdditions.isEmpty()) {
      return;
    }
    TaskContext context = run.shared().tasks();
    RunHooks hooks = RunHooks.NONE.recording(context.applied().checkout());
    RunOptions options = run.options().with(new RecordOptions(0, false, true));
    ProjectChecks checks =
        new ProjectChecks(_ -> run, (other, hosts) -> other.check(hosts, options, hooks));
    others.get().stream()
        .takeWhile(_ -> !context.interruption().isRequested())
        .forEach(other -> checks.consult(other, withAdditions));
  }

  /** Takes the drift out of the lists. */
  private static void publishDrift(
      EngineRun run,
      AdditionSearch additions,
      ProjectScope project,
      SortedMap<HostName, List<Candidate>> found) {
    EventPublisher events = run.shared().tasks().events();
    Map<HostName, List<Candidate>> drift = new TreeMap<>();
    found.forEach((host, all) -> {
      List<Candidate> own = all.stream().filter(each -> additions.isDrift(host, each)).toList();
      if (!own.isEmpty() || !additions.doubts(host, all).isEmpty()) {
        drift.put(host, own);
        all.removeIf(each -> additions.isDrift(host, each));
      }
    });
    if (drift.isEmpty() || run.shared().tasks().interruption().isRequested()) {
      return;
    }
    HostName first = drift.keySet().iterator().next();
    Play play = additions.lastPlay(first);
    events.publish(new Event.PlayStarted(play.name(), play.place(), List.copyOf(drift.keySet())));
    events.publish(
        new Event.TaskStarted(Leftover.REMOVABLE_TASK, Places.VARIABLE, additions.placeOf(first)));
    drift.forEach((host, own) ->
        new AdditionResults(additions, run.host(host).orElseThrow(), events)
            .publish(own, additions.doubts(host, found.getOrDefault(host, List.of()))));
    List<Candidate> all = drift.values().stream().flatMap(List::stream).toList();
    if (!all.isEmpty()) {
      // Reports print results once the next task begins, and these belong before the advice.
      events.publish(
          new Event.TaskStarted(Leftover.KEPT_TASK, Places.VARIABLE, additions.placeOf(first)));
      events.warn(AdditionResults.advice(all, project.arguments(), events::withoutSecrets));
    }
  }

  @Override
  public void beforePlays(List<PlayRun> plays) {
    if (run.options().records().safe()) {
      run.shared().tasks().applied().refuseNewerWork();
      run.shared().tasks().services().dead().start();
    }
    additions.ifPresent(search -> search.prepare(plays));
  }

  @Override
  public boolean admit(List<PlayRun> plays) {
    renames =
        prune
            .filter(_ -> !plays.isEmpty())
            .flatMap(each -> RenameSearch.of(run, each))
            .map(found -> new Renames(run, found, protection.failures()));
    renames.ifPresent(each -> protection.failures().undoAlso(each::lacksSuccessor));
    if (isSafeApply()
        && !plays.isEmpty()
        && !Preflight.admit(
            run,
            plays.getFirst().target().play(),
            check -> {
              preflight = Optional.of(check);
              protection.failures().regressions().compareWith(check);
              renames.ifPresent(each -> each.showTo(check));
            })) {
      return false;
    }
    protection.begin();
    return true;
  }

  @Override
  public void afterValidators() {
    renames.ifPresent(each -> each.end(run.shared().hosts().all()));
    project
        .filter(_ -> prune.isEmpty())
        .ifPresent(scope -> RenameAdvice.publish(run, preflight, scope));
  }

  private boolean isSafeApply() {
    return run.options().records().safe() && !run.shared().tasks().mode().check();
  }

  @Override
  public boolean afterBatch(List<PlayRun> done, List<PlayRun> later) {
    renames.ifPresent(each -> each.afterPlay(done.getLast()));
    boolean halts = protection.afterBatch(done, later);
    renames.ifPresent(
        each -> each.end(done.getLast().hosts().stream().filter(HostRun::isFailed).toList()));
    return halts;
  }

  @Override
  public void afterRollingBatch(RollingBatch batch, PlayRun play, List<PlayRun> later) {
    protection.afterRollingBatch(batch, play, later);
  }

  @Override
  public void beforeReturn(List<HostRun> hosts, PlayRun play, List<PlayRun> later) {
    protection.beforeReturn(hosts, play, later);
  }

  @Override
  public void afterPlays(List<PlayRun> plays) {
    protection.afterPlays(plays);
    if (isSafeApply() && !plays.isEmpty()) {
      PostponedTasks.verify(run, plays.getLast().target().play());
    }
  }

  @Override
  public void afterWholeRun() {
    LeftoverSearch search = LeftoverSearch.of(run);
    atEnd.accept(additions.map(search::with).orElse(search));
    if (run.shared().tasks().mode().check()) {
      protection.nameEarlierRuns();
    }
  }

  @Override
  public Optional<UndoRecorder.End> endOfLog(Set<HostName> hosts) {
    if (renames.filter(each -> each.needsLog(hosts)).isPresent()) {
      return Optional.of(UndoRecorder.End.FAILED);
    }
    // Without these settings, only a rename has begun a log.
    RecordOptions options = run.options().records();
    boolean isUnwanted =
        options.keepUndo() == 0
            && !options.isGuarded()
            && renames.isPresent()
            && !run.shared().tasks().interruption().isRequested();
    return isUnwanted ? Optional.of(UndoRecorder.End.DISCARDED) : protection.failures().end(hosts);
  }
}
