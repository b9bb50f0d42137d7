package dev.plumb.openssl;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** One direction of a connection that AES-128 in Galois/counter mode protects, by OpenSSL. */
public final class AesGcm {

  /** The size of the key in bytes. */
  public static final int KEY_SIZE = 16;

  /** The size of the nonce in bytes. */
  public static final int NONCE_SIZE = 12;

  /** The size of the authentication tag in bytes. */
  public static final int TAG_SIZE = 16;

  private static final int GET_TAG = 0x10;
  private static final int SET_TAG = 0x11;

  private static final MethodHandle AES = LibCrypto.function("EVP_aes_128_gcm", ADDRESS);
  private static final MethodHandle FINAL =
      LibCrypto.function("EVP_CipherFinal_ex", JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
  private static final MethodHandle CONTROL =
      LibCrypto.function("EVP_CIPHER_CTX_ctrl", JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS);

  private final MemorySegment context = CipherFunctions.newContext();
  private final MemorySegment written = MemorySegment.ofArray(new int[1]);
  private final int encrypts;

  AesGcm(byte[] key, boolean encrypts) {
    this.encrypts = encrypts ? 1 : 0;
    MemorySegment type = LibCrypto.call(() -> (MemorySegment) AES.invokeExact());
    init(type, MemorySegment.ofArray(key), MemorySegment.NULL);
  }

  private void init(MemorySegment type, MemorySegment key, MemorySegment nonce) {
    LibCrypto.require(() ->
        (int)
            CipherFunctions.INIT.invokeExact(
                context, type, MemorySegment.NULL, key, nonce, encrypts));
  }

  /**
   * Encrypts or decrypts a message in its place. Its tag is behind it.
   *
   * @param nonce another one for each message
   * @param offset where the additional data begins, directly before the message
   * @param additional the size of the data that is authenticated but not encrypted
   * @param length the size of the message
   * @return whether the message is the one that was encrypted
   */
  public boolean crypt(byte[] nonce, byte[] data, int offset, int additional, int length) {
    MemorySegment none = MemorySegment.NULL;
    MemorySegment all = MemorySegment.ofArray(data);
    MemorySegment before = all.asSlice(offset, additional);
    MemorySegment message = all.asSlice((long) offset + additional, length);
    MemorySegment tag = all.asSlice((long) offset + additional + length, TAG_SIZE);
    init(none, none, MemorySegment.ofArray(nonce));
    if (encrypts == 0) {
      control(SET_TAG, tag);
    }
    LibCrypto.require(
        () -> (int) CipherFunctions.UPDATE.invokeExact(context, none, written, before, additional));
    LibCrypto.require(
        () -> (int) CipherFunctions.UPDATE.invokeExact(context, message, written, message, length));
    // Writes nothing: the mode has no last block.
    if (LibCrypto.call(() -> (int) FINAL.invokeExact(context, tag, written)) != 1) {
      return false;
    }
    if (encrypts == 1) {
      control(GET_TAG, tag);
    }
    return true;
  }

  private void control(int command, MemorySegment tag) {
    LibCrypto.require(() -> (int) CONTROL.invokeExact(context, command, TAG_SIZE, tag));
  }
}
