package dev.plumb.engine.drift;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.Query;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.EarlyChange;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.StepResults;
import dev.plumb.module.Findings;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.FetchesNewest;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.RestoreModule;
import dev.plumb.restore.Thing;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.RemotePath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run's access to the records of what was last applied to each thing on its hosts. With them a
 * check distinguishes a host that was changed from a playbook that was. Any thread may call it.
 */
public final class DriftTracker {

  /** A user on a host, who has a record there. */
  public record Owner(HostSession session, RunAs as) {}

  private record Label(Origin origin, Optional<LastApplied> by, ModificationTimes.Found file) {
    Label(Origin origin, Optional<LastApplied> by) {
      this(origin, by, ModificationTimes.Found.NOTHING);
    }
  }

  /** A directory can have thousands of changes. */
  private static final int MAX_MADE = 20;

  private static final Label UNLABELLED = new Label(Origin.NONE, Optional.empty());

  private final Optional<ProjectCheckout> checkout;
  private final boolean writes;
  private final boolean findsLeftovers;
  private final Optional<Ownership> ownership;
  private final Map<List<Object>, Ledger> ledgers = new ConcurrentHashMap<>();
  private final RecordReader reader;
  private final PathObserver paths = new PathObserver();
  private final Declarations declarations;
  private final Event.RunStarted run;
  private final Map<Owner, RecordWriter> records = new ConcurrentHashMap<>();
  private final Map<RecordWriter, CreationNotes> creations = new ConcurrentHashMap<>();
  private final Set<Object> warned = ConcurrentHashMap.newKeySet();
  private @Nullable LastApplied author;
  private volatile boolean refusesNewerWork;
  private volatile boolean goesBack;

  /** By identity: hosts have equal changes for different reasons. */
  private final Map<Change, Label> labels = Collections.synchronizedMap(new IdentityHashMap<>());

  /**
   * A call on a host.
   *
   * @param others the specs of all hosts, for a cluster module
   */
  public record Call(
      HostSession session, ModuleCall<?, ?> call, Map<HostName, ?> others, Findings findings) {

    /** Returns a call of a task module that has found a state. */
    public static <S extends Record, T> Call of(
        HostSession session, ModuleCall<S, T> call, T state) {
      return new Call(
          session,
          call,
          Map.of(),
          call.module() instanceof TaskModule<S, T> module
              ? module.findings(call.spec(), state)
              : Findings.NONE);
    }

    public static <S extends Record, T> Call of(HostSession session, EarlyChange<S, T> change) {
      return of(session, change.call(), change.state());
    }

    Declarations.Subject subject() {
      return Declarations.Subject.of(call, others, findings);
    }
  }

  /**
   * @param checkout empty if the run neither reads nor writes records
   * @param repairs a repair restores what is recorded, so it records nothing
   */
  public DriftTracker(
      Optional<ProjectCheckout> checkout,
      Event.RunStarted run,
      boolean repairs,
      boolean findsLeftovers,
      int hosts,
      Redaction redaction) {
    this.reader = new RecordReader(hosts);
    this.checkout = checkout;
    this.run = run;
    this.writes = checkout.isPresent() && !run.isCheck() && !repairs;
    this.findsLeftovers = findsLeftovers && checkout.isPresent() && !repairs;
    this.ownership = checkout.map(project -> new Ownership(project, run.id(), redaction));
    this.declarations = new Declarations(redaction);
  }

  /** Makes it an error to revert what a newer commit has applied. A check only publishes it. */
  public void refuseNewerWork() {
    refusesNewerWork = true;
  }

  /** Notes that the user knows the checkout to be older. */
  public void allowOlder() {
    goesBack = true;
  }

  /** Lets the run read the records together with its first probes. */
  public void expect(HostSession session) {
    if (writes || findsLeftovers) {
      session.readWithFirstProbes(reader.firstProbe());
    }
  }

  /** Returns whether no apply has left anything in the records that the run has read so far. */
  public boolean hasOnlyNewHosts() {
    return writes && !reader.hasFoundEntries();
  }

  private boolean isRecorded(ModuleCall<?, ?> call) {
    return writes
        && !(call.module() instanceof RestoreModule)
        && call.hasQuestions()
        && !call.hasReadOnlyModule()
        && call.query() == Query.NONE;
  }

  private RecordWriter writer(Call call) {
    return writer(new Owner(call.session(), call.call().runAs()));
  }

  private RecordWriter writer(Owner owner) {
    return records.computeIfAbsent(
        owner,
        _ ->
            new RecordWriter(
                owner.session(), owner.as(), reader, ledgers, () -> new LostRuns(checkout())));
  }

  public synchronized LastApplied author() {
    if (author == null) {
      author = checkout.orElseThrow().describe(run);
    }
    return author;
  }

  /** Sends the steps of a batch, and records its calls in the same request. */
  public StepResults send(Call first, Batch batch, Batch.Frame inner, Consumer<Diagnostic> warn) {
    List<Step> steps = batch.steps().own();
    if (!isRecorded(first.call()) || steps.stream().allMatch(Step::leavesHostUnchanged)) {
      return first.session().send(batch, inner);
    }
    List<Call> calls = new ArrayList<>(List.of(first));
    batch.group().changes().forEach(change -> calls.add(Call.of(first.session(), change)));
    List<Declaration> begun = calls.stream().map(call -> declarations.of(call.subject())).toList();
    RecordWriter writer = writer(first);
    begun.forEach(each -> warnOfNewerWork(writer.stored().record(), each, warn));
    // A cluster module has further rounds, and a step after a reconnection would cost a request.
    boolean completes = first.others().isEmpty() && !(steps.getLast() instanceof Step.Reconnect);
    return paths.around(
        calls, frame -> writer.send(batch, inner.around(frame), begun, author(), completes));
  }

  public PathObserver paths() {
    return paths;
  }

  /**
   * Returns the edits that a call cannot apply, because its things exist. A run that has not read
   * the record with its first probes does not ask for it.
   */
  public List<UnappliedEdit> compareCreations(
      Supplier<Call> probed, Supplier<List<Creation>> creations, Predicate<String> mayVary) {
    List<Creation> things = writes || findsLeftovers ? creations.get() : List.of();
    if (things.isEmpty()) {
      return List.of();
    }
    Call call = probed.get();
    RecordWriter writer = writer(call);
    List<UnappliedEdit> edits = new ArrayList<>();
    for (Creation thing : things) {
      this.creations
          .computeIfAbsent(writer, CreationNotes::new)
          .compare(
              call,
              thing,
              () -> declarations.key(call.subject(), thing),
              new CallHistory(call, declarations, writer),
              mayVary)
          .ifPresent(edits::add);
    }
    return edits;
  }

  /** Returns the one part of a file that a task has made, unless another one declares it too. */
  public Optional<Thing> madeOnlyBy(
      Owner owner, HostName host, TaskInstance task, RemotePath file) {
    if (checkout.isEmpty()) {
      return Optional.empty();
    }
    Ledger ledger = ledger(owner);
    String name = TaskUse.keys(task.task()).getLast();
    List<Thing> made = new ArrayList<>();
    for (String key : ledger.madeWithin(file.value()).stream().distinct().toList()) {
      LedgerEntry entry = ledger.get(key);
      if (ownership().isOwn(key, entry, host, ledger)
          && !entry.isDropped()
          && ledger.of(Ledger.thingOf(key)).size() == 1
          && entry.uses().size() == 1
          && entry.uses().getFirst().keys().getLast().equals(name)) {
        entry.made().filter(Thing::isInFile).ifPresent(made::add);
      }
    }
    return made.size() == 1 ? Optional.of(made.getFirst()) : Optional.empty();
  }

  /**
   * Returns whether the record has another form of a call for the file that it creates.
   *
   * @param harmless forms of the call that would have created the same content
   */
  public boolean isEdited(Call call, List<Creation.Argument> harmless) {
    return checkout.isPresent()
        && new CallHistory(call, declarations, writer(call)).isEdited(harmless);
  }

  /**
   * Returns whether a call was applied before, or earlier tasks have declared all of some things.
   *
   * @param things their identities
   */
  public boolean hasDeclared(Call call, List<String> things) {
    if (checkout.isEmpty()) {
      return false;
    }
    ApplyHistory record = writer(call).stored().record();
    Declaration now = declarations.asIn(record, call.subject());
    return record.contains(now)
        || (!things.isEmpty()
            && things.stream().noneMatch(id -> writer(call).ledger().of(id).isEmpty()));
  }

  /** Records that a call succeeded, with the state that it left and the changes that it made. */
  public void succeeded(Call call, List<Change> changes) {
    succeeded(call, changes, _ -> {});
  }

  /** Also records which things the call declares and has made. */
  public void succeeded(Call call, Ownership.Result result) {
    if (writes && call.call().module() instanceof RestoreModule) {
      update(call, ledger -> ownership().edited(result.changes(), ledger));
    }
    succeeded(
        call,
        result.changes(),
        declaration -> update(call, ledger -> ownership().record(result, declaration, ledger)));
  }

  private void update(Call call, Consumer<Ledger> change) {
    Ledger ledger = writer(call).ledger();
    synchronized (ledger) {
      change.accept(ledger);
    }
  }

  private void succeeded(Call call, List<Change> changes, Consumer<Declaration> recorded) {
    if (!isRecorded(call.call()) || (changes.isEmpty() && !call.call().mayManage())) {
      return;
    }
    Declaration declaration = declarations.of(call.subject());
    if (declaration.found().isEmpty()
        && call.others().isEmpty()
        && !declaration.digest().startsWith(Digests.SLOW)) {
      Map<String, String> made = new TreeMap<>();
      changes.stream()
          .filter(change -> change.file().isEmpty())
          .limit(MAX_MADE)
          .forEach(change ->
              made.put(
                  Declaration.MADE + Digests.fast(change.property()),
                  Digests.fast(change.after())));
      declaration = declaration.withFound(made);
    }
    writer(call)
        .add(changes.isEmpty() ? AppliedCall.State.KEPT : AppliedCall.State.CHANGED, declaration);
    recorded.accept(declaration);
    CreationNotes notes = creations.get(writer(call));
    if (notes != null) {
      notes.succeeded(call);
    }
  }

  /**
   * Determines why a check has these changes.
   *
   * @param found whether a probe found them; otherwise the task acts on each apply
   */
  public void determineOrigins(
      Call call, List<Change> changes, boolean found, Consumer<Diagnostic> warn) {
    if (checkout.isEmpty() || call.call().module() instanceof RestoreModule) {
      return;
    }
    if (!found) {
      relabel(changes, Origin.PENDING);
      return;
    }
    ApplyHistory record = writer(call).stored().record();
    Declaration now = declarations.asIn(record, call.subject());
    label(call, now, changes, warn);
    warnOfNewerWork(record, now, warn);
  }

  /**
   * Labels those changes of an apply that have overwritten drift. The apply has read the record.
   *
   * @param mayBeOwn whether earlier changes of this run may have caused the differences
   */
  public void labelOverwritten(Call call, List<Change> changes, BooleanSupplier mayBeOwn) {
    if (!isRecorded(call.call()) || writer(call).stored().isEmpty()) {
      return;
    }
    label(
        call, declarations.asIn(writer(call).stored().record(), call.subject()), changes, _ -> {});
    Predicate<Change> overwrites =
        change -> origin(change) == Origin.DRIFT || origin(change) == Origin.BOTH;
    forget(
        changes.stream().anyMatch(overwrites) && !mayBeOwn.getAsBoolean()
            ? changes.stream().filter(overwrites.negate()).toList()
            : changes);
  }

  private void label(Call call, Declaration now, List<Change> changes, Consumer<Diagnostic> warn) {
    RecordDirectory stored = writer(call).stored();
    ApplyHistory record = stored.record();
    Function<Change, Origin> origins =
        stored.origins(
            call.call(),
            now,
            problem -> {
              if (warned.add(problem)) {
                warn.accept(problem);
              }
            });
    Optional<LastApplied> by = record.last(now).map(AppliedCall::by);
    changes.forEach(change -> labels.put(change, new Label(origins.apply(change), by)));
    // The record does not show whether the tasks have another order, or the host.
    forget(
        changes.stream().filter(each -> each.property().startsWith(ChangeWords.ORDER_OF)).toList());
    if (call.call().spec() instanceof FetchesNewest source) {
      relabel(changes.stream().filter(source::followsSource).toList(), Origin.PENDING);
    }
    if (call.call().spec() instanceof FetchesNewest && record.hasFileAsLeft(now)) {
      // Only the source has changed.
      relabel(
          changes.stream().filter(change -> change.property().equals("content")).toList(),
          Origin.PENDING);
    }
  }

  private void warnOfNewerWork(ApplyHistory record, Declaration now, Consumer<Diagnostic> warn) {
    record
        .lastInEffect(now)
        .filter(_ -> record.standing(now) != ApplyHistory.Standing.CURRENT)
        .map(AppliedCall::by)
        .ifPresent(by -> {
          if (refusesNewerWork
              && checkout().ageByRemote(by.commit()) instanceof ProjectCheckout.Age.Newer) {
            if (!run.isCheck()) {
              throw new BadInputException(behind(by));
            }
            warn.accept(behind(by));
          } else if (!goesBack && warned.add(by.commit())) {
            lackedCommit(by).ifPresent(warn);
          }
        });
  }

  private static Diagnostic behind(LastApplied by) {
    return Diagnostic.error(
        ProblemKind.CHECKOUT_BEHIND.summary(),
        "This apply would revert what was %s, which is newer than this checkout. Pull or merge that commit first. To go back on purpose, apply a commit of \"git revert\", or add:\n    --allow-older"
            .formatted(by.map(Redaction::withoutControls).describe()));
  }

  /** A shallow clone and a rewritten commit are ordinary, and get no warning. */
  private Optional<Diagnostic> lackedCommit(LastApplied by) {
    String consequence =
        switch (checkout().age(by.commit())) {
          case ProjectCheckout.Age.Newer _ ->
              "That commit is not in the history of this checkout, so an apply from here would revert newer work. Pull or merge it first.";
          case ProjectCheckout.Age.Unknown _
              when checkout().hasHistory() && !checkout().has(by.commit()) ->
              "That commit is unknown to this clone: it was squashed or rewritten, or is not fetched yet. After \"git fetch\", plumb can tell whether it is newer.";
          case ProjectCheckout.Age.Unknown _, ProjectCheckout.Age.NotNewer _ -> "";
        };
    return consequence.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Diagnostic.warning(
                "Checkout lacks an applied commit",
                Place.NONE,
                "This playbook differs from what was %s. %s"
                    .formatted(by.map(Redaction::withoutControls).describe(), consequence)));
  }

  /**
   * Locks a host and reads its record again, so that later labels hold until the run ends.
   *
   * @throws HostLockedException as {@link HostSession#lock} does
   */
  public void readUnderLock(Call call) {
    call.session().lock(call.call().runAs());
    writer(call).readAgain();
  }

  /** Gives changes an origin that follows from other calls. */
  public void relabel(List<Change> changes, Origin origin) {
    if (checkout.isPresent()) {
      changes.forEach(change -> labels.put(change, new Label(origin, lastApplied(change))));
    }
  }

  /** Returns why a check found a difference. */
  public Origin origin(Change change) {
    return labels.getOrDefault(change, UNLABELLED).origin();
  }

  /** Returns whether the last apply of what a call manages was taken back. */
  public boolean isUndone(Call call) {
    ApplyHistory record = writer(call).stored().record();
    return record
        .last(declarations.asIn(record, call.subject()))
        .filter(last -> last.state() == AppliedCall.State.UNDONE)
        .isPresent();
  }

  /** Returns whether there are differences, and the host alone has caused them. */
  public boolean areDrift(List<Change> changes) {
    return !changes.isEmpty()
        && changes.stream().allMatch(change -> origin(change) == Origin.DRIFT);
  }

  public Optional<LastApplied> lastApplied(Change change) {
    return labels.getOrDefault(change, UNLABELLED).by();
  }

  /** Returns when the file of a difference was changed, once {@link #dateDrift} has found out. */
  public Optional<Instant> modified(Change change) {
    return labels.getOrDefault(change, UNLABELLED).file().modified();
  }

  /** Returns in the same way whether other users cannot read that file. */
  public boolean isPrivate(Change change) {
    return labels.getOrDefault(change, UNLABELLED).file().isPrivate();
  }

  /**
   * Notes when the files with drift were changed.
   *
   * @param times asks the host about those of the changes that are drift, if there are any
   */
  public void dateDrift(
      List<Change> changes, Function<List<Change>, List<ModificationTimes.Found>> times) {
    List<Change> drift =
        changes.stream()
            .filter(change -> origin(change) == Origin.DRIFT || origin(change) == Origin.BOTH)
            .toList();
    List<ModificationTimes.Found> found = drift.isEmpty() ? List.of() : times.apply(drift);
    for (int i = 0; i < found.size(); i++) {
      Change change = drift.get(i);
      labels.put(change, new Label(origin(change), lastApplied(change), found.get(i)));
    }
  }

  /** Forgets the origins of reported changes. */
  public void forget(List<Change> changes) {
    changes.forEach(labels::remove);
  }

  /**
   * Writes the entries that no change has taken along.
   *
   * @param more other bookkeeping for the same requests
   */
  public void save(HostExecutor executor, Map<Owner, List<Step>> more) {
    // A repair records nothing, but must end its log for the undo.
    executor.runUntilBlocked(
        Stream.concat(records.keySet().stream().filter(_ -> writes), more.keySet().stream())
            .distinct()
            .toList(),
        owner -> save(owner, more.getOrDefault(owner, List.of())));
  }

  public void save(Owner owner, List<Step> more) {
    writer(owner).save(this::author, more);
  }

  /** Returns the warnings about what could not be written. */
  public List<Diagnostic> unwritten() {
    return Stream.concat(
            hostsWith(RecordWriter.NO_RECORD).map(LostRuns::ofRecord).stream(),
            hostsWith(RecordWriter.NO_UNDO_LOG).map(LostRuns::ofUndoLog).stream())
        .toList();
  }

  private Optional<String> hostsWith(String failure) {
    return records.keySet().stream()
        .filter(owner -> writer(owner).hasFailure(failure))
        .flatMap(owner -> owner.session().target().stream())
        .map(target -> target.host().value())
        .distinct()
        .sorted()
        .reduce((hosts, next) -> hosts + ", " + next);
  }

  /** Returns the logs of unfinished runs, as far as this run has read the records beside them. */
  public Map<Owner, List<String>> due(Set<HostName> hosts) {
    return notes(hosts, RecordWriter::due);
  }

  /** Returns in the same way the young services of earlier runs whose processes have ended. */
  public Map<Owner, List<String>> ended(Set<HostName> hosts) {
    return notes(hosts, RecordWriter::ended);
  }

  private Map<Owner, List<String>> notes(
      Set<HostName> hosts, Function<RecordWriter, List<String>> kind) {
    Map<Owner, List<String>> found = new HashMap<>();
    records.forEach((owner, writer) -> {
      if (owner.session().target().filter(to -> hosts.contains(to.host())).isPresent()
          && !kind.apply(writer).isEmpty()) {
        found.put(owner, kind.apply(writer));
      }
    });
    return found;
  }

  /** Returns by host the users in whose records this run has declared something. */
  public Map<HostName, List<Owner>> owners() {
    Map<HostName, List<Owner>> all = new HashMap<>();
    records.forEach((owner, writer) ->
        owner
            .session()
            .target()
            .filter(_ -> writer.hasCalls())
            .ifPresent(to -> all.computeIfAbsent(to.host(), _ -> new ArrayList<>()).add(owner)));
    return all;
  }

  /** Returns the latest that some of a host's records had before this run. */
  public PassedTests passedTests(HostName host, List<Owner> owners) {
    return owners.stream()
        .flatMap(owner ->
            writer(owner)
                .stored()
                .record()
                .latest(PassedTests.entry(checkout().owner(), host))
                .stream())
        .max(Comparator.comparing(entry -> entry.by().run()))
        .map(PassedTests::read)
        .orElse(PassedTests.NONE);
  }

  public void record(Owner owner, HostName host, PassedTests tests) {
    writer(owner).endWith(linesOf(host, tests));
  }

  /** Returns the line with which an undo records them again. */
  public String linesOf(HostName host, PassedTests tests) {
    return tests.stored(PassedTests.entry(checkout().owner(), host));
  }

  public Ownership ownership() {
    return ownership.orElseThrow();
  }

  public Ledger ledger(Owner owner) {
    return writer(owner).ledger();
  }

  /** Returns why a record may lack entries. */
  public Optional<Diagnostic> problem(Owner owner) {
    return writer(owner).stored().problem();
  }

  public boolean hasSecret(Call call) {
    return declarations.hasSecret(call.subject());
  }

  /**
   * Returns the lines that an undo of a call adds to the record. They make its declaration pending.
   *
   * @param restored the call before its change, if an undo restores all its things
   */
  public String linesOfUndo(Call call, HostName host, Optional<ProbedCall<?, ?>> restored) {
    if (!isRecorded(call.call())) {
      return "";
    }
    Ledger ledger = writer(call).ledger();
    return RecordLog.call(AppliedCall.State.UNDONE, RecordLog.NOW, declarations.of(call.subject()))
        + restored
            .map(before -> ledger.linesOf(ownership().keys(host, call.call(), before, ledger)))
            .orElse("");
  }

  /** Returns the line with which an undo notes that a task must count as changed once more. */
  public static String lineOfDue(String task) {
    return RecordLog.call(AppliedCall.State.UNDONE, RecordLog.NOW, Declarations.ofDue(task));
  }

  public boolean isDue(Owner owner, String task) {
    return (writes || findsLeftovers)
        && writer(owner)
            .stored()
            .record()
            .latest(Declarations.ofDue(task).digest())
            .filter(last -> last.state() == AppliedCall.State.UNDONE)
            .isPresent();
  }

  public void clearDue(Owner owner, String task) {
    writer(owner).add(AppliedCall.State.CHANGED, Declarations.ofDue(task));
  }

  /** Returns the lines that keep an older checkout from repairing what a prune removes. */
  public String linesOfPrune(Owner owner, LedgerEntry entry) {
    return entry.uses().stream()
        .flatMap(use -> writer(owner).stored().record().latest(use.declaration()).stream())
        .map(old ->
            RecordLog.call(
                AppliedCall.State.UNDONE, RecordLog.NOW, old.declaration().withFound(Map.of())))
        .collect(Collectors.joining());
  }

  /** Adds such lines to the next write, and returns those that take them back. */
  public String amend(Owner owner, String lines) {
    return writer(owner).amend(lines, author());
  }

  public String runId() {
    return run.id();
  }

  public boolean findsLeftovers() {
    return findsLeftovers;
  }

  public ProjectCheckout checkout() {
    return checkout.orElseThrow();
  }

  /**
   * Records the handlers that a call would notify.
   *
   * @param rendered returns the arguments of a handler, as far as they are known
   */
  public void declareHandlers(
      Call call, List<TaskInstance> handlers, Function<TaskInstance, List<?>> rendered) {
    if (isRecorded(call.call())) {
      for (TaskInstance handler : handlers) {
        writer(call).addOnce(Declarations.ofHandler(handler.task()));
        Declarations.ofRendered(handler.task(), rendered.apply(handler))
            .forEach(writer(call)::addOnce);
      }
    }
  }

  /** Returns a handler that no apply has had in this form. Older records do not show that. */
  public Optional<Task> pendingHandler(
      Call call, List<TaskInstance> handlers, Function<TaskInstance, List<?>> rendered) {
    ApplyHistory record = writer(call).stored().record();
    return handlers.stream()
        .filter(handler ->
            !record.contains(Declarations.ofHandler(handler.task()))
                || Declarations.ofRendered(handler.task(), rendered.apply(handler)).stream()
                    .anyMatch(now -> !record.contains(now) && record.lastOfThing(now).isPresent()))
        .filter(_ -> record.contains(declarations.asIn(record, call.subject())))
        .map(TaskInstance::task)
        .findFirst();
  }

  /** Returns the directory of the project that has last applied an entry. */
  Optional<String> projectOf(Owner owner, LedgerEntry entry) {
    return entry.uses().stream()
        .flatMap(use -> writer(owner).stored().record().latest(use.declaration()).stream())
        .map(call -> call.by().project())
        .findFirst();
  }

  /** Returns whether an older plumb has applied something after the last apply of an entry. */
  public boolean hasGapAfter(Owner owner, LedgerEntry entry) {
    RecordDirectory stored = writer(owner).stored();
    int gap = stored.file().afterOlder();
    return stored.hasNewerNotes()
        || (gap > 0
            && entry.uses().stream()
                .noneMatch(use -> stored.record().isAppliedFrom(gap, use.declaration())));
  }

  /** Returns a playbook whose last apply a record lacks. */
  public Optional<String> lostPlaybook(Owner owner) {
    return writer(owner).lostRuns().stream().findFirst().map(LostRuns::playbook);
  }

  /** Notes that this run has applied its whole playbook, which replaces its lost runs. */
  public void noteWholeApply(Owner owner) {
    writer(owner).noteWholeApply();
  }
}
