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
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a run reads from and adds to the record of one user on one host. Thread-safe. */
final class RecordWriter {

  private static final ShellScript WRITE = ShellScript.of(RecordWriter.class, "write-record.sh");

  /** In bytes. A smaller file is not worth a process. */
  private static final int COMPACT_ABOVE = 16 * 1024;

  private final HostSession session;
  private final RunAs as;
  private final List<String> unwritten = new ArrayList<>();
  private @Nullable StoredRecord stored;
  private @Nullable String ownBatch;
  private boolean isOutdated;

  RecordWriter(HostSession session, RunAs as) {
    this.session = session;
    this.as = as;
  }

  synchronized StoredRecord stored() {
    if (stored == null) {
      stored = StoredRecord.of(session.firstReading(Cause.LAST_APPLIED, as, StoredRecord.PROBE));
    }
    return stored;
  }

  synchronized void readAgain() {
    stored = StoredRecord.of(session.queryNow(Cause.LAST_APPLIED, as, StoredRecord.PROBE));
  }

  /** Adds an entry to the next write. */
  synchronized void add(Applied.State state, Declaration declaration) {
    isOutdated =
        isOutdated
            || state != Applied.State.KEPT
            || stored().record().standing(declaration) != HostRecord.Standing.CURRENT;
    // If the run has no lock or loses it, another run may change the thing before this entry is
    // written.
    String after = ownBatch != null ? ownBatch : stored().file().lastBatch();
    unwritten.add(RecordFile.call(state, after, declaration));
  }

  /** Sends a batch between a step that records its calls as begun and one that confirms them. */
  synchronized StepResults send(
      Batch batch, List<Declaration> begun, LastApplied by, boolean completes) {
    String id = newBatch();
    StringBuilder lines = new StringBuilder();
    begun.forEach(
        each ->
            lines.append(
                RecordFile.call(Applied.State.BEGUN, RecordFile.NOW, each.withFound(Map.of()))));
    List<Step> before = new ArrayList<>();
    if (ownBatch == null && stored().size() > COMPACT_ABOVE) {
      String compacted = stored().file().compacted();
      if (compacted.length() * 3L < stored().size() * 2L) {
        before.add(
            new Step.Run(
                WRITE
                    .command("compact", String.valueOf(stored().size()))
                    .withInput(Bytes.utf8(compacted))));
      }
    }
    before.add(append(id, by, lines.toString()));
    List<Step> after =
        completes ? List.of(new Step.Run(WRITE.command("line", RecordFile.done(id)))) : List.of();
    StepResults results = session.send(batch, new Batch.Frame(before, after));
    ownBatch = id;
    isOutdated = true;
    if (!results.isLost()) {
      unwritten.clear();
    }
    return results;
  }

  /** Writes the remaining entries, unless the record has them all. */
  synchronized void save(Supplier<LastApplied> by) {
    if (!isOutdated || unwritten.isEmpty()) {
      return;
    }
    Step step = append(newBatch(), by.get(), "");
    try {
      if (session.executeWithoutLock(Cause.LAST_APPLIED, as, step) instanceof Exec.Lost) {
        // The connection may have ended since the last task. A repeated line does no harm.
        Exec _ = session.executeWithoutLock(Cause.LAST_APPLIED, as, step);
      }
    } catch (UnreachableException _) {
      // The changes are recorded. The next apply records what was in sync.
    }
  }

  private Step append(String id, LastApplied by, String more) {
    return new Step.Run(
        WRITE
            .command("append", RecordFile.older())
            .withInput(Bytes.utf8(RecordFile.run(id, by) + String.join("", unwritten) + more)));
  }

  private static String newBatch() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }
}
