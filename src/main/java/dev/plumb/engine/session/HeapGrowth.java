package dev.plumb.engine.session;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Collects garbage after the heap has grown. What a host's work holds while it waits for the
 * network reaches the old generation, and the serial collector enlarges that up to its maximum
 * before it collects it.
 */
final class HeapGrowth {

  private static final Runtime RUNTIME = Runtime.getRuntime();

  /** The size of the heap after the last collection. */
  private final AtomicLong size = new AtomicLong(RUNTIME.totalMemory());

  /** The collector then leaves a share of the heap free, so collections get rarer as it grows. */
  void collectIfGrown() {
    long before = size.get();
    // One thread collects; the others go on.
    if (RUNTIME.totalMemory() > before && size.compareAndSet(before, Long.MAX_VALUE)) {
      System.gc();
      size.set(RUNTIME.totalMemory());
    }
  }
}
