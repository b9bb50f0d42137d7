package dev.plumb.module.internal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterModule;
import dev.plumb.value.HostName;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** A cluster module whose plan can be blocked by the state of single hosts. */
public interface BlockedByHosts<S extends Record, T> extends ClusterModule<S, T> {

  /**
   * Returns the hosts that block the plan, each with its own problem. It must be safe to plan as if
   * they were unreachable. Asked only for a blocked plan. Pure.
   */
  SortedMap<HostName, Diagnostic> obstacles(Map<HostName, S> specs, Map<HostName, T> states);

  /** Returns the obstacles that follow from each host's state alone. */
  static <T> SortedMap<HostName, Diagnostic> among(
      Map<HostName, T> states, Function<T, Optional<Diagnostic>> problem) {
    SortedMap<HostName, Diagnostic> found = new TreeMap<>();
    states.forEach((host, state) -> problem.apply(state).ifPresent(why -> found.put(host, why)));
    return found;
  }
}
