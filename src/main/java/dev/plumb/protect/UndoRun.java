package dev.plumb.protect;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Draining;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.hook.RunOwner;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.protect.undo.UndoPlan;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An undo. A silent check of the playbooks finds the handlers of included roles, and the variables
 * that handlers use.
 *
 * @param checks prepares that check for a receiver of its events
 */
record UndoRun(EngineRun run, Function<EventSink, EngineRun> checks) {

  private TaskContext context() {
    return run.shared().tasks();
  }

  private UndoRecorder undo() {
    return run.feature(UndoRecorder.class);
  }

  Event.RunEnded undo(Undo undo) {
    List<Restorations.Work> work = Restorations.Work.of(run.connect(undo.hosts()));
    AtomicBoolean finished = new AtomicBoolean();
    boolean isCheck = context().mode().check();
    undo()
        .endLogsBy(
            _ -> Optional.of(finished.get() ? UndoRecorder.End.FINISHED : UndoRecorder.End.OPEN));
    return run.report(() -> {
      if (!isCheck) {
        undo().start(() -> undo.resumed().orElseGet(() -> describe(undo.run())));
      }
      UndoPlan plan = new UndoPlan(Restorations.of(run), undo.run(), work, false);
      if (!plan.isComplete() && !undo.partial() && !isCheck) {
        plan.refuseAll();
        noteUntouched(work);
        return;
      }
      if (!plan.hasChanges() && undo.resumed().isEmpty()) {
        plan.dropRestarts();
        if (plan.isComplete() && work.stream().noneMatch(each -> each.host().isFailed())) {
          context()
              .events()
              .warn(
                  Diagnostic.warning(
                      "Nothing to restore",
                      Place.NONE,
                      "The run is undone already. To find the ID of an earlier one:\n    plumb undo --list"));
        }
      }
      List<PlayRun> plays = plan.hasHandlers() ? playsWithHandlers() : playsWithBatches(work);
      Optional<Diagnostic> obstacle =
          plan.hasHandlers()
              ? otherInventory(undo, plan)
                  .or(() -> missingVariables(undo.run(), work, plays))
                  .or(() -> undo.partial() ? Optional.empty() : undeclaredDrain(work, plays))
              : Optional.empty();
      if (obstacle.isPresent()) {
        plan.refuseHandlers(obstacle.get());
        noteUntouched(work);
        return;
      }
      Judge judge = run.feature(Judge.class);
      judge.beforeChanges();
      plan.run(plays, undo.partial() ? "" : "\nThe undo needs --partial.");
      plan.settleMarkers(work.stream().map(Restorations.Work::host).toList());
      run.noteNotAttempted(plan.waiting());
      finished.set(
          !context().interruption().isRequested()
              && work.stream().noneMatch(each -> each.host().isFailed()));
      if (!isCheck && undo.resumed().isPresent()) {
        Restorations.of(run)
            .forEach(work, each -> undo().resume(each.host().name(), each.host().session()));
      }
      if (finished.get() && !isCheck) {
        plan.owners().forEach(owner -> judge.withdraw(undo.run(), owner));
      }
      judge.afterRestorations(work, plays);
      plan.reportRefusals();
      warnOfFailedRuns(undo.failedBefore());
    });
  }

  /** A refusal on one host stops the undo on all, which must not count as in sync. */
  private void noteUntouched(List<Restorations.Work> work) {
    run.noteNotAttempted(
        work.stream()
            .filter(each -> !each.host().isFailed() && !each.recordLines().isEmpty())
            .map(each -> each.host().name())
            .toList());
  }

  private void warnOfFailedRuns(List<String> ids) {
    if (!ids.isEmpty()) {
      context()
          .events()
          .warn(
              Diagnostic.warning(
                  "Changes of a failed run stay",
                  Place.NONE,
                  "The run has continued one that had failed, so some hosts still have what that one changed. To take it back too:"
                      + ids.stream()
                          .map(id -> "\n    plumb undo " + id)
                          .collect(Collectors.joining())));
    }
  }

  /** An undo belongs to the project of its run, also if this copy has another identity. */
  private SavedRun describe(SavedRun undone) {
    SavedRun own = undo().describe(SavedRun.UNDO, undone.id());
    return new SavedRun(
        own.by(),
        new RunOwner(undone.project(), own.owner().inventory(), own.owner().playbook()),
        own.kind(),
        own.undoes(),
        own.variables());
  }

  private static Optional<Diagnostic> otherInventory(Undo undo, UndoPlan plan) {
    return (undo.run().kind().isEmpty() ? plan.inventoryByRecord() : undo.otherInventory())
        .map(name ->
            Diagnostic.error(
                "Run of another inventory",
                "The run had the inventory %s. With the variables of another one, its handlers could restart the wrong services. Nothing was changed. Name that inventory with -i."
                    .formatted(
                        name.isEmpty()
                            ? "that is used without -i"
                            : Redaction.withoutControls(name))));
  }

  private Optional<Diagnostic> missingVariables(
      SavedRun undone, List<Restorations.Work> work, List<PlayRun> plays) {
    Set<String> missing = new TreeSet<>(undone.variables().texts().keySet());
    missing.removeAll(run.options().extraVars().keySet());
    if (!missing.isEmpty()) {
      Restorations.of(run).findHandlers(work, plays, _ -> {});
      Set<String> named = new HashSet<>();
      work.forEach(
          each -> each.due().forEach(due -> named.addAll(wordsOf(due, each.host().name()))));
      missing.retainAll(named);
    }
    return Optional.of(missing)
        .filter(names -> !names.isEmpty())
        .map(names ->
            Diagnostic.error(
                "Variable missing",
                "The handlers may use these variables of the run, whose values the hosts have not kept. Nothing was changed. Give them again with -e:\n    "
                    + String.join(", ", names)));
  }

  /** Without such a handler, the restart would lose the requests of clients. */
  private Optional<Diagnostic> undeclaredDrain(List<Restorations.Work> work, List<PlayRun> plays) {
    Restorations.of(run).findHandlers(work, plays, _ -> {});
    return work.stream()
        .flatMap(each ->
            each.due().stream()
                .map(Restorations.Due::play)
                .distinct()
                .flatMap(play ->
                    Draining.undeclaredAmong(
                        play.handlers().all().stream()
                            .filter(handler ->
                                each.due().stream()
                                    .anyMatch(due -> due.handler().equals(handler.task())))
                            .toList(),
                        each.host())
                        .stream()))
        .findFirst()
        .map(handler ->
            Diagnostic.error(
                "Handler cannot be repeated",
                handler.task().location().place().withoutText(),
                "\"%s\" may take the host out of a balancer before its restart. Nothing was changed. If an undo may repeat it, give it and the handler that returns the host:\n    vars: {%s: repeatable}\nTo restart without them, add --partial."
                    .formatted(handler.task().name(), TaskKind.VARIABLE)));
  }

  /** Returns the words in a handler, and in the variables that these name. */
  private Set<String> wordsOf(Restorations.Due due, HostName host) {
    Task handler = due.handler();
    Play play = due.play().target().play();
    List<Map<String, Value>> variables =
        List.of(
            handler.inherited().vars().map(),
            handler.inherited().params().map(),
            play.vars().map(),
            play.roleVars().map(),
            play.roleDefaults().map(),
            run.vars().inventory().vars().getOrDefault(host, Map.of()));
    Set<String> words = new HashSet<>();
    Deque<Object> open =
        new ArrayDeque<>(
            List.of(
                handler.name(),
                handler.args(),
                handler.loop(),
                handler.inherited().environment(),
                handler.inherited().when().toString(),
                handler.inherited().options().delegateTo()));
    while (!open.isEmpty()) {
      Stream.of(Canonical.text(open.pop()).split("\\W+"))
          .filter(words::add)
          .forEach(word ->
              variables.forEach(
                  layer -> Optional.ofNullable(layer.get(word)).ifPresent(open::add)));
    }
    return words;
  }

  private List<PlayRun> playsWithHandlers() {
    EngineRun check = checks.apply(_ -> {});
    try {
      check.run(List.of());
      run.adoptVariables(check);
      return check.plays();
    } catch (BadInputException _) {
      // A task that no longer renders must not keep the handlers from running.
      return run.resolvePlays();
    }
  }

  private List<PlayRun> playsWithBatches(List<Restorations.Work> work) {
    try {
      return work.size() > 1 ? run.resolvePlays() : List.of();
    } catch (BadInputException _) {
      // Without handlers, an undo needs no playbook that works.
      return List.of();
    }
  }
}
