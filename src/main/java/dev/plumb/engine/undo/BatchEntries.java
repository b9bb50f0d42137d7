package dev.plumb.engine.undo;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.Query;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.engine.session.EarlyChange;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.MakesCheckout;
import dev.plumb.module.internal.MakesOnlyCopy;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.RepeatedCommand;
import dev.plumb.restore.RestoreModule;
import dev.plumb.restore.UndoScope;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides what the calls of one batch must save for an undo, and adds that to their log. */
final class BatchEntries {

  private final PendingLog log;
  private final HostName host;
  private final DriftTracker applied;
  private final Redaction redaction;
  private final LastingChanges lasting;
  private final RepeatedSteps repetitions;

  /** Whether earlier batches have given an undo something to restore. */
  private final boolean hasState;

  private final SavedPaths paths;

  BatchEntries(
      PendingLog log,
      HostName host,
      DriftTracker applied,
      Redaction redaction,
      LastingChanges lasting,
      RepeatedSteps repetitions,
      boolean hasState,
      SavedPaths paths) {
    this.paths = paths;
    this.repetitions = repetitions;
    this.hasState = hasState;
    this.log = log;
    this.host = host;
    this.applied = applied;
    this.redaction = redaction;
    this.lasting = lasting;
  }

  /** Returns whether an undo must know of the call. */
  boolean add(
      DriftTracker.Call recorded,
      Optional<ProbedCall<?, ?>> found,
      List<String> handlers,
      CallSteps steps) {
    ModuleCall<?, ?> call = recorded.call();
    Task task = call.instance().task();
    UndoScope scope = withReplacement(call, scope(call, found));
    boolean runsAgain =
        call.instance().isHandler() && !scope.hasContainers() && !scope.hasCheckout();
    if (call.instance().isHandler() && !runsAgain) {
      log.add(UndoLog.NOT_AGAIN, HandlerMarkers.name(task));
    }
    if (!handlers.isEmpty()) {
      cause(call, scope).ifPresent(cause -> repetitions.notified(cause, handlers));
    }
    boolean isExcused = task.neverChanges() || call.query() != Query.NONE || runsAgain;
    if (!runsAgain && scope.equals(UndoScope.IMPOSSIBLE) && addRestarts(recorded, steps)) {
      handlers.forEach(marker -> log.add(UndoLog.HANDLER, host.value(), marker));
      if (!isExcused) {
        // It may have started a program for the first time.
        lasting.add(host, call, describe(task));
      }
      return true;
    }
    boolean isNoted = runsAgain && addHandler(call, scope, handlers, steps);
    addLasting(call, scope, isExcused, handlers);
    if (scope.isEmpty()) {
      return isNoted || (!scope.complete() && !isExcused);
    }
    handlers.forEach(marker -> log.add(UndoLog.HANDLER, host.value(), marker));
    log.add(
        UndoLog.RECORD, applied.linesOfUndo(recorded, host, found.filter(_ -> scope.complete())));
    boolean secret = mayHaveSecret(recorded, scope);
    boolean onlyWrites = steps.own().stream().allMatch(Step.Write.class::isInstance);
    paths.add(call, scope, steps, secret, !handlers.isEmpty());
    addOrigins(recorded, scope, steps, onlyWrites);
    for (UndoScope.Transition change : scope.things()) {
      if (!runsAgain || !change.before().kind().equals(UndoScope.REPEATED)) {
        log.change(change);
      }
    }
    return true;
  }

  <S extends Record, T> boolean add(HostSession session, EarlyChange<S, T> change) {
    return add(
        DriftTracker.Call.of(session, change),
        Optional.of(
            new ProbedCall<>(
                (TaskModule<S, T>) change.call().module(), change.call().spec(), change.state())),
        HandlerMarkers.names(change.steps()),
        change.steps());
  }

  private static UndoScope scope(ModuleCall<?, ?> call, Optional<ProbedCall<?, ?>> found) {
    return found
        .map(ProbedCall::undoScope)
        // An undo would ask another daemon.
        .filter(each ->
            !call.module().name().startsWith("docker_")
                || Collections.disjoint(
                    call.environment().keySet(), Set.of("DOCKER_HOST", "DOCKER_CONTEXT"))
                || each.things().isEmpty())
        .orElse(UndoScope.IMPOSSIBLE);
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

  private Optional<RepeatedSteps.Cause> cause(ModuleCall<?, ?> call, UndoScope scope) {
    if (scope.hasCheckout()
        || (isClone(call) && !scope.isEmpty())
        || repetitions.followsOnlyCheckout(call)) {
      return Optional.of(RepeatedSteps.Cause.CHECKOUT);
    }
    return scope.isEmpty()
        ? Optional.of(RepeatedSteps.Cause.COMMAND).filter(_ -> call.isChangingCommand())
        : Optional.of(RepeatedSteps.Cause.OTHER_RESTORED);
  }

  /** Returns whether a task only restarts programs that may have read what an undo restores. */
  private boolean addRestarts(DriftTracker.Call recorded, CallSteps steps) {
    ModuleCall<?, ?> call = recorded.call();
    if ((!hasState && paths.isEmpty()) || call.delegate().isPresent()) {
      return false;
    }
    List<Command> commands = RepeatedSteps.restarts(call, steps.own());
    // A later undo would not know what to mask.
    if (commands.isEmpty()
        || call.noLog()
        || applied.hasSecret(recorded)
        || call.environment().values().stream().anyMatch(redaction::hasSecret)) {
      return false;
    }
    String task = describe(call.instance().task());
    commands.forEach(each -> log.change(new RepeatedCommand(task, each).transition()));
    return true;
  }

  /** Returns whether the log must state that a handler runs again, or that it does not. */
  private boolean addHandler(
      ModuleCall<?, ?> call, UndoScope scope, List<String> handlers, CallSteps steps) {
    Task task = call.instance().task();
    boolean restarts =
        scope.things().stream().anyMatch(each -> each.before().kind().equals(UndoScope.REPEATED))
            || !RepeatedSteps.restarts(call, steps.own()).isEmpty();
    if (restarts) {
      // No undo repeats the build that has notified it.
      List<String> own =
          hasState && call.delegate().isEmpty()
              ? repetitions.markers(RepeatedSteps.Cause.COMMAND, call)
              : List.of();
      own.forEach(marker -> log.add(UndoLog.HANDLER, host.value(), marker));
      return !own.isEmpty();
    }
    repetitions.ran(call);
    if (!hasState || !repetitions.runsOnce(call)) {
      return false;
    }
    if (repetitions.followsOnlyCheckout(call)) {
      lasting.add(host, call, describe(task));
    }
    // An undo would need the log of a delegate, and recognizes a migration without it.
    if (call.delegate().isPresent()) {
      return false;
    }
    log.add(UndoLog.NOT_AGAIN, HandlerMarkers.name(task), describe(task));
    handlers.forEach(marker -> log.add(UndoLog.HANDLER, host.value(), marker));
    return true;
  }

  private String describe(Task task) {
    return redaction.apply("\"%s\" (%s)".formatted(task.name(), task.module()));
  }

  /** Notes what an undo of the host does not take back. */
  private void addLasting(
      ModuleCall<?, ?> call, UndoScope scope, boolean isExcused, List<String> handlers) {
    Task task = call.instance().task();
    if (!scope.complete() && !isExcused) {
      String description = describe(task);
      log.add(UndoLog.STAYS, description);
      lasting.add(host, call, description);
      handlers.forEach(marker -> log.add(UndoLog.STILL_DUE, marker));
    }
    if (scope.complete() && !isExcused) {
      // The log of a delegate also has the changes of other hosts.
      call.delegate()
          .filter(other -> !other.equals(host))
          .ifPresent(other ->
              lasting.add(
                  host, call, redaction.apply("\"%s\" on %s".formatted(task.name(), other))));
    }
    if (scope.hasContainers() && scope.complete()) {
      // A new image may have migrated its data.
      lasting.add(
          host,
          call,
          redaction.apply("what the containers of \"%s\" have stored".formatted(task.name())));
    }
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
        lasting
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
