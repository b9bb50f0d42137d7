package dev.plumb.engine;

import dev.plumb.module.outage.Settle;
import dev.plumb.project.playbook.Play;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a run does with the records on its hosts.
 *
 * @param keepUndo the number of runs whose former state a host keeps
 * @param undoOnFailure whether each host that fails is undone
 * @param safe whether a silent check comes first, and a host is undone where that helps
 * @param findsLeftovers false unless the run has all tasks of its playbooks
 * @param part empty unless other processes do the rest of the run
 * @param settle how long the comparison of services waits after a start
 */
public record RecordOptions(
    int keepUndo,
    boolean undoOnFailure,
    boolean safe,
    boolean findsLeftovers,
    Optional<Part> part,
    Settle settle,
    Set<Safeguard> safeguards) {

  /** What a run does beyond its playbooks, unless an option or a setting switches it off. */
  public enum Safeguard {
    /** It asks the sites of its hosts before and after. */
    SITES,
    /** It refuses to revert what a newer commit has applied. */
    NEWER_WORK,
    /** A check does not call a host right on which a leftover grants access. */
    ACCESS,
    /** The hosts outside its limit have facts. */
    OTHER_FACTS
  }

  /**
   * A part of a run.
   *
   * @param order sorts its saved states after those of earlier parts, in place of this machine's
   *     clock
   */
  public record Part(Instant order, List<Play> earlierPlays, List<Play> plays) {}

  public static final RecordOptions NONE = new RecordOptions(0, false, false);

  public RecordOptions(int keepUndo, boolean undoOnFailure, boolean findsLeftovers) {
    this(keepUndo, undoOnFailure, false, findsLeftovers, Optional.empty(), Settle.FIXED, Set.of());
  }

  public RecordOptions with(Settle other) {
    return new RecordOptions(
        keepUndo, undoOnFailure, safe, findsLeftovers, part, other, safeguards);
  }

  public boolean has(Safeguard safeguard) {
    return safeguards.contains(safeguard);
  }

  /** Returns those of a check beside the run, which saves nothing. */
  public RecordOptions ofCheck(boolean isSafe) {
    return new RecordOptions(
        0, false, isSafe, findsLeftovers, Optional.empty(), settle, safeguards);
  }

  /** Returns whether an outage fails its host, which may then be undone. */
  public boolean isGuarded() {
    return undoOnFailure || safe;
  }
}
