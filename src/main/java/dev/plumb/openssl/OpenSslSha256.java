package dev.plumb.openssl;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.security.MessageDigest;

/** SHA-256 by OpenSSL, as in EVP_DigestInit(3). For one digest. */
final class OpenSslSha256 extends MessageDigest {

  private static final int SIZE = 32;

  private static final MethodHandle NEW = LibCrypto.function("EVP_MD_CTX_new", ADDRESS);
  private static final MethodHandle FREE = LibCrypto.destructor("EVP_MD_CTX_free");
  private static final MethodHandle SHA256 = LibCrypto.function("EVP_sha256", ADDRESS);
  private static final MethodHandle INIT =
      LibCrypto.function("EVP_DigestInit_ex", JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
  private static final MethodHandle UPDATE =
      LibCrypto.function("EVP_DigestUpdate", JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG);
  private static final MethodHandle FINAL =
      LibCrypto.function("EVP_DigestFinal_ex", JAVA_INT, ADDRESS, ADDRESS, ADDRESS);

  private final MemorySegment context = LibCrypto.context(NEW, FREE);

  OpenSslSha256() {
    super("SHA-256");
    engineReset();
  }

  @Override
  protected int engineGetDigestLength() {
    return SIZE;
  }

  @Override
  protected void engineReset() {
    MemorySegment type = LibCrypto.call(() -> (MemorySegment) SHA256.invokeExact());
    LibCrypto.require(() -> (int) INIT.invokeExact(context, type, MemorySegment.NULL));
  }

  @Override
  protected void engineUpdate(byte input) {
    engineUpdate(new byte[] {input}, 0, 1);
  }

  @Override
  protected void engineUpdate(byte[] input, int offset, int length) {
    MemorySegment data = MemorySegment.ofArray(input).asSlice(offset, length);
    LibCrypto.require(() -> (int) UPDATE.invokeExact(context, data, (long) length));
  }

  @Override
  protected byte[] engineDigest() {
    byte[] digest = new byte[SIZE];
    MemorySegment result = MemorySegment.ofArray(digest);
    LibCrypto.require(() -> (int) FINAL.invokeExact(context, result, MemorySegment.NULL));
    engineReset();
    return digest;
  }
}
