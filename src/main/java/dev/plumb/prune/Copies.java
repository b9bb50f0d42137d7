package dev.plumb.prune;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.protect.undo.UndoSpace;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.restore.place.Addition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the additions of which a prune could not save a copy. */
final class Copies {

  /** What the log and the record need beside the copies. */
  private static final long RESERVE = 256 << 10;

  private static final long BLOCK = 4096;

  private Copies() {}

  /**
   * @param free the bytes that each user has; one that is missing has enough
   */
  static void keepUnsaved(List<Candidate> all, Map<DriftTracker.Owner, Long> free) {
    Map<DriftTracker.Owner, Long> used = new HashMap<>();
    Map<String, String> reasons = new HashMap<>();
    // A named file gets its copy too if that fits. Of the others, the small ones go first.
    for (Candidate each :
        all.stream()
            .filter(each -> each.isForeign() && each.goes())
            .sorted(
                Comparator.comparing((Candidate each) -> !each.isNamed())
                    .thenComparingLong(Copies::size))
            .toList()) {
      long total = used.getOrDefault(each.owner(), 0L) + Math.ceilDiv(size(each), BLOCK) * BLOCK;
      if (total > UndoSpace.MAX_BYTES) {
        reasons.put(each.key(), "a run saves at most " + (UndoSpace.MAX_BYTES >> 20) + " MiB");
      } else if (total + RESERVE > free.getOrDefault(each.owner(), Long.MAX_VALUE)) {
        reasons.put(each.key(), "the disk is full");
      } else {
        used.put(each.owner(), total);
      }
    }
    all.replaceAll(each ->
        reasons.containsKey(each.key())
            ? each.keptBy(KeepRule.NO_COPY, reasons.get(each.key()))
            : each);
  }

  private static long size(Candidate found) {
    return found.addition().map(Addition::size).orElse(0L);
  }
}
