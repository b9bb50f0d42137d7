package dev.plumb.tool.twin;

import dev.plumb.value.HostName;
import java.util.Map;
import java.util.Set;

/**
 * What the stages of one revision share.
 *
 * @param applied of all runs but the plan, in which a task has not done its work
 * @param errors those of each host so far
 * @param blockedBefore the sources that twins had asked for in vain before the first stage
 */
record TrialState(
    TwinTrial.Runner runner,
    Twins twins,
    TwinTrial.Base base,
    TwinReport report,
    Blame blame,
    Traces applied,
    Map<HostName, Set<String>> errors,
    Set<String> blockedBefore) {

  Gaps gaps(Traces traces) {
    return new Gaps(traces, runner::blocked, blockedBefore);
  }
}
