package dev.plumb.engine.drift;

import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.StepResults;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a run reads from and adds to the record of one user on one host. Thread-safe. */
final class RecordWriter {

  private static final ShellScript WRITE = ShellScript.of(RecordWriter.class, "write-record.sh");

  /** What the scripts print if a write fails. */
  static final String NO_RECORD = "plumb: the record is unwritten";

  static final String NO_UNDO_LOG = "plumb: the log for undo is unwritten";

  private final HostSession session;
  private final RunAs as;

  /** Lines, which a run in sync never needs. */
  private final List<Supplier<String>> unwritten = new ArrayList<>();

  private final Map<List<Object>, Ledger> ledgers;
  private final RecordReader reader;
  private @Nullable RecordReading snapshot;
  private @Nullable Ledger ledger;
  private @Nullable String ownBatch;
  private final Set<String> added = new HashSet<>();
  private boolean isOutdated;
  private boolean hasCalls;
  private String lastLine = "";
  private final Supplier<LostRuns> lostRuns;
  private final Set<String> failures = new HashSet<>();
  private boolean declares;
  private boolean isWholeApply;

  /** The runs that a failed write of this one has named on the host. */
  private final Set<String> ownLosses = new HashSet<>();

  /**
   * @param ledgers by machine and directory: the login user may be the one that tasks become
   */
  RecordWriter(
      HostSession session,
      RunAs as,
      RecordReader reader,
      Map<List<Object>, Ledger> ledgers,
      Supplier<LostRuns> lostRuns) {
    this.lostRuns = lostRuns;
    this.reader = reader;
    this.ledgers = ledgers;
    this.session = session;
    this.as = as;
  }

  RecordDirectory stored() {
    return snapshot().stored();
  }

  /** Returns {@link RecordReading#due}, and sends no request for it. */
  synchronized List<String> due() {
    return snapshot == null ? List.of() : snapshot.due();
  }

  /** Returns {@link RecordReading#ended} in the same way. */
  synchronized List<String> ended() {
    return snapshot == null ? List.of() : snapshot.ended();
  }

  private synchronized RecordReading snapshot() {
    if (snapshot == null) {
      RecordReader.Found found = reader.read(session, as);
      snapshot = found.snapshot();
      found.ledger().ifPresent(shared -> ledgers.putIfAbsent(ledgerKey(), shared));
    }
    return snapshot;
  }

  synchronized Ledger ledger() {
    if (ledger == null) {
      ledger = ledgers.computeIfAbsent(ledgerKey(), _ -> new Ledger(snapshot().ledger()));
    }
    return ledger;
  }

  /** Equal addresses would prove nothing: several machines can have one in turn. */
  private List<Object> ledgerKey() {
    return List.of(
        session.isLocal() ? Target.Kind.LOCAL : session,
        snapshot().heading().orElse(as.toString()));
  }

  /** Adds lines that an earlier run has prepared, and returns those that take them back. */
  synchronized String amend(String lines, LastApplied by) {
    StringBuilder former = new StringBuilder(ledger().amend(lines));
    for (AppliedCall entry :
        RecordLog.read(RecordLog.HEADER + RecordLog.run(RecordLog.START, by) + lines).entries()) {
      stored()
          .record()
          .latest(entry.digest())
          .ifPresent(old ->
              former.insert(0, RecordLog.call(old.state(), RecordLog.NOW, old.declaration())));
      unwritten.add(() -> RecordLog.call(entry.state(), RecordLog.NOW, entry.declaration()));
      isOutdated = true;
    }
    return former.toString();
  }

  /** Returns whether a task of this run has declared something in it. */
  synchronized boolean hasCalls() {
    return hasCalls;
  }

  /**
   * Adds a line to the last write. Unlike a changed call, it does not make the others due again.
   */
  synchronized void endWith(String line) {
    lastLine = line;
  }

  synchronized void readAgain() {
    snapshot = new RecordReading(session.queryNow(Cause.LAST_APPLIED, as, RecordProbe.WHOLE));
  }

  synchronized void addOnce(Declaration declaration) {
    if (!stored().record().contains(declaration) && added.add(declaration.digest())) {
      add(AppliedCall.State.KEPT, declaration);
    }
  }

  /** Adds an entry to the next write. */
  synchronized void add(AppliedCall.State state, Declaration declaration) {
    hasCalls = true;
    isOutdated =
        isOutdated
            || state != AppliedCall.State.KEPT
            || stored().record().standing(declaration) != ApplyHistory.Standing.CURRENT;
    // If the run has no lock or loses it, another run may change the thing before this entry is
    // written.
    String after = ownBatch != null ? ownBatch : stored().file().lastBatch();
    unwritten.add(() -> RecordLog.call(state, after, declaration));
  }

  /** Sends a batch between a step that records its calls as begun and one that confirms them. */
  synchronized StepResults send(
      Batch batch, Batch.Frame inner, List<Declaration> begun, LastApplied by, boolean completes) {
    String id = newBatch();
    reader.appending(id, snapshot(), ledger());
    StringBuilder lines = new StringBuilder();
    begun.forEach(each ->
        lines.append(
            RecordLog.call(AppliedCall.State.BEGUN, RecordLog.NOW, each.withFound(Map.of()))));
    List<Step> before = new ArrayList<>();
    if (ownBatch == null && snapshot().takeCompaction()) {
      // A shared ledger may come from an earlier reading, and lack what another run has added.
      Ledger read = new Ledger(snapshot().ledger());
      String compacted = stored().file().compacted() + read.linesOf(read.keys());
      if (compacted.length() * 3L < stored().size() * 2L) {
        before.add(
            new Step.Run(
                WRITE
                    .command("compact", String.valueOf(stored().size()))
                    .withInput(Bytes.utf8(compacted))));
      }
    }
    declares = true;
    // On a full disk the entries wait for the last write. Each batch would repeat them all.
    boolean isFull = failures.contains(NO_RECORD);
    Map<String, String> things = isFull ? Map.of() : ledger().beginWrite();
    before.add(append(RecordLog.run(id, by) + (isFull ? "" : entries(things)) + lines, List.of()));
    List<Step> after =
        completes
            ? List.of(new Step.Run(WRITE.command("line", name(), RecordLog.done(id))))
            : List.of();
    boolean isWritten = false;
    try {
      StepResults results = session.send(batch, new Batch.Frame(before, after).around(inner));
      results.ofFrame().values().forEach(this::noteFailures);
      boolean isRecorded = !failures.contains(NO_RECORD);
      ownBatch = isRecorded ? id : ownBatch;
      isOutdated = true;
      isWritten = isRecorded && !results.isLost();
      if (isWritten) {
        unwritten.clear();
      }
      return results;
    } finally {
      ledger().endWrite(things, isWritten);
    }
  }

  /** Writes the remaining entries, unless the record has them all. */
  synchronized void save(Supplier<LastApplied> by, List<Step> more) {
    List<Step> steps = new ArrayList<>();
    Map<String, String> things = ledger == null ? Map.of() : ledger.beginWrite();
    boolean hasEntries = (isOutdated && !unwritten.isEmpty()) || !things.isEmpty();
    List<String> settled = settledRuns();
    if (hasEntries || !lastLine.isEmpty() || !settled.isEmpty()) {
      String lines = RecordLog.run(newBatch(), by.get()) + (hasEntries ? entries(things) : "");
      steps.add(append(lines + lastLine, settled));
      failures.remove(NO_RECORD);
    }
    steps.addAll(more);
    boolean isWritten = (steps.isEmpty() || write(steps)) && !failures.contains(NO_RECORD);
    if (isWritten) {
      unwritten.removeIf(_ -> hasEntries);
      lastLine = "";
      ownLosses.clear();
    }
    if (ledger != null) {
      ledger.endWrite(things, isWritten);
    }
  }

  synchronized void noteWholeApply() {
    isWholeApply = true;
  }

  /** Returns the runs that the record still lacks after this one. */
  synchronized List<String> lostRuns() {
    return snapshot().lost().stream()
        .filter(name -> !(isWholeApply && lostRuns.get().replaces(name)))
        .toList();
  }

  private List<String> settledRuns() {
    List<String> earlier = snapshot == null ? List.of() : snapshot.lost();
    return Stream.concat(
            earlier.stream().filter(name -> isWholeApply && lostRuns.get().replaces(name)),
            ownLosses.stream().filter(name -> !earlier.contains(name)))
        .toList();
  }

  synchronized boolean hasFailure(String kind) {
    return failures.contains(kind);
  }

  private void noteFailures(List<Exec> steps) {
    for (Exec step : steps) {
      if (step instanceof Exec.Exited exited) {
        Stream.of(NO_RECORD, NO_UNDO_LOG).filter(exited.err()::contains).forEach(failures::add);
      }
    }
    if (failures.contains(NO_RECORD)) {
      ownLosses.add(name());
    }
  }

  /** Returns whether the steps have reached the host. */
  private boolean write(List<Step> steps) {
    try {
      List<Exec> ended = session.executeEachWithoutLock(Cause.LAST_APPLIED, as, steps);
      if (ended.getLast() instanceof Exec.Lost) {
        // The connection may have ended since the last task. A repeated line does no harm.
        ended = session.executeEachWithoutLock(Cause.LAST_APPLIED, as, steps);
      }
      noteFailures(ended);
      return !(ended.getLast() instanceof Exec.Lost);
    } catch (UnreachableException _) {
      // The changes are recorded. The next apply records what was in sync.
      return false;
    }
  }

  private String entries(Map<String, String> things) {
    StringBuilder lines = new StringBuilder();
    unwritten.forEach(line -> lines.append(line.get()));
    things.forEach((key, entry) -> lines.append(RecordLog.thing(key, entry)));
    return lines.toString();
  }

  private String name() {
    return declares || hasCalls ? lostRuns.get().ownName() : LostRuns.HARMLESS;
  }

  private Step append(String lines, List<String> settled) {
    List<String> words = new ArrayList<>(List.of("append", name(), RecordLog.older()));
    words.addAll(settled);
    return new Step.Run(WRITE.command(words.toArray(String[]::new)).withInput(Bytes.utf8(lines)));
  }

  private static String newBatch() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }
}
