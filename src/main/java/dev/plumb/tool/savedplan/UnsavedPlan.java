package dev.plumb.tool.savedplan;

import dev.plumb.engine.RunHooks;
import dev.plumb.process.ProcessEnvironment;
import java.util.Optional;

/** A plan that the process which makes it applies at once, as with {@code --allow-unknown}. */
public final class UnsavedPlan {
  private final PlanKey key = PlanKey.temporary();
  private final PlanRecorder recorder =
      new PlanRecorder(
          key, ProcessEnvironment.version(), Optional.of(PlanValues.fresh(key)), false);

  /** Returns the hooks of the check. */
  public RunHooks recording() {
    return recorder.recording();
  }

  /** Returns the hooks of the apply that follows the check. */
  public RunHooks permitting() {
    return new PlanPermissions(recorder, Permission.UNKNOWN).hooks();
  }
}
