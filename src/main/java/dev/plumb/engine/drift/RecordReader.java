package dev.plumb.engine.drift;

import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.session.HostSession;
import dev.plumb.remote.RunAs;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a run. Many hosts can be one machine, as with a local connection. Their
 * record grows with their number, so a copy for each would take quadratic time and memory.
 * Therefore a host with a large record first sends only a stamp, and hosts with equal stamps share
 * one reading. Thread-safe.
 */
final class RecordReader {
  /** So few copies cost less than the round trip after a stamp. */
  private static final int FEW_HOSTS = 20;

  /** In bytes: what all hosts together may send without a stamp. */
  private static final int BUDGET = 8 << 20;

  private final Probe<String> firstProbe;
  private final boolean usesStamps;
  private volatile boolean hasFoundEntries;
  private final Map<String, Stamped> byStamp = new ConcurrentHashMap<>();
  private final Map<String, Found> byOwnBatch = new ConcurrentHashMap<>();

  /**
   * @param ledger that of another host of this run, which has written to the same record
   */
  record Found(RecordReading snapshot, Optional<Ledger> ledger) {}

  RecordReader(int hosts) {
    usesStamps = hosts > FEW_HOSTS;
    firstProbe = usesStamps ? RecordProbe.upTo(BUDGET / hosts) : RecordProbe.WHOLE;
  }

  Probe<String> firstProbe() {
    return firstProbe;
  }

  /** Returns the record as it was at some time of this run, before the host's first change. */
  Found read(HostSession session, RunAs as) {
    Found found = find(session, as);
    if (found.snapshot().stored().size() > 0) {
      hasFoundEntries = true;
    }
    return found;
  }

  boolean hasFoundEntries() {
    return hasFoundEntries;
  }

  private Found find(HostSession session, RunAs as) {
    Reading<?> first = session.firstReading(Cause.LAST_APPLIED, as, firstProbe);
    if (!(first instanceof Reading.Observed<?>(String stamp)) || !stamp.startsWith("stamp ")) {
      return new Found(new RecordReading(first), Optional.empty());
    }
    Found earlier = byOwnBatch.get(stamp.split(" ", 3)[1]);
    return earlier != null
        ? earlier
        : new Found(
            byStamp.computeIfAbsent(stamp, Stamped::new).read(session, as), Optional.empty());
  }

  /** Notes a write. Whoever finds its batch has the same record, and need not read it again. */
  void appending(String batch, RecordReading to, Ledger ledger) {
    if (usesStamps && to.heading().isPresent()) {
      byOwnBatch.put(batch, new Found(to, Optional.of(ledger)));
    }
  }

  /** A record that the first of its hosts reads, while the others wait. */
  private final class Stamped {
    private final String stamp;
    private @Nullable RecordReading shared;

    Stamped(String stamp) {
      this.stamp = stamp;
    }

    synchronized RecordReading read(HostSession session, RunAs as) {
      if (shared != null) {
        return shared;
      }
      Reading<List<String>> both =
          session.queryNow(
              Cause.LAST_APPLIED, as, Probe.all(List.of(RecordProbe.WHOLE, firstProbe)));
      RecordReading own = new RecordReading(both.map(List::getFirst));
      // Clones of a machine have equal stamps too, and this one may have changed since.
      if (both.map(List::getLast).equals(Reading.of(stamp))) {
        shared = own;
      }
      return own;
    }
  }
}
