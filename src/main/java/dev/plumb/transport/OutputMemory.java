package dev.plumb.transport;

import dev.plumb.value.Heap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * The part of the heap for large outputs of hosts. One host at a time receives one; the others
 * wait, and are not read meanwhile. Any thread may use it.
 */
public final class OutputMemory {

  /** The part of the heap that one output can take. Its texts and lines take several times that. */
  private static final int LARGEST_PART = 8;

  /** A larger output belongs into a file. */
  private static final long LARGEST = 64 << 20;

  private static final int COPIES = 6;
  private static final int MAX_WAIT_SECONDS = 60;

  private final Semaphore large = new Semaphore(1, true);
  private final long largest;

  public OutputMemory() {
    this(Math.min(LARGEST, Runtime.getRuntime().maxMemory() / LARGEST_PART));
  }

  /**
   * @param largest the maximum size of one output
   */
  public OutputMemory(long largest) {
    this.largest = largest;
  }

  /** Returns the room for the outputs of one request, which must be closed after it. */
  Room room() {
    return new Room();
  }

  /** Whether there is room for an output of so many bytes. */
  final class Room implements IntPredicate, AutoCloseable {

    private boolean acquired;

    @Override
    public boolean test(int bytes) {
      if (bytes > largest) {
        return false;
      }
      try {
        acquired = acquired || large.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return acquired && !Heap.hasLessThan((long) COPIES * bytes);
    }

    @Override
    public void close() {
      if (acquired) {
        acquired = false;
        large.release();
      }
    }
  }
}
