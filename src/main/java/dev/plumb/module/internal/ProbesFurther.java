package dev.plumb.module.internal;

import dev.plumb.module.ClusterModule;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import java.util.Map;

/** A cluster module with questions to one host that depend on the answers of the others. */
public interface ProbesFurther<S extends Record, T> extends ClusterModule<S, T> {

  /**
   * Returns the next probes, whose readings replace the states of their hosts. Asked before the
   * first plan, and again when all have answered, until it returns none. Pure.
   */
  Map<HostName, Probe<T>> furtherProbes(Map<HostName, S> specs, Map<HostName, T> states);
}
