package dev.plumb.value;

/** The room for values. A JVM whose heap is nearly full collects for minutes before it gives up. */
public final class Heap {
  private static final long SIZE = Runtime.getRuntime().maxMemory();

  /**
   * In bytes: enough to report a failure and end the run. The launcher adds twice as much to the
   * 2,000 MiB that values may take.
   */
  private static final long RESERVE = Math.min(SIZE / 16, 20L << 20);

  private Heap() {}

  /** Returns the free bytes. Garbage counts as used. */
  private static long free() {
    Runtime vm = Runtime.getRuntime();
    return SIZE - vm.totalMemory() + vm.freeMemory();
  }

  /**
   * @param item the index of a task's item. The first needs less, so that rescue and always can run
   *     after a loop has failed.
   * @throws OutOfMemoryError if little more than the reserve is left
   */
  public static void requireRoom(int item) {
    long reserve = item == 0 ? RESERVE / 8 : RESERVE;
    // The gap between both limits keeps collections apart.
    if (free() < reserve && hasLessThan(2 * reserve)) {
      throw new OutOfMemoryError("The heap is nearly full.");
    }
  }

  public static boolean isMostlyUsed() {
    return hasLessThan(SIZE / 2);
  }

  /** Returns whether fewer bytes are free even after a collection. */
  public static boolean hasLessThan(long bytes) {
    if (free() >= bytes) {
      return false;
    }
    System.gc();
    return free() < bytes;
  }
}
