package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;
import java.util.List;

/**
 * What a session sends in one round trip: the steps of a call, the steps of upcoming calls, and
 * then probes.
 *
 * @param probes the calls whose readings the session caches
 */
public record Batch(
    ModuleCall<?, ?> call, CallSteps steps, Group group, List<ModuleCall<?, ?>> probes) {

  /**
   * The changes of upcoming calls that are made early.
   *
   * @param cacheVersion the {@link HostSession#cacheVersion} of the states that they are planned on
   */
  public record Group(List<EarlyChange<?, ?>> changes, int cacheVersion) {
    public static final Group NONE = new Group(List.of(), 0);
  }
}
