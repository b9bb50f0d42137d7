package dev.plumb.protect.undo;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.EarlyChange;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.task.ChangeRequest;
import dev.plumb.engine.task.HostCall;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.module.internal.MakesCheckout;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.RestoreModule;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Words;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the {@link UndoLog}s of a run, in the requests that make its changes. Thread-safe. */
public final class UndoRecorder implements Feature {
  private static final ShellScript AFTER =
      ShellScript.of(UndoRecorder.class, "save-after.sh")
          .with("MAX_ENTRIES", Integer.toString(UndoScope.MAX_ENTRIES + 1));
  private static final ShellScript REQUIRE =
      ShellScript.of(UndoRecorder.class, "require-copies.sh");
  private static final ShellScript END = ShellScript.of(UndoRecorder.class, "end-log.sh");

  /** How a run leaves its logs. */
  public enum End {
    OPEN,
    FINISHED,
    /** It has ended, but with a failure or an interruption, and its changes are in place. */
    FAILED,
    DISCARDED
  }

  private final DriftTracker applied;
  private final Redaction redaction;
  private final int keep;
  private final boolean isSafe;
  private final boolean isWholeRun;
  private final Map<String, Value> variables;
  private final Map<DriftTracker.Owner, PendingLog> logs = new ConcurrentHashMap<>();
  private final Map<HostName, Set<PendingLog>> byHost = new ConcurrentHashMap<>();
  private final CommandOutputs outputs = new CommandOutputs();
  private final Map<DriftTracker.Owner, Queue<Step>> lastSteps = new ConcurrentHashMap<>();
  private final LastGoodValues values;
  private Function<Set<HostName>, Optional<End>> endOfLogs = _ -> Optional.empty();
  private final AtomicLong sequence;
  private volatile Optional<Supplier<SavedRun>> run = Optional.empty();

  public UndoRecorder(EngineRun of) {
    RecordOptions options = of.options().records();
    TaskContext context = of.shared().tasks();
    // Other processes may do a part of the run, and each part has its place among the saved states.
    Optional<Instant> order = options.part().map(RecordOptions.Part::order);
    this.isWholeRun = order.isEmpty();
    this.variables = of.options().extraVars();
    this.applied = context.applied();
    this.redaction = of.redaction().withoutCredentials();
    this.keep = options.keepUndo();
    this.isSafe = options.safe();
    this.values = new LastGoodValues(of);
    // An undo continues the log of the one that it finishes.
    this.sequence = new AtomicLong(order.orElse(of.began()).toEpochMilli() * 1000);
    if (!context.mode().check() && (keep > 0 || options.isGuarded())) {
      of.hooks().checkout().ifPresent(_ -> start(() -> describe(SavedRun.APPLY, "")));
    }
  }

  /**
   * Sets how to leave a log, given the hosts whose tasks have written to it. Empty leaves it alone.
   */
  public void endLogsBy(Function<Set<HostName>, Optional<End>> decision) {
    endOfLogs = decision;
  }

  @Override
  public Map<DriftTracker.Owner, List<Step>> lastSteps() {
    recorded().ifPresent(saved -> values.save(saved, this::endWith));
    return end(endOfLogs);
  }

  LastGoodValues values() {
    return values;
  }

  public void start(Supplier<SavedRun> as) {
    run = Optional.of(as);
  }

  /** Describes the current run. */
  public SavedRun describe(String kind, String undoes) {
    return new SavedRun(
        applied.author(),
        applied.checkout().owner(),
        kind,
        undoes,
        SavedVariables.of(variables, redaction));
  }

  /** Returns the run that is recorded. */
  public SavedRun run() {
    return run.orElseThrow().get();
  }

  /** Returns whether a run of some kind is recorded now. */
  public boolean isOf(String kind) {
    return recorded().filter(each -> each.kind().equals(kind)).isPresent();
  }

  public boolean isRecording() {
    return run.isPresent();
  }

  /** Returns the run that is recorded now, if there is one. */
  Optional<SavedRun> recorded() {
    return run.map(Supplier::get);
  }

  /** Adds a step to those that {@link #end} returns. */
  public void endWith(DriftTracker.Owner owner, Step step) {
    lastSteps.computeIfAbsent(owner, _ -> new ConcurrentLinkedQueue<>()).add(step);
  }

  /** Does work between two plays that is no part of the recorded run. */
  public void without(Runnable work) {
    Optional<Supplier<SavedRun>> recorded = run;
    run = Optional.empty();
    try {
      work.run();
    } finally {
      run = recorded;
    }
  }

  /**
   * Does such work with logs of its own, which last only as long as the work.
   *
   * @param work gets the run by which it can take its changes back
   */
  public void apart(Consumer<SavedRun> work) {
    SavedRun outer = run();
    LastApplied by = outer.by();
    SavedRun own =
        new SavedRun(
            new LastApplied(
                by.run() + "-undo", by.time(), by.user(), by.project(), by.playbook(), by.commit()),
            outer.owner(),
            SavedRun.UNDO,
            outer.id(),
            outer.variables());
    Map<DriftTracker.Owner, PendingLog> outerLogs = Map.copyOf(logs);
    Map<HostName, Set<PendingLog>> outerHosts = Map.copyOf(byHost);
    use(own, Map.of(), Map.of());
    try {
      work.accept(own);
      end(_ -> Optional.of(End.DISCARDED)).forEach(applied::save);
    } finally {
      use(outer, outerLogs, outerHosts);
    }
  }

  private void use(
      SavedRun other,
      Map<DriftTracker.Owner, PendingLog> ofOwners,
      Map<HostName, Set<PendingLog>> ofHosts) {
    start(() -> other);
    logs.clear();
    logs.putAll(ofOwners);
    byHost.clear();
    byHost.putAll(ofHosts);
  }

  @Override
  public StepResults send(ChangeRequest request, Function<ChangeRequest, StepResults> next) {
    Batch batch = request.batch();
    DriftTracker.Call first = request.first();
    HostRun host = request.turn().host();
    if (run.isEmpty() || batch.steps().own().stream().allMatch(Step::leavesHostUnchanged)) {
      return next.apply(request);
    }
    PendingLog log =
        logs.computeIfAbsent(
            new DriftTracker.Owner(first.session(), first.call().runAs()), PendingLog::new);
    synchronized (log) {
      Runnable rollback = log.rollback();
      SavedPaths paths = new SavedPaths(batch, isSafe && isOf(SavedRun.APPLY));
      long number = sequence.incrementAndGet();
      BatchEntries entries =
          new BatchEntries(
              log, host, applied, redaction, outputs, values, hasState(host.name()), number, paths);
      log.add(UndoLog.BATCH, Long.toString(number));
      boolean matters =
          entries.add(
              first, request.probed(), request.scope().get(), request.handlers(), batch.steps());
      for (EarlyChange<?, ?> change : batch.group().changes()) {
        matters |= entries.add(first.session(), change);
      }
      List<Step> holding =
          run().undoes().isEmpty() ? log.images.before(batch, first.session()) : List.of();
      try {
        StepResults results =
            matters || !holding.isEmpty()
                ? send(
                    log,
                    request.with(batch, new Batch.Frame(holding, List.of())),
                    number,
                    paths,
                    next)
                : next.apply(request);
        log.images.sent(holding);
        return results;
      } catch (HostLockedException | UnreachableException | BadInputException e) {
        // No step has run, and the call may be planned again.
        rollback.run();
        HostChanges.of(host).remove(number);
        throw e;
      }
    }
  }

  private StepResults send(
      PendingLog log,
      ChangeRequest request,
      long number,
      SavedPaths paths,
      Function<ChangeRequest, StepResults> next) {
    DriftTracker.Call first = request.first();
    HostName host = request.turn().host().name();
    SavedRun saved = run();
    boolean hasState =
        !paths.isEmpty()
            || !log.left.values().stream()
                .allMatch(thing -> thing.kind().equals(UndoScope.REPEATED));
    log.hasState |= hasState;
    log.hasPaths |= !paths.isEmpty();
    String directory = saved.directory(log.owner.session());
    List<String> arguments =
        List.of(
            directory,
            Integer.toString(saved.undoes().isEmpty() ? keep : 0),
            Long.toString(number),
            hasState ? "state" : "empty");
    List<Step> saving =
        new ArrayList<>(
            paths.steps(
                arguments, Bytes.utf8(saved.header() + "\n" + saved.details() + "\n" + text(log))));
    if (first.call().spec() instanceof RestoreModule.Spec removal && removal.needsCopy()) {
      saving.add(new Step.Run(REQUIRE.command(directory)));
    }
    List<Step> after =
        paths.isEmpty() ? List.of() : List.of(new Step.Run(AFTER.command(directory)));
    StepResults results =
        next.apply(request.with(paths.batch(arguments), new Batch.Frame(saving, after)));
    // The host may lack these lines, and a repeated one does no harm.
    if (!results.isLost()) {
      log.lines.clear();
      log.left.clear();
    }
    log.hosts.add(host);
    byHost.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet()).add(log);
    if (!after.isEmpty() && !results.isLost() && !results.hasCompletedFrame()) {
      Exec _ =
          first
              .session()
              .executeWithoutLock(RoundTrip.Cause.LAST_APPLIED, first.call().runAs(), after);
    }
    return results;
  }

  /** Replaces the expected states of things by those that a probe has found. */
  @Override
  public <S extends Record, T> void verified(
      HostCall<S, T> on, T found, T after, List<Change> changes) {
    PendingLog log =
        changes.isEmpty()
            ? null
            : logs.get(new DriftTracker.Owner(on.session(), on.call().runAs()));
    if (log != null && run.isPresent()) {
      ProbedCall<S, T> before = on.probed(found);
      List<MadeChange> made = HostChanges.of(on.task().host()).of(on.call().instance());
      if (on.call().spec() instanceof MakesCheckout spec && !made.isEmpty()) {
        made.getLast()
            .paths
            .forEach(use -> made.getLast().left.put(use.path().value(), spec.commit(after)));
      }
      synchronized (log) {
        before.undoScope(changes, after).things().stream()
            .map(each ->
                each.before().kind().equals(UndoScope.CONTAINERS) && after.equals(before.state())
                    ? each.before()
                    : each.after())
            .filter(thing -> log.saved.containsKey(thing.id()))
            .forEach(log::leave);
      }
    }
  }

  @Override
  public boolean covers(Turn turn) {
    return run.isPresent();
  }

  @Override
  public Outcome ended(Turn turn, Outcome outcome) {
    HostChanges made = HostChanges.of(turn.host());
    TaskInstance task = turn.call().instance();
    if (outcome.status() == Status.CHANGED) {
      made.notified(task, turn.task().notified());
    } else if (outcome.failed()) {
      made.failed(turn.call(), turn.host().name());
    }
    return outcome;
  }

  /**
   * A command that no undo repeats must run in the next apply, although its cause is in sync then.
   */
  @Override
  public void itemsEnded(TaskOnHost on, PreparedTask prepared, int items) {
    if (run.isEmpty()) {
      return;
    }
    HostChanges made = HostChanges.of(on.host());
    Set<TaskInstance> sources = made.used(on.instance(), prepared.dependence().taskVars());
    if (!on.instance().isHandler()
        && made.of(on.instance()).stream().anyMatch(each -> each.mayBeLeftOut)) {
      for (TaskInstance source : sources) {
        made.of(source).stream()
            .filter(each -> each.isRestorable)
            .limit(1)
            .forEach(cause -> {
              String line = DueTasks.line(source, applied);
              cause.recordLines.add(line);
              note(Objects.requireNonNull(cause.owner), line, on.host().name(), Set.of());
            });
      }
    }
  }

  /** Decides whether a task has left a change. A command has only if it counts as changed. */
  @Override
  public void taskEnded(TaskOnHost on, List<Outcome> items, Outcome end) {
    List<MadeChange> own =
        run.isEmpty()
            ? List.of()
            : HostChanges.of(on.host()).of(on.instance()).stream()
                .filter(each -> !each.hasEnded)
                .toList();
    if (own.isEmpty()) {
      return;
    }
    List<Outcome> all = Stream.concat(items.stream(), Stream.of(end)).toList();
    // A command is refused after its start only if its outcome is unknown.
    List<Outcome> changed =
        all.stream()
            .filter(each -> each.status() == Status.CHANGED || each.status() == Status.REFUSED)
            .toList();
    boolean isVoid =
        own.getFirst().isCommand
            ? changed.isEmpty()
            : Housekeeping.isAll(all.stream().flatMap(each -> each.changes().stream()).toList());
    for (MadeChange change : own) {
      change.hasEnded = true;
      change.isVoid =
          isVoid
              && change.kind != TaskKind.MIGRATION
              && change.lasting != MadeChange.Lasting.HIDDEN;
    }
    if (own.getFirst().isCommand || own.getFirst().lasting != MadeChange.Lasting.NO) {
      outputs.add(on.instance().task(), own.getFirst().hasGuard, changed);
    }
  }

  /** Adds what an undo of an undo or a prune must write to the record, and the handlers to run. */
  public void note(
      DriftTracker.Owner owner, String recordLines, HostName host, Set<String> handlers) {
    if (run.isPresent()) {
      PendingLog log = logs.computeIfAbsent(owner, PendingLog::new);
      synchronized (log) {
        log.add(UndoLog.RECORD, recordLines);
        handlers.forEach(marker -> log.add(UndoLog.HANDLER, host.value(), marker));
      }
    }
  }

  /** Each log names the others of its hosts, so that an undo notices a missing one. */
  private String text(PendingLog log) {
    log.add(UndoLog.SELF, log.id);
    log.hosts.stream()
        .flatMap(host -> references(host).stream())
        .forEach(other -> log.add(UndoLog.OTHER, other.id(), other.host(), other.user()));
    return String.join("", log.lines)
        + log.left.values().stream()
            .map(thing -> "J " + Words.join(UndoLog.AFTER, thing.stored()) + "\n")
            .collect(Collectors.joining());
  }

  /** Returns whether an undo has something to restore for a host. */
  public boolean hasState(HostName host) {
    return byHost.getOrDefault(host, Set.of()).stream().anyMatch(log -> log.hasState);
  }

  /** Returns the logs to which the tasks of a host have written. */
  public List<UndoLog.Pointer> references(HostName host) {
    return byHost.getOrDefault(host, Set.of()).stream()
        .map(log ->
            new UndoLog.Pointer(
                log.id,
                log.owner.session().target().map(target -> target.host().value()).orElse(""),
                log.owner.as().user().map(UserName::value).orElse("")))
        .toList();
  }

  /**
   * Returns the steps that complete the logs.
   *
   * @param end for the hosts whose tasks have written to a log; empty leaves it alone
   */
  public Map<DriftTracker.Owner, List<Step>> end(Function<Set<HostName>, Optional<End>> end) {
    Map<DriftTracker.Owner, List<Step>> steps = new HashMap<>();
    // With it, an undo can tell that a host which does not answer has no part in the run.
    long hosts =
        logs.values().stream()
            .filter(log -> isWholeRun && !log.hosts.isEmpty())
            .map(log -> log.owner.session().target().map(Target::host))
            .distinct()
            .count();
    for (PendingLog log : logs.values()) {
      synchronized (log) {
        end.apply(log.hosts)
            .filter(_ -> !log.hosts.isEmpty())
            .ifPresent(how ->
                steps.put(
                    log.owner,
                    log.images.after(
                        how,
                        new Step.Run(
                            END.command(
                                    run().directory(log.owner.session()),
                                    how.name().toLowerCase(Locale.ROOT),
                                    Long.toString(hosts),
                                    isWholeRun && run().undoes().isEmpty() && log.isIdle()
                                        ? "empty"
                                        : "")
                                .withInput(Bytes.utf8(text(log)))))));
      }
    }
    lastSteps.forEach((owner, more) ->
        steps.merge(
            owner,
            List.copyOf(more),
            (one, other) -> Stream.concat(one.stream(), other.stream()).toList()));
    lastSteps.clear();
    return steps;
  }

  /** Completes the logs of some hosts so far, so that the run itself can read them. */
  public void flush(Collection<HostName> hosts) {
    end(of -> Optional.of(End.OPEN).filter(_ -> !Collections.disjoint(of, hosts)))
        .forEach(applied::save);
  }

  /** Lets {@link #end} include the logs that an interrupted attempt has left on a host. */
  public void resume(HostName host, HostSession session) {
    new HostLogs(session)
        .all().stream()
            .filter(each -> each.run().id().equals(run().id()))
            .forEach(each ->
                logs.computeIfAbsent(new DriftTracker.Owner(session, each.as()), PendingLog::new)
                    .hosts
                    .add(host));
  }
}
