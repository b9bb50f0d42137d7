package dev.plumb.openssl;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** The cipher chacha20-poly1305@openssh.com by OpenSSL. */
final class OpenSslChaChaPoly implements ChaChaPoly {

  private static final MethodHandle CHACHA20 = LibCrypto.function("EVP_chacha20", ADDRESS);
  private static final MethodHandle MAC =
      LibCrypto.function(
          "EVP_Q_mac",
          ADDRESS,
          ADDRESS,
          ADDRESS,
          ADDRESS,
          ADDRESS,
          ADDRESS,
          ADDRESS,
          JAVA_LONG,
          ADDRESS,
          JAVA_LONG,
          ADDRESS,
          JAVA_LONG,
          ADDRESS);

  private static final MemorySegment POLY1305 = Arena.global().allocateFrom("POLY1305");

  private final MemorySegment contents;
  private final MemorySegment lengths;

  OpenSslChaChaPoly(byte[] key) {
    contents = context(Arrays.copyOfRange(key, 0, KEY_SIZE));
    lengths = context(Arrays.copyOfRange(key, KEY_SIZE, 2 * KEY_SIZE));
  }

  private static MemorySegment context(byte[] key) {
    MemorySegment context = CipherFunctions.newContext();
    MemorySegment type = LibCrypto.call(() -> (MemorySegment) CHACHA20.invokeExact());
    init(context, type, MemorySegment.ofArray(key), MemorySegment.NULL);
    return context;
  }

  private static void init(
      MemorySegment context, MemorySegment type, MemorySegment key, MemorySegment start) {
    LibCrypto.require(() ->
        (int) CipherFunctions.INIT.invokeExact(context, type, MemorySegment.NULL, key, start, 1));
  }

  @Override
  public byte[] authenticate(byte[] key, byte[] data, int offset, int length) {
    byte[] tag = new byte[TAG_SIZE];
    MemorySegment none = MemorySegment.NULL;
    MemorySegment keyPart = MemorySegment.ofArray(key);
    MemorySegment packet = MemorySegment.ofArray(data).asSlice(offset, length);
    MemorySegment result = MemorySegment.ofArray(tag);
    MemorySegment made =
        LibCrypto.call(() ->
            (MemorySegment)
                MAC.invokeExact(
                    none,
                    POLY1305,
                    none,
                    none,
                    none,
                    keyPart,
                    (long) KEY_SIZE,
                    packet,
                    (long) length,
                    result,
                    (long) TAG_SIZE,
                    none));
    LibCrypto.require(() -> made.equals(none) ? 0 : 1);
    return tag;
  }

  /** The key stream starts at a block that the packet's number and the counter determine. */
  @Override
  public void crypt(Part of, long sequence, int block, byte[] data, int offset, int length) {
    MemorySegment context = of == Part.LENGTH ? lengths : contents;
    byte[] start = new byte[16];
    ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).putInt(block);
    ByteBuffer.wrap(start).putLong(8, sequence);
    init(context, MemorySegment.NULL, MemorySegment.NULL, MemorySegment.ofArray(start));
    MemorySegment part = MemorySegment.ofArray(data).asSlice(offset, length);
    MemorySegment written = MemorySegment.ofArray(new int[1]);
    LibCrypto.require(
        () -> (int) CipherFunctions.UPDATE.invokeExact(context, part, written, part, length));
  }
}
