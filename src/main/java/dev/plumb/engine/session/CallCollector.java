package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.remote.RunAs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects calls up to a limit, or up to one after which no probe stays valid. */
public final class CallCollector {
  private final HostSession session;
  private final List<ModuleCall<?, ?>> calls = new ArrayList<>();
  private final int limit;
  private final Optional<RunAs> only;
  private final boolean throughActions;

  /**
   * @param only the user that the calls run as; empty for any
   * @param throughActions whether to continue after a call that acts without a probe
   */
  public CallCollector(
      HostSession session, int most, Optional<RunAs> only, boolean throughActions) {
    this.session = session;
    this.limit = most;
    this.only = only;
    this.throughActions = throughActions;
  }

  public List<ModuleCall<?, ?>> calls() {
    return calls;
  }

  /** Returns whether to continue. Deferred items are skipped: they may turn out in sync. */
  public boolean addAll(List<PreparedTask.Item> items) {
    for (PreparedTask.Item item : items) {
      if (calls.size() >= limit) {
        return false;
      }
      if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
        if (!throughActions && call.actsWithoutProbing()) {
          return false;
        }
        if (only.isPresent() && !only.get().equals(call.runAs())) {
          return false;
        }
        // Calls on other machines are probed when they run.
        if (call.delegate().isEmpty() && call.hasQuestions() && !session.isCached(call)) {
          calls.add(call);
        }
      }
    }
    return true;
  }
}
