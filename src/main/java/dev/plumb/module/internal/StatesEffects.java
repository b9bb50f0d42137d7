package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Footprint;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The spec of a built-in module, which states what its changes interrupt, destroy or permit. The
 * other built-in modules have only the effects of the files that they write.
 */
public interface StatesEffects {

  /** Is called only for a call that changes something, or may do so. */
  void stateEffects(StatedEffects effects);

  /**
   * Returns the effects of a call, or empty if its module is not plumb's own.
   *
   * @param changes none if they are unknown
   * @param found the result of the probe, if there is one
   */
  static Optional<List<HostEffect>> of(
      Record spec, Supplier<Footprint> footprint, List<Change> changes, Optional<?> found) {
    StatedEffects effects = new StatedEffects(changes, found);
    if (spec instanceof StatesEffects stating) {
      stating.stateEffects(effects);
    } else if (isBuiltIn(spec)) {
      AccessFiles.state(footprint.get(), effects);
    } else {
      return Optional.empty();
    }
    return Optional.of(effects.all());
  }

  static boolean isBuiltIn(Record spec) {
    return BuiltIn.hasSpec(spec.getClass());
  }

  /** Returns the effect of a task of which only the arguments without templates are known. */
  static Optional<HostEffect> ofWritten(Value args, String object) {
    String state =
        args instanceof Value.Entries all ? all.get("state").map(Value::toString).orElse("") : "";
    return Optional.ofNullable(
            switch (state) {
              case "absent" -> HostEffect.Kind.REMOVE;
              case "restarted" -> HostEffect.Kind.RESTART;
              case "reloaded" -> HostEffect.Kind.RELOAD;
              case "stopped" -> HostEffect.Kind.STOP;
              default -> null;
            })
        .map(kind -> new HostEffect(kind, object, Optional.empty()));
  }
}
