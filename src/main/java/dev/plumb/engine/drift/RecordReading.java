package dev.plumb.engine.drift;

import dev.plumb.state.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One reading of a record, parsed as far as its hosts need it. Thread-safe. */
final class RecordReading {
  /** In bytes. A smaller file is not worth a process. */
  private static final int COMPACT_ABOVE = 16 * 1024;

  private static final String DUE = "\n== due ";

  private static final String ENDED = "\n== ended ";

  private final Reading<?> reading;
  private @Nullable RecordDirectory stored;
  private Ledger.@Nullable Stored ledger;
  private boolean isCompactionTaken;

  RecordReading(Reading<?> reading) {
    this.reading = reading;
  }

  private String text() {
    return reading instanceof Reading.Observed<?>(String files) ? files : "";
  }

  /** Returns the line that names its directory; empty if it is unreadable. */
  Optional<String> heading() {
    return text().lines().findFirst();
  }

  /** Returns the logs for an undo whose runs have not compared the host yet. */
  List<String> due() {
    return linesAfter(DUE);
  }

  /**
   * Returns the process, the name and the run of each young service of an earlier run that has
   * ended.
   */
  List<String> ended() {
    return linesAfter(ENDED);
  }

  /** Returns the names of {@link LostRuns}. */
  List<String> lost() {
    return linesAfter("\n== lost ");
  }

  private List<String> linesAfter(String heading) {
    List<String> names = new ArrayList<>();
    String text = text();
    for (int at = text.indexOf(heading); at >= 0; at = text.indexOf(heading, at + 1)) {
      int end = text.indexOf('\n', at + 1);
      names.add(text.substring(at + heading.length(), end < 0 ? text.length() : end));
    }
    return names;
  }

  synchronized RecordDirectory stored() {
    if (stored == null) {
      stored = RecordDirectory.of(reading);
    }
    return stored;
  }

  synchronized Ledger.Stored ledger() {
    if (ledger == null) {
      ledger = new Ledger.Stored(text());
    }
    return ledger;
  }

  /** Returns whether the caller should try to compact the record, which is true at most once. */
  synchronized boolean takeCompaction() {
    // Compacting a damaged record would hide that its ledger is incomplete.
    boolean isDue =
        !isCompactionTaken && stored().size() > COMPACT_ABOVE && stored().problem().isEmpty();
    isCompactionTaken = true;
    return isDue;
  }
}
