package dev.plumb.change;

import dev.plumb.remote.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One property that moves from one value to another, and the steps that move it.
 *
 * @param property the property's name for people: {@code mode}, {@code running}
 * @param before the current value, for people
 * @param after the new value, for people
 * @param steps in order; empty if an earlier change of the same plan makes this one as well
 * @param file the file whose text changes, for a diff
 */
public record Change(
    String property, String before, String after, List<Step> steps, Optional<FileText> file) {

  /** The current value of a change that a check can only preview. */
  public static final String UNKNOWN = "unknown";

  /** The properties under which changes of a file's permissions are reported. */
  public static final Set<String> PERMISSIONS = Set.of("mode", "owner", "group");

  /**
   * Joins the texts of {@link #describedAs} to {@code before}. A further component would change the
   * digests of saved plans.
   */
  private static final String DESCRIBED = "\0described\0";

  public Change {
    Objects.requireNonNull(property, "property");
    Objects.requireNonNull(before, "before");
    Objects.requireNonNull(after, "after");
    steps = List.copyOf(steps);
  }

  public static Change of(String property, Object before, Object after, Step... steps) {
    return new Change(
        property, before.toString(), after.toString(), List.of(steps), Optional.empty());
  }

  @Override
  public String before() {
    int end = before.indexOf(DESCRIBED);
    return end < 0 ? before : before.substring(0, end);
  }

  /**
   * Returns the same change with more exact words for people. The JSON report, registered results
   * and the host's record keep the words that scripts may rely on.
   */
  public Change describedAs(String subject, String from, String to) {
    return new Change(
        property, String.join(DESCRIBED, before(), subject, from, to), after, steps, file);
  }

  /** Returns the change in the words of {@link #describedAs}, if it has any. */
  public Change described() {
    String[] texts = before.split(DESCRIBED, -1);
    return texts.length == 4 ? new Change(texts[1], texts[2], texts[3], steps, file) : this;
  }

  /** Describes the change in one line, for people. */
  public String describe() {
    Change shown = described();
    return shown.property + ": " + shown.before + " -> " + shown.after;
  }

  public Change withFileText(FileText text) {
    return new Change(property, before, after, steps, Optional.of(text));
  }

  /** Returns the change of a property with this name, made by these steps. */
  public Change as(String name, List<Step> by) {
    return new Change(name, before, after, by, file);
  }

  /** Adds a change without steps if the values differ. */
  public static void addDifference(
      List<Change> changes, String property, Object before, Object after) {
    if (!before.equals(after)) {
      changes.add(of(property, before, after));
    }
  }

  /** Returns the changes with these steps on the first: one operation makes all of them. */
  public static List<Change> withSteps(List<Change> changes, List<Step> steps) {
    Change first = changes.getFirst();
    List<Change> all = new ArrayList<>(changes);
    all.set(0, first.as(first.property, steps));
    return List.copyOf(all);
  }
}
