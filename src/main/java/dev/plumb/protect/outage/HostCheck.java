package dev.plumb.protect.outage;

import dev.plumb.engine.task.HostRun;
import java.util.List;

/**
 * A stage of the judge. It passes what no longer works to {@link OutageCheck#report}, which fails
 * the host. A safe apply then takes back the changes that lead to it.
 */
public interface HostCheck {

  /** Is called before the first change of a run. */
  default void begin() {}

  void inspect(JudgedBatch batch);

  /** Looks again after an undo, and passes what works now to {@link OutageCheck#recovered}. */
  default void afterUndo(List<HostRun> hosts, JudgedBatch batch) {}
}
