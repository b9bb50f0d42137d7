package dev.plumb.engine.event;

import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Something that a playbook once made on a host and no longer declares.
 *
 * @param task the name of the task that made it
 * @param stays why a prune does not remove it
 * @param needsDecision false if it stays, and nothing is lost by that
 */
public record Leftover(
    HostName host,
    String kind,
    String name,
    String task,
    Optional<String> stays,
    boolean grantsAccess,
    boolean needsDecision) {

  public Leftover map(UnaryOperator<String> text) {
    return new Leftover(
        host,
        text.apply(kind),
        text.apply(name),
        text.apply(task),
        stays.map(text),
        grantsAccess,
        needsDecision);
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
    return kind + " " + name + stays.map(why -> " (stays: " + why + ")").orElse("");
  }
}
