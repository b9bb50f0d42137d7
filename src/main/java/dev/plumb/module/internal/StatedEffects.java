package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.effect.HostEffect;
import dev.plumb.effect.HostEffect.Kind;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the effects of one call, and answers its module's questions about the changes. A call
 * whose changes are unknown may make each of them.
 */
public final class StatedEffects {

  private final List<Change> changes;
  private final Optional<?> found;
  private final Set<HostEffect> all = new LinkedHashSet<>();

  StatedEffects(List<Change> changes, Optional<?> found) {
    this.changes = changes;
    this.found = found;
  }

  List<HostEffect> all() {
    return List.copyOf(all);
  }

  /** Returns whether the changes are known, or at least have a preview. */
  public boolean areKnown() {
    return !changes.isEmpty();
  }

  /** Returns those of the known changes that pass a test. */
  public Stream<Change> changes(Predicate<Change> test) {
    return changes.stream().filter(test);
  }

  /** Returns what the host has now. A cluster module and a call that was not probed get nothing. */
  public <T> Optional<T> found(Class<T> type) {
    return found.filter(type::isInstance).map(type::cast);
  }

  /** Returns whether the call has such a change, or may have one. */
  public boolean has(Predicate<Change> change) {
    return changes.isEmpty() || changes.stream().anyMatch(change);
  }

  /** Returns whether the call changes one of these properties, or may do so. */
  public boolean has(String... properties) {
    return has(change -> List.of(properties).contains(change.property()));
  }

  /** Returns whether the call gives a property this value, or may do so. */
  public boolean sets(String property, String value) {
    return has(change -> change.property().equals(property) && change.after().equals(value));
  }

  /** Returns whether a step of the call is such a command, or may be. */
  public boolean runs(Predicate<List<String>> words) {
    return has(change ->
        change.steps().stream()
            .anyMatch(
                step -> step instanceof Step.Run(Command command) && words.test(command.words())));
  }

  public void add(Kind kind, Object object) {
    all.add(new HostEffect(kind, object.toString(), Optional.empty()));
  }

  public void addIf(boolean holds, Kind kind, Object object) {
    if (holds) {
      add(kind, object);
    }
  }

  public void removesIf(boolean holds, Object object) {
    addIf(holds, Kind.REMOVE, object);
  }

  /**
   * States the removals of a call that has a change for each of several things.
   *
   * @param kind precedes their names
   * @param declared those that the task declares absent, for a call whose changes are unknown
   */
  public void removesEach(String kind, List<String> declared) {
    (areKnown()
            ? changes(change -> change.after().equals(ChangeWords.ABSENT)).map(Change::property)
            : declared.stream())
        .forEach(name -> add(Kind.REMOVE, kind + " " + name));
  }

  /** States the restart of a daemon that a rolling restart manages. */
  public void restartsRolling(String unit) {
    addIf(
        runs(words ->
            words.getFirst().equals("systemctl")
                && (words.contains("restart") || words.contains("stop"))),
        Kind.RESTART,
        unit.replaceFirst("\\.service$", ""));
  }

  public void gives(Object receiver, Object access) {
    all.add(new HostEffect(Kind.GRANT, access.toString(), Optional.of(receiver.toString())));
  }
}
