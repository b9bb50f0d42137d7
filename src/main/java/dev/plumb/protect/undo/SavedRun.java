package dev.plumb.protect.undo;

import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.hook.RunOwner;
import dev.plumb.engine.session.HostSession;
import dev.plumb.restore.Words;
import dev.plumb.value.Bytes;
import java.util.List;

/**
 * A run whose former state a host has kept. The file "run" has its header, and the file "owner" its
 * details.
 *
 * @param kind apply, prune or undo; empty for a run of an older plumb, which lacks inventory and
 *     variables
 * @param undoes the run that it undoes; empty for an apply or a prune
 */
public record SavedRun(
    LastApplied by, RunOwner owner, String kind, String undoes, SavedVariables variables) {

  public static final String APPLY = "apply";
  public static final String PRUNE = "prune";
  public static final String UNDO = "undo";
  private static final String FORMAT = "plumb_undo 1";

  public String id() {
    return by.run();
  }

  /** Returns the most lasting identity of its project. */
  public String project() {
    return owner.project();
  }

  /** Several hosts of an inventory may be one machine. */
  String directory(HostSession session) {
    return id() + "." + project() + hostSuffix(session);
  }

  static String hostSuffix(HostSession session) {
    return "."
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
        project(),
        undoes);
  }

  String details() {
    // Each inventory of the project keeps its own number of runs. Other paths may differ in each
    // run.
    String group =
        owner.inventory().matches("[^/,][^,]*")
            ? Bytes.utf8(owner.inventory()).sha256().hex().substring(0, 8)
            : "-";
    return group + " " + Words.join(kind, owner.inventory(), variables.stored());
  }

  /**
   * @param details empty for a run of an older plumb
   * @throws IllegalArgumentException for damaged lines, and those of a newer format
   */
  static SavedRun read(String header, String details) {
    List<String> words = Words.split(header);
    List<String> more =
        details.isEmpty()
            ? List.of("", "", "")
            : Words.split(details.substring(details.indexOf(' ') + 1));
    if (words.size() != 9
        || more.size() < 3
        || !words.getFirst().equals(FORMAT)
        || !(words.get(1) + words.get(7) + words.get(8)).matches("[0-9a-z-]+")) {
      throw new IllegalArgumentException("must have the format " + FORMAT);
    }
    return new SavedRun(
        new LastApplied(
            words.get(1), words.get(2), words.get(3), words.get(4), words.get(5), words.get(6)),
        new RunOwner(words.get(7), more.get(1), words.get(5)),
        more.get(0),
        words.get(8),
        SavedVariables.read(more.get(2)));
  }
}
