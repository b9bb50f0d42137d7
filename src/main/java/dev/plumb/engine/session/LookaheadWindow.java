package dev.plumb.engine.session;

/**
 * How many calls are probed ahead: all as long as nothing changes, few after a change, and twice as
 * many each time the cache was used up. So a first run, where every task changes something, does
 * not repeat the same probes again and again. Used by one thread at a time.
 */
public final class LookaheadWindow {

  private static final int SIZE_AFTER_CHANGE = 2;

  private int size = Integer.MAX_VALUE;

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
  public static int sizeAfterChange(int early) {
    return SIZE_AFTER_CHANGE + 4 * early;
  }

  /** Grows the window after all probes were used. */
  public void grow() {
    size = size > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : size * 2;
  }

  void widen(int least) {
    size = Math.max(size, least);
  }
}
