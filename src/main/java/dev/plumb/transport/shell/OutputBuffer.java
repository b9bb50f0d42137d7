package dev.plumb.transport.shell;

import dev.plumb.value.Bytes;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * One output as it is received: all of it while there is room, from then on only its last part,
 * which explains a failure.
 */
public final class OutputBuffer {

  private static final int LAST_PART = 64 * 1024;

  private final IntPredicate room;
  private byte[] bytes = new byte[0];
  private int size;
  private long total;
  private boolean isWhole = true;

  /**
   * @param room whether there is room for an output of so many bytes
   */
  public OutputBuffer(IntPredicate room) {
    this.room = room;
  }

  /** Adds the bytes of a range. */
  public void add(byte[] piece, int from, int to) {
    int length = to - from;
    total += length;
    if (size + length > bytes.length) {
      int larger = Math.max(size + length, 2 * bytes.length);
      if (isWhole && (larger <= 2 * LAST_PART || room.test(larger))) {
        bytes = Arrays.copyOf(bytes, larger);
      } else {
        isWhole = false;
        int kept = Math.min(size, LAST_PART);
        byte[] last = new byte[2 * LAST_PART + length];
        System.arraycopy(bytes, size - kept, last, 0, kept);
        bytes = last;
        size = kept;
      }
    }
    System.arraycopy(piece, from, bytes, size, length);
    size += length;
  }

  /** Returns whether nothing was dropped. */
  public boolean isWhole() {
    return isWhole;
  }

  /** Returns the size of the output, with what was dropped. */
  public long total() {
    return total;
  }

  /** Returns what was kept. */
  public Bytes bytes() {
    return Bytes.of(bytes, isWhole ? 0 : Math.max(0, size - LAST_PART), size);
  }
}
