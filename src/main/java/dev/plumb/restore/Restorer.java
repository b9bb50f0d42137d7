package dev.plumb.restore;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A module that can bring its things into an earlier state. */
public interface Restorer {
  /**
   * @param thing as it is now; as plumb left it if later changes do not matter
   * @param plan leads to the desired state
   * @param scope what an undo of that plan must restore
   * @param withText the same if its file had another text; empty if the module cannot tell
   */
  record Found(
      Thing thing, Plan<?> plan, UndoScope scope, Function<Bytes, Optional<Found>> withText) {

    public Found(Thing thing, Plan<?> plan, UndoScope scope) {
      this(thing, plan, scope, _ -> Optional.empty());
    }

    /** Returns the result for a thing that these steps give the desired value. */
    public static Found of(Thing now, Thing desired, Change change) {
      return new Found(
          now,
          Plan.of(now.value().equals(desired.value()) ? List.of() : List.of(change), desired),
          UndoScope.of(now, desired));
    }
  }

  /**
   * @param left the thing as plumb left it
   */
  Probe<Found> restore(Thing left, Thing desired);
}
