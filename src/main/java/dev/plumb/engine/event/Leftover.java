package dev.plumb.engine.event;

import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Something that a playbook once made on a host and no longer declares, or that somebody has added
 * there.
 *
 * @param task the name of the task that made it
 * @param stays why a prune does not remove it
 * @param needsDecision false if it stays, and nothing is lost by that
 * @param undeclared its owner and age, if plumb has not made it
 */
public record Leftover(
    HostName host,
    String kind,
    String name,
    String task,
    Optional<String> stays,
    boolean grantsAccess,
    boolean needsDecision,
    Optional<String> undeclared) {

  /**
   * The task under which a check reports the drift of exclusive places, as far as a prune removes
   * it.
   */
  public static final String REMOVABLE_TASK = "undeclared";

  /** The task of the rest. */
  public static final String KEPT_TASK = "undeclared, stays";

  /** The task under which a check reports that leftovers grant access. */
  public static final String ACCESS_TASK = "leftovers that grant access";

  public Leftover map(UnaryOperator<String> text) {
    return new Leftover(
        host,
        text.apply(kind),
        text.apply(name),
        text.apply(task),
        stays.map(text),
        grantsAccess,
        needsDecision,
        undeclared.map(text));
  }

  /** Returns those that plumb has made, or the others. */
  public static List<Leftover> select(List<Leftover> all, boolean isMade) {
    return all.stream().filter(each -> each.undeclared.isEmpty() == isMade).toList();
  }

  /** Returns the number of things, each of which counts once for all hosts. */
  public static long count(List<Leftover> all) {
    return all.stream().map(each -> List.of(each.kind, each.name)).distinct().count();
  }

  /** Returns those that grant access before the others. */
  public static List<Leftover> accessFirst(List<Leftover> all) {
    return all.stream().sorted(Comparator.comparing(each -> !each.grantsAccess)).toList();
  }

  public String describe() {
    return kind
        + " "
        + name
        + undeclared.map(detail -> " (" + detail + ")").orElse("")
        + stays.map(why -> " (stays: " + why + ")").orElse("");
  }
}
