package dev.plumb.module;

import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;

/**
 * Keeps something that hosts have together: who belongs to an etcd cluster, a network that all
 * dockers share. Planned once for all hosts of the task, in rounds.
 *
 * <p>A probe is asked on every host, together with those of other tasks. See
 * docs/adr/0010-cluster-modules.md for how a run goes.
 */
public non-sealed interface ClusterModule<S extends Record, T> extends PlumbModule<S, T> {

  /**
   * The one next safe round. Pure: no I/O, no clock, no randomness.
   *
   * @param specs what is asked for on each host that has the task, whether it can be reached or not
   * @param states the state of each host that could be probed. A host of {@code specs} that is not
   *     here could not be reached, or has failed before: nothing is known of it, and that is not to
   *     be treated as an absence. Never empty
   */
  ClusterPlan<T> plan(Map<HostName, S> specs, Map<HostName, T> states);

  /**
   * Plans what no probe can find done, such as the rotation of a token. Asked once, when {@link
   * #plan} is first in sync; then that is asked again. Pure.
   */
  default ClusterPlan<T> planActions(Map<HostName, S> specs, Map<HostName, T> states) {
    return new ClusterPlan.InSync<>();
  }

  /** How many rounds of changes may be needed at most, for this many hosts. */
  int rounds(int hosts);

  /** Returns the secrets that a probe read from a host; all later output masks them. */
  default List<Secret> secrets(T state) {
    return List.of();
  }

  /** Returns what the user must know but does not stop the task; reported before the first plan. */
  default List<Diagnostic> warnings(Map<HostName, S> specs, Map<HostName, T> states) {
    return List.of();
  }

  /** What {@code register} keeps on a host, as in {@link TaskModule#result}. */
  default Map<String, Value> result(HostName host, S spec, T state) {
    return Map.of();
  }

  /**
   * As {@link #result(HostName, Record, Object)}, after an apply.
   *
   * @param changes those that were made on this host
   */
  default Map<String, Value> result(HostName host, S spec, T state, List<Change> changes) {
    return result(host, spec, state);
  }
}
