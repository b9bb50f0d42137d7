package dev.plumb.engine.undo;

import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.session.HostSession;
import dev.plumb.restore.Words;
import dev.plumb.value.Bytes;
import java.util.List;

/**
 * A run whose former state a host has kept.
 *
 * @param project its most lasting identity
 * @param undoes the run that it undoes; empty for an apply or a prune
 */
public record SavedRun(LastApplied by, String project, String undoes) {
  private static final String FORMAT = "plumb_undo 1";

  public String id() {
    return by.run();
  }

  /** Several hosts of an inventory may be one machine. */
  String directory(HostSession session) {
    return id()
        + "."
        + project
        + "."
        + Bytes.utf8(session.target().map(target -> target.host().value()).orElse(""))
            .sha256()
            .hex()
            .substring(0, 8);
  }

  String header() {
    return Words.join(
        FORMAT,
        id(),
        by.time(),
        by.user(),
        by.project(),
        by.playbook(),
        by.commit(),
        project,
        undoes);
  }

  /**
   * @throws IllegalArgumentException for a damaged header, and one of a newer format
   */
  static SavedRun read(String header) {
    List<String> words = Words.split(header);
    if (words.size() != 9
        || !words.getFirst().equals(FORMAT)
        || !(words.get(1) + words.get(7) + words.get(8)).matches("[0-9a-z-]+")) {
      throw new IllegalArgumentException("must have the format " + FORMAT);
    }
    return new SavedRun(
        new LastApplied(
            words.get(1), words.get(2), words.get(3), words.get(4), words.get(5), words.get(6)),
        words.get(7),
        words.get(8));
  }
}
