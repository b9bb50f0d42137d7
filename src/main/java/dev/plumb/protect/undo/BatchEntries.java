package dev.plumb.protect.undo;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.engine.session.EarlyChange;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.MakesCheckout;
import dev.plumb.module.internal.MakesOnlyCopy;
import dev.plumb.module.internal.Restarting;
import dev.plumb.module.internal.StoresData;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.undo.MadeChange.Lasting;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.RepeatedCommand;
import dev.plumb.restore.RestoreModule;
import dev.plumb.restore.UndoScope;
import dev.plumb.shell.Restarts;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides what the calls of one batch must save for an undo, and adds that to their log. */
final class BatchEntries {

  private final PendingLog log;
  private final HostChanges made;
  private final HostName host;
  private final DriftTracker applied;
  private final Redaction redaction;
  private final CommandOutputs outputs;
  private final LastGoodValues values;

  /** Whether earlier batches have given an undo something to restore. */
  private final boolean hasState;

  private final long batch;
  private final SavedPaths paths;

  BatchEntries(
      PendingLog log,
      HostRun host,
      DriftTracker applied,
      Redaction redaction,
      CommandOutputs outputs,
      LastGoodValues values,
      boolean hasState,
      long batch,
      SavedPaths paths) {
    this.log = log;
    this.made = HostChanges.of(host);
    this.host = host.name();
    this.applied = applied;
    this.redaction = redaction;
    this.outputs = outputs;
    this.values = values;
    this.hasState = hasState;
    this.batch = batch;
    this.paths = paths;
  }

  /** Returns whether an undo must know of the call. */
  boolean add(
      DriftTracker.Call recorded,
      Optional<ProbedCall<?, ?>> found,
      UndoScope stated,
      List<String> handlers,
      CallSteps steps) {
    ModuleCall<?, ?> call = recorded.call();
    Task task = call.instance().task();
    UndoScope scope =
        withReplacement(call, asksOtherDaemon(call, stated) ? UndoScope.IMPOSSIBLE : stated);
    MadeChange change =
        new MadeChange(call, host, describe(call), batch, scope, handlers, steps.own());
    change.owner = log.owner;
    change.hasSecret = call.noLog() || applied.hasSecret(recorded);
    if (change.kind == TaskKind.READ_ONLY && scope.equals(UndoScope.IMPOSSIBLE)) {
      return false;
    }
    made.add(change);
    List<RepeatedCommand> commands = commands(recorded, change, steps);
    commands.forEach(each -> values.add(log.owner, host, each));
    boolean isHandler = call.instance().isHandler();
    boolean isStored =
        !isHandler
            && !commands.isEmpty()
            && call.delegate().isEmpty()
            && (hasState || !paths.isEmpty());
    if (isStored) {
      commands.forEach(each -> log.change(each.transition()));
    }
    classify(call, change, scope, isStored);
    boolean isNoted = isStored || (isHandler && addHandler(call, change, scope));
    boolean stays = !isHandler && !isStored && !scope.complete() && !task.neverChanges();
    if (stays || change.kind == TaskKind.MIGRATION) {
      log.add(
          UndoLog.STAYS,
          change.description + (change.kind == TaskKind.MIGRATION ? UndoLog.MIGRATION : ""));
      handlers.forEach(marker -> log.add(UndoLog.STILL_DUE, marker));
      isNoted = true;
    }
    // A restart must follow the restored files, also if a build or another handler has notified it.
    if (!scope.isEmpty() || (hasState && call.delegate().isEmpty() && !handlers.isEmpty())) {
      handlers.forEach(marker -> log.add(UndoLog.HANDLER, host.value(), marker));
      isNoted = true;
    }
    if (scope.isEmpty()) {
      return isNoted;
    }
    change.recordLines.add(
        applied.linesOfUndo(recorded, host, found.filter(_ -> scope.complete())));
    log.add(UndoLog.RECORD, change.recordLines.getLast());
    boolean onlyWrites = steps.own().stream().allMatch(Step.Write.class::isInstance);
    paths.add(call, scope, steps, mayHaveSecret(recorded, scope), !handlers.isEmpty());
    addOrigins(recorded, scope, steps, onlyWrites);
    for (UndoScope.Transition each : scope.things()) {
      // An undo runs such a handler itself.
      if (!isHandler || !each.before().kind().equals(UndoScope.REPEATED)) {
        log.change(each);
      }
    }
    return true;
  }

  <S extends Record, T> boolean add(HostSession session, EarlyChange<S, T> change) {
    ProbedCall<S, T> found =
        new ProbedCall<>(
            (TaskModule<S, T>) change.call().module(), change.call().spec(), change.state());
    return add(
        DriftTracker.Call.of(session, change),
        Optional.of(found),
        found.undoScope(),
        HandlerMarkers.names(change.steps()),
        change.steps());
  }

  private static boolean asksOtherDaemon(ModuleCall<?, ?> call, UndoScope scope) {
    return call.module().name().startsWith("docker_")
        && !scope.things().isEmpty()
        && !Collections.disjoint(
            call.environment().keySet(), Set.of("DOCKER_HOST", "DOCKER_CONTEXT"));
  }

  /** An undo must remove a new clone to restore the directory that it replaces. */
  private UndoScope withReplacement(ModuleCall<?, ?> call, UndoScope scope) {
    scope.paths().stream()
        .filter(use -> use.access() == PathUse.Access.REMOVES)
        .forEach(use -> log.removed.add(use.path()));
    if (!scope.equals(UndoScope.IMPOSSIBLE) || !isClone(call)) {
      return scope;
    }
    UndoScope clone = UndoScope.of(call.footprint());
    return clone.paths().stream().allMatch(use -> log.removed.contains(use.path())) ? clone : scope;
  }

  private static boolean isClone(ModuleCall<?, ?> call) {
    return call.spec() instanceof MakesCheckout;
  }

  /** Returns the commands by which an undo repeats a call, or its question; none with a secret. */
  private List<RepeatedCommand> commands(
      DriftTracker.Call recorded, MadeChange change, CallSteps steps) {
    ModuleCall<?, ?> call = recorded.call();
    if (call.spec() instanceof RestoreModule.Spec spec) {
      RepeatedCommand.of(spec.item()).ifPresent(each -> values.add(log.owner, host, each));
      return List.of();
    }
    // A later undo would not know what to mask.
    if (change.kind != TaskKind.REPEATABLE
        || call.noLog()
        || applied.hasSecret(recorded)
        || call.environment().values().stream().anyMatch(redaction::hasSecret)) {
      return List.of();
    }
    String key = LastGoodValues.key(call);
    if (call.spec() instanceof Restarting.AndAsking spec) {
      if (call.instance().isHandler() && !spec.question().isEmpty()) {
        values.add(
            log.owner,
            host,
            new RepeatedCommand(change.description, Command.of(spec.question()), key));
      }
      return List.of();
    }
    List<RepeatedCommand> commands = new ArrayList<>();
    for (Step step : steps.own()) {
      if (step instanceof Step.Run(Command command)
          && command.input().equals(Bytes.EMPTY)
          && (change.isCommand || Restarts.isAllOf(ShellQuote.line(command.words())))) {
        commands.add(new RepeatedCommand(change.description, command, change.isCommand ? key : ""));
      } else if (!step.leavesHostUnchanged()) {
        return List.of();
      }
    }
    // The module of systemd states its restarts itself.
    return change.things.isEmpty() ? commands : List.of();
  }

  /** Notes what stays of a change after an undo. */
  private void classify(
      ModuleCall<?, ?> call, MadeChange change, UndoScope scope, boolean isStored) {
    boolean isHandler = call.instance().isHandler();
    boolean isHidden = call.instance().task().neverChanges();
    boolean isDeclared = TaskKind.declared(call.instance()).isPresent();
    boolean isElsewhere = !change.machine.equals(host);
    change.lasting =
        switch (change.kind) {
          case READ_ONLY, PERMANENT -> Lasting.NO;
          case MIGRATION -> Lasting.YES;
          case UNKNOWN -> isHidden ? Lasting.HIDDEN : Lasting.YES;
          case BINDING -> isHidden || (scope.complete() && !isElsewhere) ? Lasting.NO : Lasting.YES;
          // A command may have started a program for the first time.
          case REPEATABLE ->
              isHandler
                      || isHidden
                      || (isDeclared ? isStored || isElsewhere : scope.complete() && !isElsewhere)
                  ? Lasting.NO
                  : Lasting.PERHAPS;
          // A new image may have migrated its data, and the log of a delegate also has the changes
          // of others.
          case MANAGED ->
              scope.hasContainers() || (!isHidden && (!scope.complete() || isElsewhere))
                  ? Lasting.PERHAPS
                  : Lasting.NO;
        };
    change.reachesOthers =
        change.lasting == Lasting.YES
            && (change.kind != TaskKind.BINDING
                || call.module() instanceof StoresData
                || call.module() instanceof ClusterModule);
    change.mayBeLeftOut =
        change.kind == TaskKind.REPEATABLE
            ? isDeclared && change.isCommand && (!isStored || LastGoodValues.hasVariables(call))
            : change.isCommand || !scope.complete();
  }

  /** Returns whether the log must state that an undo does not run a handler again. */
  private boolean addHandler(ModuleCall<?, ?> call, MadeChange change, UndoScope scope) {
    String name = HandlerMarkers.name(call.instance().task());
    if (scope.hasContainers() || scope.hasCheckout()) {
      log.add(UndoLog.NOT_AGAIN, name);
    } else if (hasState && change.lasting == Lasting.YES && call.delegate().isEmpty()) {
      log.add(UndoLog.NOT_AGAIN, name, change.description);
      return true;
    }
    return false;
  }

  private String describe(ModuleCall<?, ?> call) {
    Task task = call.instance().task();
    return redaction.apply(
        "\"%s\" (%s)".formatted(task.name(), task.module())
            + call.delegate()
                .filter(other -> !other.equals(host))
                .map(other -> " on " + other)
                .orElse(""));
  }

  private boolean mayHaveSecret(DriftTracker.Call recorded, UndoScope scope) {
    ModuleCall<?, ?> call = recorded.call();
    return call.spec() instanceof RestoreModule.Spec spec
        ? spec.secret()
        : applied.hasSecret(recorded)
            || !call.instance().task().inherited().options().diff().orElse(true)
            || scope.paths().stream()
                .anyMatch(use ->
                    List.of(PathUse.Access.CREATES, PathUse.Access.REMOVES, PathUse.Access.LINK)
                        .contains(use.access()));
  }

  /** Notes where the new contents come from, so that an undo deletes no only copy. */
  private void addOrigins(
      DriftTracker.Call recorded, UndoScope scope, CallSteps steps, boolean onlyWrites) {
    ModuleCall<?, ?> call = recorded.call();
    for (Step step : steps.own()) {
      if (step instanceof Step.Write write) {
        log.add(UndoLog.WRITTEN, write.content().sha256().hex());
        outputs
            .copyOfOutput(write)
            .ifPresent(kind -> log.add(UndoLog.WRITTEN, "", kind, write.path().value()));
      }
    }
    for (PathUse source : call.footprint().paths()) {
      if (source.access() == PathUse.Access.READS) {
        scope.paths().stream()
            .filter(use ->
                use.access() == PathUse.Access.WRITES || use.access() == PathUse.Access.CREATES)
            .forEach(use ->
                log.add(
                    UndoLog.WRITTEN,
                    "",
                    UndoLog.COPY_OF,
                    use.path().value(),
                    source.path().value()));
      }
    }
    if (call.spec() instanceof MakesOnlyCopy || (onlyWrites && applied.hasSecret(recorded))) {
      scope.paths().stream()
          .filter(use ->
              use.access() == PathUse.Access.CREATES
                  || (use.access() == PathUse.Access.WRITES
                      && call.spec() instanceof MakesOnlyCopy))
          .forEach(use -> log.add(UndoLog.WRITTEN, "", UndoLog.NEW_KEY, use.path().value()));
    }
  }
}
