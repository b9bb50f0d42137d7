package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.AppliedTasks;
import dev.plumb.engine.drift.Ledger;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.leftover.Candidate;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.undo.RestoreCall;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.module.Findings;
import dev.plumb.reversal.PathThings;
import dev.plumb.reversal.Restoration;
import dev.plumb.reversal.Thing;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An undo or a prune. A silent check of the playbooks finds the leftovers, the handlers of included
 * roles, and the variables that handlers use.
 *
 * @param checks prepares that check for a receiver of its events
 */
record ReversalRun(EngineRun run, Function<EventSink, EngineRun> checks) {

  private TaskContext context() {
    return run.restorations().shared().tasks();
  }

  private void adoptVariables(EngineRun check) {
    context().preparer().inputs().setInventory(check.vars().inventory());
    for (HostRun host : check.restorations().shared().hosts().all()) {
      context()
          .preparer()
          .inputs()
          .addVariableNames(context().sessions().vars(host.name()).adopt(host.vars()));
    }
  }

  Event.RunEnded undo(Reversal.Undo undo) {
    List<Restorations.Work> work = run.work(undo.hosts());
    AtomicBoolean finished = new AtomicBoolean();
    boolean isCheck = context().mode().check();
    return run.report(
        () -> {
          if (!isCheck) {
            context()
                .undo()
                .start(
                    () ->
                        undo.resumed()
                            .orElseGet(
                                () ->
                                    new SavedRun(
                                        context().applied().author(),
                                        undo.run().project(),
                                        undo.run().id())));
          }
          UndoPlan plan = new UndoPlan(run.restorations(), undo.run(), work, false);
          if (!plan.isComplete() && !undo.partial() && !isCheck) {
            plan.refuseAll();
            return;
          }
          if (!plan.hasChanges() && undo.resumed().isEmpty()) {
            plan.dropRestarts();
          }
          plan.run(
              plan.hasHandlers() ? playsWithHandlers() : List.of(),
              undo.partial() ? "" : "\nThe undo needs --partial.");
          finished.set(
              !context().interruption().isRequested()
                  && work.stream().noneMatch(each -> each.host().isFailed()));
          if (!isCheck && undo.resumed().isPresent()) {
            run.restorations()
                .forEach(
                    work,
                    each -> context().undo().resume(each.host().name(), each.host().session()));
          }
          plan.reportRefusals();
        },
        _ -> Optional.of(finished.get() ? UndoRecorder.End.FINISHED : UndoRecorder.End.OPEN));
  }

  private List<PlayRun> playsWithHandlers() {
    EngineRun check = checks.apply(_ -> {});
    try {
      check.run(List.of());
      adoptVariables(check);
      return check.plays();
    } catch (BadInputException _) {
      // A task that no longer renders must not keep the handlers from running.
      return run.resolvePlays();
    }
  }

  /**
   * @param problems of the playbooks
   */
  Event.RunEnded prune(Reversal.Prune prune, List<Diagnostic> problems) {
    List<Event> trouble = new ArrayList<>();
    EngineRun check =
        checks.apply(
            event -> {
              if (event instanceof Event.Warned(Diagnostic warning)
                  ? !warning.place().known()
                  : event instanceof Event.TaskEnded ended
                      && !ended.isItem()
                      && ended.result().problem().isPresent()
                      && !ended.result().ignored()) {
                trouble.add(event);
              }
            });
    SortedMap<HostName, List<Candidate>> found = check.leftovers(problems, prune);
    for (String name : Stream.concat(prune.named().stream(), prune.forgotten().stream()).toList()) {
      if (found.values().stream()
          .flatMap(List::stream)
          .noneMatch(each -> each.isNamed(List.of(name)))) {
        trouble.add(
            new Event.Warned(
                Diagnostic.warning(
                    "No such leftover",
                    Place.NONE,
                    "No leftover has the name \"%s\".".formatted(name))));
      }
    }
    adoptVariables(check);
    List<Restorations.Work> work =
        run.work(check.plays().stream().map(PlayRun::target).distinct().toList());
    return run.report(
        () -> {
          trouble.forEach(context().events()::publish);
          work.forEach(
              each ->
                  check
                      .restorations()
                      .shared()
                      .hosts()
                      .find(each.host().name())
                      .filter(host -> host.isFailed() || host.coverage().hasUnusableRecord())
                      .ifPresent(
                          failed ->
                              each.host()
                                  .count(
                                      failed.isUnreachable()
                                          ? Status.UNREACHABLE
                                          : failed.isFailed() ? Status.FAILED : Status.REFUSED,
                                      Excuse.NONE)));
          LeftoverSearch.publish(found, context().events());
          long count =
              found.values().stream()
                  .flatMap(List::stream)
                  .filter(each -> each.goes() && !each.now().isAbsent())
                  .count();
          if (count > 0 && !context().mode().check() && !prune.confirms().test((int) count)) {
            context().interruption().request();
            return;
          }
          Function<Restorations.Work, List<Candidate>> settled =
              each ->
                  found.getOrDefault(each.host().name(), List.of()).stream()
                      .filter(
                          one ->
                              one.goes()
                                  || (one.owner()
                                          .session()
                                          .target()
                                          .equals(each.host().session().target())
                                      && (one.now().isAbsent() || one.isNamed(prune.forgotten()))))
                      .toList();
          AppliedTasks checked = check.restorations().shared().tasks().applied();
          run.restorations()
              .forEach(work, each -> settled.apply(each).forEach(one -> plan(each, one, checked)));
          run.restorations().run("prune", work, check.plays());
          if (!context().mode().check() && !context().interruption().isRequested()) {
            run.restorations()
                .forEach(work, each -> settled.apply(each).forEach(one -> drop(each, one, prune)));
          }
        },
        _ -> Optional.of(UndoRecorder.End.FINISHED));
  }

  private static AppliedTasks.Owner owner(Restorations.Work work, Candidate leftover) {
    return new AppliedTasks.Owner(work.host().session(), leftover.owner().as());
  }

  /** The record is read again under the lock: another run may have declared the thing meanwhile. */
  private void plan(Restorations.Work work, Candidate leftover, AppliedTasks checked) {
    AppliedTasks.Owner owner = owner(work, leftover);
    if (!context().mode().check() && !work.recordLines().containsKey(owner.as())) {
      Restorations.lock(owner.session(), owner.as());
    }
    Ledger ledger = context().applied().ledger(owner);
    String thing = Ledger.thingOf(leftover.key());
    Thing now = leftover.now();
    if (!ledger.of(thing).equals(checked.ledger(leftover.owner()).of(thing))) {
      work.calls()
          .add(
              new RestoreCall(
                  owner.as(),
                  new Restoration.Refusal(
                      now.describe(),
                      Diagnostic.error(
                          "Applied meanwhile",
                          "Another run has applied it since it was listed. Run the prune again.")),
                  false));
      return;
    }
    work.recordLines()
        .merge(
            owner.as(),
            context().applied().linesOfPrune(owner, leftover.entry())
                + ledger.linesOf(List.of(leftover.key())),
            String::concat);
    if (leftover.goes() && !now.isAbsent()) {
      work.calls()
          .add(
              new RestoreCall(
                  owner.as(),
                  new Restoration.OfThing(now, now.with(Thing.ABSENT)),
                  leftover.entry().hasSecret()));
      leftover
          .entry()
          .uses()
          .forEach(
              use -> use.handlers().forEach(marker -> work.handlers().put(marker, owner.as())));
    }
  }

  /** A file with a forgotten part is no longer plumb's alone. */
  private void drop(Restorations.Work work, Candidate leftover, Reversal.Prune prune) {
    Ledger ledger = context().applied().ledger(owner(work, leftover));
    ledger.remove(leftover.key());
    if (leftover.isNamed(prune.forgotten()) && leftover.now().isInFile()) {
      ledger
          .of(PathThings.of(RemotePath.of(leftover.now().file()), Findings.Entry.MISSING).id())
          .keySet()
          .forEach(ledger::remove);
    }
  }
}
