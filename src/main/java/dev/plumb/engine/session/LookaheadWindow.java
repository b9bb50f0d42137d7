package dev.plumb.engine.session;

/**
 * How many calls are probed ahead: all as long as nothing changes, few after a change, and twice as
 * many each time the cache was used up. So a first run, where every task changes something, does
 * not repeat the same probes again and again. Used by one thread at a time.
 */
public final class LookaheadWindow {

  private static final int SIZE_AFTER_CHANGE = 2;

  private int size = Integer.MAX_VALUE;
  private int probedSinceSteps;

  /** Returns how many calls to probe beside the current one. */
  public int size() {
    return size;
  }

  /**
   * Shrinks the window after changes on the host.
   *
   * @param early how many of them belong to upcoming tasks, which are probed again: the next
   *     request may have more of them
   */
  public void shrink(int early) {
    size = sizeAfterChange(early);
  }

  /** Returns the size that {@link #shrink} sets. */
  private static int sizeAfterChange(int early) {
    return SIZE_AFTER_CHANGE + 4 * early;
  }

  /** Grows the window after all probes were used. */
  public void grow() {
    size = size > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : size * 2;
  }

  /** Counts a call that has needed its probe. */
  void countProbe() {
    probedSinceSteps++;
  }

  /**
   * Returns the size that {@link #resizeAfterSteps} sets.
   *
   * @param neverChanges such a task also runs on a host in sync, so it is no sign of further
   *     changes. The size keeps the probes that are wasted in proportion to those that were used.
   */
  int sizeAfterSteps(int early, boolean neverChanges) {
    return sizeAfterChange(early) + (neverChanges ? 2 * probedSinceSteps : 0);
  }

  void resizeAfterSteps(int early, boolean neverChanges) {
    size = sizeAfterSteps(early, neverChanges);
    probedSinceSteps = 0;
  }
}
