package dev.plumb.prune;

import dev.plumb.change.Change;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.HostBatch;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostCall;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.project.playbook.Play;
import dev.plumb.protect.Preflight;
import dev.plumb.protect.validate.Validations;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Coverage;
import dev.plumb.restore.place.Places;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lists the leftovers and additions after a check or an apply, and follows its renames. */
public final class Leftovers implements Feature {

  private final EngineRun run;
  private Optional<AdditionSearch> additions = Optional.empty();
  private Consumer<LeftoverSearch> atEnd;
  private Optional<ProjectScope> project = Optional.empty();
  private Optional<Prune> prune = Optional.empty();
  private Optional<Renames> renames = Optional.empty();
  private Optional<EngineRun> preflight = Optional.empty();

  /** Without the other playbooks of its project, a run cannot know what is undeclared. */
  public Leftovers(EngineRun run) {
    this.run = run;
    TaskContext context = run.shared().tasks();
    this.atEnd =
        search -> {
          if (!run.feature(Validations.class).precedesApply()) {
            LeftoverSearch.publish(
                search.find(Optional.empty()),
                !context.mode().check(),
                Optional.empty(),
                Optional.empty(),
                context.events());
          }
        };
  }

  /**
   * Replaces the report at the end of a run, and returns the run.
   *
   * @param atEnd gets the search for leftovers, once the run has shown what it declares
   */
  static EngineRun search(
      EngineRun run, Optional<AdditionSearch> additions, Consumer<LeftoverSearch> atEnd) {
    Leftovers own = run.feature(Leftovers.class);
    own.additions = additions;
    own.atEnd = atEnd;
    return run;
  }

  /**
   * Lets a run also report what is undeclared.
   *
   * @param project only a host with an addition needs its other playbooks
   * @param listsUsual whether to list the usual places too
   * @param next if a prune follows, the run removes what collides with its successor
   */
  public static void withAdditions(
      EngineRun run, ProjectScope project, boolean listsUsual, Optional<Prune> next) {
    AdditionSearch additions = new AdditionSearch(run, listsUsual);
    Leftovers own =
        search(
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
                    publishAccess(run, additions, found);
                  }
                  LeftoverSearch.publish(
                      found,
                      !context.mode().check(),
                      suggestion,
                      Optional.of(project.arguments()),
                      context.events());
                })
            .feature(Leftovers.class);
    own.project = Optional.of(project);
    own.prune = next;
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

  private static void publishAccess(
      EngineRun run, AdditionSearch additions, SortedMap<HostName, List<Candidate>> found) {
    SortedMap<HostName, List<Candidate>> granting = new TreeMap<>(found);
    granting.replaceAll((_, all) -> all.stream().filter(Candidate::leavesAccess).toList());
    granting.values().removeIf(List::isEmpty);
    if (granting.isEmpty() || !run.options().records().has(RecordOptions.Safeguard.ACCESS)) {
      return;
    }
    EventPublisher events = run.shared().tasks().events();
    Play play = additions.lastPlay(granting.firstKey());
    events.publish(
        new Event.PlayStarted(play.name(), play.place(), List.copyOf(granting.keySet())));
    events.publish(
        new Event.TaskStarted(
            Leftover.ACCESS_TASK, Places.VARIABLE, additions.placeOf(granting.firstKey())));
    granting.forEach((host, own) ->
        new AdditionResults(additions, run.host(host).orElseThrow(), events).publishAccess(own));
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
  public <S extends Record, T> void probed(HostCall<S, T> on, T state) {
    DriftTracker applied = run.shared().tasks().applied();
    if (applied.findsLeftovers()) {
      Coverage.of(on.task().host())
          .probed(
              new DriftTracker.Owner(on.session(), on.call().runAs()),
              on.call(),
              on.probed(state),
              applied.ownership());
    }
  }

  @Override
  public <S extends Record, T> void verified(
      HostCall<S, T> on, T before, T after, List<Change> changes) {
    if (run.shared().tasks().applied().findsLeftovers()) {
      Coverage.of(on.task().host()).changed(on.probed(after));
    }
  }

  @Override
  public void itemEnded(
      TaskOnHost on, PreparedTask prepared, PreparedTask.Item item, Outcome outcome) {
    if (on.context().applied().findsLeftovers()) {
      boolean failed = outcome.status() == Status.FAILED || outcome.status() == Status.REFUSED;
      boolean isSkipped = outcome.status() == Status.SKIPPED && !outcome.isUnknown();
      Coverage.of(on.host())
          .unreached()
          .itemEnded(on.instance(), prepared, item.item(), isSkipped, failed);
      if (failed || outcome.status() == Status.CHANGED) {
        on.host().differences().add(on.instance(), outcome.status().name());
      }
    }
  }

  @Override
  public void itemsEnded(TaskOnHost on, PreparedTask prepared, int items) {
    if (on.context().applied().findsLeftovers()) {
      Coverage.of(on.host()).unreached().taskEnded(on.instance(), prepared, items);
    }
  }

  @Override
  public boolean varies(HostRun host, String variable) {
    return Coverage.of(host).unreached().varies(variable);
  }

  @Override
  public void beforePlays(List<PlayRun> plays) {
    additions.ifPresent(search -> search.prepare(plays));
  }

  @Override
  public void begin(List<PlayRun> plays) {
    renames =
        prune
            .filter(_ -> !plays.isEmpty())
            .flatMap(each -> RenameSearch.of(run, each))
            .map(found -> new Renames(run, found));
    run.feature(Preflight.class)
        .showTo(check -> {
          preflight = Optional.of(check);
          renames.ifPresent(each -> each.showTo(check));
        });
  }

  @Override
  public void playEnded(PlayRun play) {
    renames.ifPresent(each -> each.afterPlay(play));
  }

  @Override
  public boolean judge(HostBatch batch) {
    if (batch.point() == HostBatch.Point.END_OF_PLAY) {
      renames.ifPresent(
          each -> each.end(batch.hosts().stream().filter(HostRun::isFailed).toList()));
    }
    return false;
  }

  @Override
  public void afterPlays(List<PlayRun> plays) {
    renames.ifPresent(each -> each.end(run.shared().hosts().all()));
    project
        .filter(_ -> prune.isEmpty())
        .ifPresent(scope -> RenameAdvice.publish(run, preflight, scope));
  }

  @Override
  public void afterWholeRun() {
    LeftoverSearch search = LeftoverSearch.of(run);
    atEnd.accept(additions.map(search::with).orElse(search));
  }
}
