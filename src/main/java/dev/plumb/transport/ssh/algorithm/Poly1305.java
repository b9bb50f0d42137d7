package dev.plumb.transport.ssh.algorithm;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The authenticator Poly1305 for one message (RFC 8439, section 2.5), which the JDK offers only as
 * a part of another cipher.
 *
 * <p>It evaluates a polynomial modulo 2^130 - 5. Its numbers are five limbs of 26 bits, the lowest
 * first, so that products fit in a {@code long}.
 */
final class Poly1305 {

  private static final int BLOCK = 16;
  private static final int BITS = 26;
  private static final long MASK = (1 << BITS) - 1;

  /** The bit above the 16 bytes of a block, in the highest limb. */
  private static final long END = 1 << 24;

  private final long[] point = new long[5];
  private final long[] sum = new long[5];
  private final long lowPad;
  private final long highPad;

  /**
   * Creates an authenticator.
   *
   * @param key 32 bytes, used for one message only
   */
  Poly1305(byte[] key) {
    ByteBuffer parts = littleEndian(key);
    add(point, parts.getLong() & 0x0ffffffc0fffffffL, parts.getLong() & 0x0ffffffc0ffffffcL);
    lowPad = parts.getLong();
    highPad = parts.getLong();
  }

  /** Returns the tag of 16 bytes. */
  byte[] tag(byte[] data, int offset, int length) {
    ByteBuffer blocks = littleEndian(data).position(offset).limit(offset + length);
    while (blocks.remaining() >= BLOCK) {
      add(sum, blocks.getLong(), blocks.getLong());
      sum[4] += END;
      multiply();
    }
    if (blocks.hasRemaining()) {
      byte[] last = Arrays.copyOfRange(data, blocks.position(), blocks.position() + BLOCK);
      Arrays.fill(last, blocks.remaining(), BLOCK, (byte) 0);
      last[blocks.remaining()] = 1;
      ByteBuffer block = littleEndian(last);
      add(sum, block.getLong(), block.getLong());
      multiply();
    }
    return result();
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static void add(long[] number, long low, long high) {
    number[0] += low & MASK;
    number[1] += (low >>> BITS) & MASK;
    number[2] += ((low >>> (2 * BITS)) | (high << 12)) & MASK;
    number[3] += (high >>> 14) & MASK;
    number[4] += high >>> 40;
  }

  /** Multiplies the sum by the point. What exceeds 130 bits counts five times. */
  private void multiply() {
    long p0 = point[0];
    long p1 = point[1];
    long p2 = point[2];
    long p3 = point[3];
    long p4 = point[4];
    long s0 = sum[0];
    long s1 = sum[1];
    long s2 = sum[2];
    long s3 = sum[3];
    long s4 = sum[4];
    sum[0] = s0 * p0 + 5 * (s1 * p4 + s2 * p3 + s3 * p2 + s4 * p1);
    sum[1] = s0 * p1 + s1 * p0 + 5 * (s2 * p4 + s3 * p3 + s4 * p2);
    sum[2] = s0 * p2 + s1 * p1 + s2 * p0 + 5 * (s3 * p4 + s4 * p3);
    sum[3] = s0 * p3 + s1 * p2 + s2 * p1 + s3 * p0 + 5 * s4 * p4;
    sum[4] = s0 * p4 + s1 * p3 + s2 * p2 + s3 * p1 + s4 * p0;
    carry();
  }

  /** Leaves limbs of 26 bits, the second one of little more. */
  private void carry() {
    for (int i = 0; i < 4; i++) {
      sum[i + 1] += sum[i] >>> BITS;
      sum[i] &= MASK;
    }
    sum[0] += 5 * (sum[4] >>> BITS);
    sum[4] &= MASK;
    sum[1] += sum[0] >>> BITS;
    sum[0] &= MASK;
  }

  private byte[] result() {
    carry();
    // Subtracts 2^130 - 5 if the sum is not smaller: then 5 more exceed 130 bits.
    long excess = 5;
    for (long limb : sum) {
      excess = (limb + excess) >>> BITS;
    }
    sum[0] += 5 * excess;
    sum[4] -= excess << BITS;
    carry();
    long low = sum[0] | (sum[1] << BITS) | (sum[2] << (2 * BITS));
    long high = (sum[2] >>> 12) | (sum[3] << 14) | (sum[4] << 40);
    long lowTag = low + lowPad;
    long carried = Long.compareUnsigned(lowTag, low) < 0 ? 1 : 0;
    return littleEndian(new byte[BLOCK]).putLong(lowTag).putLong(high + highPad + carried).array();
  }
}
