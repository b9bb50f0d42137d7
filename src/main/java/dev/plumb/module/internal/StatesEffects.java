package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Footprint;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The spec of a built-in module, which states what its changes interrupt, destroy or permit. */
public interface StatesEffects {

  void stateEffects(StatedEffects effects);

  /**
   * Returns the effects of a call, or empty if its module does not state them.
   *
   * @param isCertain whether these are all its changes. Otherwise they are a preview, and without
   *     one the call may make any change that its arguments allow
   */
  static Optional<List<HostEffect>> of(
      Record spec, Supplier<Footprint> footprint, List<Change> changes, boolean isCertain) {
    if (!(spec instanceof StatesEffects stating)) {
      return Optional.empty();
    }
    StatedEffects effects = new StatedEffects(footprint, changes);
    if (!isCertain || !changes.isEmpty()) {
      stating.stateEffects(effects);
    }
    return Optional.of(effects.all());
  }
}
