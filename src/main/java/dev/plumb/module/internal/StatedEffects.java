package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.effect.HostEffect;
import dev.plumb.effect.HostEffect.Kind;
import dev.plumb.module.Footprint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Collects the effects of one call, and answers its module's questions about the changes. A call
 * whose changes are unknown may make each of them.
 */
public final class StatedEffects {

  private final Supplier<Footprint> footprint;
  private final List<Change> changes;
  private final Set<HostEffect> all = new LinkedHashSet<>();

  StatedEffects(Supplier<Footprint> footprint, List<Change> changes) {
    this.footprint = footprint;
    this.changes = changes;
  }

  List<HostEffect> all() {
    return List.copyOf(all);
  }

  public Footprint footprint() {
    return footprint.get();
  }

  /** Returns the changes; none if they are unknown. */
  public List<Change> changes() {
    return changes;
  }

  /** Returns whether the call has such a change, or may have one. */
  public boolean has(Predicate<Change> change) {
    return changes.isEmpty() || changes.stream().anyMatch(change);
  }

  /** Returns whether the call changes one of these properties, or may do so. */
  public boolean has(String... properties) {
    return has(change -> List.of(properties).contains(change.property()));
  }

  public void add(Kind kind, Object object) {
    all.add(new HostEffect(kind, object.toString(), Optional.empty()));
  }

  public void addIf(boolean holds, Kind kind, Object object) {
    if (holds) {
      add(kind, object);
    }
  }

  public void gives(Object receiver, Object access) {
    all.add(new HostEffect(Kind.GRANT, access.toString(), Optional.of(receiver.toString())));
  }
}
